/** Checks the logs in a frame, and the sentences that compare them. */

import type { SimMember } from '#sim/state/sim-member.ts';
import type { LogCell, MemberView } from '#protocol/frame.ts';
import { fieldChecker, isTrueText, type Scope, type Wordings } from './checks.ts';
import type { Evidence } from './evidence.ts';
import { isRemoved } from './member-claims.ts';
import { statusOf } from './member-status.ts';
import { isLabel } from './tally-claims.ts';

interface RowScope extends Scope {
  readonly member: SimMember;
}

export const lastIndexOf = (member: SimMember): number => statusOf(member)?.lastIndex ?? 0;

const checkCell = fieldChecker<LogCell, RowScope>('commit marks', {
  index: ({ index }, { member }) => index <= lastIndexOf(member),
  term: (cell, { member, run }) => {
    const own = run.entry(member, cell.index);
    if (typeof own !== 'string')
      return own.term === cell.term && own.kind === cell.kind && isLabel(cell, own.label);
    // Only the end of a stopped member's log is known.
    return cell.index === lastIndexOf(member)
      ? cell.term === statusOf(member)?.lastTerm
      : undefined;
  },
  kind: 'subject',
  label: 'subject',
  committed: ({ index, committed }, { member }) =>
    committed === index <= (statusOf(member)?.commit ?? 0),
  applied: ({ index, applied }, { member }) =>
    applied === index <= (statusOf(member)?.applied ?? 0),
  stable: ({ index, stable }, { member, run }) => {
    const own = run.entry(member, index);
    return typeof own === 'string' ? undefined : own.stable === stable;
  },
});

export function wasOverwritten(
  cell: Pick<LogCell, 'index' | 'term'>,
  member: SimMember,
  run: Evidence,
): boolean {
  const own = run.entry(member, cell.index);
  return (
    (typeof own === 'string' || own.term !== cell.term) &&
    (run.lastCore(member, 'conflict-found', ({ index }) => index <= cell.index) ??
      run.lastCore(member, 'snapshot-restored')) !== undefined
  );
}

/** Returns whether all entries that are marked as committed at an index are the same. */
function agreeOnCommits(members: readonly MemberView[]): boolean {
  const terms = new Map<number, number>();
  for (const { log } of members)
    for (const { index, term, committed } of log.cells) {
      if (!committed) continue;
      if ((terms.get(index) ?? term) !== term) return false;
      terms.set(index, term);
    }
  return true;
}

export function checkFrameLogs(members: readonly MemberView[], { run, verdicts }: Scope): void {
  for (const { name, life, commit, lastIndex, log } of members) {
    const member = run.member(name);
    const isTrue =
      life === member?.life &&
      lastIndex === lastIndexOf(member) &&
      commit === (statusOf(member)?.commit ?? 0);
    verdicts.add('commit marks', 'member', isTrue, { name, life, commit, lastIndex }, run.at);
    if (member !== undefined)
      for (const cell of log.cells) checkCell(cell, { run, verdicts, member });
  }
  if (run.isSound)
    verdicts.add('commit marks', 'agreement', agreeOnCommits(members), 'logs', run.at);
}

const endOf = (member: SimMember): string =>
  `${lastIndexOf(member)} ${statusOf(member)?.lastTerm ?? 0}`;

/** Returns whether some other log is longer, and may contain a member's last entry. */
const isBehind = (member: SimMember, run: Evidence): boolean =>
  run.members.some((other) => {
    const cell = run.entry(other, lastIndexOf(member));
    const isPrefix = typeof cell === 'string' || cell.term === statusOf(member)?.lastTerm;
    return lastIndexOf(other) > lastIndexOf(member) && isPrefix;
  });

/** Returns whether some other log may lack a member's last entry. */
const hasDiverged = (member: SimMember, run: Evidence): boolean =>
  run.members.some((other) => {
    const cell = run.entry(other, lastIndexOf(member));
    const isOther = typeof cell === 'string' || cell.term !== statusOf(member)?.lastTerm;
    return endOf(other) !== endOf(member) && isOther;
  });

const holdsFor =
  (holds: typeof isBehind) =>
  ([name = '', count]: string[], run: Evidence): boolean =>
    run.members.filter((each) => (count !== undefined || each.name === name) && holds(each, run))
      .length >= Number(count ?? 1);

const STATUS: Wordings<Evidence> = [
  [
    /^(?:Both|All (\d+)) logs match$/,
    ([count = '2'], run) =>
      // The logs of removed members need not be among them.
      run.members.some((one) => {
        const others = run.members.filter((each) => endOf(each) !== endOf(one));
        const kept = run.members.filter((each) => !isRemoved(each, run));
        return (
          others.every((each) => !kept.includes(each)) &&
          kept.length <= Number(count) &&
          Number(count) <= run.members.length - others.length
        );
      }),
  ],
  [/^(?:(\S+) is|(\d+) logs are) behind$/, holdsFor(isBehind)],
  [/^(?:(\S+) has|(\d+) logs have) diverged$/, holdsFor(hasDiverged)],
  [/^Logs conflict$/, (_, run) => run.members.some((each) => hasDiverged(each, run))],
  [
    /^Logs conflict at index (\d+)$/,
    ([index], run) => {
      const cells = run.members.map((each) => run.entry(each, Number(index)));
      const known = cells.flatMap((cell) =>
        typeof cell === 'string' ? [] : cell.term + cell.label,
      );
      return new Set(known).size + cells.filter((cell) => cell === 'unknown').length > 1;
    },
  ],
];

export const isTrueLogStatus = (text: string, run: Evidence): boolean =>
  text.split(' · ').every((part) => isTrueText(STATUS, part, run));

const COPIES: Wordings<{ readonly members: readonly SimMember[]; readonly run: Evidence }> = [
  [
    /^Entry (\d+) is compacted on (\d+) of \d+ \w+$/,
    ([index, count], { members }) =>
      Number(count) ===
      members.filter((each) => Number(index) < (statusOf(each)?.firstIndex ?? 0)).length,
  ],
  [
    /^Entry (\d+)(?: \(term (\d+)\))? is on (\d+) of (\d+) \w+(?:, (a|no) majority)?$/,
    ([index, term, said, all, verdict], { members, run }) => {
      const cells = members.map((each) => run.entry(each, Number(index)));
      const known = cells.filter(
        (cell) => typeof cell !== 'string' && cell.term === Number(term ?? cell.term),
      );
      const unknown = cells.filter((cell) => cell === 'unknown');
      const count = Number(said);
      return (
        known.length <= count &&
        count <= known.length + unknown.length &&
        verdict !== (count * 2 > Number(all) ? 'no' : 'a')
      );
    },
  ],
];

/** Checks the line below a lesson's log that counts the copies of an entry. */
export const isTrueCopyCount = (text: string, voters: readonly string[], run: Evidence): boolean =>
  text.includes(` of ${voters.length} `) &&
  run.members.some(({ status }) => status?.voters.length === voters.length) &&
  isTrueText(COPIES, text, { members: voters.flatMap((name) => run.member(name) ?? []), run });
