/** The properties in figure 3 of the Raft paper. */
export const FIGURE_3 = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
] as const;

/** Returns the violations to list below the table. Any in the table would be obscured by them. */
export const otherViolations = <Property extends string>(
  violated: readonly Property[],
): readonly Property[] =>
  violated.some((property) => FIGURE_3.some((each) => each === property)) ? [] : violated;
