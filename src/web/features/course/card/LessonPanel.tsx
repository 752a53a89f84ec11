/** The step card: a lesson step's text, its question or task, and the result once it has played. */

import { lazy, useRef, useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { isGenericClient } from '#i18n/user.ts';
import { isCourseLesson } from '#protocol/course/outline.ts';
import { showsRules, type LessonView } from '#protocol/lesson.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { listRouteOf } from '#web/features/course/lesson-list.ts';
import { useNextLesson } from '#web/features/course/use-lesson-summaries.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute, PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import {
  useAppState,
  useLayout,
  useMessages,
  useActions,
} from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { AnimationControls } from '#web/features/course/card/AnimationControls.tsx';
import { Answers } from '#web/features/course/card/Answers.tsx';
import { CardFooter } from '#web/features/course/card/CardFooter.tsx';
import { DrillLoss } from '#web/features/course/card/DrillSolutions.tsx';
import { MoreBelow } from '#web/shared/course/MoreBelow.tsx';
import { Poll } from '#web/features/course/card/Poll.tsx';
import { Prose } from '#web/features/course/card/Prose.tsx';
import { QuizResult } from '#web/features/course/card/QuizResult.tsx';
import { OpenSteps, StartOver } from '#web/features/course/card/SavedPlace.tsx';
import { Notes, SampleAnswer, Snippet } from '#web/features/course/card/StepExtras.tsx';
import { Cue, OtherAnswers, StepResult } from '#web/features/course/card/StepResult.tsx';
import { TaskActions, TaskHelp } from '#web/features/course/card/Task.tsx';
import { useBelowFold } from '#web/shared/course/use-below-fold.ts';
import { useFittedType } from '#web/features/course/card/use-fitted-type.ts';
import { useStepFocus } from '#web/features/course/card/use-step-focus.ts';
import { LessonHeader } from '#web/features/course/LessonHeader.tsx';
import { OpenInPlayground } from '#web/features/course/OpenInPlayground.tsx';
import { PathEnd } from '#web/features/course/page/PathEnd.tsx';
import { UnsavedProgress } from '#web/features/course/page/SaveProgress.tsx';
import { Transcript } from '#web/features/course/panels/Transcript.tsx';
import '#web/shared/styles/prompt-panel.css';
import '#web/features/course/card/lesson.css';
import { hasDrawing } from '#protocol/lesson-picture.ts';

const Turn = lazy(async () => ({
  default: (await import('#web/features/takeover/Turn.tsx')).Turn,
}));

const MissingRun = lazy(async () => ({
  default: (await import('#web/features/course/card/MissingRun.tsx')).MissingRun,
}));

const LessonRules = lazy(async () => ({
  default: (await import('#web/features/course/rules/LessonRules.tsx')).LessonRules,
}));

/** Returns whether to suggest where to go next, which a lecture has already decided. */
const useIsFinished = ({ stepIndex, stepCount, phase }: LessonView): boolean =>
  useAppState(({ lecture }) => lecture === undefined) &&
  stepIndex + 1 === stepCount &&
  phase === 'standing';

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

/**
 * A phone has no room for the transcript in the picture. It scrolls with the text, but is pinned
 * below it while the step points at it.
 */
function PhoneTranscript({
  lesson: { guided },
  isPinned,
}: {
  readonly lesson: LessonView;
  readonly isPinned: boolean;
}): JSX.Element | undefined {
  const isNarrow = useMedia(NARROW);
  if (!isNarrow || guided === undefined || !hasDrawing(guided.picture)) return undefined;
  const isHighlighted = guided.highlights.some(({ kind }) => kind === 'output');
  return isHighlighted === isPinned ? <Transcript guided={guided} /> : undefined;
}

