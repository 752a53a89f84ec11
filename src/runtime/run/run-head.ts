/** Where a run stood when it was given away: the hash of its trace up to and with the instant `at` (virtual µs). */
export interface RunHead {
  readonly at: number;
  /** SHA-256, 64 digits of lower-case hex. */
  readonly trace: string;
}
