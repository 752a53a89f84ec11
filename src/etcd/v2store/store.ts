/**
 * The v2 store (etcdserver/api/v2store/store.go): a key tree with a single index that increments on
 * every change. Cluster membership is stored under `/0` and user keys under `/1`. Only applied
 * entries change it. Callers pass times as Unix nanoseconds.
 *
 * It exists even without `--enable-v2`, because membership changes advance its index, as in etcd
 * 3.4 and 3.5.
 */

import { v2Error, V2Code, type V2Error } from '#etcd/v2store/error.ts';
import type { V2Action, NodeView, V2Event } from '#etcd/v2store/event.ts';
import { compareText } from '#etcd/v2store/go-text.ts';
import { cleanKey, joinKey, segmentsOf } from '#etcd/v2store/key-path.ts';
import { StoreStats, type StatFamily } from '#etcd/v2store/stats.ts';
import {
  isDirectory,
  listingOf,
  newDirectory,
  newFile,
  pathOf,
  viewOf,
  type Listing,
  type TreeNode,
} from '#etcd/v2store/tree.ts';
import { WatcherHub, type WatchOptions, type WatchResult } from '#etcd/v2store/watcher-hub.ts';

export type V2Result =
  | { readonly ok: true; readonly event: V2Event }
  | { readonly ok: false; readonly error: V2Error };
type LookupResult =
  | { readonly ok: true; readonly node: TreeNode }
  | { readonly ok: false; readonly code: V2Code; readonly cause: string };

/** A key's expiration, and whether the request only refreshes it. */
export interface Lifetime {
  /** Unix nanoseconds, 0n for never. */
  readonly expiration: bigint;
  /** Keeps the value and does not notify watchers. */
  readonly refresh: boolean;
}
export const FOREVER: Lifetime = { expiration: 0n, refresh: false };

/** Conditions of a compare-and-swap or compare-and-delete. '' and 0n match anything. */
export interface V2Precondition {
  readonly prevValue: string;
  readonly prevIndex: bigint;
}

/** Parameters for creating a node. */
export interface Creation {
  readonly dir: boolean;
  readonly value: string;
  readonly lifetime: Lifetime;
}

/** 2000-01-01T00:00:00Z. etcd treats an earlier expiration on a new key as no expiration. */
const EXPIRATION_MIN = 946_684_800_000_000_000n;
const UNIQUE_DIGITS = 20;

const found = (node: TreeNode): LookupResult => ({ ok: true, node });
const missed = (code: V2Code, cause: string): LookupResult => ({ ok: false, code, cause });

/** Mutable and owned by the state machine. */
export class V2Store {
  root: TreeNode = newDirectory({ name: '', parent: undefined, index: 0, expiration: 0n });
  index = 0;
  stats = new StoreStats();
  hub = new WatcherHub();
  /** Nodes that have a TTL. */
  readonly expiring = new Set<TreeNode>();
  readonly #readOnly: ReadonlySet<string>;

  /** @param namespaces permanent read-only directories, such as `/0` */
  constructor(namespaces: readonly string[]) {
    this.#readOnly = new Set(['/', ...namespaces]);
    for (const path of namespaces) {
      const name = path.slice(1);
      this.root.children?.set(
        name,
        newDirectory({ name, parent: this.root, index: 0, expiration: 0n }),
      );
    }
  }

