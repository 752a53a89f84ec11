/**
 * Interface for servers under comparison: real etcd, the simulated cluster, or a deliberately
 * broken server in tests.
 */

import type {
  TargetResponse,
  DifferentialOperation,
  RequestOperation,
} from '#node/differential/operation.ts';

/** A fresh single-member cluster. */
export interface DifferentialTarget {
  /** @throws TargetStoppedError if the server has stopped */
  ask(request: RequestOperation): Promise<TargetResponse>;
  /** Opens a named stream and waits for it to settle. */
  open(name: string, path: string, body: string): Promise<void>;
  /** Closes a stream and returns its output so far. */
  close(name: string): Promise<TargetResponse>;
  pass(millis: number): Promise<void>;
  dispose(): Promise<void>;
}

/**
 * Error thrown when a server exits unexpectedly. Real etcd panics on a few requests, and the
 * simulator should not reproduce that.
 */
export class TargetStoppedError extends Error {
  override readonly name = 'TargetStoppedError';
}

/** Creates a fresh target for a sequence. */
export type TargetFactory = (
  operations: readonly DifferentialOperation[],
) => Promise<DifferentialTarget>;
