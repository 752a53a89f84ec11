/** Reads the membership, and one key from every member, including those that are down. */

import { equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { majorityOf } from '#base/majority.ts';
import { isRunning } from '#base/process-status.ts';
import { clusterOf, freshestOf } from '#runtime/client-panel/cluster-members.ts';
import { VALUE_MAX, valueOf, type Value } from '#runtime/client-panel/read-key-copies.ts';
import { idToHex } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { isDataDirInitialized, type SimMember } from '#sim/state/sim-member.ts';
import { showLine } from '#protocol/data/byte-text.ts';
import type { MemberStates, MemberValue } from '#protocol/data/member-states.ts';

/** Prefers the keys that were read when the member was killed, since they need no other member. */
async function ownValue(run: ReadableRun, member: SimMember, key: Bytes): Promise<Value> {
  if (isRunning(member)) return valueOf(run, member, member, key);
  if (!isDataDirInitialized(member)) return 'unknown';
  const last = run.details.get(member.actor)?.lastKeys;
  const found = last?.keys.find(([each]) => equalBytes(each, key));
  if (found !== undefined) return found[1];
  if (last?.more === false) return 'absent';
  const source = freshestOf(clusterOf(run, member));
  return source === undefined ? 'unknown' : valueOf(run, member, source, key);
}

const shown = (value: Value): MemberValue =>
  typeof value === 'string' ? { type: value } : { type: 'value', text: showLine(value, VALUE_MAX) };

/** Returns the member that knows the latest membership, preferring one that is running. */
const bestInformed = (members: readonly SimMember[]): SimMember | undefined =>
  members.toSorted(
    (a, b) =>
      Number(isRunning(b)) - Number(isRunning(a)) ||
      (b.status?.applied ?? 0) - (a.status?.applied ?? 0),
  )[0];

function isRemoved({ ended, cluster, status }: SimMember, source: SimMember | undefined): boolean {
  if (ended === 'removed') return true;
  if (status === undefined || source?.cluster === undefined) return false;
  // A wiped member no longer knows its cluster.
  return (
    (cluster === undefined || cluster.id === source.cluster.id) &&
    !source.cluster.members.some(({ id }) => id === idToHex(status.id))
  );
}

export async function readMemberStates(
  run: ReadableRun,
  key: string | undefined,
): Promise<MemberStates> {
  const { slots } = run.sim.core;
  const source = bestInformed(slots);
  const configured = source?.cluster?.members ?? [];
  const nameOf = (id: string): string =>
    slots.find(({ status }) => status !== undefined && idToHex(status.id) === id)?.name ??
    (configured.find((each) => each.id === id)?.name || id);
  const voters = (source?.status?.voters ?? []).map((id) => nameOf(idToHex(id)));
  const learners = configured.filter(({ isLearner }) => isLearner).map(({ id }) => nameOf(id));
  const voterCounts = Object.fromEntries(
    slots.map(({ name, status }) => [name, status?.voters.length ?? 0]),
  );
  // A restored member has a new ID, which it reports only once it starts.
  const removed = slots
    .filter((each) => isRemoved(each, source) && !voters.includes(each.name))
    .map(({ name }) => name);
  const values =
    key === undefined
      ? []
      : await Promise.all(
          slots.map(
            async (each) => [each.name, shown(await ownValue(run, each, utf8(key)))] as const,
          ),
        );
  const quorum = majorityOf(voters.length);
  return { voters, learners, quorum, voterCounts, removed, values: Object.fromEntries(values) };
}