/** Shows the responses that clients received in this lesson step. */
function ClientResponses({ heard }: Pick<LessonView, 'heard'>): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  if (heard.length === 0) return undefined;
  return (
    <dl className="lesson-heard" aria-label={messages.heard}>
      {heard.map(({ client, line, answer, isError }, i) => (
        <div key={i}>
          <dt>
            {isGenericClient(client) ? '$' : `${client} $`}{' '}
            <code>
              <CommandLine line={line} />
            </code>
          </dt>
          <dd data-error={isError} translate="no">
            {answer.trim()}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Step({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { hasAudience } = useLayout();
  const { branches, controls } = useMessages();
  const { stepIndex, stepCount, type, phase, text, guided, run } = lesson;
  const isCaption = run !== undefined && run.problem === undefined && phase === 'standing';
  const isFinished = useIsFinished(lesson);
  return (
    <>
      <div className="lesson-text" tabIndex={-1} aria-live={run && 'polite'}>
        <span className="visually-hidden">{messages.spokenPosition(stepIndex + 1, stepCount)}</span>
        {type === 'understand' && guided?.sampleAnswer === undefined && (
          <p className="lesson-label">{messages.kinds.understand}</p>
        )}
        {run?.branch && (
          <p className="lesson-label">{branches.name(run.branch.id, run.branch.name)}</p>
        )}
        {run?.problem === undefined ? (
          <Prose
            text={text}
            isQuestion={(type === 'predict' && !isCaption) || guided?.sampleAnswer !== undefined}
          />
        ) : (
          <p>{messages.lecture.run[run.problem](run.name)}</p>
        )}
      </div>
      {isCaption && stepIndex + 1 === stepCount && (
        <p className="lesson-cue">{controls.bookmark.over}</p>
      )}
      {run?.problem !== undefined && (
        <LazyPart>
          <MissingRun />
        </LazyPart>
      )}
      {guided?.snippet && <Snippet snippet={guided.snippet} />}
      {hasAudience && (lesson.memberChoices ?? lesson.answers).length > 0 ? (
        <Poll lesson={lesson} />
      ) : (
        <Answers lesson={lesson} />
      )}
      <TaskActions lesson={lesson} />
      <Takeover />
      <Cue lesson={lesson} />
      <DrillLoss lesson={lesson} />
      <StepResult lesson={lesson} />
      {isFinished && <PathEnd name={lesson.name} />}
      <OtherAnswers lesson={lesson} />
      {type === 'do' && <TaskHelp lesson={lesson} />}
      {guided === undefined && <ClientResponses heard={lesson.heard} />}
      <PhoneTranscript lesson={lesson} isPinned={false} />
      {guided?.sampleAnswer && <SampleAnswer text={guided.sampleAnswer} />}
      {guided && <Notes notes={guided.notes} />}
      {lesson.asked.length > 0 && <QuizResult asked={lesson.asked} hasAudience={hasAudience} />}
      {lesson.isAnew && <p className="quiet">{messages.isAnew}</p>}
      {/* A class has no use for the teacher's own progress, but may take a quiz again. */}
      {!hasAudience && isFinished && <OpenSteps {...lesson} />}
      {(!hasAudience || lesson.asked.length > 0) && <StartOver {...lesson} />}
      {!hasAudience && isCourseLesson(lesson.name) && <UnsavedProgress />}
    </>
  );
}

/** Shows where to go after a lesson's last step. */
function LessonEnd({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { continueInPlayground } = useActions();
  const next = useNextLesson(name, true);
  const list = listRouteOf(name);
  const { hasAudience } = useLayout();
  const puzzle =
    PUZZLES.find(({ id }) => id === name) ?? PUZZLES.find(({ lessons }) => lessons.includes(name));
  return (
    <Stack className="lesson-end">
      {/* A projector has no room for another line. */}
      {puzzle !== undefined && !hasAudience && (
        <p>
          {messages.puzzle}{' '}
          <PageLink to={puzzleRoute(puzzle.id)}>
            <Sentence text={puzzle.title} />
          </PageLink>
        </p>
      )}
      {next !== undefined && (
        <p>
          {messages.upNext}{' '}
          <OpenLessonLink name={next.name}>
            <Sentence text={next.title} />
          </OpenLessonLink>
        </p>
      )}
      <Row gap={6} wrap className="lesson-buttons">
        <PageLink className={buttonClass()} to={list}>
          {list.page === 'course' ? messages.allLessons : messages.allExamples}
        </PageLink>
        <Button onClick={continueInPlayground}>{messages.continueInPlayground}</Button>
      </Row>
    </Stack>
  );
}

/** Shows that the clicker worked while the next scene is being simulated. */
function SceneLoading(): JSX.Element | undefined {
  const { loading } = useMessages(englishPlayer).lecture;
  const isLoading = useAppState(
    ({ lecture, lessonOpening }) => lecture !== undefined && lessonOpening !== undefined,
  );
  return isLoading ? (
    <p className="lesson-loading" role="status">
      {loading}
    </p>
  ) : undefined;
}

function StepCard({ lesson }: { readonly lesson: LessonView }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const isOpening = useAppState((state) => state.lessonOpening !== undefined);
  const isNarrow = useMedia(NARROW);
  const card = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const [caption, setCaption] = useState<HTMLElement | null>(null);
  const { name, stepIndex, phase, guided } = lesson;
  const isFinished = useIsFinished(lesson);
  useStepFocus(lesson, card, body);
  useFittedType(body, useLayout().largeText);
  const below = useBelowFold(body);
  return (
    <Card
      ref={card}
      as="section"
      className="lesson step-card sheet"
      data-own-run={lesson.run === undefined ? undefined : true}
      aria-label={messages.region}
      data-phase={phase}
      tabIndex={-1}
    >
      {/* On a phone, the layout of a guided lesson has the header at the top of the page. */}
      {!(isNarrow && guided) && <LessonHeader lesson={lesson} isCompact={isNarrow} />}
      <div className="lesson-body" ref={body} aria-busy={isOpening}>
        <Step key={`${name} ${stepIndex}`} lesson={lesson} />
        {isFinished ? (
          <LessonEnd name={name} />
        ) : (
          // The compact header has no room for this button, and only a guided lesson has a menu.
          isNarrow && !guided && <OpenInPlayground />
        )}
        {showsRules(lesson) && (
          <LazyPart key={`rules ${name} ${stepIndex}`}>
            <LessonRules lesson={lesson} caption={caption} />
          </LazyPart>
        )}
      </div>
      <SceneLoading />
      <MoreBelow below={below} hasButton={!isNarrow} />
      <PhoneTranscript lesson={lesson} isPinned />
      {lesson.animation && (
        <AnimationControls
          key={`${name} ${stepIndex}`}
          {...lesson.animation}
          captionRef={setCaption}
        />
      )}
      <CardFooter lesson={lesson} below={below} />
    </Card>
  );
}

export function LessonPanel(): JSX.Element | undefined {
  const lesson = useAppState((state) => state.lesson);
  return lesson && <StepCard lesson={lesson} />;
}
