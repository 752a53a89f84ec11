/** Small drawings of the logs that show what is new in a stage. */

import type { JSX } from 'react';
import { englishSteps, type StepMessages } from '#i18n/en/build-raft-steps.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Stage } from '#web/features/build-raft/saved/saved-work.ts';
import {
  lineCount,
  LOG,
  type DrawnCell,
  type LogRow,
} from '#web/features/log/drawing/log-scene.ts';
import type { LogMark } from '#web/features/log/drawing/LogMarks.tsx';
import { FittedLog } from '#web/features/log/fitted/FittedLog.tsx';
import { MarkedText } from '#web/shared/glossary/MarkedText.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

interface Figure {
  readonly caption: keyof StepMessages['figures'];
  readonly rows: readonly LogRow[];
  readonly marks?: readonly LogMark[];
}

/** @param terms one digit for each entry */
function row(
  name: string,
  terms: string,
  { commit = terms.length, compactedTo = 0, savedTo = terms.length, hasCrashed = false } = {},
): LogRow {
  const cells = Array.from(terms, (term, at): DrawnCell => ({
    index: at + 1,
    term: Number(term),
    kind: 'normal',
    label: `x=${at + 1}`,
    committed: at < commit,
    stable: at < savedTo,
  }));
  const lastIndex = hasCrashed ? savedTo : terms.length;
  return {
    name,
    commit,
    lastIndex,
    life: hasCrashed ? 'dead' : 'up',
    role: name === 's1' ? 'leader' : 'follower',
    log: {
      compactedTo,
      bootstrapTo: 0,
      cells: cells.slice(compactedTo, lastIndex),
      ...(hasCrashed && { overwritten: cells.slice(savedTo) }),
    },
  };
}

const COMPACTED = row('s1', '1112222', { compactedTo: 5 });
const diskRows = (hasCrashed: boolean): readonly LogRow[] => [
  row('s1', '111'),
  row('s2', '111', { commit: 2, savedTo: 2, hasCrashed }),
  row('s3', '11'),
];

const FIGURES: Readonly<Partial<Record<Stage, readonly Figure[]>>> = {
  6: [
    { caption: 'compacted', rows: [COMPACTED, row('s2', '11')] },
    { caption: 'installed', rows: [COMPACTED, row('s2', '11122', { compactedTo: 5 })] },
  ],
  7: [
    {
      caption: 'conflicting',
      rows: [row('s1', '11444444'), row('s2', '11222333', { commit: 2 })],
      marks: [8, 5, 2].map((index) => ({ index })),
    },
  ],
  disk: [
    { caption: 'unsaved', rows: diskRows(false) },
    { caption: 'lost', rows: diskRows(true) },
  ],
};

/** The height of a line of entries, in px. */
const LINE = 30;
/** A longer log shows only its terms. */
const LABELED_MAX = 3;

function LogFigure({ caption, rows, marks = [] }: Figure): JSX.Element {
  const page = useMessages();
  const { storage } = useMessages(englishRunViewer);
  const messages = { ...page, log: { ...page.log, overwritten: storage.lostEntry } };
  const { figures } = useMessages(englishSteps);
  const [box, { width }] = useSize<HTMLDivElement>();
  const height = LOG.header + LINE * lineCount(rows);
  const range = { first: 1, last: Math.max(...rows.map(({ lastIndex }) => lastIndex)) };
  return (
    <figure>
      <div ref={box} style={{ minHeight: height }}>
        {width > 0 && (
          <FittedLog
            {...{ rows, marks, range, width, height, messages }}
            isSquare={range.last > LABELED_MAX}
          />
        )}
      </div>
      <figcaption>
        <MarkedText text={figures[caption]} />
      </figcaption>
    </figure>
  );
}

export function StepFigures({ stage }: { readonly stage: Stage }): JSX.Element | undefined {
  const figures = FIGURES[stage];
  return (
    figures && (
      <div className="raft-figures">
        {figures.map((figure) => (
          <LogFigure key={figure.caption} {...figure} />
        ))}
      </div>
    )
  );
}
