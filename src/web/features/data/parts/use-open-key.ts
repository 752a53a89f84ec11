/** Follows the key that is open in the Keys view, whichever page of the list is shown. */

import { useState } from 'react';
import { EMPTY_BYTES, equalBytes, toHex, type Bytes } from '#base/bytes.ts';
import type { StoredKey } from '#protocol/data/data.ts';
import type { QuorumRead } from '#web/features/data/parts/quorum-read.ts';
import { useDataMember, useIsRealCluster, useLive } from '#web/features/data/parts/use-data.ts';
import { keyQuery, useValueRead } from '#web/features/data/parts/use-keys.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';
import { hasHappened, shownMoment, type Moment } from '#web/store/shown-moment.ts';

export interface OpenKey {
  readonly status: 'loading' | 'current' | 'absent' | 'unreadable';
  /** Why the key is unreadable. Undefined if no member responds at all. */
  readonly error: string | undefined;
  /** Unless it is current, the last value that was read from this member on this branch. */
  readonly stored: StoredKey | undefined;
  /** The newest known version, possibly without its value. An absent key has mod revision 0. */
  readonly version: StoredKey;
  /** The member's revision, if it has responded. */
  readonly revision: number | undefined;
  /** Reads the key again. An idle cluster gives no other reason to, even after an error. */
  readonly retry: () => void;
}

interface LastRead {
  readonly member: string;
  readonly moment: Moment;
  readonly stored: StoredKey;
}

const absentKey = (key: Bytes): StoredKey => ({
  key,
  value: EMPTY_BYTES,
  size: 0,
  createRevision: 0,
  modRevision: 0,
  version: 0,
  lease: '',
});

/**
 * @param listed the member's listed keys, which stand in until the first response
 * @param confirmed a quorum read through this member, which stands in until the next response
 */
export function useOpenKey(
  key: Bytes,
  listed: readonly StoredKey[] | undefined,
  confirmed: QuorumRead | undefined,
): OpenKey {
  const { source, store } = usePage().playground;
  const member = useDataMember()?.name;
  // A simulated member responds at once, so the card need not go blank when the endpoint changes.
  const subject = `${useIsRealCluster() ? member : ''} ${toHex(key)}`;
  const [retries, setRetries] = useState(0);
  const read = useLive(
    subject,
    member === undefined
      ? undefined
      : async () => ({
          moment: shownMoment(store.getState()),
          confirmed,
          answer: await source.ask({ ...keyQuery(member, key), keysOnly: true }),
        }),
    'store',
    `${member} ${retries}`,
  );
  const { answer, moment } = read ?? {};
  const find = (keys: readonly StoredKey[] | undefined): StoredKey | undefined =>
    keys?.find((each) => equalBytes(each.key, key));
  const isNewer =
    answer?.error === undefined &&
    read?.confirmed !== confirmed &&
    (answer?.revision ?? Infinity) < (confirmed?.revision ?? 0);
  const newer = isNewer ? confirmed : undefined;
  const revision = (newer ?? answer)?.revision;
  const found = find(newer?.keys) ?? find(answer?.keys ?? listed);
  const { whole, error: valueError } = useValueRead(found ?? absentKey(key), 0, true, retries);
  const error = answer?.error ?? valueError;
  // Until the value of a recreated key arrives, `whole` is still the deleted one.
  const [wasAbsent, setWasAbsent] = useState(false);
  const isAbsent =
    found === undefined
      ? answer !== undefined
      : wasAbsent && whole.createRevision !== found.createRevision;
  if (isAbsent !== wasAbsent) setWasAbsent(isAbsent);
  const current = !found || isAbsent || whole.isValueOmitted === true ? undefined : whole;

  const [last, setLast] = useState<LastRead>();
  if (answer && moment && current && (last?.stored !== current || last.moment !== moment))
    setLast({ member: answer.member, moment, stored: current });
  const isKept = useAppState((state) => last !== undefined && hasHappened(last.moment, state));
  const kept = isKept && (member ?? last?.member) === last?.member ? last?.stored : undefined;

  const newest = current?.modRevision === found?.modRevision ? current : found;
  const retry = (): void => setRetries(retries + 1);
  const known = { error, revision, retry, version: newest ?? last?.stored ?? absentKey(key) };
  if (member === undefined || error !== undefined)
    return { ...known, status: 'unreadable', stored: kept };
  if (isAbsent) return { ...known, status: 'absent', stored: kept, version: absentKey(key) };
  return { ...known, status: current === undefined ? 'loading' : 'current', stored: current };
}
