/**
 * A run's position when it was shared: the hash of its trace up to and including time `at` (virtual
 * µs).
 */
export interface RunHead {
  readonly at: number;
  /** SHA-256 as 64 lowercase hex digits. */
  readonly trace: string;
}
