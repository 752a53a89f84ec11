/** Shows the incoming entries above the member's log, so the user can check whether they match. */

import type { JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

/** Maximum number of columns. The newest entries are shown. */
const COLUMNS_MAX = 8;

export function LogRows({ asked }: { readonly asked: DecisionPrompt }): JSX.Element | undefined {
  const messages = useMessages(englishTakeover);
  const member = useAppState((state) => state.takeover?.member);
  const cells =
    useAppState((state) => state.frame?.members.find(({ name }) => name === member)?.log.cells) ??
    [];
  if (asked.kind !== 'append' && asked.kind !== 'old-leader') return undefined;
  const sent = [asked.place, ...asked.entries].filter(({ index }) => index > 0);
  if (sent.length === 0) return undefined;
  const last = Math.max(asked.self.last.index, ...sent.map(({ index }) => index));
  const first = Math.max(
    1,
    last - COLUMNS_MAX + 1,
    Math.min(asked.place.index, asked.self.last.index) - 1,
  );
  const columns = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const rows = [
    { name: asked.from, entries: sent },
    { name: messages.yours, entries: cells },
  ];
  return (
    <table className="takeover-log">
      <thead>
        <tr>
          <td />
          {columns.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, entries }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {columns.map((index) => {
              const term = entries.find((entry) => entry.index === index)?.term;
              const isPlace = entries === sent && index === asked.place.index;
              return (
                <td key={index}>
                  {term !== undefined && (
                    <span className={termClass(term)} data-place={isPlace}>
                      {term}
                    </span>
                  )}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
