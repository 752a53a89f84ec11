import { useEffect, useRef, type JSX } from 'react';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import type { ManualReplay } from '#protocol/manual-run.ts';
import type { AppliedRule } from '#protocol/raft-rules.ts';
import { stepText } from '#web/features/manual/drawing/step-text.ts';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import type { OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { AppliedRules } from '#web/features/rules/AppliedRules.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface MoveListProps {
  readonly open: OpenPuzzle;
  readonly replay: ManualReplay;
  readonly count: number;
  /** Set if the moves are not the learner's current ones. */
  readonly replayTitle: string | undefined;
  /** Lists every effect of the last move, because any of them may be the one that won. */
  readonly isWon: boolean;
  readonly rules: readonly AppliedRule[];
}

/** The moves so far, and the rules that members applied in the last one. */
export function MoveList({
  open: {
    id,
    puzzle: { solution },
  },
  replay,
  count,
  replayTitle,
  isWon,
  rules,
}: MoveListProps): JSX.Element {
  const words = useMessages(englishPuzzles);
  const manualWords = useManualWords();
  const own = useAppState(({ course }) =>
    id === undefined ? undefined : course.puzzles?.[id]?.best,
  );
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    if (count > 0) list.current?.scrollTo(0, list.current.scrollHeight);
  }, [count]);
  const title = replayTitle ?? words.yourMoves(count);
  return (
    <Card className="puzzle-moves" gap={6}>
      <Row justify="between" align="baseline" lineGap={0} wrap>
        <h2>{title}</h2>
        <small>
          {[own && words.ownBest(own), solution && words.bestKnown(solution.length)]
            .filter(Boolean)
            .join(' · ')}
        </small>
      </Row>
      {count > 0 ? (
        <ol ref={list} tabIndex={0} aria-label={title}>
          {Array.from({ length: count }, (_, at) => (
            <li key={at}>
              {stepText(
                replay,
                at + 1,
                manualWords,
                isWon && at + 1 === count ? Infinity : undefined,
              )}
            </li>
          ))}
        </ol>
      ) : (
        replayTitle === undefined && <p className="quiet">{words.noMoves}</p>
      )}
      {rules.length > 0 && (
        <div className="puzzle-applied">
          <small>{words.applied}</small>
          <AppliedRules applied={rules} limit={2} />
        </div>
      )}
    </Card>
  );
}
