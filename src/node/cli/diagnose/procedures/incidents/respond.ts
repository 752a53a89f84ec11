/** Responds to an incident: diagnoses it, follows the advice, and diagnoses it again. */

import { describeFinding } from '#analysis/findings/describe.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { isRestore, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import type { Incident } from '#node/cli/diagnose/procedures/incidents/incident.ts';
import { within, type Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import type { Operator } from '#node/cli/diagnose/procedures/testing/operator.ts';
import { logsOf, type Site } from '#node/cli/diagnose/procedures/testing/site.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const ROUNDS_MAX = 5;

export interface Response {
  /** A few words for each procedure or fix that was tried. */
  readonly actions: readonly string[];
  readonly hasPassedLastCheck: boolean;
  /** The rules of the findings that the last diagnosis does not report as over. */
  readonly remaining: readonly string[];
}

interface Action {
  readonly finding: Finding;
  readonly subject: Machine | undefined;
  readonly what: ProcedureId | 'start';
}

const STATUS_COMMANDS = ['endpoint status -w json', 'member list', 'alarm list'];

async function collect(site: Site, input: Incident['input'], order: readonly Machine[]) {
  if (input === 'first-log') return site.diagnose(logsOf(order.slice(0, 1)));
  if (input === 'last-log') return site.diagnose(logsOf(order.slice(-1)));
  if (input === 'logs') return site.diagnose();
  if (input === 'recent-logs') return site.diagnose(logsOf(site.machines, true));
  const outputs = await Promise.all(
    STATUS_COMMANDS.map(async (args) => {
      const { output } = await site.request(
        site.machine(1),
        `--command-timeout=2s ${args}`,
        site.endpoints,
      );
      return `$ etcdctl ${args}\n${output}`;
    }),
  );
  return site.diagnose({ ...logsOf(site.machines), 'status.txt': outputs.join('') });
}

/** Returns the members with data that the majority lacks. The finding's fix says to stop them. */
const keepersOf = ({ rule, values }: Finding): string[] =>
  rule.startsWith('majority-started') ? String(values['keepers']).split(', ') : [];

/** Returns the machine that a finding names. If it names none, that may be the one that is down. */
function subjectOf(site: Site, { members }: Diagnosis, finding: Finding): Machine | undefined {
  const name = finding.targets.memberName ?? finding.member;
  const all = site.newcomer === undefined ? site.machines : [...site.machines, site.newcomer];
  const down = all.filter((one) => !one.isRunning);
  const machineOf = (member: string | undefined): Machine | undefined => {
    const { peerUrls = [] } = members.find((one) => one.name === member) ?? {};
    return (
      all.find((one) => one.name === member) ?? all.find((one) => peerUrls.includes(one.peerUrl))
    );
  };
  // These members may be running now. A forced start names the one that stays.
  const outvoted =
    finding.rule === 'forced-new-cluster'
      ? all.filter((one) => one.name !== name)
      : keepersOf(finding).flatMap((one) => machineOf(one) ?? []);
  return (
    outvoted.find(({ flags }) => flags['initial-cluster-state'] !== 'existing') ??
    outvoted[0] ??
    machineOf(name) ??
    (down.length === 1 && finding.cause !== 'quota-full' ? down[0] : undefined) ??
    (site.machines.length === 1 ? site.machine(1) : undefined)
  );
}

const currentIn = (diagnosis: Diagnosis | undefined): Finding[] =>
  diagnosis?.findings.filter(({ isOver }) => isOver !== true) ?? [];

const print = (diagnosis: Diagnosis): string => textOutput(diagnosis, englishAdvice, englishReport);

const proceduresOf = (finding: Finding) => describeFinding(finding, englishAdvice).procedures;

/** Returns the procedure that is printed in full, then the fixes, then the listed procedures. */
function actionsOf(site: Site, diagnosis: Diagnosis): Action[] {
  const output = print(diagnosis);
  const [printed, fixes, listed]: [Action[], Action[], Action[]] = [[], [], []];
  for (const finding of currentIn(diagnosis)) {
    const {
      fix,
      procedures: [first],
    } = describeFinding(finding, englishAdvice);
    const subject = subjectOf(site, diagnosis, finding);
    const startsAdded = fix.some(({ text }) =>
      /[Ss]tart .*initial-cluster-state=existing/.test(toPlainText(text)),
    );
    if (startsAdded && site.newcomer !== undefined) fixes.push({ finding, subject, what: 'start' });
    if (first === undefined) continue;
    const isPrinted = printed.length === 0 && output.includes(`: ${toPlainText(first.title)}\n`);
    (isPrinted ? printed : listed).push({ finding, subject, what: first.id });
  }
  return [...printed, ...fixes, ...listed];
}

async function startNewcomer(site: Site): Promise<void> {
  const { newcomer } = site;
  if (newcomer === undefined) return;
  site.machines.push(newcomer);
  site.newcomer = undefined;
  newcomer.configure({
    'initial-cluster': site.initialCluster,
    'initial-cluster-state': 'existing',
  });
  newcomer.setEnabled(true);
  await site.supervise();
}

/** @param noticeMillis how long to wait for the logs to show a problem, or its end */
export async function respond(
  site: Site,
  operator: Operator,
  incident: Incident,
  noticeMillis: number,
): Promise<Response> {
  const order = incident.members.map((number) => site.machine(number));
  const actions: string[] = [];
  const tried = new Set<string>();
  const stopped = new Set<string>();
  const keyOf = ({ what, subject }: Action): string =>
    what !== 'start' && isRestore(what) ? what : `${what} ${subject?.name}`;
  const isNew = (action: Action): boolean => !tried.has(keyOf(action));
  let hasPassedLastCheck = false;

  async function take(action: Action, diagnosis: Diagnosis): Promise<void> {
    const { finding, subject, what } = action;
    tried.add(keyOf(action));
    if (what === 'start') {
      actions.push(`${finding.rule}: start`);
      return startNewcomer(site);
    }
    if (what === 'replace-member' && keepersOf(finding).length > 0) {
      subject?.setEnabled(false);
      await subject?.supervise();
    }
    const stop = await operator.follow(finding, what, subject, async () => {
      const latest = site.diagnose();
      const other =
        latest && actionsOf(site, latest).find((one) => one.subject !== subject && isNew(one));
      if (latest !== undefined && other !== undefined) await take(other, latest);
    });
    hasPassedLastCheck = stop === undefined;
    // After a change to the cluster, a procedure that stopped earlier may apply.
    if (stop === undefined || stop.step === 'checkTolerance' || stop.step === 'checkRestored') {
      for (const key of stopped) tried.delete(key);
      stopped.clear();
    } else stopped.add(keyOf(action));
    actions.push(
      `${finding.rule}: ${what}${stop === undefined ? '' : ` (${stop.step}: ${stop.reason})`}`,
    );
    const id = stop?.alternative;
    if (id === undefined) return undefined;
    const member = stop?.subject ?? subject;
    // The commands of a finding about another member would be wrong for this one.
    const source = [finding, ...diagnosis.findings].find(
      (one) =>
        proceduresOf(one).some((procedure) => procedure.id === id) &&
        (isRestore(id) || subjectOf(site, diagnosis, one) === member),
    );
    const general: Finding = { ...finding, targets: {} };
    const alternative = { finding: source ?? general, subject: member, what: id };
    if (isNew(alternative)) await take(alternative, diagnosis);
    // The advice is only to try the replay, and the members may still be stopped.
    if (id === 'replay-wal' && stop?.step === 'acceptChosen' && operator.incompleteWals.has(member))
      await take(action, diagnosis);
    return undefined;
  }

  let { input } = incident;
  for (let round = 1; ; round++) {
    let diagnosis: Diagnosis | undefined;
    // After a repair, the members need a moment to log that the problem is over.
    const isPatient = hasPassedLastCheck || actions.at(-1)?.endsWith('start') === true;
    let next: Action | undefined;
    await within(
      noticeMillis,
      async () => {
        await site.supervise();
        diagnosis = await collect(site, input, order);
        if (diagnosis === undefined) return undefined;
        next = actionsOf(site, diagnosis).find(isNew);
        const isOver = actions.length > 0 && currentIn(diagnosis).length === 0;
        return isOver || (next !== undefined && !isPatient) || undefined;
      },
      4000,
    );
    operator.transcript += `\n## Diagnosis of ${input}\n${diagnosis === undefined ? '' : print(diagnosis)}\n`;
    if (next !== undefined && diagnosis !== undefined && round <= ROUNDS_MAX)
      await take(next, diagnosis);
    else if (input === 'logs')
      return {
        actions,
        hasPassedLastCheck,
        remaining: currentIn(diagnosis).map(({ rule }) => rule),
      };
    input = 'logs';
  }
}
