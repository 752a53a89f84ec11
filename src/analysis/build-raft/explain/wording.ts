/** The shapes of the text that explains a violation. See `base/text/template.ts` for its syntax. */

export interface RuleWording {
  readonly name: string;
  /** The rule in one line, without a final period. */
  readonly statement: string;
  /** Used if no fact has a more specific question. */
  readonly question: string;
}

export interface FactWording {
  readonly text: string;
  /** A caption for the cluster view, if the fact comes first: the situation, then the fault. */
  readonly headline?: readonly [lead: string, alarm: string];
  /** Points to the part of the code to look at, without giving the fix. */
  readonly question?: string;
}

export type FactWordings = Readonly<Record<string, FactWording>>;

/** The kinds of earlier events that the page offers to go to. */
export type Target =
  | 'vote'
  | 'election'
  | 'commit'
  | 'write'
  | 'message'
  | 'crash'
  | 'reply'
  | 'event';
