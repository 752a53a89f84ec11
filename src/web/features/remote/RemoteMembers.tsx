/** Member status table and list of failing endpoints. */

import type { JSX } from 'react';
import type { RemoteClusterView, RemoteMemberView } from '#protocol/remote.ts';
import type { RemoteMessages } from '#web/i18n/en/page/remote.ts';
import { missingQuorum, memberDisplayName, stateOf } from '#web/features/remote/remote-frame.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';

interface Props {
  readonly cluster: RemoteClusterView;
  readonly words: RemoteMessages;
}

function Row({
  cluster,
  member,
  words,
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
          words.size(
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
      <td title={state === 'unasked' ? words.unaskedExplained : undefined}>
        {words.states[state]}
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

export function RemoteMembers({ cluster, words }: Props): JSX.Element {
  return (
    <div className="scroll real-table" role="region" tabIndex={0} aria-label={words.members}>
      <table className="table">
        <TableHead columns={Object.values(words.columns)} />
        <tbody>
          {cluster.members.map((member) => (
            <Row key={member.id} cluster={cluster} member={member} words={words} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Warns about a missing quorum, and about information that could not be read. */
export function Warnings({ cluster, words }: Props): JSX.Element {
  const missing = missingQuorum(cluster);
  return (
    <>
      {missing !== undefined && (
        <p className="data-error">
          {words.noQuorum(missing.answering, missing.voters, missing.quorum)}
        </p>
      )}
      {cluster.isSignInBlocked === true && <p className="data-error">{words.signInBlocked}</p>}
      {cluster.memberListError !== undefined && (
        <p className="data-error">
          {words.noMemberList} <small className="quiet">({cluster.memberListError})</small>
        </p>
      )}
    </>
  );
}

export function EndpointErrors({ cluster, words }: Props): JSX.Element | null {
  const silent = cluster.endpoints.flatMap(({ url, trouble }) =>
    trouble === undefined ? [] : [{ url, ...trouble }],
  );
  if (silent.length === 0) return null;
  return (
    <section className="real-troubles" aria-label={words.troubles}>
      <h2>{words.troubles}</h2>
      <ul>
        {silent.map(({ url, kind, detail }) => (
          <li key={url}>
            <b className="mono">{url}</b> {words.trouble[kind]}{' '}
            <small className="quiet">({detail})</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
