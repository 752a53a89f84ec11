/** The user of the Client panel and the Data tab. It appears only while authentication is on. */

import type { JSX } from 'react';
import { maskPasswords } from '#base/text/mask-passwords.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { isAuthEnabled, loginOf } from '#web/store/run-as.ts';
import '#web/shared/components/run-as-field.css';

export function RunAsField({
  note,
}: {
  readonly note?: string | undefined;
}): JSX.Element | undefined {
  const { runAs: messages } = useMessages().client;
  const { setRunAs } = useActions();
  const isShown = useAppState(isAuthEnabled);
  const text = useAppState(({ drafts }) => drafts.runAs);
  const isIncomplete = useAppState(loginOf) !== text;
  if (!isShown) return undefined;
  return (
    <div className="run-as">
      <label>
        <span>{messages.label}</span>
        <span className="run-as-login">
          <input
            aria-label={messages.label}
            className="mono"
            value={text}
            placeholder={messages.placeholder}
            {...VERBATIM}
            onChange={({ target }) => setRunAs(target.value)}
          />
          {!isIncomplete && text !== '' && (
            <code aria-hidden="true">{maskPasswords(['etcdctl', '--user', text]).at(-1)}</code>
          )}
        </span>
      </label>
      {isIncomplete && <p className="quiet">{messages.incomplete}</p>}
      {note !== undefined && <p className="quiet">{note}</p>}
    </div>
  );
}
