/** Reads one key from every member, including those that are down. */

import { equalBytes, utf8, type Bytes } from '#base/bytes.ts';
import { isRunning } from '#base/process-status.ts';
import { VALUE_MAX, valueOf, type Value } from '#runtime/client-panel/read-key-copies.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { clusterOf, freshestOf } from '#sim/state/cluster-members.ts';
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
  const source = freshestOf(clusterOf(run.sim.core, member));
  return source === undefined ? 'unknown' : valueOf(run, member, source, key);
}

const shown = (value: Value): MemberValue =>
  typeof value === 'string' ? { type: value } : { type: 'value', text: showLine(value, VALUE_MAX) };

export async function readMemberStates(
  run: ReadableRun,
  key: string | undefined,
): Promise<MemberStates> {
  const { slots } = run.sim.core;
  const values =
    key === undefined
      ? []
      : await Promise.all(
          slots.map(
            async (each) => [each.name, shown(await ownValue(run, each, utf8(key)))] as const,
          ),
        );
  return { values: Object.fromEntries(values) };
}
