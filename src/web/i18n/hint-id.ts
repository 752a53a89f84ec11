/** The hints, by what they propose. One is shown at a time. */
export const HINT_IDS = [
  'wait-election',
  'put',
  'log',
  'kill-leader',
  'restart',
  'crashed',
  'no-quorum',
  'quorum-gone',
  'thaw',
  'cut',
  'write-minority',
  'heal',
  'pause',
  'step',
  'run',
  'terminal',
  'free',
] as const;

export type HintId = (typeof HINT_IDS)[number];

/**
 * A hint: a sentence, and what its button says if it has one. `who` is the member that it is about, `others` who is
 * needed besides.
 */
export interface HintMessages {
  readonly text: (who: string, others: readonly string[]) => string;
  readonly action: ((who: string) => string) | undefined;
}
