/**
 * Decides how to search. A list is filtered in the page only if it is complete. Otherwise etcd
 * searches by prefix, and the user can start a scan.
 */

import { useMemo } from 'react';
import { concatBytes, type Bytes } from '#base/bytes.ts';
import type { KeyPage } from '#protocol/data/key-pages.ts';
import { prefixRange, typedBytes } from '#protocol/data/key-range.ts';
import { useFlags } from '#web/features/data/parts/use-data.ts';
import {
  useKeyPages,
  useKeyScan,
  useSettled,
  type KeyPages,
  type Scanner,
} from '#web/features/data/parts/use-keys.ts';

/** Keys per page. A real cluster sends the page again whenever its revision changes. */
const REAL_PAGE = 500;
const SIMULATED_PAGE = 5000;
/** A real cluster is queried only once typing pauses. */
const TYPING_MS = 250;

interface KeySearch {
  readonly search: string;
  readonly needle: Bytes;
  readonly pageSize: number;
  /** The current page of the prefix, ignoring the search. */
  readonly unsearched: KeyPage | undefined;
  /** The prefix has more than one page. */
  readonly isPartial: boolean;
  readonly searchesServer: boolean;
  readonly pages: KeyPages;
  /** Undefined if no scan is offered. */
  readonly scanner: Scanner | undefined;
}

export function useKeySearch(
  typedPrefix: string,
  typedSearch: string,
  mayScan: boolean,
): KeySearch {
  const { internals } = useFlags();
  const pageSize = internals ? SIMULATED_PAGE : REAL_PAGE;
  const delay = internals ? 0 : TYPING_MS;
  const prefix = typedBytes(useSettled(typedPrefix, delay));
  const search = useSettled(typedSearch, delay).trim();
  const needle = useMemo(() => typedBytes(search), [search]);
  const all = useKeyPages(prefixRange(prefix), pageSize);
  const isPartial = all.cursors.current !== undefined || all.page?.next !== undefined;
  const isDenied = all.page?.error?.includes('permission denied') === true;
  const searchesServer = search !== '' && (isPartial || isDenied);
  const available = useKeyScan(prefixRange(prefix), needle);
  const scanner = searchesServer && !isDenied && mayScan ? available : undefined;
  const matching = useKeyPages(
    prefixRange(concatBytes([prefix, needle])),
    pageSize,
    0,
    searchesServer && scanner?.scan === undefined,
  );
  return {
    search,
    needle,
    pageSize,
    unsearched: all.page,
    isPartial,
    searchesServer,
    pages: searchesServer ? matching : all,
    scanner,
  };
}
