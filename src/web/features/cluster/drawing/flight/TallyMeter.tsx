/** Draws a tally: a cell for each voter, the line that a quorum reaches, and the count in words. */

import type { JSX } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { EntryView, TallyView } from '#protocol/frame.ts';
import { round } from '#web/shared/drawing/point.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { rectOf, textWidth, truncate } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { METER_LINE, type MeterShape } from '#web/features/cluster/drawing/flight/tally-layout.ts';

const FONT = 12.5;
export const CARD_RADIUS = 7;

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

/** Words a tally. The entry's value is shortened if the text would be wider than `width` pixels. */
export function tallyText(
  tally: TallyView,
  { tally: words, stage }: LocaleMessages,
  width = Infinity,
): string {
  const [, state] = stateOf(tally, words);
  // A value names its entry, unless it could be mistaken for a count.
  const nameOf = ({ label, index }: EntryView): string =>
    label.replace(/^[^=]*=(?=\p{L})/u, '') || stage.entries(index, index);
  const name = tally.subject === 'read' ? words.read : tally.entry && nameOf(tally.entry);
  if (name === undefined) return state;
  return words.about(truncate(name, FONT, width - textWidth(words.about('', state), FONT)), state);
}

function linesOf({ tally, form, box }: MeterShape, words: LocaleMessages): readonly string[] {
  const [short, long] = stateOf(tally, words.tally);
  // Chinese is set larger, and its estimated width has no slack that could serve as a margin.
  const width = rectOf(box).width - (/\p{sc=Han}/u.test(short) ? 14 : 0);
  if (form !== 'wrapped')
    return { full: [tallyText(tally, words, width)], compact: [short], cells: [] }[form];
  const fits = (line: string): boolean => textWidth(line, FONT) <= width;
  // Break at the last punctuation mark that leaves two lines that fit, if need be without the name.
  const broken = [long, tallyText(tally, words, 1.6 * width)].flatMap((text) =>
    text.split(/(?<=[:,] |[：，])/).map((_, at, parts) => [
      parts
        .slice(0, at + 1)
        .join('')
        .trim(),
      parts.slice(at + 1).join(''),
    ]),
  );
  return broken.findLast((lines) => lines.every(fits))?.filter((line) => line !== '') ?? [short];
}

interface CellsProps {
  readonly tally: Pick<TallyView, 'voters' | 'quorum' | 'counted' | 'uncounted' | 'refused'>;
  readonly width: number;
  readonly height: number;
}

export function TallyCells({ tally, width, height }: CellsProps): JSX.Element {
  const { voters, quorum, counted, uncounted, refused } = tally;
  const gap = width / voters > 16 ? 4 : 2;
  const step = (width - gap) / voters;
  const size = round(step - gap);
  return (
    <>
      {Array.from({ length: voters }, (_, at) => {
        const x = round(at * step + (at < quorum ? 0 : 2 * gap));
        const state = at < counted ? 'counted' : at < counted + uncounted ? 'uncounted' : 'missing';
        return at < voters - refused ? (
          <rect
            key={at}
            className="tally-cell"
            data-state={state}
            x={x}
            width={size}
            height={height}
            rx={gap - 1}
          />
        ) : (
          <path
            key={at}
            className="msg-cross"
            d={`M${x + size / 2 - 3} ${height / 2 - 3}l6 6m0 -6l-6 6`}
          />
        );
      })}
      <path className="tally-quorum" d={`M${round(quorum * step + gap / 2)} -3v${height + 6}`} />
    </>
  );
}

interface MeterProps {
  readonly meter: MeterShape;
  readonly words: LocaleMessages;
  readonly hasTerms: boolean;
}

export function TallyMeter({ meter, words, hasTerms }: MeterProps): JSX.Element {
  const { tally, box } = meter;
  const { x, y, width, height } = rectOf(box);
  const lines = [
    ...(meter.isNamed ? [truncate(tally.member, FONT, width - 4)] : []),
    ...linesOf(meter, words),
  ];
  const isRoomy = height - lines.length * METER_LINE > 30;
  const cellHeight = isRoomy ? 13 : 8;
  const top = y + (height - cellHeight - lines.length * METER_LINE) / 2 - Math.min(lines.length, 1);
  const cells = Math.min(width - 12, tally.voters * 28);
  return (
    <g
      className={`tally ${termClass(hasTerms ? tally.term : 0)}`}
      data-hidden={meter.isHidden || undefined}
      role="img"
      aria-label={words.clauses([tallyText(tally, words), tally.member])}
    >
      <rect className="tally-card" {...{ x, y, width, height }} rx={CARD_RADIUS} />
      <g transform={`translate(${x + (width - cells) / 2} ${top})`}>
        <TallyCells tally={tally} width={cells} height={cellHeight} />
      </g>
      {lines.map((line, at) => (
        <text key={line} x={x + width / 2} y={top + cellHeight + 1 + (at + 1) * METER_LINE}>
          {line}
        </text>
      ))}
    </g>
  );
}
