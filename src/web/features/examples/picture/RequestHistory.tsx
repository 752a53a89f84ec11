/** An example's requests and faults in order, and below them the crash or violation, if any. */

import { useLayoutEffect, useRef, type JSX } from 'react';
import { englishExamples } from '#i18n/en/examples.ts';
import { englishInspect } from '#i18n/en/inspect.ts';
import { isGenericClient } from '#i18n/user.ts';
import { markName } from '#i18n/member-status.ts';
import { labelsAt } from '#protocol/example-labels.ts';
import type { RequestRow } from '#protocol/examples.ts';
import type { Frame } from '#protocol/frame.ts';
import { faultRows } from '#web/features/examples/picture/request-history.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { firstViolation } from '#protocol/safety.ts';

const seconds = (micros: number): string => (micros / 1e6).toFixed(1);

/** A reply that took less than this many virtual µs needs no second time. */
const SLOW_REPLY = 100_000;

function Request({ at, sentAt, client, member, request, result, state }: RequestRow): JSX.Element {
  const { sent } = useMessages(englishExamples);
  const route = [isGenericClient(client) ? '' : client, member && `@${member}`].join(' ').trim();
  return (
    <p>
      {route !== '' && <span>{route} </span>}
      <code>{request}</code> <samp data-state={state}>{result}</samp>{' '}
      {at - sentAt >= SLOW_REPLY && <small>{sent(seconds(sentAt))}</small>}
    </p>
  );
}

interface RequestHistoryProps {
  readonly requests: readonly RequestRow[];
  readonly now: number;
}

export function RequestHistory({ requests, now }: RequestHistoryProps): JSX.Element {
  const { history } = useMessages(englishExamples);
  const page = useMessages();
  const timeline = useAppState((state) => state.timeline);
  const view = useAppState(({ lesson }) => lesson?.illustration);
  const labels = labelsAt(view, now).flatMap(({ place, at, text }) =>
    place.type === 'history' ? ({ type: 'label', at, text } as const) : [],
  );
  const rows = [...faultRows(timeline, now), ...requests, ...labels].toSorted(
    (a, b) => a.at - b.at,
  );
  const list = useRef<HTMLOListElement>(null);
  const content = `${rows.length} ${requests.map(({ result }) => result).join()}`;
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null) return undefined;
    const reveal = (): void => element.scrollTo(0, element.scrollHeight);
    reveal();
    const observer = new ResizeObserver(reveal);
    observer.observe(element);
    return () => observer.disconnect();
  }, [content]);
  return (
    <ol ref={list} className="request-history" aria-label={history} tabIndex={0}>
      {rows.map((row, i) => (
        <li key={i}>
          <span>{seconds(row.at)} s</span>
          {row.type === 'request' ? (
            <Request {...row} />
          ) : row.type === 'label' ? (
            <strong>
              <Sentence text={row.text} />
            </strong>
          ) : (
            <p data-fault={row.kind}>
              {markName(row, page)} {row.kind !== 'cut' && row.label}
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}

/** Shows the violated guarantee, or else why a member crashed. */
export function Failure({ frame }: { readonly frame: Frame }): JSX.Element | undefined {
  const { violated, resultsDiffer } = useMessages(englishExamples);
  const { found } = useMessages(englishInspect).safety;
  const first = firstViolation(frame.safety);
  const crashed = frame.members.find(({ life }) => life === 'crashed');
  const members = [...new Set(first?.violation?.members)];
  const [title, detail] = first?.violation
    ? [
        violated(first.property),
        // The checker says “the same entry” for equal terms, but a broken log can hold two.
        first.violation.message?.kind === 'resultsDiffer'
          ? resultsDiffer(members, first.violation.index)
          : found({ ...first.violation, members }),
      ]
    : [crashed?.name, crashed?.crash?.split('\n')[0]];
  if (title === undefined) return undefined;
  return (
    <p className="example-failure">
      <strong>✕ {title}</strong> <span data-is-violation={first !== undefined}>{detail}</span>
    </p>
  );
}
