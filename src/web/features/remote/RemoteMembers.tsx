/** Member status table and list of failing endpoints. */

import type { JSX } from 'react';
import type { RemoteClusterView, RemoteMemberView } from '#protocol/remote.ts';
import { englishData } from '#i18n/en/data.ts';
import { englishRemote, type RemoteMessages } from '#i18n/en/remote.ts';
import { missingQuorum, memberDisplayName, stateOf } from '#web/features/remote/remote-frame.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface Props {
  readonly cluster: RemoteClusterView;
  readonly messages: RemoteMessages;
}

function MemberItem({
  cluster,
  member,
  messages,
}: Props & { readonly member: RemoteMemberView }): JSX.Element {
  const { status } = member;
  const state = stateOf(member);
  const facts =
    status === undefined
      ? ['', '', '', '', '', '']
      : [
          status.term,
          status.index,
          status.applied,
          status.revision,
          messages.size(
            formatByteSize(status.dbSizeInUse),
            formatByteSize(status.dbSize),
            status.quota === undefined || status.quota <= 0
              ? undefined
              : formatByteSize(status.quota),
          ),
          status.version,
        ];
  return (
    <tr>
      <th scope="row">
        {memberDisplayName(cluster, member)}
        {member.clientUrls.map((url) => (
          <small key={url} className="quiet">
            {url}
          </small>
        ))}
      </th>
      <td title={state === 'unasked' ? messages.unaskedExplained : undefined}>
        {messages.states[state]}
      </td>
      <td className={member.alarms.length > 0 ? 'data-error' : undefined}>
        {member.alarms.join(', ')}
      </td>
      {facts.map((fact, at) => (
        <td key={at}>{fact}</td>
      ))}
    </tr>
  );
}

export function RemoteMembers({ cluster, messages }: Props): JSX.Element {
  return (
    <div className="scroll real-table" role="region" tabIndex={0} aria-label={messages.members}>
      <table className="table">
        <TableHead columns={Object.values(messages.columns)} />
        <tbody>
          {cluster.members.map((member) => (
            <MemberItem key={member.id} cluster={cluster} member={member} messages={messages} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Warns about a missing quorum, alarms that the table cannot show, and missing information. */
export function Warnings({ cluster, messages }: Props): JSX.Element {
  const missing = missingQuorum(cluster);
  const { storage } = useMessages(englishData);
  return (
    <>
      {missing !== undefined && (
        <p className="data-error">
          {messages.noQuorum(missing.answering, missing.voters, missing.quorum)}
        </p>
      )}
      {cluster.orphanedAlarms?.map(({ id, alarm }) => (
        <p key={`${id} ${alarm}`} className="data-error">
          {storage.orphanedAlarm(id, alarm)}
        </p>
      ))}
      {cluster.isSignInBlocked === true && <p className="data-error">{messages.signInBlocked}</p>}
      {cluster.memberListError !== undefined && (
        <p className="data-error">
          {messages.noMemberList} <small className="quiet">({cluster.memberListError})</small>
        </p>
      )}
    </>
  );
}

export function EndpointErrors({
  endpoints,
}: Pick<RemoteClusterView, 'endpoints'>): JSX.Element | null {
  const messages = useMessages(englishRemote);
  const silent = endpoints.flatMap(({ url, trouble }) =>
    trouble === undefined ? [] : [{ url, ...trouble }],
  );
  if (silent.length === 0) return null;
  return (
    <section className="real-troubles" aria-label={messages.troubles}>
      <h2>{messages.troubles}</h2>
      <ul>
        {silent.map(({ url, kind, detail }) => (
          <li key={url}>
            <b className="mono">{url}</b> {messages.trouble[kind]}{' '}
            <small className="quiet">({detail})</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
