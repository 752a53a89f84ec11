/**
 * Reads the cluster's membership as seen by one member, with each member's own status and any
 * non-member machines.
 */

import { majorityOf } from '#base/majority.ts';
import { responseBase, queryMember } from '#runtime/data/query-member.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { MembersInspection } from '#etcd/server/contract/inspection.ts';
import { nodeId, type NodeId } from '#base/brand.ts';
import { memberTimeToSimTime, type SimMember } from '#sim/state/sim-member.ts';
import type { ClusterQueryResult, ClusterQuery, ClusterRow } from '#protocol/data/data.ts';

type ConfiguredMember = MembersInspection['members'][number];

export async function readCluster(
  run: ReadableRun,
  { member }: ClusterQuery,
): Promise<ClusterQueryResult> {
  const asked = await queryMember(run, member, { type: 'members' });
  const { slots } = run.sim.core;
  const known: MembersInspection =
    'error' in asked ? { version: '', alarms: [], raised: [], members: [] } : asked.answer;
  const leader = slots
    .filter((s) => s.life === 'up' && s.status?.role === 'leader')
    .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
  const matches = new Map(
    (run.details.get(leader?.actor ?? 0)?.progress ?? []).map(
      (peer) => [peer.name, peer.match] as const,
    ),
  );
  const alarmsOf = (id: bigint): readonly string[] =>
    known.raised.filter((one) => one.id === id).map(({ alarm }) => alarm);
  const matchOf = (id: NodeId): number | undefined =>
    matches.get(run.sim.core.slotById.get(id)?.name ?? idToHex(id));
  const inCluster = await Promise.all(
    known.members.map(async (one): Promise<ClusterRow> => {
      const id = nodeId(one.id);
      const slot = run.sim.core.slotById.get(id) ?? slots.find((s) => s.name === one.name);
      return {
        ...(await configured(run, one, slot)),
        match: matchOf(id),
        alarms: alarmsOf(one.id),
      };
    }),
  );
  const names = new Set(
    inCluster.map(({ id }) => run.sim.core.slotById.get(nodeId(BigInt(`0x${id}`)))?.name),
  );
  const others = slots.filter(
    (slot) => !names.has(slot.name) && !inCluster.some(({ name }) => name === slot.name),
  );
  const rows = [
    ...inCluster,
    ...(await Promise.all(others.map((slot) => nonMemberRow(run, slot)))),
  ];
  const voters = known.members.filter((one) => !one.isLearner).length;
  return {
    type: 'cluster',
    version: known.version,
    rows: rows.sort((a, b) => placeOf(slots, a) - placeOf(slots, b)),
    orphanedAlarms: known.raised
      .filter(({ id }) => !known.members.some((one) => one.id === id))
      .map(({ id, alarm }) => ({ id: id === 0n ? '' : idToHex(nodeId(id)), alarm })),
    voters,
    quorum: majorityOf(voters),
    leader: leader?.name ?? '',
    lastIndex: leader?.status?.lastIndex ?? 0,
    ...responseBase(run, member, 'error' in asked ? asked.error : undefined),
  };
}

const placeOf = (slots: readonly SimMember[], { name }: ClusterRow): number => {
  const at = slots.findIndex((slot) => slot.name === name);
  return at === -1 ? slots.length : at;
};

async function configured(
  run: ReadableRun,
  one: ConfiguredMember,
  slot: SimMember | undefined,
): Promise<Omit<ClusterRow, 'match' | 'alarms'>> {
  return {
    name: one.name,
    id: idToHex(nodeId(one.id)),
    peerUrls: one.peerUrls,
    clientUrls: one.clientUrls,
    isLearner: one.isLearner,
    isMember: true,
    status: slot === undefined ? undefined : await statusOf(run, slot),
  };
}

async function nonMemberRow(run: ReadableRun, slot: SimMember): Promise<ClusterRow> {
  return {
    name: slot.name,
    id: slot.status === undefined ? '' : idToHex(slot.status.id),
    peerUrls: slot.config.peerUrls,
    clientUrls: slot.config.clientUrls,
    isLearner: false,
    isMember: false,
    status: await statusOf(run, slot),
    match: undefined,
    alarms: [],
  };
}

async function statusOf(run: ReadableRun, slot: SimMember): Promise<ClusterRow['status']> {
  const { status } = slot;
  if (status === undefined || (slot.life !== 'up' && slot.life !== 'frozen')) return undefined;
  const disk = await run.ask(slot.actor, { type: 'disk' });
  if (disk === undefined) return undefined;
  return {
    version: slot.config.profile,
    role: status.role,
    term: status.term,
    lastIndex: status.lastIndex,
    applied: status.applied,
    dbSize: disk.dbSize,
    dbSizeInUse: disk.dbSizeInUse,
    quota: disk.quota,
    busyUntil:
      disk.defragmentedAt === -1
        ? undefined
        : Math.max(memberTimeToSimTime(slot, disk.defragmentedAt), slot.busyUntil.backend),
  };
}
