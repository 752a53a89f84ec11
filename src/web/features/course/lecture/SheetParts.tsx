/** The notes and answers that both the printed plan and the speaker's window show. */

import type { JSX } from 'react';
import { englishLecture } from '#i18n/en/lecture.ts';
import { englishPlayer } from '#i18n/en/player.ts';
import type { Scene } from '#protocol/course/lecture.ts';
import type { SheetStep } from '#protocol/lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { commandsOfAction } from '#web/features/course/action-command.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import '#web/features/course/lecture/sheet.css';

function Labeled({
  label,
  text,
}: {
  readonly label: string;
  readonly text: LessonText | undefined;
}): JSX.Element | undefined {
  return (
    text && (
      <p>
        <i>{label}</i> <Sentence text={text} />
      </p>
    )
  );
}

function Actions({ actions }: Pick<SheetStep, 'actions'>): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  const { feedback } = useMessages(englishLecture);
  if (actions.length === 0) return undefined;
  const isSequence = actions.some(({ order }) => order === 2);
  return (
    <ol>
      {actions.map(({ label, lines, idea, order }, i) => {
        const command = commandsOfAction(lines).join('; ');
        return (
          <li key={i} data-true={order !== undefined}>
            {order !== undefined && `✓ ${isSequence ? messages.move(order) : ''} `}
            <Sentence text={label} />{' '}
            {command !== '' && (
              <code>
                <CommandLine line={command} />
              </code>
            )}{' '}
            {idea !== undefined && (
              <small>
                <i>{order === undefined ? feedback : messages.outOfOrder}</i>{' '}
                <Sentence text={idea} />
              </small>
            )}
          </li>
        );
      })}
    </ol>
  );
}

export function StepItem({ step }: { readonly step: SheetStep }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { feedback, explanation } = useMessages(englishLecture);
  const localize = useLocalizeLessonText();
  return (
    <li>
      <p>
        <b>{messages.kinds[step.type]}</b> <Sentence text={step.text} />
      </p>
      {step.guided?.snippet && (
        <>
          {step.guided.snippet.title && (
            <i>
              <Sentence text={step.guided.snippet.title} />
            </i>
          )}
          <pre>{localize(step.guided.snippet.text)[1]}</pre>
        </>
      )}
      <Actions actions={step.actions} />
      <Labeled label={messages.sheetLabels.hint} text={step.hint} />
      {step.answers.length > 0 && (
        <ol>
          {step.answers.map(({ text, idea, isTrue }, i) => (
            <li key={i} data-true={isTrue}>
              {isTrue ? '✓ ' : ''}
              <Sentence text={text} />
              {idea !== undefined && (
                <small>
                  <i>{feedback}</i> <Sentence text={idea} />
                </small>
              )}
            </li>
          ))}
        </ol>
      )}
      {step.clicked !== undefined && <p>✓ {messages.clickOn(step.clicked)}</p>}
      {step.way.length > 0 && (
        <p>
          {messages.way}{' '}
          <code>
            <CommandLine line={step.way.join('; ')} />
          </code>
        </p>
      )}
      <Labeled label={explanation} text={step.because} />
      <Labeled label={messages.sheetLabels.sampleAnswer} text={step.guided?.sampleAnswer} />
      {step.guided?.notes.map((note, i) => (
        <Labeled key={i} label={messages.sheetLabels.note} text={note} />
      ))}
    </li>
  );
}

export function SceneNotes({
  scene: { notes, whatIf },
}: {
  readonly scene: Scene;
}): JSX.Element | undefined {
  const messages = useMessages(englishLecture);
  if (notes.length === 0 && whatIf === undefined) return undefined;
  return (
    <ul className="sheet-notes">
      {notes.map((note, i) => (
        <li key={i}>
          <Sentence text={note} />
        </li>
      ))}
      {whatIf && (
        <li>
          <b>{messages.whatIf}</b> <Sentence text={whatIf} />
        </li>
      )}
    </ul>
  );
}
