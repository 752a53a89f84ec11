/**
 * Layout of client operations as overlapping intervals, with one lane per client and a point where
 * each operation took effect.
 */

import type { ClientOperation } from '#protocol/explain/operations.ts';

export const OPERATIONS = { row: 24, bar: 14, axis: 20, labels: 64, laneGap: 8, least: 4 } as const;

export interface OperationBar {
  readonly operation: ClientOperation;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** Whether the end time is unknown. */
  readonly open: boolean;
  /**
   * The linearization point in pixels, or undefined if the operation is not in the revision order.
   */
  readonly point: number | undefined;
  /** Whether no point in the interval is consistent with its revision. */
  readonly impossible: boolean;
  readonly write: boolean;
}

export interface OperationsScene {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly {
    readonly client: string;
    readonly y: number;
    readonly height: number;
  }[];
  readonly bars: readonly OperationBar[];
  readonly from: number;
  readonly to: number;
}

const isWrite = ({ kind }: ClientOperation): boolean => kind !== 'get';

/** Sorts by revision, with the write of a revision before its reads. */
function inOrder(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  return operations
    .filter(
      ({ outcome, revision, serializable }) => outcome === 'ok' && revision > 0 && !serializable,
    )
    .sort(
      (a, b) =>
        a.revision - b.revision ||
        Number(isWrite(b)) - Number(isWrite(a)) ||
        a.invokedAt - b.invokedAt,
    );
}

/**
 * Assigns each operation a linearization point in revision order, between the earliest and latest
 * times that the other operations allow. An operation with no such time contradicts the order.
 */
export function linearizationPoints(
  operations: readonly ClientOperation[],
): ReadonlyMap<ClientOperation, { readonly at: number; readonly impossible: boolean }> {
  const order = inOrder(operations);
  const earliest: number[] = [];
  let least = -Infinity;
  for (const { invokedAt } of order) earliest.push((least = Math.max(least, invokedAt)));
  const latest: number[] = order.map(() => 0);
  let most = Infinity;
  for (let i = order.length - 1; i >= 0; i--)
    latest[i] = most = Math.min(most, order[i]?.returnedAt ?? Infinity);
  return new Map(
    order.map((operation, i) => {
      const [a, b] = [earliest[i] ?? 0, latest[i] ?? 0];
      return [
        operation,
        { at: a <= b ? (a + Math.min(b, operation.returnedAt ?? b)) / 2 : a, impossible: a > b },
      ] as const;
    }),
  );
}

/** Claims the first row in a lane that is free when the operation starts. */
function rowFor(ends: number[], operation: ClientOperation): number {
  const free = ends.findIndex((end) => end <= operation.invokedAt);
  const row = free === -1 ? ends.length : free;
  ends[row] = operation.returnedAt ?? Infinity;
  return row;
}

/**
 * @param to Virtual time at the right edge, in microseconds.
 * @param width In pixels.
 */
export function operationsScene(
  operations: readonly ClientOperation[],
  to: number,
  width: number,
): OperationsScene {
  const from = Math.min(to - 1, ...operations.map(({ invokedAt }) => invokedAt));
  const room = Math.max(60, width - OPERATIONS.labels - 6);
  const x = (at: number): number =>
    OPERATIONS.labels + ((Math.min(at, to) - from) / (to - from)) * room;
  const points = linearizationPoints(operations);
  const lanes: { client: string; y: number; height: number }[] = [];
  const bars: OperationBar[] = [];
  let y: number = OPERATIONS.axis;
  for (const client of new Set(operations.map((operation) => operation.client))) {
    const ends: number[] = [];
    for (const operation of operations.filter((each) => each.client === client)) {
      const row = rowFor(ends, operation);
      const begin = x(operation.invokedAt);
      const point = points.get(operation);
      bars.push({
        operation,
        x: begin,
        y: y + row * OPERATIONS.row,
        width: Math.max(OPERATIONS.least, x(operation.returnedAt ?? to) - begin),
        open: operation.returnedAt === undefined,
        point: point === undefined ? undefined : x(point.at),
        impossible: point?.impossible ?? operation.isStuck ?? false,
        write: isWrite(operation),
      });
    }
    const height = Math.max(1, ends.length) * OPERATIONS.row;
    lanes.push({ client, y, height });
    y += height + OPERATIONS.laneGap;
  }
  return { width, height: y, lanes, bars, from, to };
}
