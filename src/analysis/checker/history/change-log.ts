/**
 * All changes in the order in which members applied them, against which a history is checked. It
 * serves the same purpose as the WAL in etcd's robustness tests. It is built from member state
 * after each step, and all members must agree on each revision.
 */

import { elementAt } from '#base/assert.ts';
import { isInRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { KeyVersion } from '#analysis/checker/history/operations.ts';

/**
 * A change to one key. `after` is undefined for a delete, and `before` is undefined if the key did
 * not exist.
 */
export interface KeyChange {
  readonly key: string;
  readonly revision: number;
  /** Zero-based position within its revision. */
  readonly sub: number;
  readonly after: KeyVersion | undefined;
  readonly before: KeyVersion | undefined;
}

/** A revision's changes, and the time a member first applied it (virtual µs). */
export interface RevisionChanges {
  readonly revision: number;
  readonly changes: readonly KeyChange[];
  readonly at: number;
}

/** A change as reported by a member. */
export interface ReportedChange {
  readonly version: KeyVersion;
  readonly sub: number;
  readonly tombstone: boolean;
}

/** An append-only log of revisions. See {@link append}. */
export class ChangeLog {
  readonly #steps: RevisionChanges[] = [];
  /** Each key's changes, oldest first. */
  readonly #byKey = new Map<string, KeyChange[]>();
  #keys: string[] = [];
  #keysSorted = true;

  /** The revision of an empty store is 1. */
  get revision(): number {
    return this.#steps.length + 1;
  }

  get steps(): readonly RevisionChanges[] {
    return this.#steps;
  }

  step(revision: number): RevisionChanges | undefined {
    return this.#steps[revision - 2];
  }

  /** Adds the changes of the next revision. */
  append(revision: number, shown: readonly ReportedChange[], at: number): void {
    const changes = shown.map(({ version, sub, tombstone }): KeyChange => {
      const list = this.#historyOf(version.key);
      const before = list.at(-1)?.after;
      const change: KeyChange = {
        key: version.key,
        revision,
        sub,
        before,
        after: tombstone ? undefined : version,
      };
      list.push(change);
      return change;
    });
    this.#steps.push({ revision, changes, at });
  }

  #historyOf(key: string): KeyChange[] {
    const known = this.#byKey.get(key);
    if (known !== undefined) return known;
    const fresh: KeyChange[] = [];
    this.#byKey.set(key, fresh);
    this.#keys.push(key);
    this.#keysSorted = false;
    return fresh;
  }

  /** Returns a key's version at a revision. */
  at(key: string, revision: number): KeyVersion | undefined {
    const list = this.#byKey.get(key) ?? [];
    let low = 0;
    let high = list.length;
    while (low < high) {
      const mid = (low + high) >> 1;
      if ((list[mid]?.revision ?? Infinity) <= revision) low = mid + 1;
      else high = mid;
    }
    return list[low - 1]?.after;
  }

  /** Returns the keys in a range at a revision, sorted. */
  range(range: ByteKeyRange, revision: number): readonly KeyVersion[] {
    if (range.end === undefined) {
      const one = this.at(range.start, revision);
      return one === undefined ? [] : [one];
    }
    const found: KeyVersion[] = [];
    const keys = this.#sorted();
    for (let i = lowerBound(keys, range.start); i < keys.length; i++) {
      const key = elementAt(keys, i);
      if (!isInRange(key, range)) break;
      const version = this.at(key, revision);
      if (version !== undefined) found.push(version);
    }
    return found;
  }

  /** Returns the changes to a range with revisions in [from, to], in order. */
  changes(range: ByteKeyRange, from: number, to: number): readonly KeyChange[] {
    const found: KeyChange[] = [];
    for (let revision = Math.max(2, from); revision <= Math.min(to, this.revision); revision++)
      for (const change of this.step(revision)?.changes ?? [])
        if (isInRange(change.key, range)) found.push(change);
    return found;
  }

  /** Returns the keys attached to a lease at a revision. */
  leaseKeys(lease: bigint, revision: number): readonly string[] {
    return this.#sorted().filter((key) => this.at(key, revision)?.lease === lease);
  }

  #sorted(): readonly string[] {
    if (!this.#keysSorted) {
      this.#keys = this.#keys.toSorted();
      this.#keysSorted = true;
    }
    return this.#keys;
  }
}

function lowerBound(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const mid = (low + high) >> 1;
    if (elementAt(keys, mid) < key) low = mid + 1;
    else high = mid;
  }
  return low;
}

export const isSameVersion = (a: KeyVersion | undefined, b: KeyVersion | undefined): boolean =>
  a === undefined || b === undefined
    ? a === b
    : a.key === b.key &&
      a.value === b.value &&
      a.create === b.create &&
      a.mod === b.mod &&
      a.version === b.version &&
      a.lease === b.lease;
