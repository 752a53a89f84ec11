/** Data source backed by a remote cluster. */

import { majorityOf } from '#base/majority.ts';
import type { RemoteClusterView } from '#protocol/remote.ts';
import type {
  ResponseFor,
  AuthQuery,
  ClusterQueryResult,
  ClusterQuery,
  DataResponse,
  DataQuery,
  DataSource,
} from '#protocol/data/data.ts';
import { leaderOf, memberDisplayName, stateOf } from '#web/features/remote/remote-frame.ts';

/** Queries the server, which runs the same build as the page. */
type QueryServer = (query: DataQuery) => Promise<DataResponse>;

const EMPTY_CLUSTER: RemoteClusterView = { id: '', mayWrite: false, members: [], endpoints: [] };

function clusterAnswer(cluster: RemoteClusterView, { member }: ClusterQuery): ClusterQueryResult {
  const leader = leaderOf(cluster);
  const voters = cluster.members.filter(({ isLearner }) => !isLearner).length;
  const versions = cluster.members.flatMap(({ status }) =>
    status === undefined ? [] : [status.version],
  );
  return {
    type: 'cluster',
    at: 0,
    member,
    error: undefined,
    version: versions[0] ?? '',
    voters,
    quorum: majorityOf(voters),
    leader: leader?.name ?? '',
    lastIndex: Math.max(0, ...cluster.members.map(({ status }) => status?.index ?? 0)),
    orphanedAlarms: cluster.orphanedAlarms ?? [],
    rows: cluster.members.map((one) => ({
      name: stateOf(one) === 'unstarted' ? '' : memberDisplayName(cluster, one),
      id: one.id,
      peerUrls: one.peerUrls,
      // Send commands to the endpoints that the user provided.
      clientUrls: one.endpoints.length > 0 ? one.endpoints : one.clientUrls,
      isLearner: one.isLearner,
      isMember: true,
      status:
        one.status === undefined
          ? undefined
          : {
              ...one.status,
              role: stateOf(one),
              lastIndex: one.status.index,
              quota: one.status.quota,
              busyUntil: undefined,
            },
      match: undefined,
      alarms: one.alarms,
    })),
  };
}

/**
 * @param writes whether the server allows writes
 * @param seen returns the latest cluster status
 * @param now the page's clock, in µs
 */
export function remoteDataSource(
  ask: QueryServer,
  writes: boolean,
  seen: () => RemoteClusterView | undefined,
  now: () => number,
): DataSource {
  let users: { readonly id: string; readonly answer: Promise<DataResponse> } | undefined;
  /** Each user query appends an entry to the cluster's log, so cache the response. */
  const askUsers = (query: AuthQuery): Promise<DataResponse> => {
    const id = `${query.member} ${query.asked ?? ''} ${query.offset ?? 0}`;
    if (users?.id !== id) users = { id, answer: ask(query) };
    return users.answer;
  };
  const find = async (query: DataQuery): Promise<DataResponse> => {
    const cluster = seen() ?? EMPTY_CLUSTER;
    if (query.type === 'cluster') return clusterAnswer(cluster, query);
    if (query.type === 'auth') return askUsers(query);
    const answer = await ask(query);
    if (answer.type !== 'leases') return answer;
    const isPrimary = leaderOf(cluster)?.id === answer.member;
    // The server reports the remaining TTL. Convert it to an expiration time.
    const leases = answer.leases.map((lease) => ({
      ...lease,
      expiresAt: lease.expiresAt === undefined ? undefined : now() + lease.expiresAt,
    }));
    return { ...answer, isPrimary, leases };
  };
  return {
    flags: { faults: false, internals: false, writes, shell: false },
    ask: async <Q extends DataQuery>(query: Q): Promise<ResponseFor<Q>> => {
      // Views identify members by name, but the server uses IDs.
      const cluster = seen() ?? EMPTY_CLUSTER;
      const member = 'member' in query ? query.member : '';
      const id =
        cluster.members.find((one) => memberDisplayName(cluster, one) === member)?.id ?? member;
      const asked =
        'member' in query && query.type !== 'cluster' ? { ...query, member: id } : query;
      // The response type matches the query type.
      return { ...(await find(asked)), member } as ResponseFor<Q>;
    },
  };
}
