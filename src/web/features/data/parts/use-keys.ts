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
import {
  useDataMember,
  useFlags,
  useGeneration,
  useLive,
} from '#web/features/data/parts/use-data.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';
import { hasHappened, shownMoment, type Moment } from '#web/store/shown-moment.ts';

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

/** Returns the query for a single key. */
export const keyQuery = (member: string, key: Bytes, revision = 0): RangeQuery => ({
  type: 'range',
  member,
  key,
  rangeEnd: EMPTY_BYTES,
  revision,
  limit: 1,
});

/**
 * Returns the key with its value, which is fetched if the listing omitted it, and again only when
 * the key or `retries` changes.
 */
export function useValueRead(
  stored: StoredKey,
  revision = 0,
  needsWhole = false,
  retries = 0,
): { readonly whole: StoredKey; readonly error: string | undefined } {
  const member = useDataMember()?.name;
  const isMissing =
    stored.isValueOmitted === true || (needsWhole && stored.value.length < stored.size);
  const isDue = useSettled(true, isMissing && !needsWhole ? VALUE_DELAY_MS : 0, false);
  const { source } = usePage().playground;
  const answer = useLive(
    `${member} ${toHex(stored.key)}`,
    isMissing && isDue && member !== undefined
      ? () => source.ask(keyQuery(member, stored.key, revision))
      : undefined,
    stored.modRevision,
    retries,
  );
  return { whole: answer?.keys[0] ?? stored, error: answer?.error };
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
  const id = `${useGeneration()} ${member} ${toHex(range.key)} ${toHex(rangeEnd)} ${recounts}`;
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

interface ScanOrigin {
  readonly member: string;
  readonly revision: number;
}

export interface Scanner {
  /** Undefined until the user starts a scan. */
  readonly scan: KeyScan | undefined;
  readonly isRunning: boolean;
  /** Where the scan started, if the endpoint or its store has changed since. */
  readonly outdated: ScanOrigin | undefined;
  readonly resume: () => void;
  readonly pause: () => void;
}

/**
 * Scans a range for keys that contain `part`, one request at a time. Changing either argument
 * discards the scan, and so does leaving the history that it has read.
 */
export function useKeyScan({ key, rangeEnd }: KeyRange, part: Bytes): Scanner {
  const { source, store } = usePage().playground;
  const { name: member = '', revision = 0 } = useDataMember() ?? {};
  const id = [key, rangeEnd, part].map(toHex).join(' ');
  const [state, setState] = useState<{
    readonly id: string;
    readonly scan: KeyScan;
    readonly isRunning: boolean;
    readonly origin: ScanOrigin;
    readonly moment: Moment;
  }>();
  const isLeft = useAppState((page) => state !== undefined && !hasHappened(state.moment, page));
  if (state !== undefined && (state.id !== id || isLeft)) setState(undefined);
  const running = useRef<AbortController>(undefined);
  const hasScan = state !== undefined;
  useEffect(() => (hasScan ? () => running.current?.abort() : undefined), [hasScan]);
  const run = async (start: KeyScan, origin: ScanOrigin, signal: AbortSignal): Promise<void> => {
    const ask = (query: RangeQuery): Promise<RangeQueryResult> => source.ask(query);
    let scan: KeyScan = { ...start, error: undefined };
    for (let isRunning = true; !signal.aborted;) {
      setState({ id, scan, isRunning, origin, moment: shownMoment(store.getState()) });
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
  const isCurrent = state?.origin.member === member && state.origin.revision === revision;
  return {
    scan: state?.scan,
    isRunning: state?.isRunning === true,
    outdated: isCurrent ? undefined : state?.origin,
    resume: () => {
      running.current = new AbortController();
      const { scan, origin } =
        state?.scan.next === undefined
          ? { scan: newScan(key), origin: { member, revision } }
          : state;
      void run(scan, origin, running.current.signal);
    },
    pause: () => {
      running.current?.abort();
      setState(state && { ...state, isRunning: false });
    },
  };
}
