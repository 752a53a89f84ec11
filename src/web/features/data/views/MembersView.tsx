/**
 * Lists the cluster's members and guides the user through adding, replacing and removing them in
 * the order that etcd requires.
 */

import { useState, type JSX } from 'react';
import { majorityOf } from '#base/majority.ts';
import { englishData } from '#i18n/en/data.ts';
import type { ClusterQueryResult, ClusterRow } from '#protocol/data/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { AddMember } from '#web/features/data/AddMember.tsx';
import { nameOf, numberOf, peerUrlOf } from '#web/features/data/member-numbers.ts';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import {
  useData,
  useDataMember,
  useViewCommands,
  useFlags,
} from '#web/features/data/parts/use-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSilentWord } from '#web/features/data/parts/use-silent-word.ts';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

function Badge({
  row,
  leader,
}: {
  readonly row: ClusterRow;
  readonly leader: string;
}): JSX.Element {
  const messages = useMessages(englishData);
  const { members } = messages;
  const silent = useSilentWord(row.name);
  const isLeader = row.name !== '' && row.name === leader;
  const text = !row.isMember
    ? members.outside
    : isLeader
      ? members.leader
      : row.isLearner
        ? members.learner
        : members.voter;
  return (
    <>
      <span className={`badge${isLeader ? ' badge-leader' : ''}`}>
        {isLeader && <span aria-hidden="true">♛ </span>}
        {text}
      </span>
      {row.status === undefined && (
        <span className="badge badge-down">{row.name === '' ? members.unstarted : silent}</span>
      )}
    </>
  );
}

interface RowProps {
  readonly row: ClusterRow;
  readonly cluster: ClusterQueryResult;
}

function MemberRow({ row, cluster }: RowProps): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, internals } = useFlags();
  const { etcdctl, etcdctlAt, run } = useViewCommands('members');
  const leaderUrl = useAppState(
    ({ frame }) => frame?.members.find((member) => member.name === cluster.leader)?.clientUrl,
  );
  const [sure, setSure] = useState(false);
  const name = internals ? nameOf(row) : row.name || row.id;
  const { status } = row;
  const quorumWithout = majorityOf(cluster.voters - (row.isLearner ? 0 : 1));
  const isDead = internals && row.isMember && status === undefined && row.name !== '';
  return (
    <Card as="li" padding="compact" gap={6} className="member-row" aria-label={name}>
      <Row lineGap={4} wrap className="watcher-head">
        <strong>{name}</strong>
        <Badge row={row} leader={cluster.leader} />
      </Row>
      {status !== undefined && (
        <p className="quiet mono member-figures">
          {messages.members.term} {status.term} · {messages.members.index} {status.lastIndex} ·{' '}
          {messages.members.db} {formatByteSize(status.dbSize)} · {status.version}
        </p>
      )}
      <p className="quiet mono member-figures">
        {row.id !== '' && `${row.id} · `}
        {row.peerUrls.join(',')}
        {row.clientUrls.length > 0 && ` · ${row.clientUrls.join(',')}`}
      </p>
      {writes && row.isMember && (
        <Row gap={6} wrap>
          {!row.isLearner &&
            name !== cluster.leader &&
            status !== undefined &&
            leaderUrl !== undefined && (
              <Button
                aria-label={messages.members.leadLabel(name)}
                onClick={() => {
                  run(etcdctlAt(leaderUrl, 'move-leader', row.id));
                }}
              >
                {messages.members.lead}
              </Button>
            )}
          <Button
            actsOnce
            aria-label={
              isDead ? messages.members.replaceLabel(name) : messages.members.removeLabel(name)
            }
            aria-expanded={sure}
            onClick={() => {
              setSure(!sure);
            }}
          >
            {isDead ? messages.members.replace : messages.members.remove}
          </Button>
        </Row>
      )}
      {sure && (
        <Card ref={revealElement} padding="compact" tone="muted" gap={6} className="data-note">
          <p>
            {isDead && `${messages.members.replaceExplained} `}
            {messages.members.removeSure(name)} {messages.members.removeExplained(quorumWithout)}
          </p>
          <Button
            variant="danger"
            onClick={() => {
              setSure(false);
              run(etcdctl('member', 'remove', row.id));
            }}
          >
            {messages.members.removeLabel(name)}
          </Button>
        </Card>
      )}
    </Card>
  );
}

