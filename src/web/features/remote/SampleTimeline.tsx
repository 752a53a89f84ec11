/** Slider over a remote cluster's recorded samples, with a list of the changes between them. */

import type { JSX } from 'react';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { ClusterChange, SampleHistory } from '#web/features/remote/sample-history.ts';

/** A longer interval between two samples is reported as a gap. */
const GAP_MILLIS_MIN = 6000;
const LISTED_MAX = 100;

const two = (value: number): string => String(value).padStart(2, '0');

function timeText(at: number): string {
  const time = new Date(at);
  return `${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}`;
}

function changeText(change: ClusterChange, messages: RemoteMessages['timeline']): string {
  switch (change.type) {
    case 'leader':
      return messages.leader(change.member, change.term);
    case 'alarm':
      return messages.alarm(change.member, change.alarm);
    case 'alarm-over':
      return messages.alarmOver(change.member, change.alarm);
    case 'version':
      return messages.version(change.member, change.version);
    default:
      return messages.changes[change.type](change.member);
  }
}

interface SampleTimelineProps {
  readonly timeline: SampleHistory;
  /** Timestamp of the displayed sample, or undefined to follow the latest. */
  readonly shown: number | undefined;
  readonly onShow: (at: number | undefined) => void;
  readonly messages: RemoteMessages['timeline'];
}

export function SampleTimeline({
  timeline: { samples, changes },
  shown,
  onShow,
  messages,
}: SampleTimelineProps): JSX.Element | null {
  const last = samples.length - 1;
  const found = shown === undefined ? -1 : samples.findIndex(({ at }) => at === shown);
  const index = found === -1 ? last : found;
  const sample = samples[index];
  if (sample === undefined) return null;
  const before = samples[index - 1];
  const gap = before === undefined ? 0 : sample.at - before.at;
  const show = (next: number): void => onShow(next >= last ? undefined : samples[next]?.at);
  const place = new Map(samples.map(({ at }, each) => [at, each]));
  return (
    <Card
      as="section"
      padding="normal"
      gap={6}
      className="seen-timeline"
      aria-label={messages.title}
    >
      <Row lineGap={4} wrap className="watcher-head">
        <h2>{messages.title}</h2>
        <output className="mono">
          {messages.sample(timeText(sample.at), index + 1, samples.length)}
        </output>
        <Button disabled={shown === undefined} onClick={() => onShow(undefined)}>
          {messages.now}
        </Button>
      </Row>
      <div className="seen-marks" aria-hidden="true">
        {[...new Set(changes.map(({ at }) => at))].map((at) => (
          <i key={at} style={{ left: `${(100 * (place.get(at) ?? 0)) / Math.max(1, last)}%` }} />
        ))}
      </div>
      <input
        type="range"
        min={0}
        max={Math.max(1, last)}
        value={index}
        disabled={last < 1}
        aria-label={messages.slider}
        aria-valuetext={timeText(sample.at)}
        onChange={(event) => show(Number(event.target.value))}
      />
      <p className="quiet">
        {gap > GAP_MILLIS_MIN ? messages.gap(Math.round(gap / 1000)) : messages.explained}
      </p>
      {changes.length > 0 && (
        <ol className="seen-changes scroll" aria-label={messages.list} tabIndex={0}>
          {changes
            .slice(-LISTED_MAX)
            .toReversed()
            .map(({ at, change }, each) => (
              <li key={changes.length - each}>
                <Button variant="link" onClick={() => show(place.get(at) ?? last)}>
                  <span className="mono">{timeText(at)}</span> {changeText(change, messages)}
                </Button>
              </li>
            ))}
        </ol>
      )}
    </Card>
  );
}
