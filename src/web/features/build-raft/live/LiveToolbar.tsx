/** The controls of a live cluster: its size, partitions and client requests. */

import { useState, type JSX, type ReactNode } from 'react';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { LiveCommand, LiveUpdate } from '#protocol/build-raft/live.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface ControlProps {
  readonly latest: LiveUpdate;
  readonly onCommand: (command: LiveCommand) => void;
}

interface LiveToolbarProps extends ControlProps {
  readonly hasReads: boolean;
  readonly hasEnded: boolean;
  /** The controls that start a new cluster. */
  readonly children: ReactNode;
}

const FIELD_LENGTH = 40;

function SideChoice({
  latest,
  onCommand,
  onClose,
}: ControlProps & { readonly onClose: () => void }): JSX.Element {
  const { live } = useMessages(englishRunViewer);
  const [side, setSide] = useState<readonly string[]>([]);
  const toggled = (member: string): readonly string[] =>
    latest.members.filter((each) => side.includes(each) !== (each === member));
  const split = (): void => {
    onCommand({ type: 'partition', side });
    onClose();
  };
  return (
    <Row gap={6} wrap className="live-sides" role="group" aria-label={live.chooseSide}>
      <span className="quiet">{live.chooseSide}</span>
      {latest.members.map((member) => (
        <Button
          key={member}
          aria-pressed={side.includes(member)}
          onClick={() => setSide(toggled(member))}
        >
          {member}
        </Button>
      ))}
      <Button
        variant="danger"
        disabled={side.length === 0 || side.length === latest.members.length}
        onClick={split}
      >
        {live.split}
      </Button>
    </Row>
  );
}

function RequestForm({
  latest,
  onCommand,
  hasReads,
}: Omit<LiveToolbarProps, 'hasEnded' | 'children'>): JSX.Element {
  const { live } = useMessages(englishRunViewer);
  const [key, setKey] = useState('x');
  const [value, setValue] = useState('1');
  const isReady = latest.canRequest && key !== '';
  const title = latest.canRequest ? undefined : live.clientsBusy;
  return (
    <Row
      as="form"
      gap={6}
      wrap
      onSubmit={(event) => {
        event.preventDefault();
        onCommand({ type: 'request', operation: { type: 'put', key, value } });
        // Distinct values are easier to tell apart in the log.
        if (/^\d{1,9}$/.test(value)) setValue(String(Number(value) + 1));
      }}
    >
      <input
        {...VERBATIM}
        type="text"
        aria-label={live.key}
        placeholder={live.key}
        maxLength={FIELD_LENGTH}
        value={key}
        onChange={({ target }) => setKey(target.value)}
      />
      <span aria-hidden>=</span>
      <input
        {...VERBATIM}
        type="text"
        aria-label={live.value}
        placeholder={live.value}
        maxLength={FIELD_LENGTH}
        value={value}
        onChange={({ target }) => setValue(target.value)}
      />
      <Button actsOnce type="submit" disabled={!isReady} title={title}>
        {live.put}
      </Button>
      {hasReads && (
        <Button
          actsOnce
          disabled={!isReady}
          title={title}
          onClick={() => onCommand({ type: 'request', operation: { type: 'get', key } })}
        >
          {live.get}
        </Button>
      )}
    </Row>
  );
}

export function LiveToolbar({
  hasEnded,
  hasReads,
  children,
  ...control
}: LiveToolbarProps): JSX.Element {
  const { live } = useMessages(englishRunViewer);
  const [isChoosing, setChoosing] = useState(false);
  const [opener, setOpener] = useState<HTMLButtonElement | null>(null);
  const close = (): void => {
    setChoosing(false);
    opener?.focus();
  };
  return (
    <Row gap={6} wrap className="live-toolbar" role="group" aria-label={live.controls}>
      {children}
      {!hasEnded && (
        <>
          <RequestForm {...control} hasReads={hasReads} />
          <Row gap={6} wrap>
            <Button
              aria-disabled={control.latest.partition.length === 0}
              onClick={() => control.onCommand({ type: 'heal' })}
            >
              {live.heal}
            </Button>
            <Button
              ref={setOpener}
              hasArrow
              aria-expanded={isChoosing}
              onClick={() => setChoosing(!isChoosing)}
            >
              {live.partition}
            </Button>
          </Row>
          {isChoosing && <SideChoice {...control} onClose={close} />}
        </>
      )}
    </Row>
  );
}
