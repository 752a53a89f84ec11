/** The `history` panel of a guided lesson: one row per change, with the newest last. */

import type { JSX } from 'react';
import { utf8 } from '#base/bytes.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { prefixRange } from '#protocol/data/key-range.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { useSourceMember } from '#web/features/course/panels/members.ts';
import {
  historyRows,
  showsHighlight,
  type HistoryRow,
} from '#web/features/course/panels/store/history-rows.ts';
import {
  KeyName,
  rowLimit,
  StoreCard,
  ValueCell,
} from '#web/features/course/panels/store/StoreCard.tsx';
import { usePanelData } from '#web/features/course/panels/use-panel-data.ts';
import { useMessages, usePage } from '#web/shared/hooks/playground-context.ts';

const CHANGES_MAX = 1000;

function Cells({ row }: { readonly row: HistoryRow }): JSX.Element {
  const messages = useMessages(englishLessonPanels).history;
  switch (row.type) {
    case 'compaction':
      return (
        <td className="panel-compaction" colSpan={4}>
          {messages.compacted(row.revision)}
        </td>
      );
    case 'absent':
      return (
        <>
          <th scope="row">{row.revision}</th>
          <td className="panel-remark" colSpan={3}>
            {messages.absent[row.reason]}{' '}
            {row.watchers.length > 0 && (
              <span className="panel-watchers">{messages.waiting(row.watchers)}</span>
            )}
          </td>
        </>
      );
    case 'unchanged':
      return (
        <>
          <th scope="row">–</th>
          <td className="panel-remark" colSpan={3}>
            <span translate="no">{row.key}</span> {messages.unchanged}
          </td>
        </>
      );
    case 'change':
      return (
        <>
          <th scope="row">
            {row.revision} {row.isKept && <span className="panel-kept">{messages.kept}</span>}
          </th>
          <td data-delete={row.change.tombstone || undefined} translate="no">
            {row.change.tombstone ? 'delete' : 'put'}
          </td>
          <td>
            <KeyName name={row.key} />
          </td>
          <ValueCell stored={row.change} />
          {row.watchers.length > 0 && (
            <td className="panel-watchers">{messages.watching(row.watchers)}</td>
          )}
        </>
      );
  }
}

export function HistoryPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const { history: messages, store } = useMessages(englishLessonPanels);
  const { source } = usePage().playground;
  const member = useSourceMember();
  const { prefix } = guided.picture;
  const query = {
    type: 'changes',
    before: 0,
    limit: CHANGES_MAX,
    ...prefixRange(utf8(prefix)),
  } as const;
  const [read, watching] =
    usePanelData(
      prefix,
      member === undefined
        ? undefined
        : () => Promise.all([source.ask({ ...query, member }), source.ask({ type: 'watchers' })]),
    ) ?? [];
  const history = read?.error === undefined ? read : undefined;
  const { rows, hidden } =
    history === undefined || watching === undefined
      ? { rows: [], hidden: 0 }
      : historyRows(history, watching.watchers, guided.highlights, rowLimit(guided));
  const hasWatchers = rows.some((row) => row.type === 'change' && row.watchers.length > 0);
  return (
    <StoreCard
      guided={guided}
      title={messages.title}
      response={history}
      hidden={hidden}
      columns={[
        messages.revision,
        messages.change,
        store.key,
        store.value,
        ...(hasWatchers ? [messages.watchers] : []),
      ]}
      template="repeat(2, max-content) repeat(2, minmax(3em, max-content)) minmax(max-content, auto)"
      emptyText={messages.empty}
    >
      {rows.map((row) => (
        <tr
          key={`${row.type} ${row.revision} ${'key' in row ? row.key : ''}`}
          {...highlightProps(guided.highlights, (highlight) => showsHighlight(row, highlight))}
        >
          <Cells row={row} />
        </tr>
      ))}
    </StoreCard>
  );
}
