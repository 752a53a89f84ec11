/** Generates incidents in the simulator, and compares their diagnoses with the truth. */

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { reportsDown } from '#node/cli/diagnose/testing/hidden-problems.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import { scenarioLogs } from '#node/cli/testing/member-logs.ts';

interface Outage {
  readonly logs: Files;
  /** The members that are not running at the end. */
  readonly down: readonly string[];
  readonly recovered: readonly string[];
}

const FATES = [
  { steps: [], isDown: false },
  { steps: ['kill NAME'], isDown: true },
  { steps: ['kill NAME --term'], isDown: true },
  { steps: ['kill NAME', 'restart NAME'], isDown: false },
  { steps: ['isolate NAME', 'heal', 'kill NAME'], isDown: true },
  { steps: ['kill NAME --term', 'restart NAME', 'kill NAME'], isDown: true },
];

export const OUTAGE_COUNT = FATES.length ** 2;

/** Returns a run in which the first leader and a follower each meet one of the fates. */
export function generateOutage(index: number): Outage {
  const members = [index % FATES.length, Math.floor(index / FATES.length)].map((fate, at) => ({
    name: `etcd-${at + 1}`,
    ...elementAt(FATES, fate),
  }));
  const lines = [
    `new --nodes ${index % 9 === 8 ? 5 : 3} --seed ${index + 1} --profile 3.5`,
    'timeout etcd-1',
    'run 3s',
    ...members.flatMap(({ name, steps }) =>
      steps.flatMap((step) => [step.replace('NAME', name), 'run 8s']),
    ),
    'run 10s',
  ];
  const { logs } = scenarioLogs(lines.map((line) => `play ${line}\n`).join(''));
  return {
    logs,
    down: members.flatMap(({ name, isDown }) => (isDown ? name : [])),
    recovered: members.flatMap(({ name, steps, isDown }) =>
      isDown || steps.length === 0 ? [] : name,
    ),
  };
}

/** Returns the mistakes for each selection of logs that includes a running member's. */
export function untruthsIn({ logs, down }: Outage): string[] {
  const { members } = diagnoseText(logs);
  const hasQuorum = members.length - down.length >= majorityOf(members.length);
  return subsetsOf(logs).flatMap((files) => {
    const given = Object.keys(files).map((file) => file.replace('.log', ''));
    if (given.every((name) => down.includes(name))) return [];
    const diagnosis = diagnoseText(files);
    const isLost = diagnosis.findings.some(
      ({ cause, isOver }) => cause === 'no-quorum' && isOver !== true,
    );
    // Simulated followers do not log each other's return, so their logs leave room for a guess.
    const certain = { ...diagnosis, findings: diagnosis.findings.filter((one) => one.isCertain) };
    const wrong = members.flatMap(({ name, id = name }) => {
      const isDown = down.includes(name);
      return reportsDown(isDown ? diagnosis : certain, name, id) === isDown ? [] : name;
    });
    return [...wrong, ...(isLost === hasQuorum ? ['quorum'] : [])].map(
      (subject) => `${subject} in ${given.join()}`,
    );
  });
}
