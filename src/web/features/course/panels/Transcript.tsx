/** The commands of a guided lesson and their output, as in a terminal. */

import { useLayoutEffect, useRef, useState, type JSX } from 'react';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import {
  shownClientName,
  type GuidedView,
  type TranscriptEntry,
} from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import {
  featuredEntries,
  lastChange,
  outputBlocks,
  transcriptAt,
  txnParts,
} from '#web/features/course/panels/transcript-view.ts';
import { isGenericClient } from '#i18n/user.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/course/panels/panels.css';
import '#web/features/course/panels/transcript.css';
import '#web/shared/styles/box-table.css';

function Input({ entry }: { readonly entry: TranscriptEntry }): JSX.Element | undefined {
  const messages = useMessages(englishLessonPanels).transcript;
  const parts = txnParts(entry);
  if (parts === undefined)
    return entry.input === '' ? undefined : (
      <pre className="transcript-input">{entry.input.trimEnd()}</pre>
    );
  return (
    <dl className="transcript-input">
      {parts.map(({ name, lines, outcome }) => (
        <div key={name} data-outcome={outcome}>
          <dt>{messages.txn[name]}</dt>
          <dd translate="no">{lines.join('\n')}</dd>
          {outcome && <dd className="transcript-outcome">{messages.outcomes[outcome]}</dd>}
        </div>
      ))}
    </dl>
  );
}

interface CommandProps {
  readonly entry: TranscriptEntry;
  /** Whether it is the latest command of its client. */
  readonly isLatest: boolean;
}

function Command({ entry, isLatest }: CommandProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).transcript;
  const isActive = useAppState(({ frame }) =>
    frame?.clients.some(
      ({ name, activity }) => activity !== undefined && shownClientName(name) === entry.client,
    ),
  );
  return (
    <li>
      <p className="transcript-line" translate="no">
        <span className="transcript-client">
          {isGenericClient(entry.client) ? messages.client : entry.client}
          {entry.member !== undefined && ` → ${entry.member}`} ${' '}
        </span>
        {entry.line}
      </p>
      <Input entry={entry} />
      {outputBlocks(entry).map(({ text, isError }, at) => (
        <pre
          key={at}
          data-error={isError || undefined}
          data-table={/^(?:\+--|┌)/m.test(text) || undefined}
          className={/^┌/m.test(text) ? 'box-table' : undefined}
        >
          {isError && <span className="visually-hidden">{messages.error} </span>}
          {text.trimEnd()}
        </pre>
      ))}
      {entry.output.length === 0 && isLatest && isActive === true && (
        <p className="transcript-waiting">{messages.waiting}</p>
      )}
    </li>
  );
}

export function Transcript({ guided }: { readonly guided: GuidedView }): JSX.Element | undefined {
  const messages = useMessages(englishLessonPanels).transcript;
  const changedAt = useAppState(({ frame }) => lastChange(guided.transcript, frame?.now ?? 0));
  const step = useAppState(({ lesson }) => `${lesson?.name} ${lesson?.stepIndex}`);
  const isPlaying = useAppState(({ lesson }) => lesson?.phase === 'playing');
  const [expandedStep, setExpandedStep] = useState<string>();
  const isExpanded = expandedStep === step;
  const started = transcriptAt(guided.transcript, changedAt);
  const featured = featuredEntries(started, guided);
  const shown = isExpanded ? started : featured;
  const earlier = started.length - featured.length;
  const scroller = useRef<HTMLDivElement>(null);
  const newest = shown.findLastIndex((entry) => lastChange([entry], changedAt) === changedAt);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const reveal = (): void => {
      const command = element.querySelectorAll('li')[newest];
      if (command !== undefined && !isExpanded)
        element.scrollTop = command.offsetTop + command.offsetHeight - element.clientHeight;
    };
    const observer = new ResizeObserver(reveal);
    observer.observe(element);
    reveal();
    return () => observer.disconnect();
  }, [changedAt, newest, step, shown.length, isExpanded]);
  // A step that is about to run a command reserves the space, so that the layout does not jump.
  const isExpected = isPlaying && guided.transcript.some(({ isCurrent }) => isCurrent);
  const isPointedAt = guided.highlights.some(({ kind }) => kind === 'output');
  if (shown.length === 0 && !isExpected && !isPointedAt) return undefined;
  return (
    <Card
      as="section"
      className="transcript"
      {...highlightProps(guided.highlights, ({ kind }) => kind === 'output')}
    >
      <div ref={scroller} role="region" aria-label={messages.title} tabIndex={0}>
        {earlier > 0 && (
          <Button
            variant="link"
            aria-expanded={isExpanded}
            onClick={() => setExpandedStep(isExpanded ? undefined : step)}
          >
            {isExpanded ? messages.hideEarlier : messages.showEarlier(earlier)}
          </Button>
        )}
        <ol>
          {shown.map((entry) => (
            <Command
              key={started.indexOf(entry)}
              entry={entry}
              isLatest={started.findLast(({ client }) => client === entry.client) === entry}
            />
          ))}
        </ol>
      </div>
    </Card>
  );
}
