/**
 * End-of-run checks that every member has all acknowledged writes and that the stores are equal,
 * both key by key and by etcd's HashKV.
 */

import { assertDefined } from '#base/assert.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { equalBytes, utf8 } from '#base/bytes.ts';
import { encodePlain, type Serializable } from '#base/serializable.ts';
import { presentMembers } from '#analysis/chaos/recovery.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';
import type { HashInspection, KeysInspection } from '#etcd/server/contract/inspection.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** An acknowledged put. Each key is written once. */
export interface AcknowledgedPut {
  readonly key: string;
  readonly revision: number;
}

const KEYS_MAX = 1_000_000;

/**
 * Compares all members' stores with each other and with the acknowledged writes. The cluster must
 * have converged.
 */
export function checkStores(
  sim: Simulator,
  host: SyncNodeHost,
  acknowledged: readonly AcknowledgedPut[],
): readonly Violation[] {
  const violations: Violation[] = [];
  let first:
    | { readonly name: string; readonly store: Serializable; readonly hash: string }
    | undefined;
  for (const slot of presentMembers(sim)) {
    const store = host.inspect(slot.actor, {
      type: 'keys',
      key: utf8('\0'),
      rangeEnd: utf8('\0'),
      revision: 0,
      limit: KEYS_MAX,
    });
    const revisions = revisionsOf(store);
    for (const { key, revision } of acknowledged) {
      const found = revisions.get(key);
      if (found === revision) continue;
      const detail = `${key} was acknowledged at revision ${revision}, ${found === undefined ? 'but is missing' : `but was found at revision ${found}`}`;
      violations.push({
        property: 'durability',
        members: [slot.name],
        index: 0,
        at: sim.now,
        detail,
      });
      break;
    }
    const hash = hashOf(host.inspect(slot.actor, { type: 'hash', revision: 0 }));
    if (first === undefined) first = { name: slot.name, store, hash };
    else if (!equalBytes(encodePlain(first.store), encodePlain(store)))
      violations.push({
        property: 'equal-stores',
        members: [first.name, slot.name],
        index: 0,
        at: sim.now,
        detail: 'their keys differ',
      });
    else if (first.hash !== hash)
      violations.push({
        property: 'hash-kv',
        members: [first.name, slot.name],
        index: 0,
        at: sim.now,
        detail: `HashKV mismatch: ${first.hash} vs. ${hash}`,
      });
  }
  return violations;
}

/** Formats a member's `HashInspection`. */
function hashOf(answer: HashInspection | undefined): string {
  const { hash, revision, compactRevision } = assertDefined(answer, 'hash of a running member');
  return `${hash} at revision ${revision}, compacted at ${compactRevision}`;
}

function revisionsOf(store: KeysInspection | undefined): ReadonlyMap<string, number> {
  const keys = store?.keys ?? [];
  return new Map(keys.map((k) => [bytesToKey(k.key), k.modRevision]));
}
