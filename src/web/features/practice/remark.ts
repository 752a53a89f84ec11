import type { RaftRule } from '#protocol/raft-rules.ts';

/** The explanation of one part of the answer. */
export interface Remark {
  readonly sentences: readonly string[];
  /** A list that follows the sentences. */
  readonly steps?: readonly string[];
  readonly rule: RaftRule;
  /** The run that shows it, as a key of the problem's `proofs`. */
  readonly proof?: string;
  readonly isMistake: boolean;
  /** Whether it belongs in the explanation of a correct answer. */
  readonly isKey: boolean;
}
