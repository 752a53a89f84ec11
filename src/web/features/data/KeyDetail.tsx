/** Details of one key: its value as text, JSON or hex, its metadata, and its actions. */

import { useCallback, useEffect, useId, useLayoutEffect, useRef, useState, type JSX } from 'react';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { englishData, type DataMessages } from '#i18n/en/data.ts';
import { hexDump, showBytes, decodePrintable } from '#protocol/data/byte-text.ts';
import { VALUE_BYTES_MAX, type StoredKey } from '#protocol/data/data.ts';
import { deleteLine, watchLine } from '#protocol/data/key-commands.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { KeyHistory } from '#web/features/data/KeyHistory.tsx';
import { readEnvelope, titleOf } from '#web/features/data/kubernetes/envelope.ts';
import { useJsonText } from '#web/features/data/kubernetes/use-json-text.ts';
import { ifEdited, newPutDraft } from '#web/store/drafts.ts';
import {
  editFormOf,
  PutForm,
  useFormRun,
  useIsFormOpen,
  useToggleForm,
} from '#web/features/data/parts/PutForm.tsx';
import {
  useFlags,
  useIsRealCluster,
  useStreamEtcdctl,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { RestoreStatus } from '#web/features/data/parts/PutStatus.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { useNewestVersion, type KeyVersion } from '#web/features/data/parts/use-conflict.ts';
import { statusOf, type HistoryLink, type RunState } from '#web/store/data-state.ts';
import type { QuorumRead } from '#web/features/data/parts/quorum-read.ts';
import { useOpenKey, type OpenKey } from '#web/features/data/parts/use-open-key.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { DescriptionList } from '#web/shared/components/DescriptionList.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { readErrorText } from '#web/features/data/parts/ReadError.tsx';

type Format = 'text' | 'json' | 'hex';

interface KeyDetailProps {
  readonly subject: Bytes;
  /** Set if the card starts with the key's history. */
  readonly link: HistoryLink | undefined;
  /** The member's keys on the list's current page. */
  readonly listed: readonly StoredKey[] | undefined;
  /** The list's quorum read, if it went through this member. */
  readonly confirmed: QuorumRead | undefined;
  /** The revision of the list's quorum read through any member, or 0. */
  readonly quorumRevision: number;
  /** The view's latest command, if it puts this key on a real cluster or from the open form. */
  readonly lastPut: RunState | undefined;
  readonly onClose: () => void;
}

const CARRIAGE_RETURN = 0x0d;

/** Returns why a text area cannot hold a value exactly, or undefined if it can. */
function whyNotEditable({ value, size }: KeyVersion, { keys }: DataMessages): string | undefined {
  if (size > VALUE_BYTES_MAX) return keys.notEditable.size(VALUE_BYTES_MAX / 1024);
  if (value.length < size || decodePrintable(value) !== undefined) return undefined;
  const isText = decodePrintable(value.filter((byte) => byte !== CARRIAGE_RETURN)) !== undefined;
  return isText ? keys.notEditable.carriageReturns : keys.notEditable.binary;
}

/** Returns why the card has no current value, or undefined if it has one or is loading it. */
function whyStale({ status, error, stored }: OpenKey, messages: DataMessages): string | undefined {
  const { keys } = messages;
  if (status === 'unreadable')
    return error === undefined ? keys.noMember : keys.unreadable(readErrorText(error, messages));
  if (status !== 'absent') return undefined;
  return stored === undefined ? keys.absent : keys.gone;
}

export function KeyDetail({
  subject: key,
  link,
  listed,
  confirmed,
  quorumRevision,
  lastPut,
  onClose,
}: KeyDetailProps): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, shell } = useFlags();
  const isReal = useIsRealCluster();
  const { openInTerminal, setPutDraft } = useActions();
  const { etcdctl, run } = useViewCommands('keys');
  const streamEtcdctl = useStreamEtcdctl();
  const open = useOpenKey(key, listed, confirmed);
  const whole = open.stored ?? { ...open.version, value: EMPTY_BYTES, size: 0 };
  const isLoaded = open.stored !== undefined;
  const isGone = open.status === 'absent';
  const isUnreadable = open.status === 'unreadable';
  const stale = whyStale(open, messages);
  const json = useJsonText(whole.value);
  const isJson = json !== undefined;
  const object = readEnvelope(whole.value);
  const isText = decodePrintable(whole.value) !== undefined;
  const [chosen, setChosen] = useState<Format>();
  const [showsHistory, setShowsHistory] = useState(link !== undefined);
  const historyButton = useRef<HTMLButtonElement>(null);
  // The link's button has disappeared with its view.
  useLayoutEffect(() => {
    if (link !== undefined) historyButton.current?.focus({ preventScroll: true });
  }, [link]);
  const form = editFormOf(key);
  const hasDraft = useIsFormOpen(form);
  const isEdited = useAppState(({ drafts }) => ifEdited(drafts.puts[form]) !== undefined);
  const part = showsHistory ? 'history' : hasDraft ? 'edit' : 'value';
  const newest = useNewestVersion(isGone ? { ...whole, modRevision: 0 } : whole);
  const obstacle = writes && !hasDraft ? whyNotEditable(newest, messages) : undefined;
  const isEditable =
    isLoaded && !isUnreadable && obstacle === undefined && newest.value.length === newest.size;
  const obstacleId = useId();
  const formRun = useFormRun(form);
  const result = part === 'edit' && lastPut === formRun ? undefined : lastPut;
  const format = chosen ?? (isJson ? 'json' : isText ? 'text' : 'hex');
  const name = showBytes(key);
  const facts: readonly (readonly [string, string])[] = [
    ...(object === undefined ? [] : [[messages.keys.kubernetes, titleOf(object)] as const]),
    [messages.keys.created, String(whole.createRevision)],
    [messages.keys.modified, String(whole.modRevision)],
    [messages.keys.version, String(whole.version)],
    ...(whole.lease === '' ? [] : [[messages.keys.leaseOf, whole.lease] as const]),
  ];
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    revealElement(section.current);
  }, []);
  const { store } = usePage().playground;
  // An untouched form must not come back, because its value may be outdated by then.
  const dropUntouched = useCallback(
    () => setPutDraft(form, ifEdited(store.getState().drafts.puts[form])),
    [store, form, setPutDraft],
  );
  useEffect(() => dropUntouched, [dropUntouched]);
  const toggleForm = useToggleForm(form);
  const toggleEdit = (): void =>
    toggleForm(newPutDraft(decodePrintable(newest.value), newest.lease, newest.modRevision), () =>
      setShowsHistory(false),
    );
  return (
    <Card
      ref={section}
      as="section"
      padding="compact"
      gap={8}
      aria-label={name}
      data-stale={stale && ''}
    >
      <Row lineGap={4} wrap className="key-detail-head">
        <h3 className="mono">{name}</h3>
        <Button variant="icon" aria-label={messages.close} onClick={onClose}>
          ×
        </Button>
      </Row>
      {/* The form reports a deletion as a conflict. */}
      {stale !== undefined && !(isGone && part === 'edit') && (
        <Card padding="compact" tone="muted" gap={6} className="data-note">
          <p>{stale}</p>
          {isReal && open.error !== undefined && (
            <Button variant="link" onClick={open.retry}>
              {messages.keys.readAgain}
            </Button>
          )}
          {isLoaded && part === 'value' && <p>{messages.keys.lastRead}</p>}
        </Card>
      )}
      {stale === undefined && (open.revision ?? Infinity) < quorumRevision && (
        <Card as="p" padding="compact" tone="muted" gap={6} className="data-note">
          {messages.keys.lagging(quorumRevision)}
        </Card>
      )}
      <Row gap={6} wrap>
        {writes && (
          <Button
            aria-pressed={part === 'edit'}
            disabled={!hasDraft && !isEditable}
            aria-describedby={obstacle && obstacleId}
            onClick={toggleEdit}
          >
            {messages.keys.edit}
          </Button>
        )}
        <Button
          ref={historyButton}
          aria-pressed={part === 'history'}
          onClick={() => {
            dropUntouched();
            setShowsHistory(!showsHistory);
          }}
        >
          {messages.keys.history}
        </Button>
        {shell && (
          <Button
            onClick={() => {
              openInTerminal(watchLine(streamEtcdctl, key, ['--prev-kv']));
            }}
          >
            {messages.keys.watch}
          </Button>
        )}
        {writes && (
          <Button
            variant="danger"
            disabled={isGone}
            onClick={() => {
              run(deleteLine(etcdctl, key));
            }}
          >
            {messages.keys.remove}
          </Button>
        )}
      </Row>
      {obstacle !== undefined && (
        <p id={obstacleId} className="quiet">
          {obstacle}
        </p>
      )}
      {part === 'edit' && <PutForm view="keys" id={form} known={key} />}
      {part === 'history' && result?.put?.isRestore === true && statusOf(result) !== 'ok' ? (
        <RestoreStatus run={result} put={result.put} />
      ) : (
        <RunLine run={result} isBelowDraft={part === 'edit' && isEdited} />
      )}
      {part === 'history' && (
        <KeyHistory current={open.version} link={link} isBusy={lastPut?.output.busy === true} />
      )}
      {part === 'value' && open.status === 'loading' && <p className="empty">{messages.loading}</p>}
      {part === 'value' && isLoaded && (
        <>
          <Row lineGap={4} justify="between" wrap>
            <span className="quiet">{messages.keys.bytes(whole.size)}</span>
            <Row
              gap={6}
              wrap

              role="group"
              aria-label={messages.keys.show}
            >
              {(['text', 'json', 'hex'] as const).map((each) => (
                <Button
                  key={each}
                  aria-pressed={format === each}
                  disabled={each === 'json' && !isJson}
                  onClick={() => {
                    setChosen(each);
                  }}
                >
                  {messages.keys.formats[each]}
                </Button>
              ))}
            </Row>
          </Row>
          <pre className="value" tabIndex={0} aria-label={messages.keys.value}>
            {format === 'hex'
              ? hexDump(whole.value)
              : format === 'json' && isJson
                ? json
                : showBytes(whole.value)}
          </pre>
          {whole.value.length < whole.size && <p className="quiet">{messages.keys.cut}</p>}
          <DescriptionList facts={facts} tight />
        </>
      )}
    </Card>
  );
}
