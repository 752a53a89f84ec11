/** Client-side load statistics: charts of the last minute, and totals. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import type { TrafficQueryResult, TrafficBucket } from '#protocol/data/data.ts';
import { Stack } from '#web/shared/components/Flex.tsx';
import { lineChart, stackChart } from '#web/features/data/drawing/series-chart.ts';
import { LinesDrawing, StackDrawing } from '#web/features/data/drawing/SeriesDrawing.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';

/**
 * Number of buckets that the charts show. It starts small so that the charts fill quickly, and
 * grows to one minute.
 */
const SLOTS = [20, 40, 80, 120] as const;
const CHART_PX = 70;

const msText = (micros: number): string =>
  micros >= 100_000 ? String(Math.round(micros / 1000)) : (micros / 1000).toFixed(1);

/** Live charts of throughput, latency and requests in flight. */
export function LoadCharts({ traffic }: { readonly traffic: TrafficQueryResult }): JSX.Element {
  const messages = useMessages(englishData);
  const [box, { width }] = useSize<HTMLDivElement>();
  const slots = SLOTS.find((fits) => traffic.buckets.length <= fits) ?? 120;
  const room = { slots, width: Math.max(160, width), height: CHART_PX };
  const perSecond = 1_000_000 / traffic.bucketMicros;
  // Skip the newest bucket, which is incomplete and would always show a dip.
  const whole = traffic.state === 'running' ? traffic.buckets.slice(0, -1) : traffic.buckets;
  const last: TrafficBucket | undefined = whole.at(-1);
  const rates = stackChart({
    ...room,
    values: whole.map((b) => [b.ok * perSecond, b.failed * perSecond, b.unknown * perSecond]),
  });
  const latencies = lineChart({ ...room, values: whole.map((b) => [b.p50, b.p95, b.p99]) });
  const flights = lineChart({ ...room, values: whole.map((b) => [b.inFlight]) });
  const rate = messages.load.perSecond(String(Math.round((last?.ok ?? 0) * perSecond)));
  return (
    <Stack className="charts" ref={box} role="group" aria-label={messages.load.charts}>
      <figure>
        <figcaption>
          {messages.load.throughput} <strong className="mono">{rate}</strong>
          <span className="chart-key">
            <i className="series-ok" /> {messages.load.ok} <i className="series-failed" />{' '}
            {messages.load.failed} <i className="series-unknown" />{' '}
            <span key="unknown" title={messages.load.unknownExplained}>
              {messages.load.unknown}
            </span>
          </span>
        </figcaption>
        <StackDrawing
          chart={rates}
          classes={['ok', 'failed', 'unknown']}
          top={messages.load.perSecond(String(rates.max))}
          label={messages.load.chartLabel(
            messages.load.throughput,
            rate,
            messages.load.perSecond(String(rates.max)),
          )}
        />
      </figure>
      <figure>
        <figcaption>
          {messages.load.latency}{' '}
          <strong className="mono">
            {msText(last?.p50 ?? 0)} / {msText(last?.p95 ?? 0)} /{' '}
            {messages.load.ms(msText(last?.p99 ?? 0))}
          </strong>
          <span className="chart-key">
            <i className="series-p50" /> p50 <i className="series-p95" /> p95{' '}
            <i className="series-p99" /> p99
          </span>
        </figcaption>
        <LinesDrawing
          chart={latencies}
          classes={['p50', 'p95', 'p99']}
          top={messages.load.ms(msText(latencies.max))}
          label={messages.load.chartLabel(
            messages.load.latency,
            messages.load.ms(msText(last?.p95 ?? 0)),
            messages.load.ms(msText(latencies.max)),
          )}
        />
      </figure>
      <figure>
        <figcaption>
          {messages.load.inFlight} <strong className="mono">{traffic.total.inFlight}</strong>
        </figcaption>
        <LinesDrawing
          chart={flights}
          classes={['flights']}
          top={String(flights.max)}
          label={messages.load.chartLabel(
            messages.load.inFlight,
            String(traffic.total.inFlight),
            String(flights.max),
          )}
        />
      </figure>
    </Stack>
  );
}

/** The reasons why requests did not succeed. etcd's own errors stay as etcd wrote them. */
export function LoadErrors({ errors }: Pick<TrafficQueryResult, 'errors'>): JSX.Element | null {
  const messages = useMessages(englishData);
  if (errors.length === 0) return null;
  return (
    <Stack as="ul" gap={4} className="changes" aria-label={messages.load.errors}>
      {errors.map(({ cause, message, count }) => (
        <li key={`${cause} ${message}`} className="data-error">
          {messages.load.causes[cause](count)}
          {message !== '' && (
            <>
              {' '}
              · <samp>{message}</samp>
            </>
          )}
        </li>
      ))}
    </Stack>
  );
}

/** Totals by request type. */
export function LoadTotals({ traffic }: { readonly traffic: TrafficQueryResult }): JSX.Element {
  const messages = useMessages(englishData);
  const { total } = traffic;
  return (
    <>
      <table className="table">
        <TableHead
          columns={[
            messages.load.kind,
            messages.load.ok,
            messages.load.failed,
            <span key="unknown" title={messages.load.unknownExplained}>
              {messages.load.unknown}
            </span>,
          ]}
        />
        <tbody>
          {[...traffic.kinds, { kind: messages.load.total, ...total }].map(
            ({ kind, ok, failed, unknown }) => (
              <tr key={kind}>
                <th scope="row">{kind}</th>
                <td className="mono">{ok}</td>
                <td className="mono">{failed}</td>
                <td className="mono">{unknown}</td>
              </tr>
            ),
          )}
        </tbody>
      </table>
      <p className="quiet mono">
        p50 {messages.load.ms(msText(total.p50))} · p95 {messages.load.ms(msText(total.p95))} · p99{' '}
        {messages.load.ms(msText(total.p99))}
      </p>
      {traffic.skipped > 0 && <p className="quiet">{messages.load.skipped(traffic.skipped)}</p>}
    </>
  );
}
