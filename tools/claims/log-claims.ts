/** Checks the drawn logs, their commit marks and the line that compares them. */

import type { SimMember } from '#sim/state/sim-member.ts';
import type { Copies } from '#web/features/course/panels/log/count-copies.ts';
import type {
  DrawnCell,
  LogRowShape,
  LogScene,
  RowPart,
} from '#web/features/log/drawing/log-scene.ts';
import {
  fieldChecker,
  isTrueCase,
  isTrueText,
  type Scope,
  type UnionChecks,
  type Wordings,
} from './checks.ts';
import type { Evidence } from './evidence.ts';
import { statusOf } from './member-claims.ts';
import { isLabel } from './tally-claims.ts';

interface RowScope extends Scope {
  readonly member: SimMember;
}

const lastIndexOf = (member: SimMember): number => statusOf(member)?.lastIndex ?? 0;

const checkCell = fieldChecker<DrawnCell, RowScope>('commit marks', {
  index: ({ index }, { member }) => index <= lastIndexOf(member),
  term: (cell, { member, run }) => {
    const own = run.entry(member, cell.index);
    if (typeof own !== 'string')
      return own.term === cell.term && own.kind === cell.kind && isLabel(cell, own.label);
    // Only the end of a stopped member's log is known.
    return cell.index === lastIndexOf(member) ? cell.term === member.status?.lastTerm : undefined;
  },
  kind: 'subject',
  label: 'subject',
  committed: ({ index, committed }, { member }) =>
    committed === index <= (member.status?.commit ?? 0),
  applied: ({ index, applied }, { member }) => applied === index <= (member.status?.applied ?? 0),
  stable: ({ index, stable }, { member, run }) => {
    const own = run.entry(member, index);
    return typeof own === 'string' ? undefined : own.stable === stable;
  },
});

const PARTS: UnionChecks<RowPart, RowScope> = {
  entry: ({ cell, from }, scope) => {
    checkCell(cell, scope);
    return cell.index === from;
  },
  compacted: ({ to }, { member }) => to < (member.status?.firstIndex ?? 0),
  missing: ({ from }, { member }) => from > lastIndexOf(member),
  elided: ({ from }, { member }) => from <= lastIndexOf(member),
  bootstrap: ({ from, to }, { member, run }) => {
    const last = run.entry(member, to);
    return from <= lastIndexOf(member) && (typeof last === 'string' || last.kind !== 'normal');
  },
};

const checkRow = fieldChecker<LogRowShape, RowScope>('commit marks', {
  member: ({ member: { life, commit, lastIndex } }, { member }) =>
    life === member.life &&
    lastIndex === lastIndexOf(member) &&
    commit === (statusOf(member)?.commit ?? 0),
  parts: ({ parts }, scope) => parts.every((part) => isTrueCase(PARTS, part, scope)),
  struck: ({ struck }, { member, run }) =>
    struck.length === 0
      ? undefined
      : struck.every(({ cell }) => {
          const own = run.entry(member, cell.index);
          return (
            (typeof own === 'string' || own.term !== cell.term) &&
            (run.lastCore(member, 'conflict-found', ({ index }) => index <= cell.index) ??
              run.lastCore(member, 'snapshot-restored')) !== undefined
          );
        }),
  y: 'layout',
});

/** Returns whether all entries that are marked as committed at an index are the same. */
function agreeOnCommits(rows: readonly LogRowShape[]): boolean {
  const terms = new Map<number, number>();
  for (const { parts } of rows)
    for (const part of parts) {
      if (part.type !== 'entry' || part.cell.committed !== true) continue;
      if ((terms.get(part.from) ?? part.cell.term) !== part.cell.term) return false;
      terms.set(part.from, part.cell.term);
    }
  return true;
}

export const checkLog = fieldChecker<LogScene>('commit marks', {
  rows: ({ rows }, { run, verdicts }) => {
    for (const row of rows) {
      const member = run.member(row.member.name);
      if (member === undefined) return false;
      checkRow(row, { run, verdicts, member });
    }
    return run.isSound ? agreeOnCommits(rows) : undefined;
  },
  columns: 'subject',
  height: 'layout',
  row: 'layout',
  pitch: 'layout',
});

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
    const isOther = typeof cell === 'string' || cell.term !== member.status?.lastTerm;
    return endOf(other) !== endOf(member) && isOther;
  });

const holdsFor =
  (holds: typeof isBehind) =>
  ([name = '', count]: string[], run: Evidence): boolean =>
    run.members.filter((each) => (count !== undefined || each.name === name) && holds(each, run))
      .length >= Number(count ?? 1);

const STATUS: Wordings<Evidence> = [
  [/^(?:Both|All \d+) logs match$/, (_, { members }) => new Set(members.map(endOf)).size === 1],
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

/** The line below a lesson's log that counts the copies of an entry. */
export interface CountedCopies extends Copies {
  readonly index: number;
  readonly voters: readonly string[];
}

export const checkCopies = fieldChecker<CountedCopies>('tallies', {
  voters: ({ voters }, { run }) =>
    run.members.some(({ status }) => status?.voters.length === voters.length),
  count: ({ type, index, term, count, voters }, { run }) => {
    const members = voters.flatMap((name) => run.member(name) ?? []);
    if (type === 'compacted')
      return count === members.filter((each) => index < (statusOf(each)?.firstIndex ?? 0)).length;
    const cells = members.map((each) => run.entry(each, index));
    const known = cells.filter(
      (cell) => typeof cell !== 'string' && cell.term === (term ?? cell.term),
    );
    const unknown = cells.filter((cell) => cell === 'unknown');
    return known.length <= count && count <= known.length + unknown.length;
  },
  type: 'subject',
  term: 'subject',
  index: 'subject',
});
