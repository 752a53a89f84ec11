/** The Member tab: the selected member's state and the replication progress that it tracks. */

import type { JSX } from 'react';
import { selectedMember } from '#protocol/selection.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { MemberInspector } from '#web/features/member/MemberInspector.tsx';
import { MemberActions } from '#web/features/member/MemberCard.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { memberStatus } from '#i18n/member-status.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { DescriptionList } from '#web/shared/components/DescriptionList.tsx';

function Timer({
  timer,
  messages,
}: {
  readonly timer: NonNullable<MemberView['timer']>;
  readonly messages: LocaleMessages;
}): JSX.Element {
  const now = useNow(true);
  return <>{messages.member.timerText(timer.firesAt - now, timer.ticks)}</>;
}

function MemberFacts({
  member,
  messages,
}: {
  readonly member: MemberView;
  readonly messages: LocaleMessages;
}): JSX.Element {
  const none = messages.member.none;
  const hostUrl = useActions().hostUrlOf(member.number);
  const isServed = hostUrl !== undefined && member.clientUrl.startsWith('http://');
  const facts: readonly (readonly [string, string])[] = [
    [messages.member.vote, member.vote ?? none],
    [messages.member.lead, member.lead ?? none],
    [messages.member.commit, String(member.commit)],
    [messages.member.applied, String(member.applied)],
    [messages.member.last, messages.member.lastTerm(member.lastIndex, member.lastTerm)],
    [messages.member.revision, String(member.revision)],
    [messages.member.compacted, member.compactRevision > 0 ? String(member.compactRevision) : none],
    [messages.member.runs, String(member.incarnation)],
    [messages.member.id, member.id],
    [messages.member.client, member.clientUrl],
    ...(isServed ? [[messages.member.host, hostUrl] as const] : []),
    [messages.member.peer, member.peerUrl],
  ];
  return (
    <DescriptionList facts={facts}>
      {member.timer !== undefined && (
        <div>
          <dt>{messages.member.timer}</dt>
          <dd>
            <Timer timer={member.timer} messages={messages} />
          </dd>
        </div>
      )}
    </DescriptionList>
  );
}

function Progress({
  member,
  messages,
}: {
  readonly member: MemberView;
  readonly messages: LocaleMessages;
}): JSX.Element {
  return (
    <table className="table">
      <caption>{messages.member.progress}</caption>
      <TableHead
        columns={[
          messages.member.peerName,
          messages.member.state,
          messages.member.match,
          messages.member.next,
          messages.member.inflight,
        ]}
      />
      <tbody>
        {member.progress.map((peer) => (
          <tr key={peer.name}>
            <th scope="row">
              <NonBreakingNames text={peer.name} />
            </th>
            <td>
              {messages.member.states[peer.state]}
              {!peer.active && <span className="quiet"> · {messages.member.inactive}</span>}
            </td>
            <td className="mono">{peer.match}</td>
            <td className="mono">{peer.next}</td>
            <td className="mono">{peer.inflight}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Buttons that select a member. */
export function MemberChoice({
  chosen,
  onChoose,
}: {
  readonly chosen: string | undefined;
  readonly onChoose: (name: string) => void;
}): JSX.Element {
  const messages = useMessages();
  const members = useAppState((state) => state.frame?.members);
  return (
    <Row
      gap={6}
      wrap

      role="group"
      aria-label={messages.panels.member}
    >
      {members?.map((member) => (
        <Button
          key={member.name}
          aria-pressed={member.name === chosen}
          onClick={() => {
            onChoose(member.name);
          }}
        >
          {member.name}
        </Button>
      ))}
    </Row>
  );
}

export function MemberTab(): JSX.Element {
  const messages = useMessages();
  const { select } = useActions();
  const member = useAppState((state) =>
    state.frame?.members.find((each) => each.name === selectedMember(state.selected)),
  );
  return (
    <div className="scroll">
      <MemberChoice
        chosen={member?.name}
        onChoose={(name) => {
          select({ type: 'member', name });
        }}
      />
      {member === undefined ? (
        <p className="empty no-member">{messages.member.choose}</p>
      ) : (
        <>
          <Row as="h2" align="baseline" className="member-heading">
            <span
              className={`chip chip-large ${termClass(member.life === 'up' || member.life === 'frozen' ? member.term : 0)}`}
            >
              {member.term}
            </span>
            {member.name}
            <span className="quiet">
              {memberStatus(member, messages)}
              {member.saving && ` · ${messages.member.saving}`}
            </span>
          </Row>
          {member.crash !== undefined && (
            <Card as="p" padding="compact" tone="danger" className="crash">
              <strong>{messages.member.crash}</strong> {member.crash}
            </Card>
          )}
          <MemberActions member={member} />
          <MemberFacts member={member} messages={messages} />
          {member.votes.length > 0 && (
            <p className="votes-line">
              <strong>{messages.member.votes}</strong>{' '}
              {member.votes
                .map((vote) => `${vote.name}: ${messages.member.voteStates[vote.vote]}`)
                .join(' · ')}
            </p>
          )}
          {member.progress.length > 0 && <Progress member={member} messages={messages} />}
          <MemberInspector key={member.name} name={member.name} />
        </>
      )}
    </div>
  );
}
