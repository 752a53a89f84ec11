/** Shows the incoming entries above the member's log, so the user can check whether they match. */

import type { JSX } from 'react';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';
import type { LogRow } from '#web/features/log/drawing/log-scene.ts';
import { FittedLog } from '#web/features/log/fitted/FittedLog.tsx';

/** Maximum number of columns. The newest entries are shown. */
const COLUMNS_MAX = 8;
/** Fits the narrowest panel, in px. */
const SIZE = { width: 290, height: 78 } as const;

/** The consistency check compares only indexes and terms. */
function rowOf(
  name: string,
  entries: readonly { readonly index: number; readonly term: number }[],
): LogRow {
  const cells = entries.map(({ index, term }) => ({
    index,
    term,
    kind: 'normal' as const,
    label: '',
  }));
  const log = { compactedTo: 0, bootstrapTo: 0, cells };
  return { name, life: 'up', commit: 0, lastIndex: entries.at(-1)?.index ?? 0, log };
}

export function LogRows({ asked }: { readonly asked: DecisionPrompt }): JSX.Element | undefined {
  const messages = useMessages(englishTakeover);
  const page = useMessages();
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
  return (
    <FittedLog
      {...SIZE}
      rows={[rowOf(asked.from, sent), rowOf(messages.yours, cells)]}
      range={{ first, last }}
      marks={[{ member: asked.from, index: asked.place.index }]}
      messages={page}
      isSquare
    />
  );
}
