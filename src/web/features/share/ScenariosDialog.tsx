/** Lists short, named scenarios that can be opened or shared by link or QR code. */

import { useState, type JSX } from 'react';
import { SCENARIO_IDS, type ScenarioId } from '#protocol/scenario.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { QrButton } from '#web/features/share/QrButton.tsx';
import { QrCode } from '#web/shared/components/QrCode.tsx';
import '#web/shared/styles/share.css';

function Scenario({
  id,
  onSaid,
}: {
  readonly id: ScenarioId;
  readonly onSaid: (text: string) => void;
}): JSX.Element {
  const messages = useMessages();
  const { copy, lessonLink, openLesson } = useActions();
  const opening = useAppState((state) => state.lessonOpening !== undefined);
  const [qr, setQr] = useState(false);
  const link = lessonLink(id, 0);
  const { name, shows } = messages.scenarios.of[id];
  return (
    <li className="scenario" aria-label={name}>
      <h3>{name}</h3>
      <p>{shows}</p>
      <div className="share-row">
        <button
          type="button"
          className="button button-strong"
          disabled={opening}
          onClick={() => openLesson(id, 0)}
        >
          {messages.scenarios.open}
        </button>
        <button
          type="button"
          className="button"
          onClick={() => {
            void copy(link).then((done) => {
              if (done) onSaid(messages.share.copied);
            });
          }}
        >
          {messages.scenarios.copyLink}
        </button>
        <QrButton name={messages.scenarios.qr} shown={qr} onShown={setQr} />
      </div>
      {qr && (
        <QrCode text={link} label={messages.scenarios.qrLabel(name)} onClose={() => setQr(false)} />
      )}
    </li>
  );
}

export function ScenariosDialog(): JSX.Element {
  const messages = useMessages();
  const [said, setSaid] = useState('');
  return (
    <Dialog title={messages.scenarios.title}>
      <p>{messages.scenarios.about}</p>
      <p className="share-said" role="status">
        {said}
      </p>
      <ul className="scenarios">
        {SCENARIO_IDS.map((id) => (
          <Scenario key={id} id={id} onSaid={setSaid} />
        ))}
      </ul>
    </Dialog>
  );
}
