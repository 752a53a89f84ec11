/** File names of WAL segments and snapshots, matching etcd's. */

const hex16 = (value: number): string => value.toString(16).padStart(16, '0');

/** A parsed segment name: its sequence number and the first entry index it can hold. */
export interface SegmentName {
  readonly name: string;
  readonly sequence: number;
  readonly index: number;
}

export const segmentName = (sequence: number, index: number): string =>
  `wal/${hex16(sequence)}-${hex16(index)}.wal`;

/** Returns undefined if `name` is not a segment name. */
export function parseSegmentName(name: string): SegmentName | undefined {
  const [, sequence, index] = /^wal\/([0-9a-f]{16})-([0-9a-f]{16})\.wal$/.exec(name) ?? [];
  if (sequence === undefined || index === undefined) return undefined;
  return { name, sequence: Number.parseInt(sequence, 16), index: Number.parseInt(index, 16) };
}

export const snapshotName = (term: number, index: number): string =>
  `snap/${hex16(term)}-${hex16(index)}.snap`;

/** Returns undefined if `name` is not a snapshot name. */
export function parseSnapshotName(
  name: string,
): { readonly term: number; readonly index: number } | undefined {
  const [, term, index] = /^snap\/([0-9a-f]{16})-([0-9a-f]{16})\.snap$/.exec(name) ?? [];
  if (term === undefined || index === undefined) return undefined;
  return { term: Number.parseInt(term, 16), index: Number.parseInt(index, 16) };
}
