/** Details of one key: its value as text, JSON or hex, its metadata, and its actions. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { hexDump, showBytes, decodePrintable } from '#protocol/data/byte-text.ts';
import type { StoredKey } from '#protocol/data/data.ts';
import { deleteLine, watchLine } from '#protocol/data/key-commands.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { KeyHistory } from '#web/features/data/KeyHistory.tsx';
import { readEnvelope, titleOf } from '#web/features/data/kubernetes/envelope.ts';
import { useJsonText } from '#web/features/data/kubernetes/use-json-text.ts';
import { newPutDraft } from '#web/store/drafts.ts';
import { editFormOf, PutForm, useIsFormOpen } from '#web/features/data/parts/PutForm.tsx';
import { useFlags, useViewCommands } from '#web/features/data/parts/use-data.ts';
import { useValue } from '#web/features/data/parts/use-keys.ts';
import { useActions, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { DescriptionList } from '#web/shared/components/DescriptionList.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';

type Format = 'text' | 'json' | 'hex';

interface KeyDetailProps {
  readonly stored: StoredKey;
  /** The revision at which the value is read; 0 for the newest. */
  readonly revision: number;
  readonly isGone: boolean;
  readonly onClose: () => void;
}

export function KeyDetail({ stored, revision, isGone, onClose }: KeyDetailProps): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, shell } = useFlags();
  const { openInTerminal, setPutDraft } = useActions();
  const { etcdctl, run } = useViewCommands('keys');
  const whole = useValue(stored, revision, true);
  const isLoaded = whole.isValueOmitted !== true;
  const json = useJsonText(whole.value);
  const isJson = json !== undefined;
  const object = readEnvelope(whole.value);
  const isText = decodePrintable(whole.value) !== undefined;
  const [chosen, setChosen] = useState<Format>();
  const [showsHistory, setShowsHistory] = useState(false);
  const form = editFormOf(stored.key);
  const hasDraft = useIsFormOpen(form);
  const part = showsHistory ? 'history' : hasDraft ? 'edit' : 'value';
  const format = chosen ?? (isJson ? 'json' : isText ? 'text' : 'hex');
  const name = showBytes(stored.key);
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
  useEffect(
    () => () => {
      if (store.getState().drafts.puts[form]?.isEdited !== true) setPutDraft(form, undefined);
    },
    [store, form, setPutDraft],
  );
  const toggleEdit = (): void => {
    setShowsHistory(false);
    if (part === 'edit') setPutDraft(form, undefined);
    else if (!hasDraft) setPutDraft(form, newPutDraft(decodePrintable(whole.value), whole.lease));
  };
  const close = (): void => {
    setPutDraft(form, undefined);
    onClose();
  };
  return (
    <Card ref={section} as="section" padding="compact" gap={8} aria-label={name}>
      <Row lineGap={4} wrap className="key-detail-head">
        <h3 className="mono">{name}</h3>
        <Button variant="icon" aria-label={messages.close} onClick={close}>
          ×
        </Button>
      </Row>
      {isGone && (
        <Card as="p" padding="compact" tone="muted" gap={6} className="data-note">
          {messages.keys.gone}
        </Card>
      )}
      <Row gap={6} wrap>
        {writes && (
          <Button
            aria-pressed={part === 'edit'}
            disabled={!isLoaded || !isText || whole.value.length < whole.size}
            onClick={toggleEdit}
          >
            {messages.keys.edit}
          </Button>
        )}
        <Button
          aria-pressed={part === 'history'}
          onClick={() => {
            setShowsHistory(!showsHistory);
          }}
        >
          {messages.keys.history}
        </Button>
        {shell && (
          <Button
            onClick={() => {
              openInTerminal(watchLine(etcdctl, stored.key, ['--prev-kv']));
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
              run(deleteLine(etcdctl, stored.key));
            }}
          >
            {messages.keys.remove}
          </Button>
        )}
      </Row>
      {part === 'edit' && <PutForm view="keys" id={form} known={stored.key} />}
      {part === 'history' && (
        <KeyHistory of={stored.key} modRevision={isGone ? 0 : stored.modRevision} />
      )}
      {part === 'value' && !isLoaded && !isGone && <p className="empty">{messages.loading}</p>}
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
