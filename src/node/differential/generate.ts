/**
 * Generates random sequences from a seed. The same seed, profile and length always produce the same
 * sequence, so changing any random draw invalidates old seeds.
 */

import { RandomSource } from '#node/differential/random-source.ts';
import { kvOperation } from '#node/differential/generate-kv.ts';
import { authSetup, authOperation } from '#node/differential/generate-auth.ts';
import { clusterOperation } from '#node/differential/generate-cluster.ts';
import {
  expiry,
  leaseOperation,
  lockOperation,
  watchOperations,
} from '#node/differential/generate-services.ts';
import { httpOperation } from '#node/differential/generate-http.ts';
import { gatewayOperation } from '#node/differential/generate-gateway.ts';
import { v2Operations } from '#node/differential/generate-v2.ts';
import { post, type DifferentialOperation } from '#node/differential/operation.ts';

/**
 * Raft ignores a membership change while the previous one is unapplied, and real etcd then never
 * responds.
 */
const CHANGE_PAUSE_MILLIS = 60;
const afterPause = (op: DifferentialOperation): readonly DifferentialOperation[] =>
  op.type === 'request' && /member\/(add|remove|update|promote)$/.test(op.path)
    ? [{ type: 'pass', millis: CHANGE_PAUSE_MILLIS }, op]
    : [op];

type Part = (d: RandomSource, serial: number) => readonly DifferentialOperation[];

const PARTS = {
  kv: (d) => [kvOperation(d)],
  lease: (d) => (d.chance(0.01) ? expiry(d) : [leaseOperation(d)]),
  watch: (d, serial) => (d.chance(0.3) ? watchOperations(d, serial) : [kvOperation(d)]),
  auth: (d, serial) => (serial === 0 ? authSetup(d) : [authOperation(d)]),
  cluster: (d, serial) => afterPause(clusterOperation(d, serial)),
  lock: (d) => [lockOperation(d)],
  http: (d) => [httpOperation(d)],
  gateway: (d, serial) => [gatewayOperation(d, serial)],
  v2: (d) => v2Operations(d, { hasTtl: false }),
  v2ttl: (d) => v2Operations(d, { hasTtl: true }),
  mixed: (d, serial) =>
    d.weighted<readonly DifferentialOperation[]>([
      [6, () => [kvOperation(d)]],
      [3, () => [leaseOperation(d)]],
      [0.5, () => watchOperations(d, serial)],
      [1, () => afterPause(clusterOperation(d, serial))],
      [2, () => [httpOperation(d)]],
      [0.5, () => [authOperation(d)]],
    ]),
} as const satisfies Readonly<Record<string, Part>>;

export type SequenceProfile = keyof typeof PARTS;

export const SEQUENCE_PROFILES: readonly SequenceProfile[] = [
  'kv',
  'lease',
  'watch',
  'auth',
  'cluster',
  'lock',
  'http',
  'mixed',
  'v2',
  'v2ttl',
  'gateway',
];

const V2_ENDING: readonly DifferentialOperation[] = [
  {
    type: 'request',
    method: 'GET',
    path: '/v2/keys/?recursive=true&quorum=true',
    headers: [],
    body: undefined,
    isLoose: true,
  },
];

/** Returns the server flags that a profile needs. */
export const flagsOf = (profile: SequenceProfile): readonly string[] =>
  profile.startsWith('v2') ? ['--enable-v2'] : [];

/** Requests that end a sequence by reading all remaining state. */
const ENDING: readonly DifferentialOperation[] = [
  post('/v3/kv/range', { key: 'AA==', range_end: 'AA==' }),
  post('/v3/lease/leases', {}),
  post('/v3/maintenance/hash', {}),
  post('/v3/cluster/member/list', {}),
  post('/v3/maintenance/status', {}),
];

/**
 * Generates a sequence.
 * @param length minimum number of steps, excluding the final reads
 */
export function generateSequence(
  seed: number,
  profile: SequenceProfile,
  length: number,
): readonly DifferentialOperation[] {
  const d = new RandomSource(seed, profile);
  const operations: DifferentialOperation[] = [];
  for (let serial = 0; operations.length < length; serial++)
    operations.push(...PARTS[profile](d, serial));
  if (profile.startsWith('v2')) return [...operations, ...V2_ENDING];
  return withoutUselessHashes(
    [...operations.map(withCapture), ...ENDING],
    profile === 'http' || profile === 'mixed',
  );
}

/** Adds a capture to requests for which the server may assign an ID. */
function withCapture(op: DifferentialOperation): DifferentialOperation {
  if (op.type !== 'request' || op.capture !== undefined) return op;
  if (op.path.endsWith('/lease/grant'))
    return { ...op, capture: { name: 'granted', pattern: String.raw`"ID":"(7587\d{15})"` } };
  if (op.path.endsWith('/member/add'))
    return { ...op, capture: { name: 'member', pattern: String.raw`"member":\{"ID":"(\d+)"` } };
  return op;
}

/**
 * Drops backend hash requests once the backend may contain server-chosen data, such as an ID or a
 * password hash, because the hashes cannot match.
 */
function withoutUselessHashes(
  operations: readonly DifferentialOperation[],
  fromStart: boolean,
): readonly DifferentialOperation[] {
  let hasServerChosenData = fromStart;
  return operations.filter((op) => {
    if (op.type !== 'request') return true;
    hasServerChosenData ||=
      (op.capture !== undefined && op.capture.name !== 'granted') ||
      /\/auth\/user\/(add|changepw)$/.test(op.path);
    return !hasServerChosenData || !op.path.endsWith('/maintenance/hash');
  });
}
