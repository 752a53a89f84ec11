/** Hooks that relate a put to the stored version of its key. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { EMPTY_BYTES, equalBytes, toHex, type Bytes } from '#base/bytes.ts';
import type { StoredKey } from '#protocol/data/data.ts';
import { useData, useDataMember, useIsRealCluster } from '#web/features/data/parts/use-data.ts';
import { useSettled } from '#web/features/data/parts/use-keys.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import {
  cancelReasonOf,
  repeatsRevision,
  type BaseVersion,
  type RunState,
} from '#web/store/data-state.ts';

/** A key is looked up once the user has stopped typing its name for this long. */
const LOOKUP_DELAY_MS = 300;
/** After this time, reads win over the user's own write. The cluster may have been restored. */
const CATCH_UP_MICROS = 30 * MICROS_PER_SECOND;

export interface Conflict {
  readonly type: 'changed' | 'repeated' | 'deleted' | 'exists' | 'behind' | 'unexplained';
  readonly stored?: StoredKey | undefined;
  /** The value that the user started from. */
  readonly before?: Bytes | undefined;
}

/**
 * Follows a key, and returns how it differs from the version that the user started from.
 * @param run the latest attempt to put the key
 */
export function useConflict(
  key: Bytes,
  base: BaseVersion | Pick<BaseVersion, 'modRevision'>,
  run: RunState | undefined,
): Conflict | undefined {
  const member = useDataMember()?.name;
  const isReal = useIsRealCluster();
  const id = toHex(key);
  const isSettled = useSettled(id, LOOKUP_DELAY_MS) === id;
  const isRejected =
    run !== undefined &&
    (run.outcome?.type === 'conflict' || cancelReasonOf(run) === 'repeated-revision');
  const answer = useData(
    member === undefined || id === '' || !isSettled
      ? undefined
      : { type: 'range', member, key, rangeEnd: EMPTY_BYTES, revision: 0, limit: 1 },
    'store',
    isRejected ? run.id : 0,
  );
  const isReached = useAppState(
    ({ frame, data }) =>
      frame?.members.some(({ revision }) => revision >= base.modRevision) === true ||
      data.runs.some(
        ({ outcome }) => outcome?.type === 'stored' && outcome.revision >= base.modRevision,
      ),
  );
  const fallback = isRejected ? ({ type: 'unexplained' } as const) : undefined;
  if (answer === undefined || answer.error !== undefined) return fallback;
  const [stored] = answer.keys;
  // The member lags or the run was rewound. A real cluster's comparison may still succeed, unless
  // no member has the revision, as in a recreated cluster.
  if (answer.revision < base.modRevision)
    return isReal && isReached && !isRejected ? undefined : { type: 'behind', stored };
  if (stored === undefined) return base.modRevision === 0 ? fallback : { type: 'deleted' };
  if (base.modRevision === 0) return { type: 'exists', stored };
  const before = 'value' in base && base.isValueOmitted !== true ? base.value : undefined;
  if (stored.modRevision !== base.modRevision) return { type: 'changed', stored, before };
  return 'value' in base && repeatsRevision(stored, base)
    ? { type: isReal ? 'repeated' : 'changed', stored, before }
    : fallback;
}

export type KeyVersion = BaseVersion & Pick<StoredKey, 'key'>;

/** Returns the user's own write to a key until the page's reads catch up, and then `read`. */
export function useNewestVersion(read: KeyVersion): KeyVersion {
  const { put, outcome } =
    useAppState(({ data, frame }) =>
      data.runs.findLast(
        (run) =>
          run.outcome?.type === 'stored' &&
          run.put !== undefined &&
          equalBytes(run.put.key, read.key) &&
          run.versions.some(({ at }) => frame !== undefined && frame.now - at < CATCH_UP_MICROS),
      ),
    ) ?? {};
  // A deleted key has no revision to compare with.
  if (put === undefined || outcome?.type !== 'stored' || read.modRevision === 0) return read;
  const { key, value, lease } = put;
  return outcome.revision > read.modRevision
    ? { key, value, lease, size: value.length, modRevision: outcome.revision }
    : read;
}
