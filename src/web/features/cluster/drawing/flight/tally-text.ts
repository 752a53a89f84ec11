/** Words a tally, and fits the words into its meter. The name of its subject is shortened last. */

import { range } from 'd3';
import { charactersOf } from '#base/text/shorten.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { TallyView } from '#protocol/frame.ts';
import { textWidth, widthOf } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { MeterShape } from '#web/features/cluster/drawing/flight/tally-layout.ts';

export const METER_FONT = 12.5;
/** A name keeps this many characters for as long as the state can be shortened instead. */
const NAME_MIN = 12;

/** Returns a tally's state in a short and a long form. */
function stateOf(tally: TallyView, words: LocaleMessages['tally']): readonly [string, string] {
  const { subject, outcome, counted, uncounted, quorum, voters } = tally;
  if (outcome === 'earlier-term')
    return [words.oldEntry, words.ofOldTerm(words.count.entry(counted + uncounted))];
  if (outcome === 'failed') return [words.failed, words.butFailed];
  if (outcome === 'unelected') return [words.unelected, words.neverElected(tally.term)];
  if (outcome === 'reached' && subject === 'read')
    return [words.count.read(counted), words.needs(words.count.read(counted), quorum)];
  if (outcome === 'reached')
    return subject === 'entry'
      ? [words.committed, words.committed]
      : [words.elected, words.electedWith(counted, voters)];
  // "1 copy" would contradict the logs while acknowledgments are in flight.
  const count = words.count[subject === 'entry' && uncounted > 0 ? 'read' : subject](counted);
  return [count, words.needs(count, quorum)];
}

/** Returns the name of the entry or read that a tally counts. An election needs none. */
function nameOf(
  { subject, entry }: TallyView,
  words: LocaleMessages,
  requests: readonly string[] = [],
): string | undefined {
  if (subject === 'read') return words.tally.read;
  if (entry === undefined) return undefined;
  // A value names its entry, unless it could be mistaken for a count or for another key's value.
  const [, key, value] = /^([^=]*)=(\p{L}.*)/su.exec(entry.label) ?? [];
  const isShared = requests.some(
    (each) => each.includes(` ${value}`) && !each.includes(` ${key} `),
  );
  if (value !== undefined && !isShared) return value;
  return entry.label || words.stage.entries(entry.index, entry.index);
}

export function tallyText(tally: TallyView, words: LocaleMessages): string {
  const [[, state], name] = [stateOf(tally, words.tally), nameOf(tally, words)];
  return name === undefined ? state : words.tally.about(name, state);
}

/** Returns the texts about a name, longest first. The last ones leave the count to the cells. */
function wordings(tally: TallyView, words: LocaleMessages['tally'], name: string): string[] {
  const { subject, outcome, counted, voters } = tally;
  const [short, long] = stateOf(tally, words);
  const texts = [words.about(name, long), words.about(name, short)];
  if (outcome === 'earlier-term') return [...texts, words.old(name)];
  if (outcome === 'failed') return [...texts, `${name} ×`];
  if (outcome === 'reached' && subject === 'entry') return [...texts, `${name} ✓`];
  return [...texts, words.about(name, `${counted}/${voters}`), name];
}

/** Yields ever shorter texts. A name loses its middle, as successive values differ at the end. */
function* textsOf({ tally, form, requests }: MeterShape, words: LocaleMessages): Generator<string> {
  const name = nameOf(tally, words, requests);
  if (name === undefined) {
    const [short, long] = stateOf(tally, words.tally);
    return yield* form === 'compact' ? [short] : [long, short];
  }
  const all = charactersOf(name);
  const textsWith = (count: number): readonly string[] => {
    // A long label has already lost its end, so only its start tells it apart.
    const start = name.endsWith('…') ? count : Math.floor(count / 2);
    const kept = all.toSpliced(start, all.length - count, '…').join('');
    return wordings(tally, words.tally, count === all.length ? name : kept);
  };
  const least = Math.min(all.length, NAME_MIN);
  const rows = range(all.length, least - 1, -1).map(textsWith);
  for (const at of textsWith(least).keys()) yield* rows.flatMap((row) => row[at] ?? []);
  for (const count of range(least - 1, 0, -1)) yield* textsWith(count).slice(-1);
}

/** Returns each way to break a text after a punctuation mark, ending with the unbroken text. */
const breaksOf = (text: string): readonly (readonly string[])[] =>
  text
    .split(/(?<=[:,] |[：，])/)
    .map((_, at, parts) =>
      [parts.slice(0, at + 1), parts.slice(at + 1)].flatMap((line) => line.join('').trim() || []),
    );

export function meterLines(meter: MeterShape, words: LocaleMessages): readonly string[] {
  const { form, box } = meter;
  if (form === 'cells') return [];
  // Chinese is set larger, and its estimated width has no slack that could serve as a margin.
  const fits = (line: string): boolean =>
    textWidth(line, METER_FONT) + (/\p{sc=Han}/u.test(line) ? 14 : 0) <= widthOf(box);
  let shortest = '';
  for (const text of textsOf(meter, words)) {
    const ways = form === 'wrapped' ? breaksOf(text) : [[text]];
    const lines = ways.findLast((each) => each.every(fits));
    if (lines !== undefined) return lines;
    shortest = text;
  }
  return [shortest];
}
