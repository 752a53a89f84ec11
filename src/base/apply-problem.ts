/** Why a committed entry did not do what the client asked for. */
export type ApplyProblem =
  | { readonly type: 'error'; readonly text: string }
  /** A transaction's comparison failed, so its failure branch ran. */
  | { readonly type: 'compare-failed' };
