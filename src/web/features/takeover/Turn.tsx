/**
 * Shows the pending decision, the member's state and the choices, followed by the correct decision
 * and its reason.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import { englishInspect } from '#i18n/en/inspect.ts';
import { englishPlayer } from '#i18n/en/player.ts';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Stack, Row } from '#web/shared/components/Flex.tsx';
import { boxBeforeZoom } from '#web/shared/hooks/pointer-position.ts';
import { scrollToNew } from '#web/shared/hooks/scroll-to-new.ts';
import { pendingPrompt } from '#web/store/actions/takeover-actions.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { Choices } from '#web/features/takeover/Choices.tsx';
import { LogRows } from '#web/features/takeover/LogRows.tsx';
import { useRoomForDecision } from '#web/features/takeover/use-room-for-decision.ts';
import type { DecisionPrompt, TakeoverView, VerdictView } from '#protocol/takeover.ts';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/takeover/takeover.css';
import { CLOCK_MILLIS } from '#web/store/takeover-game.ts';

const SECOND = 1000;

/** Wall-clock countdown for an answer. When it expires, the member decides automatically. */
function Clock(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { decide } = useActions();
  const [left, setLeft] = useState(CLOCK_MILLIS / SECOND);
  useEffect(() => {
    const timer = setTimeout(() => {
      if (left <= 1) decide(undefined);
      else setLeft(left - 1);
    }, SECOND);
    return () => clearTimeout(timer);
  }, [left, decide]);
  return (
    <Row as="span" className="takeover-clock" role="timer">
      <progress max={CLOCK_MILLIS / SECOND} value={left} aria-hidden />
      {messages.left(left)}
    </Row>
  );
}

/** Explains why running, stepping or injecting a fault had no effect. */
function Reminder(): JSX.Element | false {
  const { reminder } = useMessages(englishTakeover);
  return (
    useAppState(({ game }) => game.isReminded) && (
      <mark className="takeover-reminder">{reminder}</mark>
    )
  );
}

function DecisionPromptView({
  asked,
  round,
}: {
  readonly asked: DecisionPrompt;
  readonly round: number;
}): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { grade, players, next } = useAppState((state) => state.game);
  const isAlone = useAppState((state) => state.lesson !== undefined) || players.length === 1;
  return (
    <>
      <div className="takeover-round">
        <span>
          {messages.round(round)}
          {!isAlone && <strong> · {players[next]?.name || messages.player(next + 1)}</strong>}
        </span>
        <Reminder />
        {grade === 'clock' && <Clock key={asked.event} />}
      </div>
      <p className="takeover-question">{messages.question(asked)}</p>
      <div className="takeover-facts">
        <dl className="takeover-self">
          {messages.self(asked).map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <LogRows asked={asked} />
      </div>
      <Choices key={asked.event} asked={asked} />
    </>
  );
}

/** Shows feedback on the last answer. */
function Verdict({ last }: { readonly last: VerdictView }): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { isRight, chosen } = last;
  const head = isRight
    ? messages.right
    : chosen === undefined
      ? messages.late(last)
      : messages.wrong(last);
  return (
    <div className="takeover-verdict" data-state={isRight ? 'right' : 'wrong'}>
      <p className="takeover-said">
        {chosen === undefined ? messages.question(last.asked) : messages.chosen(last.asked, chosen)}
      </p>
      <p>
        <strong>{head}</strong> {messages.reason(last)}
      </p>
      {!isRight && chosen !== undefined && <p>{messages.consequence(last)}</p>}
    </div>
  );
}

/** Lists all guarantees violated so far, regardless of the cause. */
function ViolatedGuarantees(): JSX.Element | undefined {
  const { broken, brokenRule } = useMessages(englishTakeover);
  const listed = useMessages().names;
  const { property } = useMessages(englishInspect).safety;
  const safety = useAppState((state) => state.frame?.safety);
  const violated = (safety ?? []).flatMap((each) =>
    each.state === 'violated' ? [property(each.property)] : [],
  );
  const [first] = violated;
  if (first === undefined) return undefined;
  return (
    <p className="takeover-broken">
      <strong>{broken}</strong> {listed(violated.map(({ name }) => name))}
      <br />
      {brokenRule(first.meaning)}
    </p>
  );
}

