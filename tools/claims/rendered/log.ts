/** Checks the rendered logs, the line that compares them and the counts of copies. */

import type { Element } from 'happy-dom';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isTrueText, type Wordings } from '../checks.ts';
import { isAlive, type Evidence } from '../evidence.ts';
import { isTrueCopyCount, isTrueLogStatus, lastIndexOf, wasOverwritten } from '../log-claims.ts';
import { statusOf } from '../member-status.ts';
import { roleOf } from '../member-claims.ts';
import { all, has, numberAt, type Reader } from './reader.ts';

/** A narrower entry has no room for a check mark, in px. */
const CHECKED_WIDTH = 26;

interface CellScope {
  readonly cell: Element;
  readonly member: SimMember;
  readonly run: Evidence;
  readonly page: Reader;
}

/** Checks an entry's chip and its accessible name. */
function isTrueEntry(
  [at, term, rest = '']: string[],
  { cell, member, run, page }: CellScope,
): boolean {
  const [index, facts] = [Number(at), rest.split(', ')];
  const { commit = 0, applied = 0 } = statusOf(member) ?? {};
  const isCommitted = index <= commit;
  const hasRoom = all(cell, '.entry-chip rect').some(
    (box) => numberAt(box, 'width') >= CHECKED_WIDTH,
  );
  const isMarked =
    has(cell, `[data-state="${isCommitted ? 'committed' : 'uncommitted'}"]`) &&
    (has(cell, '.entry-chip path') ? isCommitted : !isCommitted || !hasRoom);
  page.claim('commit marks', 'check mark', isMarked, [member.name, index]);
  const own = run.entry(member, index);
  return (
    own !== 'absent' &&
    facts.includes(isCommitted ? 'committed' : 'not committed') &&
    facts.includes('applied') === index <= applied &&
    page.texts('.entry-term', cell).every((text) => text === term) &&
    (own === 'unknown' ||
      (own.term === Number(term) &&
        own.stable !== facts.includes('not on disk yet') &&
        (own.kind !== 'normal' ||
          all(cell, '.entry-label').every(({ textContent }) =>
            // A chip leaves out a lease's ID.
            [own.label, own.label.replace(/ [\da-f]{15,16}\b/, '')].some((label) =>
              textContent.split('…').every((part) => label.includes(part)),
            ),
          ))))
  );
}

const CELLS: Wordings<CellScope> = [
  [/^index (\d+), term (\d+), (.*)$/s, isTrueEntry],
  [
    /^overwritten, index (\d+), term (\d+)/,
    ([index, term], { member, run }) =>
      wasOverwritten({ index: Number(index), term: Number(term) }, member, run),
  ],
  [
    /^compacted, \d+ to (\d+)$/,
    ([to], { member }) => Number(to) < (statusOf(member)?.firstIndex ?? 0),
  ],
  [/^…, (\d+) to \d+$/, ([from], { member }) => Number(from) <= lastIndexOf(member)],
  [
    /^bootstrap, \d+ to (\d+)$/,
    ([to], { member, run }) => {
      const last = run.entry(member, Number(to));
      return last === 'unknown' || (last !== 'absent' && last.kind !== 'normal');
    },
  ],
];

/** Checks that each entry is under its own index, and that an empty slot has no entry. */
function checkColumns(row: Element, table: Element, member: SimMember, page: Reader): void {
  const headers = all(table, '.log-header text');
  const indexAt = (left: number): number =>
    Number.parseInt(headers.find((each) => numberAt(each, 'x') > left)?.textContent ?? '', 10);
  for (const slot of all(row, '.log-slot')) {
    const index = indexAt(numberAt(slot, 'x'));
    page.claim('commit marks', 'empty slot', index > lastIndexOf(member), [member.name, index]);
  }
  for (const cell of all(row, '.cell')) {
    const index = indexAt(Number(cell.getAttribute('transform')?.match(/[\d.]+/)?.[0]));
    const own = cell.getAttribute('aria-label')?.match(/\d+/)?.[0];
    page.claim('commit marks', 'column', Number(own) === index, [member.name, own, index]);
  }
}

/** @param voters the members that a count of copies is about */
export function checkLogs(page: Reader, voters: readonly string[]): void {
  const { run, body } = page;
  for (const table of all(body, '.log-drawing [role="table"]'))
    for (const row of all(table, '[role="row"]')) {
      const member = run.member(page.label(row));
      page.claim('commit marks', 'row', member !== undefined, page.label(row));
      if (member === undefined || has(row, '[aria-label="?"]')) continue;
      checkColumns(row, table, member, page);
      for (const cell of all(row, '[role="cell"]').filter((each) => has(each, 'rect'))) {
        const text = page.label(cell);
        const isTrue = isTrueText(CELLS, text, { cell, member, run, page });
        page.claim('commit marks', 'entry', isTrue, [member.name, text, cell.textContent]);
      }
    }
  for (const name of all(body, '.log-name').filter((each) => has(each, 'path'))) {
    const member = run.member(name.textContent);
    const isTrue =
      member !== undefined &&
      (name.hasAttribute('data-down')
        ? !isAlive(member)
        : isAlive(member) && roleOf(member) === 'leader');
    page.claim('roles and crowns', 'mark in the log', isTrue, name.textContent);
  }
  for (const text of page.texts('.log-status'))
    page.claim('commit marks', 'summary', isTrueLogStatus(text, run), text);
  for (const text of page.texts('.panel-log + .panel-callouts span'))
    page.claim('tallies', 'copies', isTrueCopyCount(text, voters, run), text);
}
