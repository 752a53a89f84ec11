/** Compares the rendered meters with the tallies that were checked against the run. */

import type { Element } from 'happy-dom';
import type { TallyView } from '#protocol/frame.ts';
import { isTrueText, type Wordings } from '../checks.ts';
import { all, numberAt, type Reader } from './reader.ts';

const NOUNS: Readonly<Record<TallyView['subject'], RegExp>> = {
  'pre-vote': /^pre-votes?$/,
  vote: /^votes?$/,
  entry: /^(?:copy|copies|confirmed)$/,
  read: /^confirmed$/,
};

const STATES: Wordings<TallyView> = [
  [
    /^(\d+) (\S+), (\d+) needed$/,
    ([count, noun = '', needed], { subject, counted, quorum }) =>
      Number(count) === counted && Number(needed) === quorum && NOUNS[subject].test(noun),
  ],
  [/^committed$/, (_, { subject, outcome }) => subject === 'entry' && outcome === 'reached'],
  [/^committed, but failed$/, (_, { outcome }) => outcome === 'failed'],
  [
    /^elected with (\d+) of (\d+)$/,
    (parts, { outcome, counted, voters }) =>
      outcome === 'reached' && parts.join() === `${counted},${voters}`,
  ],
  [
    /^never elected in term (\d+)$/,
    ([said], { outcome, term }) => outcome === 'unelected' && Number(said) === term,
  ],
  [
    /^(\d+) cop(?:y|ies), old term$/,
    ([count], { outcome, counted, uncounted }) =>
      outcome === 'earlier-term' && Number(count) === counted + uncounted,
  ],
];

const leftOf = (shape: Element | null): number =>
  Number(shape?.getAttribute('x') ?? shape?.getAttribute('d')?.match(/[\d.]+/)?.[0]);

function cellsBeforeQuorumLine(meter: Element): number {
  const line = leftOf(meter.querySelector('.tally-quorum'));
  return all(meter, '.tally-cell, .msg-cross').filter(
    (cell) => leftOf(cell) + numberAt(cell, 'width') < line,
  ).length;
}

/** Returns whether the visible text starts with the entry's value, label or index. */
function namesSubject(shown: string, { subject, entry }: TallyView): boolean {
  if (entry === undefined) return subject !== 'read' || shown.startsWith('read');
  const { label, index } = entry;
  const names = [label, label.slice(label.indexOf('=') + 1), `entry ${index}`].filter(Boolean);
  const [start = '', end] = shown.split('…');
  return names.some(
    (name) =>
      `${shown} `.replace(/: /, ' ').startsWith(`${name.replace(/: /, ' ')} `) ||
      (end !== undefined && name.startsWith(start)),
  );
}

export function checkMeters(page: Reader, tallies: readonly TallyView[]): void {
  for (const meter of all(page.body, '.cluster-drawing .tally')) {
    const label = page.label(meter);
    const [, state = '', name] = /^(.*), ([^, ]+)$/.exec(label.split(': ').at(-1) ?? '') ?? [];
    const cells = [
      '[data-state="counted"]',
      '[data-state="uncounted"]',
      '.msg-cross',
      '.tally-cell, .msg-cross',
    ].map((kind) => all(meter, kind).length);
    const isTrue = tallies.some(
      (tally) =>
        tally.member === name &&
        cells.join() === [tally.counted, tally.uncounted, tally.refused, tally.voters].join() &&
        cellsBeforeQuorumLine(meter) === tally.quorum &&
        isTrueText(STATES, state, tally),
    );
    page.claim('tallies', 'meter', isTrue, [label, cells]);
    const shown = page
      .texts('text', meter)
      .filter((line) => line !== name)
      .join(' ');
    const isNamed = tallies.some((tally) => tally.member === name && namesSubject(shown, tally));
    page.claim('tallies', 'subject', isNamed, [label, shown]);
  }
}
