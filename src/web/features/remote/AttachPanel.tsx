/**
 * Connects to a real cluster. Shows a form if `etcd-playground` serves the page, and otherwise
 * links to the direct connection page.
 */

import type { JSX } from 'react';
import { englishRemote, type RemoteMessages } from '#i18n/en/remote.ts';
import { Button, buttonClass } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { AttachForm } from '#web/features/remote/AttachForm.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import '#web/shared/styles/forms.css';
import '#web/features/remote/remote.css';

/** Relative to the main page. */
const PAGE = './real.html';

/** The ports avoid 2379, where a real etcd or this page's own cluster may be listening. */
const SAMPLE_COMMANDS = [
  ['start', 'etcd-playground --headless --client-port 23790'],
  [
    'inspect',
    'etcd-playground --attach http://127.0.0.1:23790,http://127.0.0.1:23890,http://127.0.0.1:23990',
  ],
] as const;

function Sample({ sample }: Pick<RemoteMessages['attach'], 'sample'>): JSX.Element {
  const { copy, copied } = useCopy();
  return (
    <Card as="section" padding="normal" gap={12} className="attach-card">
      <h2>{sample.title}</h2>
      {SAMPLE_COMMANDS.map(([step, line]) => (
        <div key={step}>
          <p>{sample[step]}</p>
          <p className="attach-command">
            <code>
              <CommandLine line={line} />
            </code>
            <Button variant="icon" aria-label={sample.copy(line)} onClick={() => copy(line)}>
              <CopyIcon done={copied === line} />
            </Button>
          </p>
        </div>
      ))}
      <p>
        <PageLink
          to={{ page: 'docs', path: 'guide/getting-started', section: 'install-the-command' }}
        >
          {sample.install}
        </PageLink>
      </p>
    </Card>
  );
}

export function AttachPanel(): JSX.Element {
  const { attach: messages } = useMessages(englishRemote);
  const { attach } = useActions();
  return (
    <>
      <Card padding="normal" gap={12} className="attach-card">
        {attach === undefined ? (
          <>
            <p>{messages.elsewhere}</p>
            <p>
              <a className={buttonClass('primary')} href={PAGE}>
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
      </Card>
      <Sample sample={messages.sample} />
    </>
  );
}
