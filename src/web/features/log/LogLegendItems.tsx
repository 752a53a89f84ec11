/** The legend's items for the states and marks of log entries. */

import type { JSX } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  ConflictMark,
  MatchMark,
  NextMark,
  RelatedMark,
} from '#web/features/log/drawing/EntryMarks.tsx';
import type { ChipContent } from '#web/shared/drawing/entry-chip.ts';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';

const SIZE = { width: 32, height: 20 } as const;

interface Sample extends Pick<ChipContent, 'state'> {
  readonly text: string;
  readonly className?: string;
  readonly mark?: JSX.Element;
}

export function LogLegendItems({ messages }: { readonly messages: LocaleMessages }): JSX.Element {
  const { log, legend } = messages;
  const samples: readonly Sample[] = [
    { text: log.committed, state: 'committed' },
    { text: log.uncommitted, state: 'uncommitted' },
    { text: log.unstable, state: 'uncommitted', className: 'cell-unstable' },
    { text: log.conflict, state: 'uncommitted', mark: <ConflictMark right={SIZE.width} /> },
    { text: log.overwritten, state: 'struck' },
    { text: legend.match, mark: <MatchMark x={SIZE.width - 2} y={SIZE.height / 2} /> },
    { text: legend.next, mark: <NextMark x={0} y={SIZE.height / 2} /> },
    { text: legend.cause, className: 'cell-cause', mark: <RelatedMark {...SIZE} /> },
    { text: legend.effect, className: 'cell-effect', mark: <RelatedMark {...SIZE} /> },
  ];
  return (
    <>
      {samples.map(({ text, state, className, mark }) => (
        <li key={text}>
          <svg className={className} width={SIZE.width + 2} height={SIZE.height} aria-hidden>
            <EntryChip {...SIZE} term={1} state={state} />
            {mark}
          </svg>
          {text}
        </li>
      ))}
    </>
  );
}
