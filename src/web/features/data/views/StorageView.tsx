/**
 * Shows alarms and each member's database size against its quota, with actions to compact,
 * defragment and disarm alarms.
 */

import { useState, type JSX, type SubmitEvent } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { quoteWord } from '#base/text/shell-quote.ts';
import { englishData, type DataMessages } from '#i18n/en/data.ts';
import type { ClusterQueryResult, ClusterRow } from '#protocol/data/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { CheckField, TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { useSilentWord } from '#web/features/data/parts/use-silent-word.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

function Busy({ until }: { readonly until: number }): JSX.Element {
  const messages = useMessages(englishData);
  const now = useNow(true);
  return (
    <p className="data-error" role="status">
      {messages.storage.defragging((Math.max(0, until - now) / MICROS_PER_SECOND).toFixed(1))}
    </p>
  );
}

function Database({ row }: { readonly row: ClusterRow }): JSX.Element {
  const messages = useMessages(englishData);
  const { writes } = useFlags();
  const silent = useSilentWord(row.name);
  const { etcdctlAt, run } = useViewCommands('storage');
  const { status } = row;
  const url = row.clientUrls[0];
  if (status === undefined || url === undefined)
    return (
      <Card as="li" padding="compact" gap={6} className="member-row">
        <strong>{row.name}</strong> <span className="quiet">{silent}</span>
      </Card>
    );
  const { quota = 0 } = status;
  // Scale the bar to the file size unless the quota is close enough to matter.
  const scale = quota > 0 && status.dbSize > quota / 20 ? quota : Math.max(status.dbSize, 1);
  const percent = (bytes: number): string => `${Math.min(100, (100 * bytes) / scale)}%`;
  return (
    <Card as="li" padding="compact" gap={6} className="member-row" aria-label={row.name}>
      <Row lineGap={4} wrap className="watcher-head">
        <strong>{row.name}</strong>
        {row.alarms.map((alarm) => (
          <span key={alarm} className="badge badge-alarm">
            ! {alarm}
          </span>
        ))}
        {writes && (
          <Button
            aria-label={messages.storage.defrag(row.name)}
            onClick={() => {
              run(etcdctlAt(url, 'defrag'));
            }}
          >
            {messages.storage.defragShort}
          </Button>
        )}
      </Row>
      <div className="db-bar" aria-hidden="true">
        <span className="db-used" style={{ width: percent(status.dbSizeInUse) }} />
        <span
          className="db-free"
          style={{ width: percent(Math.max(0, status.dbSize - status.dbSizeInUse)) }}
        />
      </div>
      <p className="quiet mono">
        {messages.storage.of(
          formatByteSize(status.dbSizeInUse),
          formatByteSize(status.dbSize),
          status.quota === undefined
            ? messages.storage.untoldQuota
            : quota < 0
              ? messages.storage.noQuota
              : formatByteSize(quota),
        )}
      </p>
      {status.busyUntil !== undefined && <Busy until={status.busyUntil} />}
    </Card>
  );
}

const alarmsOf = ({ rows, orphanedAlarms }: ClusterQueryResult, { storage }: DataMessages) => [
  ...rows.flatMap(({ name, alarms }) =>
    alarms.map((alarm) => ({ alarm, text: storage.alarm(name, alarm) })),
  ),
  ...orphanedAlarms.map(({ id, alarm }) => ({ alarm, text: storage.orphanedAlarm(id, alarm) })),
];

export function StorageView(): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, shell } = useFlags();
  const member = useDataMember();
  const { etcdctl, run, last } = useViewCommands('storage');
  const [to, setTo] = useState('');
  const [physical, setPhysical] = useState(true);
  const cluster = useData(
    member === undefined ? undefined : { type: 'cluster', member: member.name },
    'time',
  );
  // etcdctl rejects a typo, which must not stand for the latest revision.
  const revision = to.trim() === '' ? String(member?.revision ?? 1) : quoteWord(to.trim());
  const line = etcdctl('compact', ...(physical ? ['--physical'] : []), revision);
  const alarms = cluster === undefined ? [] : alarmsOf(cluster, messages);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line);
  };
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.storage.explained}</p>
      {cluster?.error !== undefined && <ReadError error={cluster.error} />}
      {alarms.length === 0 ? (
        cluster !== undefined &&
        cluster.error === undefined && (
          <Card as="p" padding="compact" tone="muted" gap={6} className="data-note">
            {messages.storage.noAlarm}
          </Card>
        )
      ) : (
        <Card padding="compact" tone="danger" gap={6} className="alarm" role="alert">
          <ul>
            {alarms.map(({ text }) => (
              <li key={text}>
                <strong>! {text}</strong>
              </li>
            ))}
          </ul>
          <p>
            {alarms.some(({ alarm }) => alarm === 'CORRUPT')
              ? messages.storage.corrupt
              : messages.storage.noSpace}
          </p>
          {writes && (
            <Button
              onClick={() => {
                run(etcdctl('alarm', 'disarm'));
              }}
            >
              {messages.storage.disarm}
            </Button>
          )}
        </Card>
      )}
      <Stack as="ul" aria-label={messages.views.storage}>
        {cluster?.rows
          .filter(({ isMember }) => isMember)
          .map((row) => (
            <Database key={row.id} row={row} />
          ))}
      </Stack>
      <p className="quiet legend-line">
        <span className="db-used db-key" aria-hidden="true" /> {messages.storage.inUse}{' '}
        <span className="db-free db-key" aria-hidden="true" /> {messages.storage.free}
      </p>
      {writes && (
        <Card
          as="form"
          padding="compact"
          gap={8}
          onSubmit={submit}
          aria-label={messages.storage.compact}
        >
          <Row wrap align="end" className="fields">
            <MemberSelect />
            <TextField
              label={messages.storage.compactTo}
              value={to}
              onChange={setTo}
              numeric
              small
              placeholder={String(member?.revision ?? 1)}
            />
            <CheckField
              label={messages.storage.physical}
              checked={physical}
              onChange={setPhysical}
            />
            <Button type="submit" variant="primary">
              {messages.storage.compact}
            </Button>
          </Row>
          <ShortCommand className="line-preview" line={line} />
        </Card>
      )}
      {shell && (
        <div>
          <Button
            onClick={() => {
              run(etcdctl('snapshot', 'save', 'snapshot.db'));
            }}
          >
            {messages.storage.snapshot}
          </Button>
        </div>
      )}
      <RunLine run={last} />
    </div>
  );
}
