/** Builds the contents of the backend buckets, for the backend hash and database files. */

import { compareBytes, encodeLossless, utf8, type Bytes } from '#base/bytes.ts';
import { Role, User } from '#etcd/api/gen/auth.ts';
import type { ConfState } from '#etcd/raft/state.ts';
import { backendBuckets, type BackendBucket, type BucketView } from '#etcd/mvcc/hash.ts';
import { BinaryWriter } from '#etcd/api/wire.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { OLDEST_STORAGE, type StateMachine } from '#etcd/server/state/server-state.ts';

type Pair = BackendBucket['pairs'][number];

const text = (key: string, value: string): Pair => ({ key: utf8(key), value: utf8(value) });

function bigEndian(value: bigint): Bytes {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigUint64(0, BigInt.asUintN(64, value));
  return bytes;
}

/** Encodes two integers as protobuf fields 1 and 2. */
function twoFields(first: bigint, second: bigint): Bytes {
  const w = new BinaryWriter();
  if (first !== 0n) w.uint32(8).int64(BigInt.asIntN(64, first));
  if (second !== 0n) w.uint32(16).int64(BigInt.asIntN(64, second));
  return w.finish();
}

/** Encodes a lease as it is stored (src/etcd/api/proto/lease.proto). */
function leaseFields(id: bigint, ttl: bigint, remaining: bigint): Bytes {
  const w = new BinaryWriter();
  for (const [i, field] of [id, ttl, remaining].entries())
    if (field !== 0n) w.uint32(8 * (i + 1)).int64(BigInt.asIntN(64, field));
  return w.finish();
}

/** Serializes an object with a 64-bit ID, which a JavaScript number would round. */
const withId = (id: bigint, rest: object): string =>
  JSON.stringify({ id: 0, ...rest }).replace('"id":0', `"id":${id}`);

/** Encodes the Raft configuration as 3.5 stores it. */
function confStateJson({ voters, learners }: ConfState): string {
  const list = (ids: readonly bigint[]): string => `[${ids.join(',')}]`;
  const more = learners.length === 0 ? '' : `,"learners":${list(learners)}`;
  return `{"voters":${list(voters)}${more},"auto_leave":false}`;
}

/** Returns every bucket of a member's database, sorted by name. */
export function allBuckets(machine: StateMachine, config: MemberConfig): readonly BucketView[] {
  const rules = versionRules(config);
  const { version = '' } = machine.cluster;
  return backendBuckets(machine.kv.state(), otherBuckets(machine, rules), [
    ...metaPairs(machine, rules.backendHasRaftState),
    ...(version > OLDEST_STORAGE ? [text('storageVersion', version)] : []),
  ]);
}

/**
 * Returns every bucket except `key` and `meta`, including empty ones. Deviation: a user's password
 * is stored as the playground's hash instead of a bcrypt hash.
 */
export function otherBuckets(
  { cluster, lessor, alarms, auth }: StateMachine,
  { storesClientUrls }: { readonly storesClientUrls: boolean },
): readonly BackendBucket[] {
  const members = cluster.list().map(({ id, peerUrls, isLearner, name, clientUrls }) =>
    text(
      formatId(id),
      withId(id, {
        peerURLs: peerUrls,
        ...(isLearner ? { isLearner } : {}),
        ...(name === '' ? {} : { name }),
        // 3.5 stores a member as it was added, without the client URLs that it publishes later.
        ...(storesClientUrls && clientUrls.length > 0 ? { clientURLs: clientUrls } : {}),
      }),
    ),
  );
  const { users, roles } = auth.contents();
  const enabled: readonly Pair[] = auth.isEnabled
    ? [{ key: utf8('authEnabled'), value: Uint8Array.of(1) }]
    : [];
  const buckets: readonly BackendBucket[] = [
    {
      name: 'alarm',
      pairs: alarms
        .list()
        .map(({ memberId, type }) => ({ key: twoFields(memberId, BigInt(type)), value: utf8('') })),
    },
    {
      name: 'auth',
      pairs: [...enabled, { key: utf8('authRevision'), value: bigEndian(BigInt(auth.revision)) }],
    },
    {
      name: 'authRoles',
      pairs: roles.map(([role, keyPermission]) => {
        const name = encodeLossless(role);
        return { key: name, value: Role.encode({ name, keyPermission }).finish() };
      }),
    },
    {
      name: 'authUsers',
      pairs: users.map(([user, { hash, noPassword, roles: granted }]) => {
        const name = encodeLossless(user);
        const record = { name, password: utf8(hash), roles: granted, options: { noPassword } };
        return { key: name, value: User.encode(record).finish() };
      }),
    },
    {
      name: 'cluster',
      pairs: cluster.version === undefined ? [] : [text('clusterVersion', cluster.version)],
    },
    {
      name: 'lease',
      pairs: lessor.list().map(({ id, ttl, storedRemaining }) => ({
        key: bigEndian(id),
        value: leaseFields(id, ttl, storedRemaining),
      })),
    },
    { name: 'members', pairs: members },
    {
      name: 'members_removed',
      pairs: cluster.removed().map((id) => text(formatId(id), 'removed')),
    },
  ];
  return buckets.map(({ name, pairs }) => ({
    name,
    pairs: pairs.toSorted((a, b) => compareBytes(a.key, b.key)),
  }));
}

/**
 * Returns the `meta` pairs other than the compaction markers: the consistent index and, in 3.5, the
 * Raft configuration and term. 3.4 updates the index only when keys change (observed in one of its
 * snapshots).
 */
function metaPairs(machine: StateMachine, hasRaftState: boolean): readonly Pair[] {
  const index = {
    key: utf8('consistent_index'),
    value: bigEndian(BigInt(hasRaftState ? machine.appliedIndex : machine.changedIndex)),
  };
  if (!hasRaftState) return [index];
  return [
    ...hashedMetaPairs(machine, hasRaftState),
    index,
    { key: utf8('term'), value: bigEndian(BigInt(machine.appliedTerm)) },
  ];
}

/** Returns the subset of these pairs included in the backend hash. */
export const hashedMetaPairs = (machine: StateMachine, hasRaftState: boolean): readonly Pair[] =>
  hasRaftState ? [text('confState', confStateJson(machine.confState))] : [];
