/** For each known etcd issue, the decision point must be the injected fault. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { findDecisionPointSync } from '#analysis/decision-point/decide.ts';
import type { TargetOutcome } from '#analysis/decision-point/outcome.ts';
import { runBaseline, firstViolatedProperty } from '#analysis/decision-point/replay.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { KNOWN_ISSUE_IDS, knownIssueFile } from '#protocol/known-issues.ts';

/** The command that triggers each issue. */
const PLANTED: Readonly<Record<string, string>> = {
  'issue-14370': '"type":"kill"',
  'issue-15271': '"type":"isolate"',
  'issue-17780': '"type":"kill"',
  'issue-18089': '"etcdctl","compact","3"',
  'issue-20418': '"type":"link"',
};

/**
 * Issues that violate no guarantee. Each row has the ID, the final condition or failing command,
 * and the injected fault.
 */
const SURPRISES = [
  ['issue-13433', 'key "x" = "fig" on leader', '"type":"disk"'],
  ['issue-10811', 'key "report" = "by-alice" on leader', '"type":"freeze"'],
  ['issue-9888', 'key "event" = "old" on leader', '"move-leader"'],
  ['issue-8980', 'watchers = 1 on etcd-3', '"type":"isolate"'],
  ['issue-9563', 'term >= 3', '"type":"isolate"'],
  ['issue-2780', 'dead etcd-3', '"type":"wipe"'],
  ['issue-10254', 'dead etcd-3', '"type":"wipe"'],
  ['issue-7820', 'etcdctl put x pear', '"member","add"'],
  ['issue-8129', 'etcdctl put x pear', '"type":"link"'],
] as const;

function outcomeOf({ spec }: ReturnType<typeof runOf>, text: string): TargetOutcome {
  const parsed = parsePredicate(text);
  if (parsed.type !== 'error') return { type: 'condition', condition: parsed.predicate };
  for (const { command } of spec.commands)
    if (command.type === 'start' && command.argv.join(' ').endsWith(text.replace('etcdctl', '')))
      return { type: 'failed', process: command.process };
  throw new Error(`${text}: ${parsed.message}`);
}

function expectStepAt(
  run: ReturnType<typeof runOf>,
  outcome: TargetOutcome,
  fault: string | undefined,
  most: number,
): void {
  const answer = findDecisionPointSync({ run, outcome, seed: 1, most });
  const step = answer.type === 'decided' ? answer.steps[0] : undefined;
  const instants = runBaseline(run, outcome)?.instants ?? [];
  expect(step?.interventions.map(({ command }) => JSON.stringify(command)).join()).toContain(fault);
  expect(instants.indexOf(step?.at ?? NaN) - instants.indexOf(step?.before ?? NaN)).toBe(1);
}

function runOf(id: string) {
  const read = readLesson(
    readFileSync(
      new URL(`../../../content/known-issues/${knownIssueFile(id)}`, import.meta.url),
      'utf8',
    ),
  );
  if (read.type === 'error') throw new Error(read.message);
  const last = playLessonSync(read.lesson).steps.at(-1);
  if (last === undefined) throw new Error(`nothing of ${id} is played`);
  return { spec: last.spec, programs: PROGRAMS, base: undefined, until: last.to };
}

describe('decision points of known etcd issues', () => {
  it('has an expected fault for every run that violates a guarantee', FULL_RUN_ONLY, () => {
    const others = KNOWN_ISSUE_IDS.filter((id) => !(id in PLANTED));
    expect(others.filter((id) => firstViolatedProperty(runOf(id)) !== undefined)).toEqual([]);
  });

  it.each(sampleEvery(5, Object.keys(PLANTED)))(
    '%s: the steepest step is at the injected fault',
    (id) => {
      const run = runOf(id);
      const property = assertDefined(firstViolatedProperty(run), 'a violated guarantee');
      expectStepAt(run, { type: 'guarantee', property }, PLANTED[id], 150);
    },
  );

  it.each(sampleEvery(9, SURPRISES))(
    '%s, %s: the steepest step is at the injected fault',
    (id, text, fault) => {
      const run = runOf(id);
      expectStepAt(run, outcomeOf(run, text), fault, 100);
    },
  );
});
