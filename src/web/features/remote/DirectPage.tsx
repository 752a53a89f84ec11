/** The start page of `real.html`, where the browser connects to a cluster directly. */

import type { JSX } from 'react';
import type { Attach } from '#protocol/remote.ts';
import { englishRemote } from '#i18n/en/remote.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { AttachForm } from '#web/features/remote/AttachForm.tsx';
import { PageTools } from '#web/features/remote/PageTools.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/forms.css';
import '#web/features/remote/remote.css';

interface DirectPageProps {
  /** This page's origin, which etcd's `--cors` has to allow. */
  readonly origin: string;
  readonly attach: Attach;
}

export function DirectPage({ origin, attach }: DirectPageProps): JSX.Element {
  const { attach: messages } = useMessages(englishRemote);
  const { name } = useMessages();
  return (
    <div className="attached">
      <header className="attached-header">
        <h1>{name}</h1>
        <PageTools />
      </header>
      <Card as="main" padding="normal" className="attached-direct">
        <h2>{messages.title}</h2>
        <p>{messages.direct(origin)}</p>
        {origin.startsWith('https:') && <p>{messages.secure}</p>}
        <AttachForm attach={attach} hasFiles={false} messages={messages} />
        <p className="quiet">{messages.command}</p>
        <p>
          <a href="./">{messages.back}</a>
        </p>
      </Card>
    </div>
  );
}
