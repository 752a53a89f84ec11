/** The page header: app name, run summary, headline and page-level controls. */

import type { JSX } from 'react';
import { toPlainText, type RichText } from '#web/i18n/rich-text.ts';
import { summarizeCluster } from '#web/i18n/cluster-summary.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useShrinkToFit } from '#web/shared/hooks/use-shrink-to-fit.ts';
import { useLanguageButton } from '#web/shared/text/use-language-button.ts';

function Headline(): JSX.Element {
  const messages = useMessages();
  const headline = useAppState((state) => state.frame?.headline);
  const members = useAppState((state) => state.frame?.members);
  const partition = useAppState((state) => state.frame?.partition);
  const safety = useAppState((state) => state.frame?.safety);
  if (
    headline === undefined ||
    members === undefined ||
    partition === undefined ||
    safety === undefined
  )
    return <p className="headline">{messages.loading}</p>;
  const situation = summarizeCluster({ headline, members, partition, safety });
  return (
    <Sentence phrase={messages.headline(situation)} violated={situation.broken !== undefined} />
  );
}

function Sentence({
  phrase,
  violated,
}: {
  readonly phrase: RichText;
  readonly violated: boolean;
}): JSX.Element {
  const text = toPlainText(phrase);
  const ref = useShrinkToFit(text, 'headline-long');
  return (
    <p
      ref={ref}
      className={violated ? 'headline headline-violated' : 'headline'}
      role="status"
      aria-live="off"
      aria-label={text}
    >
      <RichTextView phrase={phrase} />
    </p>
  );
}

/** Embed mode buttons that reset to the author's view or open the full playground. */
function EmbedTools(): JSX.Element {
  const messages = useMessages();
  const { openAgain, openWhole } = useActions();
  return (
    <nav className="embed-tools" aria-label={messages.name}>
      {(
        [
          ['↺', messages.header.openAgain, openAgain],
          ['↗', messages.header.openWhole, openWhole],
        ] as const
      ).map(([sign, name, act]) => (
        <button
          key={sign}
          type="button"
          className="text-button"
          aria-label={name}
          title={name}
          onClick={act}
        >
          {sign}
        </button>
      ))}
    </nav>
  );
}

export function Header(): JSX.Element {
  const messages = useMessages();
  const run = useAppState((state) => state.frame?.run);
  const language = useLanguageButton();
  const theme = useAppState((state) => state.theme);
  const mode = useAppState((state) => state.mode);
  const { show } = useActions();
  const other = theme === 'light' ? 'dark' : 'light';
  return (
    <header className="page-header">
      <div className="one-row brand">
        <h1>{messages.name}</h1>
        {run !== undefined && (
          <span className="run-summary">
            {messages.run(run.nodes, run.seed)}
            <button
              type="button"
              className="run-release"
              title={messages.otherRelease}
              onClick={() => show('release')}
            >
              {messages.release(run.profile)}
            </button>
          </span>
        )}
      </div>
      <Headline />
      <nav className="page-tools" aria-label={messages.name}>
        <CommandButton id="course">{messages.lesson.course}</CommandButton>
        <CommandButton id="share">{messages.header.share}</CommandButton>
        <CommandButton id="room" className="text-button present-button">
          {messages.header.present}
        </CommandButton>
        <CommandButton id="language" lang={language.next.tag} aria-label={language.label}>
          {language.next.name}
        </CommandButton>
        <CommandButton
          id="theme"
          aria-label={messages.header.themeLabel(messages.header.theme[other])}
        >
          {messages.header.theme[other]}
        </CommandButton>
        <CommandButton id="help" aria-label={messages.header.help}>
          ?
        </CommandButton>
      </nav>
      {mode === 'embed' && <EmbedTools />}
      {mode === 'room' && (
        <CommandButton
          id="room"
          className="text-button presentation-leave"
          aria-label={messages.header.leaveRoom}
        >
          ×
        </CommandButton>
      )}
    </header>
  );
}