  /** Reads a node and its children. */
  get(key: string, listing: Listing, now: bigint): V2Result {
    const path = cleanKey(key);
    const at = this.#find(path);
    if (!at.ok) return this.#fail('gets', at.code, at.cause);
    return this.#done('gets', {
      action: 'get',
      node: listingOf(at.node, path, listing, now),
      etcdIndex: this.index,
      isRefresh: false,
    });
  }

  /** Reads a subtree for display without incrementing the read counters. */
  peek(key: string, now: bigint): NodeView | undefined {
    const path = cleanKey(key);
    const at = this.#find(path);
    return at.ok ? listingOf(at.node, path, { recursive: true, sorted: true }, now) : undefined;
  }

  /** Creates a key or replaces an existing file. */
  set(key: string, creation: Creation, now: bigint): V2Result {
    const { lifetime } = creation;
    const path = cleanKey(key);
    const before = this.#find(path);
    if (!before.ok && (before.code !== V2Code.KeyNotFound || lifetime.refresh))
      return this.#fail('sets', before.code, before.cause);
    const refusal = this.#validateCreate(path, before, true);
    if (refusal !== undefined) return this.#fail('sets', refusal.code, refusal.cause);
    const value = lifetime.refresh && before.ok ? before.node.value : creation.value;
    const prevNode = before.ok ? viewOf(before.node, path, now) : undefined;
    if (before.ok) this.expiring.delete(before.node); // The old node is being replaced.
    const event = this.#createNode('set', path, { ...creation, value }, now);
    return this.#publishChange(
      'sets',
      prevNode === undefined ? event : { ...event, prevNode },
      lifetime,
    );
  }

  /**
   * Creates a key that must not already exist.
   * @param unique create an in-order key under `key`
   */
  create(key: string, unique: boolean, creation: Creation, now: bigint): V2Result {
    const path = cleanKey(
      unique ? `${key}/${`${this.index + 1}`.padStart(UNIQUE_DIGITS, '0')}` : key,
    );
    const before = this.#find(path);
    // As in etcd, a file in the parent path counts as two failures.
    if (!before.ok && before.code === V2Code.NotDir) this.stats.inc('setsFail');
    const refusal = this.#validateCreate(path, before, false);
    if (refusal !== undefined) return this.#fail('create', refusal.code, refusal.cause);
    return this.#publishChange('create', this.#createNode('create', path, creation, now), FOREVER);
  }

  /**
   * Updates an existing key's value and expiration. A directory keeps its modified index, although
   * the response reports the new one.
   * @param takesDirectories false to fail on directories, as 3.5 does
   */
  update(
    key: string,
    value: string,
    lifetime: Lifetime,
    now: bigint,
    takesDirectories = true,
  ): V2Result {
    const path = cleanKey(key);
    if (this.#readOnly.has(path))
      return this.#failCountedAsSuccess('update', V2Code.RootReadOnly, '/');
    const at = this.#find(path);
    if (!at.ok) return this.#fail('update', at.code, at.cause);
    const { node } = at;
    if (isDirectory(node) && value !== '')
      return this.#failCountedAsSuccess('update', V2Code.NotFile, path);
    if (isDirectory(node) && !takesDirectories) {
      this.stats.inc('updateSuccess');
      return {
        ok: false,
        error: v2Error(V2Code.RaftInternal, `nodePath ${path} : Not a file ()`, 0),
      };
    }
    const prevNode = viewOf(node, path, now);
    this.index++;
    if (!isDirectory(node)) this.#write(node, lifetime.refresh ? node.value : value);
    this.#setExpiration(node, lifetime.expiration);
    return this.#publishChange(
      'update',
      { action: 'update', node: this.#changed(node, path, now), prevNode, ...this.#now() },
      lifetime,
    );
  }

  /** Updates a file if it matches the comparison. */
  compareAndSwap(
    key: string,
    expected: V2Precondition,
    { value, lifetime }: Omit<Creation, 'dir'>,
    now: bigint,
  ): V2Result {
    const path = cleanKey(key);
    if (this.#readOnly.has(path))
      return this.#failCountedAsSuccess('compareAndSwap', V2Code.RootReadOnly, '/');
    const at = this.#find(path);
    if (!at.ok) return this.#fail('compareAndSwap', at.code, at.cause);
    const { node } = at;
    if (isDirectory(node)) return this.#fail('compareAndSwap', V2Code.NotFile, path);
    const difference = differenceOf(node, expected);
    if (difference !== '') return this.#fail('compareAndSwap', V2Code.TestFailed, difference);
    const prevNode = viewOf(node, path, now);
    this.index++;
    this.#write(node, lifetime.refresh ? node.value : value);
    this.#setExpiration(node, lifetime.expiration);
    const event: V2Event = {
      action: 'compareAndSwap',
      node: this.#changed(node, path, now),
      prevNode,
      ...this.#now(),
    };
    return this.#publishChange('compareAndSwap', event, lifetime);
  }

  /** Deletes a file, an empty directory (`dir`) or a whole subtree (`recursive`). */
  delete(
    key: string,
    { dir, recursive }: { readonly dir: boolean; readonly recursive: boolean },
    now: bigint,
  ): V2Result {
    const path = cleanKey(key);
    if (this.#readOnly.has(path))
      return this.#failCountedAsSuccess('delete', V2Code.RootReadOnly, '/');
    const at = this.#find(path);
    if (!at.ok) return this.#fail('delete', at.code, at.cause);
    const { children } = at.node;
    if (children !== undefined && !dir && !recursive)
      return this.#fail('delete', V2Code.NotFile, path);
    if (children !== undefined && !recursive && children.size > 0)
      return this.#fail('delete', V2Code.DirNotEmpty, path);
    return this.#done('delete', this.#remove('delete', at.node, path, now));
  }

  /** Deletes a file if it matches the comparison. */
  compareAndDelete(key: string, expected: V2Precondition, now: bigint): V2Result {
    const path = cleanKey(key);
    const at = this.#find(path);
    if (!at.ok) return this.#fail('compareAndDelete', at.code, at.cause);
    if (isDirectory(at.node))
      return this.#failCountedAsSuccess('compareAndDelete', V2Code.NotFile, path);
    const difference = differenceOf(at.node, expected);
    if (difference !== '')
      return this.#failCountedAsSuccess('compareAndDelete', V2Code.TestFailed, difference);
    return this.#done('compareAndDelete', this.#remove('compareAndDelete', at.node, path, now));
  }

  /** Deletes the nodes that expire by `cutoff`, earliest first. */
  deleteExpired(cutoff: bigint, now: bigint): void {
    const due = [...this.expiring]
      .filter(({ expiration }) => expiration <= cutoff)
      .map((node) => ({ node, path: pathOf(node) }));
    due.sort(
      (a, b) =>
        Number(a.node.expiration > b.node.expiration) -
          Number(a.node.expiration < b.node.expiration) || compareText(a.path, b.path),
    );
    for (const { node, path } of due) {
      if (!this.expiring.has(node)) continue; // Already removed with its parent directory.
      this.#remove('expire', node, path, now);
      this.stats.inc('expireCount');
    }
  }

  /**
   * Adds a watcher.
   * @param since the first index to deliver, or 0n for the next one
   */
  watch(key: string, options: WatchOptions, since: bigint): WatchResult {
    return this.hub.watch(
      cleanKey(key),
      options,
      since === 0n ? BigInt(this.index + 1) : since,
      this.index,
    );
  }

  /** Formats the counters for `/v2/stats/store`. */
  statsJson(): string {
    return this.stats.json(this.hub.count);
  }

  #done(family: StatFamily, event: V2Event): V2Result {
    this.stats.inc(`${family}Success`);
    return { ok: true, event };
  }

  /** Completes a change by notifying watchers. A refresh is only added to the history. */
  #publishChange(family: StatFamily, event: V2Event, { refresh }: Lifetime): V2Result {
    if (refresh) this.hub.remember({ ...event, isRefresh: true });
    else this.hub.notify(event);
    return this.#done(family, event);
  }

  #fail(family: StatFamily, code: V2Code, cause: string): V2Result {
    this.stats.inc(`${family}Fail`);
    return { ok: false, error: v2Error(code, cause, this.index) };
  }

  /**
   * Returns an error that etcd counts as a success, because these paths do not set the variable
   * that its counter checks.
   */
  #failCountedAsSuccess(family: StatFamily, code: V2Code, cause: string): V2Result {
    this.stats.inc(`${family}Success`);
    return { ok: false, error: v2Error(code, cause, this.index) };
  }

  #now(): Pick<V2Event, 'etcdIndex' | 'isRefresh'> {
    return { etcdIndex: this.index, isRefresh: false };
  }

  #find(path: string): LookupResult {
    let node = this.root;
    let at = '/';
    for (const name of segmentsOf(path)) {
      if (node.children === undefined) return missed(V2Code.NotDir, at);
      at = joinKey(at, name);
      const child = node.children.get(name);
      if (child === undefined) return missed(V2Code.KeyNotFound, at);
      node = child;
    }
    return found(node);
  }

  /** Returns the error that prevents creating a key, if any. */
  #validateCreate(
    path: string,
    before: LookupResult,
    replaces: boolean,
  ): { readonly code: V2Code; readonly cause: string } | undefined {
    if (this.#readOnly.has(path)) return { code: V2Code.RootReadOnly, cause: '/' };
    if (!before.ok) return before.code === V2Code.KeyNotFound ? undefined : before;
    if (!replaces) return { code: V2Code.NodeExist, cause: path };
    return isDirectory(before.node) ? { code: V2Code.NotFile, cause: path } : undefined;
  }

  /** Creates a node and any missing parent directories. */
  #createNode(
    action: V2Action,
    path: string,
    { dir, value, lifetime }: Creation,
    now: bigint,
  ): V2Event {
    const index = ++this.index;
    const names = segmentsOf(path);
    let parent = this.root;
    for (const name of names.slice(0, -1)) {
      const next =
        parent.children?.get(name) ?? newDirectory({ name, parent, index, expiration: 0n });
      parent.children?.set(name, next);
      parent = next;
    }
    const name = names.at(-1) ?? '';
    const expiration = lifetime.expiration < EXPIRATION_MIN ? 0n : lifetime.expiration;
    const fields = { name, parent, index, expiration };
    const node = dir ? newDirectory(fields) : newFile(fields, value);
    parent.children?.set(name, node);
    if (expiration !== 0n) this.expiring.add(node);
    return { action, node: viewOf(node, path, now), ...this.#now() };
  }

  #write(node: TreeNode, value: string): void {
    node.value = value;
    node.modifiedIndex = this.index;
  }

  #setExpiration(node: TreeNode, expiration: bigint): void {
    node.expiration = expiration;
    if (expiration === 0n) this.expiring.delete(node);
    else this.expiring.add(node);
  }

  /** Returns the event view of a modified node. */
  #changed(node: TreeNode, path: string, now: bigint): NodeView {
    return { ...viewOf(node, path, now), modifiedIndex: this.index };
  }

  /** Removes a subtree and notifies the watchers of every node in it. */
  #remove(action: V2Action, node: TreeNode, path: string, now: bigint): V2Event {
    this.index++;
    const { key, dir, createdIndex } = viewOf(node, path, now);
    const gone: NodeView = {
      key,
      dir,
      expiration: 0n,
      ttl: 0,
      modifiedIndex: this.index,
      createdIndex,
    };
    const event: V2Event = {
      action,
      node: gone,
      prevNode: viewOf(node, path, now),
      ...this.#now(),
    };
    const tellBelow = (one: TreeNode, at: string): void => {
      for (const child of one.children?.values() ?? []) tellBelow(child, joinKey(at, child.name));
      this.expiring.delete(one);
      this.hub.notifyAt(event, at, true);
    };
    tellBelow(node, path);
    node.parent?.children?.delete(node.name);
    this.hub.notify(event);
    return event;
  }
}

/** Describes a failed comparison in etcd's format, or returns '' if it matches. */
function differenceOf(node: TreeNode, { prevValue, prevIndex }: V2Precondition): string {
  const value =
    prevValue === '' || prevValue === node.value ? '' : `[${prevValue} != ${node.value}]`;
  const index =
    prevIndex === 0n || prevIndex === BigInt(node.modifiedIndex)
      ? ''
      : `[${prevIndex} != ${node.modifiedIndex}]`;
  return `${value}${value !== '' && index !== '' ? ' ' : ''}${index}`;
}
