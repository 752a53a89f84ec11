/** The speaker's window. It renders from the page's store, so it follows the lecture. */

import type { ContextType, JSX } from 'react';
import { createRoot } from 'react-dom/client';
import { englishLecture } from '#i18n/en/lecture.ts';
import { englishPlayer } from '#i18n/en/player.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import {
  PlaygroundContext,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { HandCount } from '#web/features/course/card/HandCount.tsx';
import { markNotesLeftOpen } from '#web/features/course/lecture/lecture-session.ts';
import { onNotesKey } from '#web/features/course/lecture/notes-keys.ts';
import { timeSlotOf } from '#web/features/course/lecture/lectures.ts';
import { SceneNotes, StepItem } from '#web/features/course/lecture/SheetParts.tsx';
import {
  useLecturePlace,
  type LecturePlace,
} from '#web/features/course/lecture/use-lecture-place.ts';
import { useSheets } from '#web/features/course/lecture/use-sheets.ts';
import { HasMarkup, Sentence } from '#web/features/course/Sentence.tsx';

/** The counts of the current question, which the slide shows too. */
function Hands(): JSX.Element | undefined {
  const { showOfHands } = useMessages(englishLecture);
  const lesson = useAppState((state) => state.lesson);
  const choices = lesson?.memberChoices ?? lesson?.answers.map((_, i) => `${i + 1}`) ?? [];
  if (lesson === undefined || choices.length === 0) return undefined;
  return (
    <div key={`${lesson.name} ${lesson.stepIndex}`} className="speaker-hands">
      <b>{showOfHands}</b>
      {choices.map((choice, i) => (
        <span key={choice}>
          {choice} <HandCount lesson={lesson} answer={i} />
        </span>
      ))}
    </div>
  );
}

function Notes(place: LecturePlace): JSX.Element {
  const { lecture, scene, sceneNumber, stepIndex, stepNumber, stepCount } = place;
  const messages = useMessages(englishLecture);
  const player = useMessages(englishPlayer);
  const step = useSheets([scene.lesson]).get(scene.lesson)?.steps[stepIndex];
  const next = lecture.scenes[sceneNumber];
  return (
    <main className="speaker-notes">
      <title>{player.lecture.notes}</title>
      <p>
        {player.lecture.position(sceneNumber, lecture.scenes.length)} ·{' '}
        {messages.slot(timeSlotOf(lecture, scene))}
      </p>
      <h1>
        <Sentence text={scene.title} />
      </h1>
      <SceneNotes scene={scene} />
      <h2>{player.position(stepNumber, stepCount)}</h2>
      <Hands />
      {step && (
        <ol className="sheet-steps" start={stepNumber}>
          <HasMarkup value={step.guided !== undefined}>
            <StepItem step={step} />
          </HasMarkup>
        </ol>
      )}
      {next && (
        <p>
          <b>{messages.nextScene}</b> <Sentence text={next.title} />
        </p>
      )}
    </main>
  );
}

function CurrentNotes(): JSX.Element | undefined {
  const place = useLecturePlace();
  // Once a missing run's file has been opened, its steps must be read again.
  const problem = useAppState(({ lesson }) => lesson?.run?.problem);
  return place && <Notes key={problem} {...place} />;
}

/** Copies the page's styles without requests, which a blank window may not get answered offline. */
function copyStyles({ window: popup }: Window): void {
  const sheet = new popup.CSSStyleSheet();
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules]);
  sheet.replaceSync(rules.map(({ cssText }) => cssText).join(''));
  popup.document.adoptedStyleSheets = [sheet];
}

/**
 * Fills a window with the notes, and closes it when the lecture ends.
 * @param waiting the text that replaces the notes while the page reloads
 */
export function showNotes(
  popup: Window,
  page: NonNullable<ContextType<typeof PlaygroundContext>>,
  waiting: string,
): void {
  if (popup.closed || popup.document.querySelector('body > div') !== null) return;
  const { body, documentElement } = popup.document;
  const { store } = page.playground;
  copyStyles(popup);
  documentElement.lang = document.documentElement.lang;
  documentElement.dataset['theme'] = store.getState().theme;
  const container = popup.document.createElement('div');
  body.replaceChildren(container);
  const root = createRoot(container);
  root.render(
    <PlaygroundContext value={page}>
      <HasMarkup value>
        <LazyPart>
          <CurrentNotes />
        </LazyPart>
      </HasMarkup>
    </PlaygroundContext>,
  );
  const connection = new AbortController();
  const { signal } = connection;
  const unsubscribe = store.subscribe(({ lecture }) => lecture === undefined && popup.close());
  const disconnect = (): void => {
    connection.abort();
    unsubscribe();
    root.unmount();
  };
  // After a reload, the page could not open a window without a click, so this one stays open.
  const awaitReload = (): void => {
    disconnect();
    const notice = popup.document.createElement('p');
    Object.assign(notice, { className: 'speaker-notes', textContent: waiting });
    body.replaceChildren(notice);
    markNotesLeftOpen();
  };
  popup.addEventListener('keydown', (event) => onNotesKey(event, popup, page.playground), {
    signal,
  });
  popup.addEventListener('pagehide', disconnect, { signal });
  window.addEventListener('pagehide', awaitReload, { signal });
}
