/**
 * The v2 store's tree of directories and files (v2store/node.go). Each node has created and
 * modified indexes and an optional expiration. Children keep their insertion order.
 */

import type { NodeView } from '#etcd/v2store/event.ts';
import { compareText } from '#etcd/v2store/go-text.ts';
import { joinKey } from '#etcd/v2store/key-path.ts';

/** Mutable and owned by the store. */
export interface TreeNode {
  readonly name: string;
  readonly parent: TreeNode | undefined;
  readonly createdIndex: number;
  modifiedIndex: number;
  /** Unix nanoseconds, or 0n if it never expires. */
  expiration: bigint;
  /** Empty for a directory. */
  value: string;
  /** Absent for a file. */
  readonly children: Map<string, TreeNode> | undefined;
}

interface NewNode {
  readonly name: string;
  readonly parent: TreeNode | undefined;
  readonly index: number;
  readonly expiration: bigint;
}

export const newDirectory = ({ name, parent, index, expiration }: NewNode): TreeNode => ({
  name,
  parent,
  createdIndex: index,
  modifiedIndex: index,
  expiration,
  value: '',
  children: new Map(),
});

export const newFile = (fields: NewNode, value: string): TreeNode => ({
  ...newDirectory(fields),
  value,
  children: undefined,
});

export const isDirectory = (node: TreeNode): boolean => node.children !== undefined;

/** Returns a node's full path. */
export function pathOf(node: TreeNode): string {
  const names: string[] = [];
  for (let at: TreeNode | undefined = node; at?.parent !== undefined; at = at.parent)
    names.push(at.name);
  return `/${names.reverse().join('/')}`;
}

/** Names that start with an underscore are hidden from listings. */
const isHidden = ({ name }: TreeNode): boolean => name.startsWith('_');

const NANOS = 1_000_000_000n;

/**
 * Returns the seconds until expiration, rounded up as in etcd. A time less than a second ago gives
 * 0.
 */
export function secondsLeft(expiration: bigint, now: bigint): number {
  if (expiration === 0n) return 0;
  const left = expiration - now;
  return Number(left / NANOS + (left % NANOS > 0n ? 1n : 0n));
}

/** Returns a node's view without its children. */
export const viewOf = (node: TreeNode, path: string, now: bigint): NodeView => ({
  key: path,
  ...(node.children === undefined ? { value: node.value } : {}),
  dir: node.children !== undefined,
  expiration: node.expiration,
  ttl: secondsLeft(node.expiration, now),
  modifiedIndex: node.modifiedIndex,
  createdIndex: node.createdIndex,
});

export interface Listing {
  readonly recursive: boolean;
  readonly sorted: boolean;
}

/**
 * Returns a node with its children, or its whole subtree with `recursive`. The request path limit
 * bounds the depth.
 */
export function listingOf(node: TreeNode, path: string, listing: Listing, now: bigint): NodeView {
  const view = viewOf(node, path, now);
  if (node.children === undefined) return view;
  const nodes = [...node.children.values()]
    .filter((child) => !isHidden(child))
    .map((child) =>
      (listing.recursive ? listingOf : childView)(child, joinKey(path, child.name), listing, now),
    );
  return {
    ...view,
    nodes: listing.sorted ? nodes.sort((a, b) => compareText(a.key, b.key)) : nodes,
  };
}

const childView = (node: TreeNode, path: string, _: Listing, now: bigint): NodeView =>
  viewOf(node, path, now);
