/** Reads leases, and the locks that are built on them, as etcd and as the clients see them. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { bytesToKey, keyToBytes } from '#etcd/mvcc/keys/byte-key.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { prefixRange } from '#protocol/data/key-range.ts';
import type { Contender, LeaseObject, LockObject } from '#protocol/data/objects.ts';
import { shownClientName } from '#protocol/lesson-picture.ts';
import {
  ITEMS_MAX,
  lockNameOf,
  storeOf,
  type KnownLease,
} from '#runtime/objects/client-knowledge.ts';
import {
  objectClient,
  readLatestChanges,
  shownItem,
  shownText,
  type ObjectSource,
} from '#runtime/objects/object-source.ts';
import { memberTimeToSimTime } from '#sim/state/sim-member.ts';
import { lockProgressOf } from '#terminal/etcdctl/commands/lock.ts';

const QUEUE_MAX = 1000;

const firstDeadline = ({ grantedAt, ttl }: KnownLease): number =>
  grantedAt + ttl * MICROS_PER_SECOND;

const isRenewed = ({ run }: ObjectSource, { keepAlive }: KnownLease): boolean =>
  [...run.sim.core.clients.values()].some(
    ({ name, frozen, calls }) => name === keepAlive?.client && !frozen && calls.has(keepAlive.call),
  );

/** Returns the live leases, then those that are gone. Keys are in the engine's string form. */
async function readLeases(source: ObjectSource): Promise<readonly LeaseObject[]> {
  const { run, known, member } = source;
  const { term = 0, applied = 0 } = member.status ?? {};
  const grants = known.leases.filter(({ origin }) => origin.store === storeOf(member));
  const sample = { ids: grants.map(({ id }) => id), limit: ITEMS_MAX };
  const leases = (await run.ask(member.actor, { type: 'leases', sample }))?.leases;
  if (leases === undefined) return [];
  const { electionMicros } = member.config;
  const isCutShort = (grant: KnownLease, end = Infinity): true | undefined =>
    (isRuleDisabled(member.config, 'lease-clock') &&
      grant.origin.term < term &&
      end < firstDeadline(grant)) ||
    undefined;
  const live = leases.map(({ id, keys, ...lease }): LeaseObject => {
    const ttl = Number(lease.ttl);
    const expiresAt =
      lease.expiresAt === undefined ? undefined : memberTimeToSimTime(member, lease.expiresAt);
    const grant = grants.findLast((each) => each.id === id);
    const state = grant !== undefined && isRenewed(source, grant) ? 'renewed' : 'running';
    // A new leader adds an election timeout to the TTL.
    const isReset =
      grant !== undefined &&
      grant.origin.term < term &&
      (expiresAt ?? 0) > firstDeadline(grant) + electionMicros;
    const resetBy = isReset && state === 'running' ? member.name : undefined;
    const exceedsTtl = (expiresAt ?? 0) > run.playhead + ttl * MICROS_PER_SECOND;
    const isExtended = isReset && (exceedsTtl || grant.keepAlive === undefined);
    return {
      ...objectClient(run, grant?.client),
      id: id.toString(16),
      ttl,
      expiresAt,
      state,
      grantedAt: grant?.grantedAt,
      resetBy,
      extension: isExtended ? electionMicros / MICROS_PER_SECOND : undefined,
      isCutShort: grant && isCutShort(grant, expiresAt),
      keys: keys.slice(0, ITEMS_MAX).map(bytesToKey),
    };
  });
  const gone = grants.flatMap((grant): readonly LeaseObject[] => {
    const { client, ttl, grantedAt, keys, origin, revocation } = grant;
    const id = grant.id.toString(16);
    const isAbsent = !leases.some((each) => each.id === grant.id);
    // A member that lags may not have applied the grant yet.
    if (!isAbsent || revocation !== undefined || applied < origin.applied) return [];
    const state = run.playhead < firstDeadline(grant) ? 'ended' : 'expired';
    return [
      {
        ...objectClient(run, client),
        id,
        ttl,
        expiresAt: undefined,
        state,
        grantedAt,
        resetBy: undefined,
        isCutShort: isCutShort(grant, run.playhead),
        keys,
      },
    ];
  });
  // The mark of a lease stays until its client is granted another.
  const isLatest = ({ client, id }: LeaseObject): boolean =>
    grants.findLast((each) => shownClientName(each.client) === client)?.id.toString(16) === id;
  return [...live, ...gone.filter(isLatest)];
}