/** Shows the next step in adding a member: add, start or promote. */
export function AddMemberWizard({
  cluster,
}: {
  readonly cluster: ClusterQueryResult;
}): JSX.Element {
  const messages = useMessages(englishData);
  const { etcdctl, run } = useViewCommands('members');
  const { faults, internals } = useFlags();
  const unstarted = cluster.rows.find((row) => row.isMember && row.name === '');
  const learner = cluster.rows.find((row) => row.isMember && row.isLearner && row.name !== '');
  const number = Math.max(0, ...cluster.rows.map(numberOf)) + 1;
  const next = `etcd-${number}`;
  const add = (more: readonly string[]): void => {
    run(etcdctl('member', 'add', next, ...more, `--peer-urls=${peerUrlOf(number)}`));
  };
  if (unstarted !== undefined) {
    const name = nameOf(unstarted);
    return (
      <Card padding="compact" gap={6} className="wizard">
        <p className="quiet">{messages.members.startExplained}</p>
        {faults && (
          <Button
            variant="primary"
            onClick={() => {
              run(`play start ${name}`, { startsMember: true });
            }}
          >
            {messages.members.start(name)}
          </Button>
        )}
      </Card>
    );
  }
  if (learner !== undefined) {
    const match = learner.match ?? learner.status?.lastIndex ?? 0;
    const isCaughtUp = match >= cluster.lastIndex;
    return (
      <Card padding="compact" gap={6} className="wizard">
        {internals && (
          <>
            <label className="field">
              <span>{messages.members.progress}</span>
              <progress value={match} max={Math.max(1, cluster.lastIndex)} />
            </label>
            <p role="status">
              {isCaughtUp
                ? messages.members.caughtUp
                : messages.members.catching(match, cluster.lastIndex)}
            </p>
          </>
        )}
        <p className="quiet">{messages.members.promoteExplained}</p>
        <Button
          variant="primary"
          onClick={() => {
            run(etcdctl('member', 'promote', learner.id));
          }}
        >
          {messages.members.promote(nameOf(learner))}
        </Button>
      </Card>
    );
  }
  if (!faults) return <AddMember voters={cluster.voters} />;
  return (
    <Card padding="compact" gap={6} className="wizard">
      <p className="quiet">{messages.members.addExplained}</p>
      <Button
        variant="primary"
        onClick={() => {
          add(['--learner']);
        }}
      >
        {messages.members.add(next)}
      </Button>
      <p className="quiet">{messages.members.addVoterExplained(majorityOf(cluster.voters + 1))}</p>
      <Button
        onClick={() => {
          add([]);
        }}
      >
        {messages.members.addVoter(next)}
      </Button>
    </Card>
  );
}

export function MembersView(): JSX.Element {
  const messages = useMessages(englishData);
  const { writes, faults, internals } = useFlags();
  const member = useDataMember();
  const { last } = useViewCommands('members');
  const cluster = useData(
    member === undefined ? undefined : { type: 'cluster', member: member.name },
    'time',
  );
  return (
    <div className="data-view scroll">
      <Row align="end" className="fields">
        <MemberSelect />
      </Row>
      {cluster?.error !== undefined && <ReadError error={cluster.error} />}
      {cluster !== undefined && cluster.error === undefined && (
        <>
          <p>
            {messages.members.explained(cluster.voters, cluster.quorum)}{' '}
            <span className="quiet">{messages.members.asked(cluster.member)}</span>
          </p>
          <RunLine run={last} quiet={faults}>
            {last !== undefined && outputText(last.output).includes('unhealthy cluster') && (
              <p>{messages.members.unhealthyExplained(internals)}</p>
            )}
          </RunLine>
          {writes && (
            <>
              <h3>{messages.members.steps}</h3>
              <AddMemberWizard cluster={cluster} />
            </>
          )}
          <Stack as="ul" aria-label={messages.views.members}>
            {cluster.rows.map((row) => (
              <MemberRow key={`${row.name} ${row.id}`} row={row} cluster={cluster} />
            ))}
          </Stack>
        </>
      )}
    </div>
  );
}
