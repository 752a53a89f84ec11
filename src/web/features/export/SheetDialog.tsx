/**
 * Printable lesson sheets for teachers, with the plan, questions, answers, timings and a link for
 * the class. Only the sheets are printed (see sheet.css).
 */

import { useEffect, useRef, useState, type JSX, type RefObject } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishLecture } from '#i18n/en/lecture.ts';
import { englishPlayer } from '#i18n/en/player.ts';
import type { Lecture, Scene } from '#protocol/course/lecture.ts';
import { isRunLesson, runNameOf } from '#protocol/course/run-scene.ts';
import type { LessonSheet, SheetStep } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { QrCodeSvg } from '#web/shared/components/QrCode.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { pollText, timeSlotOf, totalMinutes } from '#web/features/course/lecture/lectures.ts';
import { Schedule } from '#web/features/course/lecture/Schedule.tsx';
import { SceneNotes, StepItem } from '#web/features/course/lecture/SheetParts.tsx';
import { useSheets } from '#web/features/course/lecture/use-sheets.ts';
import { HasMarkup, Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { StepPicture } from '#web/features/export/StepPicture.tsx';

/** Returns a scene that covers a whole lesson or example. */
const wholeScene = ({ name, title, steps }: LessonSheet): Scene => ({
  title,
  lesson: name,
  steps: steps.map((_, i) => i + 1),
  minutes: Math.max(1, Math.round(steps.reduce((sum, { seconds }) => sum + seconds, 0) / 60)),
  notes: [],
});

interface SheetProps {
  readonly sheet: LessonSheet;
  readonly scene: Scene;
  readonly lecture?: Lecture;
}

const stepsOf = ({ sheet, scene }: SheetProps): readonly SheetStep[] =>
  scene.steps.flatMap((step) => sheet.steps[step - 1] ?? []);

function Sheet({ sheet, scene, lecture }: SheetProps): JSX.Element {
  const messages = useMessages(englishLecture);
  const player = useMessages(englishPlayer);
  const { linkQr } = useMessages().lesson;
  const { lessonLink } = useActions();
  const { name, belief, source } = sheet;
  const steps = stepsOf({ sheet, scene });
  // The outcome of the last question says more than a summary, in which the cluster is at rest.
  const asked = steps.findLastIndex(({ type }) => type === 'predict');
  const pictured = asked < 0 ? steps.length - 1 : asked;
  const caption = messages.picture(pictured + 1);
  const link = lessonLink(name, Math.min(...scene.steps) - 1);
  return (
    <article>
      <header>
        <div>
          <h3>
            {lecture && `${lecture.scenes.indexOf(scene) + 1}. `}
            <Sentence text={scene.title} />
          </h3>
          <p>
            {lecture ? messages.slot(timeSlotOf(lecture, scene)) : player.minutes(scene.minutes)}
          </p>
          {belief !== undefined && steps.length === sheet.steps.length && (
            <p>
              {player.beliefOf} <Sentence text={belief} />
            </p>
          )}
          {source !== undefined && (
            <p>
              <Sentence text={source} />
            </p>
          )}
          <p className="mono">{link}</p>
        </div>
        <QrCodeSvg text={link} label={linkQr} />
      </header>
      <div className="sheet-summary">
        <figure>
          <StepPicture name={name} stepIndex={elementAt(scene.steps, pictured) - 1} alt={caption} />
          <figcaption aria-hidden>{caption}</figcaption>
        </figure>
        <SceneNotes scene={scene} />
      </div>
      <ol className="sheet-steps">
        {steps.map((step, i) => (
          <StepItem key={i} step={step} />
        ))}
      </ol>
    </article>
  );
}

/** Lists a run's bookmarks. It has no link, because students do not have the run. */
function RunSheet({ sheet, scene, lecture }: Required<SheetProps>): JSX.Element {
  const messages = useMessages(englishLecture);
  return (
    <article>
      <header>
        <div>
          <h3>
            {lecture.scenes.indexOf(scene) + 1}. <Sentence text={scene.title} />
          </h3>
          <p>{messages.slot(timeSlotOf(lecture, scene))}</p>
        </div>
      </header>
      {sheet.steps.length === 0 ? (
        <p>{messages.planner.missingRun(runNameOf(sheet.name))}</p>
      ) : (
        <ol className="sheet-steps">
          {sheet.steps.map((step, i) => (
            <StepItem key={i} step={step} />
          ))}
        </ol>
      )}
    </article>
  );
}

function Overview({ lecture }: { readonly lecture: Lecture }): JSX.Element {
  const messages = useMessages(englishLecture);
  return (
    <section>
      <h3>{lecture.title ? <Sentence text={lecture.title} /> : messages.plan}</h3>
      <Schedule lecture={lecture} />
      <p className="lecture-total">
        <b>{messages.total(totalMinutes(lecture.scenes))}</b>
      </p>
      <p>{messages.keys}</p>
    </section>
  );
}

/** Returns whether a picture in the element is still being drawn. */
function useIsDrawing(ref: RefObject<HTMLElement | null>): boolean {
  const [isDrawing, setDrawing] = useState(true);
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const observer = new MutationObserver(() =>
      setDrawing(element.querySelector('[aria-busy="true"]') !== null),
    );
    observer.observe(element, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
    return () => observer.disconnect();
  }, [ref]);
  return isDrawing;
}

export function SheetDialog(): JSX.Element {
  const messages = useMessages(englishLecture);
  const player = useMessages(englishPlayer);
  const localize = useLocalizeLessonText();
  const printed = useAppState((state) => state.printed);
  const isLesson = typeof printed === 'string';
  const names = isLesson ? [printed] : [...new Set(printed.scenes.map(({ lesson }) => lesson))];
  const sheets = useSheets(names);
  const parts: readonly SheetProps[] = isLesson
    ? [...sheets.values()].flatMap((sheet) => (sheet ? { sheet, scene: wholeScene(sheet) } : []))
    : printed.scenes.flatMap((scene) => {
        const sheet = sheets.get(scene.lesson);
        return sheet ? { sheet, scene, lecture: printed } : [];
      });
  const content = useRef<HTMLDivElement>(null);
  const isDrawing = useIsDrawing(content) && parts.length > 0;
  const hasAnswers = sheets.size === names.length;
  const isReady = hasAnswers && !isDrawing;
  const questions = hasAnswers ? pollText(parts.flatMap(stepsOf), (text) => localize(text)[1]) : '';
  return (
    <Dialog title={isLesson ? player.sheet : messages.plan} isTall isWide>
      {isLesson && <p>{player.sheetAbout}</p>}
      <Row wrap>
        <Button variant="primary" disabled={!isReady} onClick={() => window.print()}>
          {player.print}
        </Button>
        <CopyButton label={messages.copyQuestions} text={questions} />
        {!isReady && (
          <span role="status">
            {hasAnswers ? messages.drawing : player.sheetWorking(sheets.size, names.length)}
          </span>
        )}
      </Row>
      <div ref={content} className="sheets">
        {!isLesson && <Overview lecture={printed} />}
        {parts.map((part) => (
          <HasMarkup
            key={`${part.scene.lesson} ${part.scene.steps[0]}`}
            value={part.sheet.steps[0]?.guided !== undefined}
          >
            {!isLesson && isRunLesson(part.sheet.name) ? (
              <RunSheet {...part} lecture={printed} />
            ) : (
              <Sheet {...part} />
            )}
          </HasMarkup>
        ))}
      </div>
    </Dialog>
  );
}
