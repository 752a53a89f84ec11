/** The response to an answer or an action, and the explanation of the step's outcome. */

import { lazy, type JSX } from 'react';
import { sketchFromText } from '#analysis/reachability/examples.ts';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { formatTime } from '#i18n/measure.ts';
import { DEFAULT_LOCALE } from '#i18n/registry/language.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import {
  useActions,
  useAppState,
  useLayout,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { DrillSolutions } from '#web/features/course/card/DrillSolutions.tsx';
import { Prose } from '#web/features/course/card/Prose.tsx';
import { TaskFeedback } from '#web/features/course/card/Task.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { PlayNow } from '#web/features/course/card/PlayNow.tsx';
import { readingTimeOf } from '#web/store/reading-time.ts';

const LessonDecisionPoint = lazy(async () => ({
  default: (await import('#web/features/course/card/LessonDecisionPoint.tsx')).LessonDecisionPoint,
}));

interface Props {
  readonly lesson: LessonView;
}

/** Shows a short prompt for what to do next, unless the step's buttons make that clear. */
export function Cue({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const isTaken = useAppState((state) => state.takeover !== undefined);
  const { phase, type, click, guided } = lesson;
  const isPoll = useLayout().hasAudience && click === 'member';
  const { play } = useActions();
  const readingMicros = useAppState(readingTimeOf);
  if (readingMicros > 0)
    return (
      <div className="lesson-playback">
        <Button onClick={play}>
          <PlayNow readingMicros={readingMicros} />
        </Button>
      </div>
    );
  const isFree = guided === undefined;
  const text = {
    playing: isFree || type === 'predict' || type === 'do' ? messages.watch : undefined,
    doing: isFree && !isTaken ? messages.doing : undefined,
    asking: isPoll ? undefined : click && messages.click[click],
    mistake: undefined,
    standing: undefined,
  }[phase];
  return text === undefined ? undefined : <p className="lesson-cue">{text}</p>;
}

/** States whether the learner was right. */
function Verdict({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { hasAudience } = useLayout();
  const { type, chosen, right, click, answers } = lesson;
  if (type === 'do') return <p className="lesson-reached">{messages.reached}</p>;
  if (right === undefined) return undefined;
  const isRight = chosen === right;
  const className = isRight ? 'lesson-reached' : 'lesson-question';
  const verdict = chosen !== undefined && (isRight ? messages.right : messages.wrong);
  if (click === undefined) {
    const correct = answers.find(({ isTrue }) => isTrue === true);
    // A class sees the marks on the poll.
    return (
      <p className={hasAudience ? 'visually-hidden' : className}>
        {verdict}{' '}
        {!isRight && correct && (
          <>
            {messages.correctAnswer} <Sentence text={correct.text} />
          </>
        )}
      </p>
    );
  }
  const nameOf = (item: string): string => (click === 'entry' ? messages.entry(item) : item);
  return (
    <p className={hasAudience && click === 'member' ? 'visually-hidden' : className}>
      {verdict} {chosen !== undefined && messages.chosen(nameOf(chosen))}{' '}
      {!isRight && messages.was(nameOf(right))}
    </p>
  );
}

/** Renders a source reference, as a link if it is an etcd issue URL. */
function Source({ text }: { readonly text: LessonText }): JSX.Element {
  const { issue } = useMessages(englishPlayer);
  const url = text[DEFAULT_LOCALE.tag] ?? '';
  const [, number] = /^https:\/\/github\.com\/etcd-io\/etcd\/issues\/(\d+)$/.exec(url) ?? [];
  if (number === undefined) return <Sentence text={text} />;
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {issue(number)}
    </a>
  );
}

function Explanation({ lesson }: Props): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { possible } = useMessages().controls.commands;
  const { seek, openSketch } = useActions();
  const { because, moment, source, idea, draw, decided, chosen } = lesson;
  const { hasAudience } = useLayout();
  return (
    <>
      {idea !== undefined && (
        <div className="lesson-idea">
          {hasAudience && chosen !== undefined && <b>{messages.whyNot(chosen)}</b>}
          <Prose text={idea} />
        </div>
      )}
      {because !== undefined && <Prose text={because} />}
      {(moment !== undefined || source !== undefined) && (
        <p className="lesson-source">
          {moment !== undefined && (
            <Button variant="link" size="inline" onClick={() => seek(moment)}>
              {messages.moment(formatTime(moment))}
            </Button>
          )}
          {source !== undefined && (
            <span>
              {messages.source} <Source text={source} />
            </span>
          )}
        </p>
      )}
      {draw !== undefined && (
        <Button onClick={() => openSketch(sketchFromText(draw))}>{possible}</Button>
      )}
      {decided !== undefined && (
        <LazyPart>
          <LessonDecisionPoint about={decided} />
        </LazyPart>
      )}
    </>
  );
}

/** Stays mounted during a step, so that screen readers announce whatever appears in it. */
export function StepResult({ lesson }: Props): JSX.Element {
  return (
    <div className="lesson-result" aria-live="polite">
      {lesson.phase === 'standing' ? (
        <>
          <Verdict lesson={lesson} />
          <DrillSolutions ways={lesson.ways} />
          <Explanation lesson={lesson} />
        </>
      ) : (
        <TaskFeedback lesson={lesson} />
      )}
    </div>
  );
}

/** Offers the explanations of the wrong answers that the learner did not choose. */
export function OtherAnswers({ lesson }: Props): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const others = lesson.answers.flatMap(({ text, isTrue, idea }, i) =>
    isTrue === false && idea !== undefined && lesson.chosen !== `${i + 1}` ? [{ text, idea }] : [],
  );
  if (others.length === 0) return undefined;
  return (
    <details className="lesson-details">
      <summary>{messages.otherAnswers(others.length)}</summary>
      {others.map(({ text, idea }, i) => (
        <div key={i}>
          <p className="lesson-question">
            <Sentence text={text} />
          </p>
          <Prose text={idea} />
        </div>
      ))}
    </details>
  );
}
