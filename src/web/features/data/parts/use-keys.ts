/** Hooks that read keys a page at a time, and values only where they are shown. */

import { useEffect, useRef, useState } from 'react';
import { EMPTY_BYTES, toHex, type Bytes } from '#base/bytes.ts';
import type { KeyRange, RangeQueryResult, RangeQuery, StoredKey } from '#protocol/data/data.ts';
import {
  newScan,
  readPage,
  scanBatch,
  type KeyPage,
  type KeyScan,
} from '#protocol/data/key-pages.ts';
import { useCursors, type Cursors } from '#web/features/data/parts/Pager.tsx';
import { useData, useDataMember, useFlags, useLive } from '#web/features/data/parts/use-data.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/** A row that is scrolled past within this time does not fetch its value. */
const VALUE_DELAY_MS = 80;
/** A scan pauses after this many more keys or matches. */
const SCANNED_PER_RUN = 100_000;
const MATCHES_PER_RUN = 500;

/** Returns `value` once it has been unchanged for `millis`, and the previous one until then. */
export function useSettled<T>(value: T, millis: number, initial: T = value): T {
  const [settled, setSettled] = useState(initial);
  useEffect(() => {
    if (millis === 0) return undefined;
    const timer = setTimeout(() => {
      setSettled(value);
    }, millis);
    return () => {
      clearTimeout(timer);
    };
  }, [value, millis]);
  return millis === 0 ? value : settled;
}

/**
 * Returns the key with its value, which is fetched if the listing omitted it, and again only when
 * the key changes.
 */
export function useValue(stored: StoredKey, revision = 0, needsWhole = false): StoredKey {
  const member = useDataMember()?.name;
  const isMissing =
    stored.isValueOmitted === true || (needsWhole && stored.value.length < stored.size);
  const isDue = useSettled(true, isMissing && !needsWhole ? VALUE_DELAY_MS : 0, false);
  const { source } = usePage().playground;
  const answer = useLive(
    `${member} ${toHex(stored.key)}`,
    isMissing && isDue && member !== undefined
      ? () =>
          source.ask({
            type: 'range',
            member,
            key: stored.key,
            rangeEnd: EMPTY_BYTES,
            revision,
            limit: 1,
          })
      : undefined,
    stored.modRevision,
  );
  return (isMissing ? answer?.keys[0] : undefined) ?? stored;
}

/** Follows one key, whichever page is shown. Returns null if the key no longer exists. */
export function useCurrentKey(key: Bytes | undefined): StoredKey | null | undefined {
  const member = useDataMember()?.name;
  const answer = useData(
    key === undefined || member === undefined
      ? undefined
      : {
          type: 'range',
          member,
          key,
          rangeEnd: EMPTY_BYTES,
          revision: 0,
          limit: 1,
          keysOnly: true,
        },
  );
  return answer === undefined || answer.error !== undefined ? undefined : (answer.keys[0] ?? null);
}

export interface KeyPages {
  readonly page: KeyPage | undefined;
  /** From the first key of the page to the end of the range. */
  readonly range: KeyRange;
  readonly cursors: Cursors<Bytes>;
  readonly recount: () => void;
}

/** Pages through a range. Nothing is read while `isActive` is false. */
export function useKeyPages(
  { key, rangeEnd }: KeyRange,
  limit: number,
  revision = 0,
  isActive = true,
): KeyPages {
  const { source } = usePage().playground;
  const { internals } = useFlags();
  const member = useDataMember()?.name;
  const cursors = useCursors<Bytes>(`${toHex(key)} ${toHex(rangeEnd)}`);
  const [recounts, setRecounts] = useState(0);
  const range = { key: cursors.current ?? key, rangeEnd };
  const id = `${member} ${toHex(range.key)} ${toHex(rangeEnd)} ${recounts}`;
  const known = useRef<{ readonly id: string; readonly page: KeyPage }>(undefined);
  const read = async (name: string): Promise<KeyPage> => {
    // Counting costs a simulated cluster nothing.
    const previous = !internals && known.current?.id === id ? known.current.page : undefined;
    const page = await readPage(
      (query) => source.ask(query),
      { type: 'range', member: name, ...range, revision, limit },
      previous,
    );
    if (page.error === undefined) known.current = { id, page };
    return page;
  };
  const page = useLive(
    id,
    isActive && member !== undefined ? () => read(member) : undefined,
    'store',
    revision,
  );
  const recount = (): void => {
    setRecounts(recounts + 1);
  };
  return { page, range, cursors, recount };
}

export interface Scanner {
  /** Undefined until the user starts a scan. */
  readonly scan: KeyScan | undefined;
  readonly isRunning: boolean;
  readonly resume: () => void;
  readonly pause: () => void;
}

/**
 * Scans a range for keys that contain `part`, one request at a time. Changing either argument
 * discards the scan.
 */
export function useKeyScan({ key, rangeEnd }: KeyRange, part: Bytes): Scanner {
  const { source } = usePage().playground;
  const member = useDataMember()?.name ?? '';
  const id = [key, rangeEnd, part].map(toHex).join(' ');
  const [state, setState] = useState<{
    readonly id: string;
    readonly scan: KeyScan;
    readonly isRunning: boolean;
  }>();
  if (state !== undefined && state.id !== id) setState(undefined);
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), [id]);
  const run = async (start: KeyScan, signal: AbortSignal): Promise<void> => {
    const ask = (query: RangeQuery): Promise<RangeQueryResult> => source.ask(query);
    let scan: KeyScan = { ...start, error: undefined };
    for (let isRunning = true; !signal.aborted;) {
      setState({ id, scan, isRunning });
      if (!isRunning) return;
      const before = scan;
      scan = await scanBatch(ask, { member, rangeEnd }, part, scan).catch((error: unknown) => ({
        ...before,
        error: String(error),
      }));
      const isEnough =
        scan.scanned - start.scanned >= SCANNED_PER_RUN ||
        scan.matches.length - start.matches.length >= MATCHES_PER_RUN;
      isRunning = scan.next !== undefined && scan.error === undefined && !isEnough;
    }
  };
  return {
    scan: state?.scan,
    isRunning: state?.isRunning === true,
    resume: () => {
      running.current = new AbortController();
      void run(state?.scan.next === undefined ? newScan(key) : state.scan, running.current.signal);
    },
    pause: () => {
      running.current?.abort();
      setState(state && { ...state, isRunning: false });
    },
  };
}
