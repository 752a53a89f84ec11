/**
 * The lesson panel: progress, the current statement or question, the choices, and the explanation
 * once the run has shown the outcome.
 */

import { lazy, useEffect, useRef, useState, type JSX } from 'react';
import type { LessonText, LessonView } from '#protocol/lesson.ts';
import { exampleSectionOf } from '#protocol/examples.ts';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { Answers } from '#web/features/course/Answers.tsx';
import { DrillSolutions, DrillLoss } from '#web/features/course/DrillSolutions.tsx';
import { Poll } from '#web/features/course/Poll.tsx';
import { QuizResult } from '#web/features/course/QuizResult.tsx';
import { scrollToNew } from '#web/features/course/scroll-to-new.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { useNextLesson } from '#web/features/course/use-lesson-summaries.ts';
import { LessonDecisionPoint } from '#web/features/course/LessonDecisionPoint.tsx';
import {
  useLayout,
  useActions,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/course/lesson.css';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { formatTime } from '#web/i18n/measure.ts';
import { DEFAULT_LOCALE } from '#web/i18n/registry/language.ts';

const Turn = lazy(async () => ({
  default: (await import('#web/features/takeover/Turn.tsx')).Turn,
}));

/** Shows the takeover controls if the lesson lets the user control a member. */
function Takeover(): JSX.Element | undefined {
  const takeover = useAppState((state) => state.takeover);
  return (
    takeover && (
      <LazyPart>
        <Turn takeover={takeover} />
      </LazyPart>
    )
  );
}

/** Shows one bar per lesson step. */
function LessonSteps({ beat, beats }: Pick<LessonView, 'beat' | 'beats'>): JSX.Element {
  return (
    <div className="lesson-steps" aria-hidden>
      {Array.from({ length: beats }, (_, i) => (
        <i key={i} data-at={i < beat ? 'seen' : i === beat ? 'here' : 'ahead'} />
      ))}
    </div>
  );
}

/** Shows a short prompt for what to do next. */
function Cue({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages().lesson;
  const { phase, type, click } = lesson;
  const isTaken = useAppState((state) => state.takeover !== undefined);
  // The takeover controls have their own prompt.
  if (isTaken && phase === 'doing') return undefined;
  const text =
    phase === 'playing'
      ? messages.watch
      : phase === 'doing'
        ? messages.doing
        : phase === 'standing' && type === 'do'
          ? messages.reached
          : phase === 'asking' && click !== undefined
            ? click === 'member'
              ? messages.clickMember
              : messages.clickEntry
            : undefined;
  return text === undefined ? undefined : (
    <p className={phase === 'standing' ? 'lesson-cue lesson-reached' : 'lesson-cue'}>{text}</p>
  );
}

function Help({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages().lesson;
  const { showWay } = useActions();
  const [open, setOpen] = useState(false);
  return (
    <div className="lesson-help">
      {open && lesson.hint !== undefined && (
        <p>
          <Sentence text={lesson.hint} />
        </p>
      )}
      <div className="choice">
        {!open && lesson.hint !== undefined && (
          <button type="button" className="button" onClick={() => setOpen(true)}>
            {messages.hint}
          </button>
        )}
        <button type="button" className="button" onClick={showWay}>
          {messages.showWay}
        </button>
      </div>
    </div>
  );
}

/** Renders a source reference, as a link if it is an etcd issue URL. */
function Source({ text }: { readonly text: LessonText }): JSX.Element {
  const { issue } = useMessages().lesson;
  const url = text[DEFAULT_LOCALE.tag] ?? '';
  const [, number] = /^https:\/\/github\.com\/etcd-io\/etcd\/issues\/(\d+)$/.exec(url) ?? [];
  if (number === undefined) return <Sentence text={text} />;
  return (
    <a href={url} target="_blank" rel="noreferrer">
      {issue(number)}
    </a>
  );
}

/** Explains the outcome. */
function Explanation({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const messages = useMessages().lesson;
  const ask = useMessages().controls.commands.possible;
  const { seek, drawText } = useActions();
  const { because, moment, source, idea, draw, decided } = lesson;
  return (
    <div className="lesson-new">
      {idea !== undefined && (
        <p className="lesson-idea">
          <Sentence text={idea} />
        </p>
      )}
      {(because !== undefined || moment !== undefined) && (
        <div className="lesson-because">
          {because !== undefined && (
            <p>
              <Sentence text={because} />
            </p>
          )}
          <p className="lesson-source">
            {moment !== undefined && (
              <button type="button" className="link-button" onClick={() => seek(moment)}>
                {messages.moment(formatTime(moment))}
              </button>
            )}
            {source !== undefined && <Source text={source} />}
          </p>
        </div>
      )}
      {draw !== undefined && (
        <button type="button" className="button" onClick={() => drawText(draw)}>
          {ask}
        </button>
      )}
      {decided !== undefined && <LessonDecisionPoint about={decided} />}
    </div>
  );
}

/** Shows the responses that clients received in this lesson step. */
function ClientResponses({ heard }: Pick<LessonView, 'heard'>): JSX.Element | undefined {
  const messages = useMessages().lesson;
  if (heard.length === 0) return undefined;
  return (
    <dl className="lesson-heard" aria-label={messages.heard}>
      {heard.map(({ client, line, answer, isError }, i) => (
        <div key={i}>
          <dt>
            {client}{' '}
            <code>
              <CommandLine line={line} />
            </code>
          </dt>
          <dd data-error={isError}>{answer.trim()}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Buttons to continue or leave the lesson. */
function LessonFooter({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages().lesson;
  const { leaveLesson, nextStep, revealAnswer } = useActions();
  const waits = useLayout().hasAudience && lesson.phase === 'asking';
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  const localize = useLocalizeLessonText();
  const { beat, beats, phase, name } = lesson;
  const isLast = beat + 1 === beats;
  const section = exampleSectionOf(name)?.id;
  const next = useNextLesson(name, isLast);
  const on = !isLast
    ? messages.next
    : next === undefined
      ? messages.end
      : messages.nextLesson(localize(next.title)[1]);
  return (
    <footer>
      {isLast && (
        <PageLink
          className="text-button"
          to={section === undefined ? { page: 'course' } : { page: 'examples', section }}
        >
          {section === undefined ? messages.all : messages.allExamples}
        </PageLink>
      )}
      <button type="button" className="text-button" onClick={leaveLesson}>
        {isLast ? messages.keep : messages.leave}
      </button>
      {waits ? (
        <button type="button" className="button button-strong lesson-next" onClick={revealAnswer}>
          <span>{messages.reveal}</span>
        </button>
      ) : (
        <button
          type="button"
          className="button button-strong lesson-next"
          disabled={phase !== 'standing' || opening}
          onClick={nextStep}
        >
          <span>{opening ? messages.opening : on}</span>
        </button>
      )}
    </footer>
  );
}

export function LessonPanel({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages().lesson;
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  const isPresenting = useLayout().hasAudience;
  const body = useRef<HTMLDivElement>(null);
  const { beat, beats, type, phase, chapter, title, text } = lesson;
  useEffect(() => {
    body.current?.scrollTo({ top: 0 });
  }, [beat]);
  useEffect(() => {
    // In an explanation-only step the heading is also new, so stay at the top.
    if (phase === 'standing' && type !== 'understand')
      scrollToNew(body.current, body.current?.querySelector('.lesson-new') ?? null);
  }, [beat, type, phase]);
  return (
    <section className="card lesson sheet" aria-label={messages.region} data-phase={phase}>
      <header>
        <p>
          {chapter !== undefined && (
            <>
              <Sentence text={chapter} /> ·{' '}
            </>
          )}
          <Sentence text={title} />
        </p>
        <span>{messages.place(beat + 1, beats)}</span>
      </header>
      <LessonSteps beat={beat} beats={beats} />
      <div className="lesson-body" ref={body} aria-live="polite" aria-busy={opening}>
        <h2>
          <Sentence text={text} />
        </h2>
        {isPresenting && lesson.answers.length > 0 ? (
          <Poll lesson={lesson} />
        ) : (
          <Answers lesson={lesson} />
        )}
        <Takeover />
        <Cue lesson={lesson} />
        {phase === 'doing' && <Help key={beat} lesson={lesson} />}
        <DrillLoss lesson={lesson} />
        <DrillSolutions ways={lesson.ways} />
        <Explanation lesson={lesson} />
        <ClientResponses heard={lesson.heard} />
        {lesson.asked.length > 0 && <QuizResult asked={lesson.asked} />}
        {lesson.isAnew && <p className="quiet">{messages.isAnew}</p>}
      </div>
      <LessonFooter lesson={lesson} />
    </section>
  );
}
