/** The title, facts and notes of a run in the Runs dialog. */

import type { JSX } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { copyNote, runFacts, runNotes, runTitle } from '#web/features/runs/run-text.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function RunDescription({ run }: { readonly run: SavedRun }): JSX.Element {
  const messages = useMessages(englishRuns);
  const language = useAppState((state) => state.language);
  const copy = copyNote(run, messages);
  return (
    <>
      <p>
        <strong>{runTitle(run, messages, language)}</strong>{' '}
        {run.openIn !== undefined && (
          <span className="quiet unbroken">{messages.openIn[run.openIn]}</span>
        )}
      </p>
      <p className="quiet">
        {runFacts(run, messages, language).map((fact) => (
          <span key={fact} className="saved-run-fact">
            {fact}
          </span>
        ))}
      </p>
      {copy !== undefined && <p className="quiet">{copy}</p>}
      {run.details?.lastAction !== undefined && (
        <p className="quiet saved-run-action">
          {messages.lastAction} <code>{run.details.lastAction}</code>
        </p>
      )}
      {runNotes(run, messages).map((note) => (
        <p key={note} className="saved-run-note">
          {note}
        </p>
      ))}
    </>
  );
}
