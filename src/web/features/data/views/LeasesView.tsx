/**
 * Shows leases and their countdowns as one member sees them. Only the leader counts down, and the
 * others wait for it to revoke.
 */

import { useState, type JSX, type SubmitEvent } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { englishData } from '#i18n/en/data.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import type { LeaseRow } from '#protocol/data/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Collapsible } from '#web/features/data/parts/Collapsible.tsx';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { Pager, useCursors } from '#web/features/data/parts/Pager.tsx';
import { newPutDraft } from '#web/store/drafts.ts';
import { PutForm, useFormRun, useToggleForm } from '#web/features/data/parts/PutForm.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { StreamEndpoint } from '#web/features/data/parts/StreamEndpoint.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useStreamEtcdctl,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';
import { maskLine } from '#base/text/mask-passwords.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

/** Shows the remaining TTL as a bar and as text, to a tenth of a second. */
function Countdown({
  lease,
}: {
  readonly lease: LeaseRow & { readonly expiresAt: number };
}): JSX.Element {
  const messages = useMessages(englishData);
  const now = useNow(true);
  const left = Math.max(0, lease.expiresAt - now);
  const text =
    left === 0
      ? messages.leases.due
      : `${messages.leases.left((left / MICROS_PER_SECOND).toFixed(1))} ${messages.leases.ofTtl(lease.ttl)}`;
  return (
    <Row className="countdown">
      <meter
        value={Math.min(left, lease.ttl * MICROS_PER_SECOND)}
        max={lease.ttl * MICROS_PER_SECOND}
        aria-label={`${messages.leases.id} ${lease.id}`}
      />
      <span className="mono">{text}</span>
    </Row>
  );
}

function Lease({
  lease,
  keepAliveMember,
  onPut,
}: {
  readonly lease: LeaseRow;
  readonly keepAliveMember: string;
  readonly onPut: () => void;
}): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, shell } = useFlags();
  const { openInTerminal } = useActions();
  const { etcdctl, run } = useViewCommands('leases');
  const streamEtcdctl = useStreamEtcdctl(keepAliveMember);
  const button = (
    text: string,
    line: string,
    what: (line: string) => unknown = run,
  ): JSX.Element => (
    <Button
      aria-label={messages.leases.label(text, lease.id)}
      title={maskLine(line)}
      onClick={() => {
        what(line);
      }}
    >
      {text}
    </Button>
  );
  return (
    <Card as="li" padding="compact" gap={6} className="lease">
      <Row lineGap={4} wrap className="watcher-head">
        <strong className="mono">{lease.id}</strong>
        <span className="quiet">
          {lease.keyCount === undefined
            ? messages.leases.keysUnknown
            : messages.leases.keys(lease.keyCount)}
        </span>
      </Row>
      {lease.expiresAt === undefined ? (
        <p className="quiet">{messages.leases.granted(lease.ttl)}</p>
      ) : (
        <Countdown lease={{ ...lease, expiresAt: lease.expiresAt }} />
      )}
      {lease.keys.length > 0 && (
        <p className="mono lease-keys">{lease.keys.map(showBytes).join('  ')}</p>
      )}
      {(lease.keyCount ?? 0) > lease.keys.length && (
        <p className="quiet">{messages.leases.someKeys(lease.keys.length)}</p>
      )}
      {writes && (
        <Row gap={6} wrap>
          {button(messages.leases.once, etcdctl('lease', 'keep-alive', '--once', lease.id))}
          {shell &&
            button(
              messages.leases.alive,
              streamEtcdctl('lease', 'keep-alive', lease.id),
              openInTerminal,
            )}
          {button(messages.leases.ask, etcdctl('lease', 'timetolive', lease.id, '--keys'))}
          {button(messages.leases.revoke, etcdctl('lease', 'revoke', lease.id))}
          <Button
            aria-label={messages.leases.label(messages.leases.putKey, lease.id)}
            onClick={onPut}
          >
            {messages.leases.putKey}
          </Button>
        </Row>
      )}
    </Card>
  );
}

export function LeasesView(): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, shell } = useFlags();
  const member = useDataMember();
  const { etcdctl, run, last } = useViewCommands('leases');
  const leader = useAppState(({ frame }) =>
    frame?.headline.type === 'leader' ? frame.headline.leader : '',
  );
  const [ttl, setTtl] = useState('30');
  const [keepAliveMember, setKeepAliveMember] = useState('');
  const toggleForm = useToggleForm('lease');
  const formRun = useFormRun('lease');
  const hasText = useAppState(({ drafts: { puts } }) =>
    Boolean(puts.lease?.key || puts.lease?.value),
  );
  // An empty form does not come back, because its lease may be gone by then.
  const [showsForm, setShowsForm] = useState(hasText);
  const cursors = useCursors<number>();
  const [asked, setAsked] = useState(Date.now);
  const answer = useData(
    member === undefined
      ? undefined
      : { type: 'leases', member: member.name, offset: cursors.current ?? 0, asked },
    'time',
  );
  const line = etcdctl('lease', 'grant', ttl);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line);
  };
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.leases.explained}</p>
      <Row wrap align="end" className="fields">
        <MemberSelect />
        {shell && (
          <StreamEndpoint
            label={messages.leases.aliveThrough}
            value={keepAliveMember}
            onChange={setKeepAliveMember}
          />
        )}
      </Row>
      {answer?.error !== undefined && <ReadError error={answer.error} />}
      {answer !== undefined && answer.error === undefined && (
        <Card as="p" padding="compact" tone="muted" gap={6} className="data-note">
          {answer.isPrimary
            ? messages.leases.counting(answer.member)
            : messages.leases.notCounting(answer.member, leader === answer.member ? '' : leader)}
        </Card>
      )}
      {answer?.error === undefined && answer?.count === 0 && (
        <p className="empty">{writes ? messages.leases.none : messages.leases.noneThere}</p>
      )}
      {answer?.count !== undefined && answer.count > answer.leases.length && (
        <p className="quiet">{messages.leases.some(answer.leases.length, answer.count)}</p>
      )}
      {answer?.isCached === true && (
        <p className="quiet">
          {messages.leases.cached}{' '}
          <Button
            variant="link"
            onClick={() => {
              setAsked(Date.now());
            }}
          >
            {messages.keys.readAgain}
          </Button>
        </p>
      )}
      <Pager cursors={cursors} next={answer?.next} />
      <Stack as="ul" aria-label={messages.views.leases}>
        {answer?.leases.map((lease) => (
          <Lease
            key={lease.id}
            lease={lease}
            keepAliveMember={keepAliveMember}
            onPut={() => toggleForm(newPutDraft('', lease.id), () => setShowsForm(true))}
          />
        ))}
      </Stack>
      {showsForm && <PutForm view="leases" id="lease" />}
      {writes && (
        <Collapsible title={messages.leases.add} open={answer?.leases.length === 0}>
          <Card
            as="form"
            padding="compact"
            gap={8}
            onSubmit={submit}
            aria-label={messages.leases.grant}
          >
            <Row wrap align="end" className="fields">
              <TextField
                label={messages.leases.ttl}
                value={ttl}
                onChange={setTtl}
                numeric
                required
                small
              />
              <Button type="submit" variant="primary">
                {messages.leases.grant}
              </Button>
            </Row>
            <ShortCommand className="line-preview" line={line} />
          </Card>
        </Collapsible>
      )}
      <RunLine run={last === formRun ? undefined : last} />
    </div>
  );
}
