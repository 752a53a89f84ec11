/**
 * A member's internals: state and queues, disk, log and metrics. Collapsed sections are not
 * queried.
 */

import { useState, type JSX, type ReactNode } from 'react';
import type { LogLevelName, MemberInspection } from '#protocol/explain/member-inspection.ts';
import { formatTime } from '#i18n/measure.ts';
import { englishInspect, formatBinaryBytes } from '#i18n/en/inspect.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import '#web/shared/styles/sections.css';
import '#web/features/member/inspector.css';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { DescriptionList } from '#web/shared/components/DescriptionList.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

function Section({
  title,
  children,
}: {
  readonly title: string;
  readonly children: () => ReactNode;
}): JSX.Element {
  const [open, setOpen] = useState(false);
  return (
    <details
      className="inspector-section"
      onToggle={(event) => {
        setOpen(event.currentTarget.open);
      }}
    >
      <summary>{title}</summary>
      {open && children()}
    </details>
  );
}

function useInspection(name: string): MemberInspection | undefined {
  const { explainer } = useActions();
  return useLiveQuery(`inspect/${name}`, () => explainer.inspectMember(name));
}

function Unavailable({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  const isStarting = useAppState(
    ({ frame }) => frame?.members.find((member) => member.name === name)?.isStarting === true,
  );
  return <p className="empty">{isStarting ? messages.loading : messages.notRunning}</p>;
}

function State({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  const { names } = useMessages();
  const found = useInspection(name);
  if (found === undefined) return <Unavailable name={name} />;
  const entries = found.saves.reduce((sum, save) => sum + save.entries, 0);
  return (
    <DescriptionList
      facts={[
        [messages.hard, messages.hardText(found.term, found.vote, found.commit)],
        [messages.stable, String(found.stable)],
        [
          messages.timer,
          messages.timerText(found.elapsedTicks, found.timeoutTicks, found.tickMicros),
        ],
        [messages.queues, messages.queuesText(found.proposals, found.reads, found.unapplied)],
        [messages.saves, messages.savesText(found.saves.length, entries)],
        [messages.voters, names(found.voters)],
        ...(found.learners.length > 0 ? [[messages.learners, names(found.learners)] as const] : []),
        ...(found.transferee !== undefined
          ? [[messages.transferee, found.transferee] as const]
          : []),
        [messages.leaderChanges, String(found.leaderChanges)],
        [messages.clock, messages.clockText(found.clockRate)],
      ]}
    />
  );
}

function Disk({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  const { names } = useMessages();
  const found = useInspection(name);
  if (found === undefined) return <Unavailable name={name} />;
  const { disk } = found;
  return (
    <>
      <DescriptionList
        facts={[
          [messages.wal, messages.walText(disk.segments, disk.walBytes)],
          [messages.stable, String(found.stable)],
          [messages.snapshot, messages.snapshotText(disk.snapshotIndex)],
          [messages.db, messages.dbText(disk.dbBytes, disk.dbBytesInUse)],
          [messages.latency, messages.latencyText(...disk.latency)],
          [messages.faults, disk.faults.length === 0 ? messages.noFaults : names(disk.faults)],
        ]}
      />
      <table className="table">
        <caption>{messages.files}</caption>
        <TableHead columns={[messages.file, messages.size]} />
        <tbody>
          {disk.files.map((file) => (
            <tr key={file.name}>
              <th scope="row" className="mono">
                {file.name}
              </th>
              <td className="mono">{formatBinaryBytes(file.bytes)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

const LEVELS: readonly LogLevelName[] = ['debug', 'info', 'warn', 'error', 'fatal'];

function LogConsole({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  const { explainer, select, seek } = useActions();
  const [level, setLevel] = useState<LogLevelName>('info');
  const [text, setText] = useState('');
  const lines = useLiveQuery(`log/${name}/${level}/${text}`, () =>
    explainer.memberLog({ member: name, level, text }),
  );
  return (
    <div className="log-console">
      <div className="feed-filter" role="search" aria-label={messages.log}>
        <input
          {...VERBATIM}
          type="search"
          aria-label={messages.search}
          placeholder={messages.search}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
          }}
        />
        <Select
          aria-label={messages.level}
          value={level}
          options={LEVELS.map((each) => [each, messages.levels[each]])}
          onChange={setLevel}
        />
      </div>
      {lines?.length === 0 && <p className="empty">{messages.noLines}</p>}
      <Card
        as="ol"
        padding="compact"
        className="log-lines mono"
        aria-label={messages.log}
        tabIndex={0}
      >
        {lines?.toReversed().map((line) => (
          <li key={`${line.event} ${line.text}`} className={`log-line log-line-${line.level}`}>
            <Button
              variant="link"
              className="mono"
              onClick={() => {
                select({ type: 'event', id: line.event, at: line.at });
                seek(line.at);
              }}
            >
              {formatTime(line.at)}
            </Button>{' '}
            <b>{messages.levels[line.level]}</b> {line.logger !== '' && `${line.logger}: `}
            {line.text}
          </li>
        ))}
      </Card>
    </div>
  );
}

/** The metrics that operators check first on a dashboard. */
const FIRST_METRICS = [
  'etcd_server_has_leader',
  'etcd_server_is_leader',
  'etcd_server_leader_changes_seen_total',
  'etcd_server_proposals_committed_total',
  'etcd_server_proposals_applied_total',
  'etcd_server_proposals_pending',
  'etcd_server_proposals_failed_total',
  'etcd_server_slow_read_indexes_total',
  'etcd_mvcc_db_total_size_in_bytes',
  'etcd_debugging_mvcc_keys_total',
];

function Metrics({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  const { explainer } = useActions();
  const text = useLiveQuery(`metrics/${name}`, () => explainer.memberMetrics(name));
  if (text === undefined || text === '') return <Unavailable name={name} />;
  const lines = text.split('\n');
  const first = FIRST_METRICS.flatMap((metric) => {
    const line = lines.find((each) => each.startsWith(`${metric} `));
    return line === undefined
      ? []
      : [[metric.replace(/^etcd_/, ''), line.slice(metric.length + 1)] as const];
  });
  return (
    <>
      <DescriptionList facts={first} />
      <details className="inspector-section">
        <summary>{messages.allMetrics}</summary>
        <Card
          as="pre"
          padding="compact"
          className="metrics"
          tabIndex={0}
          role="region"
          aria-label={messages.allMetrics}
        >
          {text}
        </Card>
      </details>
    </>
  );
}

export function MemberInspector({ name }: { readonly name: string }): JSX.Element {
  const messages = useMessages(englishInspect).member;
  return (
    <Stack>
      <Section title={messages.state}>{() => <State name={name} />}</Section>
      <Section title={messages.disk}>{() => <Disk name={name} />}</Section>
      <Section title={messages.log}>{() => <LogConsole name={name} />}</Section>
      <Section title={messages.metrics}>{() => <Metrics name={name} />}</Section>
    </Stack>
  );
}
