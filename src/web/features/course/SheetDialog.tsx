/**
 * Printable lesson sheets for teachers, with the plan, questions, answers, timings and a link for
 * the class. Only the sheets are printed (see sheet.css).
 */

import { useEffect, useState, type JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonSheet, SheetStep } from '#protocol/lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { commandsOfAction } from '#web/features/course/action-command.ts';
import { HasMarkup, Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { QrCodeSvg } from '#web/shared/components/QrCode.tsx';
import '#web/features/course/sheet.css';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

const minutesOf = (steps: readonly SheetStep[]): number =>
  Math.max(1, Math.round(steps.reduce((sum, { seconds }) => sum + seconds, 0) / 60));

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
                {order !== undefined && `${messages.outOfOrder} `}
                <Sentence text={idea} />
              </small>
            )}
          </li>
        );
      })}
    </ol>
  );
}

function StepItem({ step }: { readonly step: SheetStep }): JSX.Element {
  const messages = useMessages(englishPlayer);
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
                  {' '}
                  <Sentence text={idea} />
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
      {step.because !== undefined && (
        <p className="sheet-because">
          <Sentence text={step.because} />
        </p>
      )}
      <Labeled label={messages.sheetLabels.sampleAnswer} text={step.guided?.sampleAnswer} />
      {step.guided?.notes.map((note, i) => (
        <Labeled key={i} label={messages.sheetLabels.note} text={note} />
      ))}
    </li>
  );
}

function Sheet({ sheet }: { readonly sheet: LessonSheet }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { linkQr } = useMessages().lesson;
  const { lessonLink } = useActions();
  const { name, title, belief, source, steps } = sheet;
  const link = lessonLink(name, 0);
  return (
    <article>
      <header>
        <div>
          <h3>
            <Sentence text={title} />
          </h3>
          <p>{messages.minutes(minutesOf(steps))}</p>
          {belief !== undefined && (
            <p>
              {messages.beliefOf} <Sentence text={belief} />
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
      <ol className="sheet-steps">
        {steps.map((step, i) => (
          <StepItem key={i} step={step} />
        ))}
      </ol>
    </article>
  );
}

export function SheetDialog(): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { lessonSheet } = useActions();
  const names = useAppState((state) => state.printed);
  const [sheets, setSheets] = useState<readonly LessonSheet[]>([]);
  const [done, setDone] = useState(0);
  useEffect(() => {
    let here = true;
    const find = async (): Promise<void> => {
      for (const name of names) {
        const sheet = await lessonSheet(name);
        if (!here) return;
        if (sheet !== undefined)
          setSheets((before) => [...before.filter((each) => each.name !== name), sheet]);
        setDone((before) => before + 1);
      }
    };
    void find();
    return () => {
      here = false;
    };
  }, [lessonSheet, names]);
  const isReady = done >= names.length;
  return (
    <Dialog title={messages.sheet} isTall>
      <p>{messages.sheetAbout}</p>
      <Row as="p" gap={12}>
        <Button variant="primary" disabled={!isReady} onClick={() => window.print()}>
          {messages.print}
        </Button>
        {!isReady && <span role="status">{messages.sheetWorking(done, names.length)}</span>}
      </Row>
      <div className="sheets">
        {sheets.map((sheet) => (
          <HasMarkup key={sheet.name} value={sheet.steps[0]?.guided !== undefined}>
            <Sheet sheet={sheet} />
          </HasMarkup>
        ))}
      </div>
    </Dialog>
  );
}
