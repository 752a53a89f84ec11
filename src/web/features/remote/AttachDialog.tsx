/**
 * The "Show a real cluster" dialog. Shows a form if `etcd-playground` serves the page, and
 * otherwise links to the direct connection page.
 */

import type { JSX } from 'react';
import { englishRemote } from '#web/i18n/en/page/remote.ts';
import { AttachForm } from '#web/features/remote/AttachForm.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useNamespace } from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/forms.css';

/** Relative to the main page. */
const PAGE = './real.html';

export function AttachDialog(): JSX.Element {
  const { attach: messages } = useNamespace('remote', englishRemote);
  const { attach } = useActions();
  return (
    <Dialog title={messages.title}>
      {attach === undefined ? (
        <>
          <p>{messages.elsewhere}</p>
          <p>
            <a className="button button-strong" href={PAGE}>
              {messages.open}
            </a>
          </p>
          <p className="quiet">{messages.command}</p>
        </>
      ) : (
        <>
          <p className="quiet">{messages.explained}</p>
          <AttachForm attach={attach} hasFiles messages={messages} />
        </>
      )}
    </Dialog>
  );
}
