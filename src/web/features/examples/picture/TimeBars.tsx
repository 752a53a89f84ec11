/** Bars on one time scale, for examples whose cause is a timeout or a delayed message. */

import type { JSX } from 'react';
import { englishExamples } from '#i18n/en/examples.ts';
import type { Frame } from '#protocol/frame.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Times are in virtual µs. */
interface Bar {
  readonly name: string;
  readonly note: string;
  readonly elapsed: number;
  readonly total: number;
}

/** A message that has been in flight for this many virtual µs counts as delayed. */
const DELAY_MIN = 1e6;
const DELAYED_ROWS_MAX = 3;

const seconds = (micros: number): string => (micros / 1e6).toFixed(1);

function TimeBars({
  title,
  bars,
}: {
  readonly title: string;
  readonly bars: readonly Bar[];
}): JSX.Element {
  const longest = Math.max(1, ...bars.map(({ total }) => total));
  const width = (micros: number): string => `${(100 * Math.max(0, micros)) / longest}%`;
  return (
    <div className="time-bars">
      <strong>{title}</strong>
      {bars.map(({ name, note, elapsed, total }) => (
        <p key={name}>
          <span>
            <b>{name}</b> {note}
          </span>
          <svg aria-hidden>
            <rect width={width(total)} height="100%" rx={3} />
            <rect width={width(Math.min(elapsed, total))} height="100%" rx={3} />
          </svg>
        </p>
      ))}
    </div>
  );
}

export function TimeoutBars({ frame }: { readonly frame: Frame }): JSX.Element {
  const { timeouts } = useMessages(englishExamples);
  const ticks = frame.members.flatMap(({ timer }) => timer?.ticks ?? []);
  const bars = frame.members.map(({ name, role, timer }): Bar => {
    if (timer === undefined) return { name, note: timeouts.none, elapsed: 0, total: 0 };
    const total = timer.ticks * frame.run.heartbeatMicros;
    // A pre-candidate keeps the timeout that has just expired.
    if (role === 'pre-candidate')
      return { name, note: timeouts.expired(seconds(total)), elapsed: total, total };
    const left = Math.max(0, timer.firesAt - frame.now);
    const isShortest = ticks.length > 1 && ticks.filter((each) => each <= timer.ticks).length === 1;
    const note = timeouts.note(seconds(total), seconds(left), isShortest);
    return { name, note, elapsed: total - left, total };
  });
  return <TimeBars title={timeouts.title} bars={bars} />;
}

/** Shows the oldest delayed message of each kind on each link. */
export function DelayBars({ frame }: { readonly frame: Frame }): JSX.Element {
  const { delays } = useMessages(englishExamples);
  const { kinds } = useMessages();
  const bars = new Map<string, Bar>();
  for (const message of frame.messages.toSorted((a, b) => a.sentAt - b.sentAt)) {
    const { from, to, kind, term, sentAt, arrivesAt, lost } = message;
    const name = `${from} → ${to} ${kinds[kind]}`;
    const elapsed = frame.now - sentAt;
    if (lost !== undefined || elapsed < DELAY_MIN || bars.has(name)) continue;
    const note = delays.note(seconds(elapsed), term);
    bars.set(name, { name, note, elapsed, total: arrivesAt - sentAt });
  }
  return <TimeBars title={delays.title} bars={[...bars.values()].slice(0, DELAYED_ROWS_MAX)} />;
}
