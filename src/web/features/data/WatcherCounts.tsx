/** Shows watcher counts per member, for sources that expose no further details. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { useData } from '#web/features/data/parts/use-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';

export function WatcherCounts(): JSX.Element {
  const { watchers: messages } = useMessages(englishData);
  const members = useAppState(({ frame }) => frame?.members) ?? [];
  const counts = useData({ type: 'watchers' }, 'time')?.counts;
  const nameOf = (id: string): string => members.find((member) => member.id === id)?.name ?? id;
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.countsExplained}</p>
      {counts?.length === 0 && <p className="empty">{messages.noCounts}</p>}
      {counts !== undefined && counts.length > 0 && (
        <table className="table">
          <TableHead columns={Object.values(messages.counts)} />
          <tbody>
            {counts.map(({ member, watchers, streams, slow, pending }) => (
              <tr key={member}>
                <th scope="row">{nameOf(member)}</th>
                <td>{watchers}</td>
                <td>{streams}</td>
                <td className={slow > 0 ? 'data-error' : undefined}>{slow}</td>
                <td>{pending}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}
