/** The `keys` panel of a guided lesson: the current keys with their revisions and leases. */

import type { JSX } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { DataSource, LeaseRow, RangeQueryResult } from '#protocol/data/data.ts';
import { prefixRange } from '#protocol/data/key-range.ts';
import { hasDrawing, type PictureView } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { useSourceMember } from '#web/features/course/panels/members.ts';
import { highlightedKeys, keyRows } from '#web/features/course/panels/store/key-rows.ts';
import {
  KeyName,
  rowLimit,
  StoreCard,
  ValueCell,
} from '#web/features/course/panels/store/StoreCard.tsx';
import { usePanelData } from '#web/features/course/panels/use-panel-data.ts';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';

const KEYS_MAX = 200;
/** A longer key gets its own line in large type, and on a phone if there are few enough rows. */
const STACKING = { keyChars: 14, rowsPerLine: 0.6 } as const;
const FIELDS = ['create_revision', 'mod_revision', 'version'];
const BRIEF_FIELDS = ['create', 'mod', 'ver'];

async function readKeys(
  source: DataSource,
  member: string,
  prefix: string,
  outsiders: readonly string[],
): Promise<RangeQueryResult & { readonly leases: readonly LeaseRow[] }> {
  const query = { type: 'range', member, revision: 0, limit: KEYS_MAX } as const;
  const [{ leases }, range, ...others] = await Promise.all([
    source.ask({ type: 'leases', member }),
    source.ask({ ...query, ...prefixRange(utf8(prefix)) }),
    ...outsiders.map((key) => source.ask({ ...query, key: utf8(key), rangeEnd: EMPTY_BYTES })),
  ]);
  const extra = others.flatMap(({ keys }) => keys);
  return { ...range, keys: [...range.keys, ...extra], count: range.count + extra.length, leases };
}

function LeaseCountdown({ lease }: { readonly lease: LeaseRow }): JSX.Element {
  const messages = useMessages(englishLessonPanels).keys;
  const { expiresAt, ttl } = lease;
  const seconds = useAppState(({ frame }) =>
    frame === undefined || expiresAt === undefined
      ? undefined
      : Math.max(0, Math.ceil((expiresAt - frame.now) / MICROS_PER_SECOND)),
  );
  // Only a leader counts down.
  return <>{seconds === undefined ? `TTL ${ttl} s` : messages.secondsLeft(seconds)}</>;
}

export function KeysPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const { keys: messages, store } = useMessages(englishLessonPanels);
  const { source } = usePage().playground;
  const isNarrow = useMedia(NARROW);
  const member = useSourceMember();
  const { prefix } = guided.picture;
  const highlighted = highlightedKeys(guided.highlights);
  const outsiders = highlighted.filter((key) => !key.startsWith(prefix));
  const read = usePanelData(
    [prefix, ...outsiders].join('\n'),
    member === undefined ? undefined : () => readKeys(source, member, prefix, outsiders),
  );
  const data = read?.error === undefined ? read : undefined;
  const limit = rowLimit(guided);
  const rows = data === undefined ? [] : keyRows(data.keys, highlighted, limit);
  const hasLeases = rows.some(({ stored }) => stored !== undefined && stored.lease !== '');
  const fields = [...(isNarrow ? BRIEF_FIELDS : FIELDS), ...(hasLeases ? [messages.lease] : [])];
  const isStacked =
    (isNarrow ? rows.length <= limit * STACKING.rowsPerLine : !hasDrawing(guided.picture)) &&
    rows.some(({ key }) => key.length > STACKING.keyChars);
  const keyTrack = isStacked ? (isNarrow ? '2.5em' : '3.5em') : 'minmax(3em, max-content)';
  return (
    <StoreCard
      guided={guided}
      title={messages.title}
      response={data}
      hidden={(data?.count ?? 0) - rows.filter(({ stored }) => stored !== undefined).length}
      columns={[store.key, store.value, ...fields]}
      template={`${keyTrack} minmax(3em, max-content) repeat(${fields.length - 1}, max-content) minmax(max-content, auto)`}
      isStacked={isStacked}
      emptyText={messages.empty(prefix)}
    >
      {rows.map(({ key, stored }) => {
        const lease = data?.leases.find(({ id }) => id === stored?.lease);
        return (
          <tr
            key={key}
            {...highlightProps(
              guided.highlights,
              ({ kind, name }) => kind === 'key' && name === key,
            )}
          >
            <th scope="row">
              <KeyName name={key} />
            </th>
            {stored === undefined ? (
              <td className="panel-remark" colSpan={fields.length + 1}>
                {messages.missing}
              </td>
            ) : (
              <>
                <ValueCell stored={stored} />
                <td>{stored.createRevision}</td>
                <td>{stored.modRevision}</td>
                <td>{stored.version}</td>
                {hasLeases && <td>{lease && <LeaseCountdown lease={lease} />}</td>}
              </>
            )}
          </tr>
        );
      })}
    </StoreCard>
  );
}
