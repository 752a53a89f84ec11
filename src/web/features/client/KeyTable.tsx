/** A table of each member's copy of the most recent keys, in which outdated values stand out. */

import { useMemo, type JSX } from 'react';
import { COPIED_KEYS_MAX, type KeyCopy } from '#protocol/data/key-copies.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { keyCopiesQuery, keyCopiesVersion } from '#web/features/client/key-table-query.ts';
import { useThrottledQuery } from '#web/features/client/use-throttled-query.ts';

const isOutdated = ({ type }: KeyCopy): boolean => type === 'stale' || type === 'missing';

/** Shortens a key to its end, because long keys usually share a prefix. */
const keyEnd = (key: string): string => key.replace(/^.{2,}(.{9})$/su, '…$1');

function Cell({ copy }: { readonly copy: KeyCopy }): JSX.Element {
  const { copies, emptyValue } = useMessages().client;
  if (!('value' in copy))
    return <td className={isOutdated(copy) ? 'key-outdated' : 'quiet'}>{copies[copy.type]}</td>;
  return (
    <td className={isOutdated(copy) ? 'key-outdated' : undefined} title={copy.value}>
      <div>
        {copy.value === '' ? emptyValue : <code>{copy.value}</code>}
        {copy.type === 'stale' && <span> {copies.stale}</span>}
      </div>
    </td>
  );
}

export function KeyTable(): JSX.Element | undefined {
  const { client } = useMessages();
  const { keyCopies, showData } = useActions();
  const table = useThrottledQuery(
    useMemo(
      () => ({
        versionOf: keyCopiesVersion,
        ask: async (state) => {
          const query = keyCopiesQuery(state);
          return query && keyCopies(query);
        },
      }),
      [keyCopies],
    ),
  );
  const { members = [], rows = [] } = table ?? {};
  if (rows.length === 0) {
    const isAllDown = members.length > 0 && members.every(({ isDown }) => isDown);
    return <p className="key-table quiet">{client.copies[isAllDown ? 'allDown' : 'empty']}</p>;
  }
  const hasOutdated = rows.some(({ copies }) => copies.some(isOutdated));
  return (
    <div className="key-table">
      <div className="key-table-scroll" role="group" aria-label={client.copies.title} tabIndex={0}>
        <table aria-label={client.copies.title}>
          <thead>
            <tr>
              <th scope="col">{client.key}</th>
              {members.map(({ name, isDown }) => (
                <th key={name} scope="col">
                  {name}
                  {isDown && <span className="client-warning"> {client.copies.down}</span>}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ key, copies }, row) => (
              <tr key={row}>
                <th scope="row" title={key}>
                  <code>{keyEnd(key)}</code>
                </th>
                {copies.map((copy, column) => (
                  <Cell key={column} copy={copy} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div className="client-item">
        <p className="quiet">{client.copies[hasOutdated ? 'legend' : 'caption']}</p>
        {rows.length === COPIED_KEYS_MAX && (
          <button type="button" className="link-button" onClick={() => showData('keys')}>
            {client.copies.more}
          </button>
        )}
      </div>
    </div>
  );
}