/** Offers a retry, because a lesson cannot be completed once a required guarantee is violated. */
function RetryButton(): JSX.Element | undefined {
  const { tryAgain } = useMessages(englishPlayer);
  const { goToStep } = useActions();
  const lesson = useAppState((state) => state.lesson);
  const isSafe = useAppState((state) => state.frame?.safe !== false);
  if (isSafe || lesson?.phase !== 'doing') return undefined;
  return <Button onClick={() => goToStep(lesson.stepIndex)}>{tryAgain}</Button>;
}

function ContinueButton(): JSX.Element {
  const messages = useMessages(englishTakeover);
  const { goOn } = useActions();
  return (
    <>
      <Reminder />
      <Button variant="primary" onClick={goOn}>
        {messages.goOn}
      </Button>
    </>
  );
}

/** Shown while no decision is pending. */
function Waiting({ member }: { readonly member: string }): JSX.Element | undefined {
  const messages = useMessages(englishTakeover);
  const life = useAppState(
    (state) => state.frame?.members.find(({ name }) => name === member)?.life,
  );
  const isPlaying = useAppState((state) => state.frame?.playing === true);
  const isPast = useAppState((state) => state.frame?.isRewound === true);
  const isOver = useAppState(
    ({ lesson }) => lesson?.phase === 'standing' || lesson?.phase === 'mistake',
  );
  // A lesson causes its own decisions.
  const isLesson = useAppState(({ lesson }) => lesson !== undefined);
  const hasOtherLeader = useAppState(
    ({ frame }) => frame?.headline.type === 'leader' && frame.headline.leader !== member,
  );
  if (isOver) return undefined;
  const running = isLesson ? messages.waits : messages.idle(hasOtherLeader);
  return (
    <p className="takeover-waits">
      {isPast
        ? messages.past
        : life !== undefined && isDown({ life })
          ? messages.down(member)
          : isPlaying
            ? running
            : messages.paused}
    </p>
  );
}

export function Turn({ takeover }: { readonly takeover: TakeoverView }): JSX.Element {
  const { member, answers, last } = takeover;
  const { isGradeShown, grade } = useAppState((state) => state.game);
  // After a mistake in a lesson, the only way forward is to try the step again.
  const isMistake = useAppState((state) => state.lesson?.phase === 'mistake');
  const asked = useAppState((state) => (isMistake ? undefined : pendingPrompt(state)));
  const waits = takeover.asked !== undefined && !isMistake;
  const ref = useRef<HTMLDivElement>(null);
  const isGuided = useAppState((state) => state.lesson?.guided !== undefined);
  const isReminded = useAppState(({ game }) => game.isReminded);
  useRoomForDecision(ref, waits ? takeover.asked.event : undefined);
  useEffect(() => {
    // The first decision comes up while the learner is still reading the task.
    if (isGuided && answers === 0) return;
    const body = ref.current?.closest<HTMLElement>('.lesson-body') ?? null;
    // Reaching the last choice or the settings may have scrolled past the start.
    if (body !== null && ref.current !== null)
      body.scrollTop += Math.min(0, boxBeforeZoom(ref.current).top - boxBeforeZoom(body).top);
    scrollToNew(body, ref.current);
  }, [asked?.event, answers, isGuided, isReminded]);
  return (
    <Stack
      gap={12}
      className="takeover-turn"
      data-guided={isGuided}
      data-asking={asked !== undefined}
      aria-live="polite"
      ref={ref}
    >
      {/* Timed mode does not pause for feedback, so show it alongside the next question. */}
      {last !== undefined && (asked === undefined || grade === 'clock') && <Verdict last={last} />}
      <ViolatedGuarantees />
      <RetryButton />
      {asked !== undefined && <DecisionPromptView asked={asked} round={answers + 1} />}
      {waits && isGradeShown && <ContinueButton />}
      {asked === undefined && !(waits && isGradeShown) && <Waiting member={member} />}
    </Stack>
  );
}