const allLeases = (source: ObjectSource): Promise<readonly LeaseObject[]> =>
  (source.leases ??= readLeases(source));

export async function readLeaseObjects(source: ObjectSource): Promise<readonly LeaseObject[]> {
  return (await allLeases(source)).map((lease) => ({ ...lease, keys: lease.keys.map(shownText) }));
}

interface Claim {
  readonly name: string;
  readonly key: string;
  readonly client: string;
  /** The rest is known only while the client's command runs. */
  readonly token?: number;
  readonly isAcquired?: boolean;
  readonly isElection?: boolean;
}

function claimsOf({ run }: ObjectSource, leases: readonly LeaseObject[]): readonly Claim[] {
  const claims = new Map<string, Claim>();
  for (const { id, client, keys } of leases)
    for (const key of keys) {
      const name = lockNameOf(key, id);
      if (name !== undefined) claims.set(key, { name, key, client });
    }
  for (const { name: client, processes } of run.sim.core.clients.values())
    for (const { state } of processes.values()) {
      const progress = lockProgressOf(state);
      if (progress === undefined) continue;
      const { claim, ...belief } = progress;
      const [name, key] = [bytesToKey(claim.prefix).slice(0, -1), bytesToKey(claim.key)];
      claims.set(key, { name, key, client, token: Number(claim.revision), ...belief });
    }
  return [...claims.values()];
}

async function latestWrite(
  source: ObjectSource,
  client: string,
  key: string,
): Promise<Contender['write']> {
  const write = source.known.writes.findLast((each) => shownClientName(each.client) === client);
  if (write === undefined) return undefined;
  const changes = await readLatestChanges(source, { key: keyToBytes(key), rangeEnd: EMPTY_BYTES });
  const before = changes.findLast(({ revision }) => revision < write.revision);
  return before && { ...shownItem(write), isUnprotected: before.value === undefined };
}

async function readLock(
  source: ObjectSource,
  name: string,
  claims: readonly Claim[],
  leases: readonly LeaseObject[],
): Promise<LockObject> {
  const { run, member } = source;
  const range = prefixRange(keyToBytes(`${name}/`));
  const read = await run.ask(member.actor, {
    type: 'keys',
    ...range,
    revision: 0,
    limit: QUEUE_MAX,
  });
  const queue = (read?.keys ?? [])
    .toSorted((a, b) => a.createRevision - b.createRevision)
    .map(
      ({ key, createRevision: token }, i) =>
        ({ key: bytesToKey(key), token, state: i === 0 ? 'holds' : 'waits' }) as const,
    );
  const isGone = (key: string): boolean =>
    leases.some(
      ({ keys, state }) => keys.includes(key) && (state === 'expired' || state === 'ended'),
    );
  const dropped = claims
    .filter(
      ({ key, token = 0 }) =>
        token <= (read?.revision ?? 0) && !queue.some((each) => each.key === key),
    )
    .filter(({ key, isAcquired }) => isAcquired === true || isGone(key))
    .map(
      ({ key, token, isAcquired }) =>
        ({ key, token, state: isAcquired === true ? 'believes' : 'lost' }) as const,
    );
  const contenders = [...dropped, ...queue]
    .slice(0, ITEMS_MAX)
    .map(async ({ key, token, state }): Promise<Contender> => {
      const owner = objectClient(run, claims.find((each) => each.key === key)?.client);
      const found = isGone(key) ? undefined : leases.find(({ keys }) => keys.includes(key));
      const lease = found && {
        ttl: found.ttl,
        expiresAt: found.expiresAt,
        extension: found.extension,
      };
      const write = await latestWrite(source, owner.client, key);
      return { ...owner, key: shownText(key), state, token, lease, write };
    });
  return {
    name: shownText(name),
    isElection: claims.some(({ isElection }) => isElection === true),
    contenders: await Promise.all(contenders),
  };
}

export async function readLocks(source: ObjectSource): Promise<readonly LockObject[]> {
  const leases = await allLeases(source);
  const claims = claimsOf(source, leases);
  const names = [...new Set(claims.map(({ name }) => name))].slice(0, ITEMS_MAX);
  return Promise.all(
    names.map((name) =>
      readLock(
        source,
        name,
        claims.filter((each) => each.name === name),
        leases,
      ),
    ),
  );
}
