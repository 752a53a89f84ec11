/** Hint IDs, named after the suggested action. One hint is shown at a time. */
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
 * A hint's text and optional button label. `who` is the member the hint is about, and `others`
 * lists any additional members needed.
 */
export interface HintMessages {
  readonly text: (who: string, others: readonly string[]) => string;
  readonly action: ((who: string) => string) | undefined;
}
