/** Checks the label of each rendered band, at the time that the axis gives for its place. */

import { leads } from '#runtime/explain/testing/page-claims.ts';
import type { WitnessSnapshot } from '#runtime/explain/testing/witness.ts';
import type { TimelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { isTrueText, type Wordings } from '../checks.ts';
import { hasQuorum } from '../evidence.ts';
import { bandAt } from '../timeline-claims.ts';
import { all, numberAt, type Reader } from './reader.ts';

interface BandScope {
  readonly still: WitnessSnapshot;
  /** The term of the checked band. Without a leader, the members can be in several. */
  readonly term: number | undefined;
}

const leadersOf = (term: string | undefined, { still }: BandScope): readonly string[] =>
  still.slots.filter((each) => leads(each, Number(term))).map(({ name }) => name);

const LABELS: Wordings<BandScope> = [
  [
    /^(?:term (\d+) · )?no leader$/,
    ([said], { still, term }) =>
      Number(said ?? term) === term && !still.slots.some((each) => hasQuorum(each, still)),
  ],
  [
    /^term (\d+) · (\d+) leaders$/,
    ([term, count], scope) => leadersOf(term, scope).length === Number(count),
  ],
  [
    /^term (\d+) · (?:leader )?(\S+)$/,
    ([term, name = ''], scope) => leadersOf(term, scope).includes(name),
  ],
  [/^(?:term )?(\d+)$/, ([term], scope) => leadersOf(term, scope).length > 0],
];

export function checkBandLabels(page: Reader, checked: TimelineScene): void {
  const ticks = all(page.body, '.timeline-tick').map((tick) => ({
    x: numberAt(tick, 'x'),
    at: Number.parseFloat(tick.textContent) * 1e6,
  }));
  const [first, last] = [ticks[0], ticks.at(-1)];
  // The labels of many faults can displace those of the axis.
  if (first === undefined || last === undefined || first === last) return;
  for (const label of all(page.body, '.band text')) {
    const at =
      first.at + ((numberAt(label, 'x') - first.x) * (last.at - first.at)) / (last.x - first.x);
    if (at > page.run.at) continue;
    const [text, term] = [page.text(label), bandAt(checked, at)?.term];
    const isTrue = page.run.witness
      .stills(at)
      .some((still) => isTrueText(LABELS, text, { still, term }));
    page.claim('timeline bands', 'label', isTrue, [text, at]);
  }
}
