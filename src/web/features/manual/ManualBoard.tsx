/** One position of a manual run: a sentence about the last move, the clients, cluster and logs. */

import { useEffect, useMemo, useRef, useState, type JSX, type ReactNode } from 'react';
import type { ManualReplay, ManualView } from '#protocol/manual-run.ts';
import { CLIENT_PATH } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import {
  requestText,
  resultText,
  stepText,
  viewAt,
} from '#web/features/manual/drawing/step-text.ts';
import { ManualLog, type ManualLogProps } from '#web/features/manual/ManualLog.tsx';
import { ManualStage, type StageOptions } from '#web/features/manual/ManualStage.tsx';
import { useBoardKeys } from '#web/features/manual/use-board-keys.ts';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/manual/manual.css';

function Clients({ requests }: Pick<ManualView, 'requests'>): JSX.Element {
  const words = useManualWords();
  const list = useRef<HTMLUListElement>(null);
  const count = requests.length;
  useEffect(() => {
    if (count > 0) list.current?.scrollTo(0, list.current.scrollHeight);
  }, [count]);
  return (
    <ul
      ref={list}
      className="manual-clients"
      aria-label={words.manual.clients}
      tabIndex={requests.length > 2 ? 0 : undefined}
    >
      {requests.map((request, at) => (
        <li key={at} data-outcome={request.isStale ? 'stale' : request.outcome}>
          <svg viewBox="-11 0 22 25" aria-hidden>
            <path className="client-mark" d={CLIENT_PATH} />
          </svg>
          <span>
            <strong>{request.client}</strong> → {request.member}
          </span>{' '}
          <code>{requestText(request)}</code> <b>{resultText(request, words)}</b>
        </li>
      ))}
    </ul>
  );
}

interface ManualBoardProps extends StageOptions, Omit<ManualLogProps, 'view'> {
  readonly replay: ManualReplay;
  /** The number of moves that have been made. */
  readonly at: number;
  /** Replaces the sentence about the last move. */
  readonly headline?: ReactNode;
  readonly tone?: 'broken' | 'safe' | undefined;
  /** The buttons beside the headline. */
  readonly children: ReactNode;
}

export function ManualBoard({
  replay,
  at,
  headline,
  tone,
  children,
  marks,
  isSquare,
  ...options
}: ManualBoardProps): JSX.Element {
  const words = useManualWords();
  useBoardKeys();
  const [area, size] = useSize<HTMLDivElement>();
  const [shown, setShown] = useState({ at, isForward: false });
  if (shown.at !== at) setShown({ at, isForward: at === shown.at + 1 });
  const view = useMemo(
    () => (at === 0 ? { ...replay.start, handled: [] } : viewAt(replay, at)),
    [replay, at],
  );
  const before = shown.isForward && at > 0 ? viewAt(replay, at - 1) : undefined;
  return (
    <div className="manual-board" data-many={view.members.length > 3}>
      <Card
        className="manual-cluster"
        data-tone={tone}
        role="group"
        aria-label={words.manual.cluster}
      >
        <p className="manual-headline" role="status">
          {headline ?? (at === 0 ? words.manual.replay.start : stepText(replay, at, words))}
        </p>
        <Row gap={6} className="manual-tools">
          {children}
        </Row>
        <Clients requests={view.requests} />
        {options.controls && (
          <p className="manual-keys">
            <span>
              <kbd>1–{view.members.length}</kbd> {words.manual.keys.member}
            </span>
            <span>
              <kbd>M</kbd> {words.manual.keys.message}
            </span>
          </p>
        )}
        <div ref={area} className="manual-area">
          {size.width > 0 && size.height > 0 && (
            <ManualStage {...{ view, before, size, ...options }} />
          )}
        </div>
      </Card>
      <ManualLog {...{ view, marks, isSquare }} />
    </div>
  );
}
