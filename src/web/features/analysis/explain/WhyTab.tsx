/** The Events tab: the event feed or, in its place, an explanation once the user asks for one. */

import { lazy, useEffect, useRef, useState, type JSX } from 'react';
import { flushSync } from 'react-dom';
import { askWhy } from '#web/shared/commands/reveal-panel.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { EventFeed } from '#web/features/analysis/explain/EventFeed.tsx';
import { WhyLoading } from '#web/features/analysis/explain/WhyLoading.tsx';
import '#web/features/analysis/explain/events.css';

const Explanation = lazy(async () => ({
  default: (await import('#web/features/analysis/explain/Explanation.tsx')).Explanation,
}));

export function WhyTab(): JSX.Element {
  const { events } = useMessages();
  const actions = useActions();
  const { select, leaveDecided, collapseWhy, takeLeaderQuestion } = actions;
  const isExpanded = useAppState((state) => state.isWhyExpanded);
  const selected = useAppState((state) => state.selected);
  const hasFrame = useAppState((state) => state.frame !== undefined);
  const leader = useAppState(({ frame }) =>
    frame?.headline.type === 'leader' ? frame.headline.leader : undefined,
  );
  // A lesson shows its decision point in its own panel.
  const hasDecisionPoint = useAppState(
    ({ decided, lesson }) => decided !== undefined && lesson?.decided === undefined,
  );
  const [asksLeader, setAsksLeader] = useState(false);
  if (asksLeader && selected !== undefined) setAsksLeader(false);
  const hasQuestion = useAppState((state) => state.hasLeaderQuestion);
  if (hasQuestion && !asksLeader && selected === undefined) setAsksLeader(true);
  useEffect(() => {
    if (hasQuestion) takeLeaderQuestion();
  }, [hasQuestion, takeLeaderQuestion]);
  const isExplaining = selected !== undefined || asksLeader || hasDecisionPoint;
  const tab = useRef<HTMLDivElement>(null);
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    tab.current?.scrollTo({ top: 0 });
  }, [selected, asksLeader]);
  useEffect(() => {
    // The link that was clicked may now be hidden, so the keyboard continues at the explanation.
    const hidden = isExpanded ? '.events, [data-panel="client terminal"]' : '.events';
    if (!isExplaining) collapseWhy();
    else if (document.activeElement?.closest(hidden)) back.current?.focus({ preventScroll: true });
  }, [isExplaining, isExpanded, collapseWhy]);
  const close = (): void => {
    // The list can only take the focus once it is displayed again.
    flushSync(() => {
      setAsksLeader(false);
      select(undefined);
      if (hasDecisionPoint) leaveDecided();
    });
    tab.current?.querySelector<HTMLElement>('.event-list')?.focus({ preventScroll: true });
  };
  return (
    <div className="why" ref={tab}>
      {isExplaining && (
        <div
          className="why-explanation"
          data-expanded={isExpanded || undefined}
          onKeyDown={(event) => {
            if (event.key !== 'Escape') return;
            event.stopPropagation();
            close();
          }}
        >
          <div className="events-bar why-back">
            <Button ref={back} variant="link" onClick={close}>
              <span aria-hidden>← </span>
              {events.back}
            </Button>
          </div>
          <LazyPart fallback={<WhyLoading />}>
            <Explanation />
          </LazyPart>
        </div>
      )}
      <EventFeed>
        {hasFrame && (
          <Button variant="link" onClick={() => askWhy(actions, undefined)}>
            {events.whyLeader(leader)}
          </Button>
        )}
      </EventFeed>
    </div>
  );
}
