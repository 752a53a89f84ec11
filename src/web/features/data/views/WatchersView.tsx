/**
 * Lists the cluster's watchers with their client, range, progress and events, plus a form to start
 * another.
 */

import { useState, type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { utf8 } from '#base/bytes.ts';
import type { WatcherView } from '#protocol/data/data.ts';
import { watchLine } from '#protocol/data/key-commands.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Collapsible } from '#web/features/data/parts/Collapsible.tsx';
import { StreamEndpoint } from '#web/features/data/parts/StreamEndpoint.tsx';
import { formatKeyRange } from '#web/features/data/parts/format-key-range.ts';
import { CheckField, TextField } from '#web/shared/components/TextField.tsx';
import { useData, useStreamEtcdctl } from '#web/features/data/parts/use-data.ts';
import { WatcherEvents } from '#web/features/data/WatcherEvents.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';

const ENDED_MAX = 5;
/** A shape for each state, so that color is not the only cue. */
const MARKS = { synced: '●', unsynced: '◐', victim: '■' } as const;

function Watcher({ watcher }: { readonly watcher: WatcherView }): JSX.Element {
  const messages = useMessages(englishData);
  const { you } = useMessages();
  const { interruptProcess } = useActions();
  const client = watcher.client === 'you' ? you : watcher.client;
  const range = formatKeyRange(watcher.key, watcher.rangeEnd, messages);
  const done = Math.max(0, Math.min(watcher.revision, watcher.nextRevision - 1));
  return (
    <Card as="li" padding="compact" gap={6} className="watcher">
      <Row lineGap={4} wrap className="watcher-head">
        <strong className="mono">{range}</strong>
        <span
          className={`badge badge-${watcher.state}`}
          title={messages.watchers.stateExplained[watcher.state]}
        >
          <span aria-hidden="true">{MARKS[watcher.state]} </span>
          {messages.watchers.states[watcher.state]}
        </span>
        {watcher.process !== '' && (
          <Button
            variant="link"
            aria-label={messages.watchers.stopLabel(client, range)}
            onClick={() => {
              interruptProcess(watcher.process);
            }}
          >
            {messages.watchers.stop}
          </Button>
        )}
      </Row>
      <p className="quiet">
        {client} · {messages.watchers.at(watcher.member)} · {messages.watchers.since(watcher.since)}{' '}
        · {messages.watchers.position(watcher.nextRevision, watcher.revision)}
      </p>
      {watcher.state !== 'synced' && (
        <progress
          className="watcher-progress"
          value={done}
          max={Math.max(1, watcher.revision)}
          aria-label={messages.watchers.states[watcher.state]}
        />
      )}
      {watcher.line !== '' && <ShortCommand className="line-preview" line={watcher.line} />}
      <WatcherEvents watcher={watcher} />
    </Card>
  );
}

function Ended(): JSX.Element | null {
  const messages = useMessages(englishData);
  const { you } = useMessages();
  const feed = useAppState((state) => state.feed);
  const ended = feed.filter(({ fact }) => fact.type === 'watch-cancelled').slice(-ENDED_MAX);
  if (ended.length === 0) return null;
  return (
    <>
      <h3>{messages.watchers.ended}</h3>
      <Stack as="ul" className="changes">
        {ended.map(({ seq, fact }) =>
          fact.type === 'watch-cancelled' ? (
            <li key={seq}>
              {messages.watchers.endedWhy(fact.client === 'you' ? you : fact.client, fact.reason)}
            </li>
          ) : null,
        )}
      </Stack>
    </>
  );
}

function WatchForm(): JSX.Element {
  const messages = useMessages(englishData);
  const { openInTerminal } = useActions();
  const [member, setMember] = useState('');
  const etcdctl = useStreamEtcdctl(member);
  const [key, setKey] = useState('');
  const [prefix, setPrefix] = useState(true);
  const [from, setFrom] = useState('');
  const [prevKv, setPrevKv] = useState(true);
  const line = watchLine(etcdctl, utf8(key), [
    ...(prefix ? ['--prefix'] : []),
    ...(prevKv ? ['--prev-kv'] : []),
    ...(/^[1-9]\d*$/.test(from) ? [`--rev=${from}`] : []),
  ]);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    openInTerminal(line);
  };
  return (
    <Card
      as="form"
      padding="compact"
      gap={8}
      onSubmit={submit}
      aria-label={messages.watchers.start}
    >
      <Row wrap align="end" className="fields">
        <StreamEndpoint label={messages.ask} value={member} onChange={setMember} />
        <TextField label={messages.watchers.key} value={key} onChange={setKey} required={!prefix} />
        <TextField
          label={messages.watchers.from}
          value={from}
          onChange={setFrom}
          numeric
          small
          placeholder={messages.watchers.fromNow}
        />
      </Row>
      <Row wrap align="end" className="fields">
        <CheckField label={messages.watchers.prefix} checked={prefix} onChange={setPrefix} />
        <CheckField label={messages.watchers.prevKv} checked={prevKv} onChange={setPrevKv} />
        <Button type="submit" variant="primary">
          {messages.watchers.start}
        </Button>
      </Row>
      <ShortCommand className="line-preview" line={line} />
    </Card>
  );
}

export function WatchersView(): JSX.Element {
  const messages = useMessages(englishData);
  const answer = useData({ type: 'watchers' }, 'time');
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.watchers.explained}</p>
      {answer !== undefined && answer.watchers.length === 0 && (
        <p className="empty">{messages.watchers.none}</p>
      )}
      <Stack as="ul" aria-label={messages.views.watchers}>
        {answer?.watchers.map((watcher) => (
          <Watcher
            key={`${watcher.member} ${watcher.client} ${watcher.call} ${watcher.watch}`}
            watcher={watcher}
          />
        ))}
      </Stack>
      <Collapsible title={messages.watchers.add} open={answer?.watchers.length === 0}>
        <WatchForm />
      </Collapsible>
      <Ended />
    </div>
  );
}
