/** The ports of the host machine at which real clients reach the simulated members. */

export const DEFAULT_HOST_PORT = 2379;
const STEP = 100;
/** A run has at most this many members. */
export const HOST_PORTS_MAX = 9;

/**
 * Returns the host port of a member. Members are numbered from 1, in the order in which the run
 * created them.
 */
export const hostPortOf = (member: number, first: number): number => first + STEP * (member - 1);

/** Returns every port that may be opened for `--client-port`. */
export const hostPortsFrom = (first: number): readonly number[] =>
  Array.from({ length: HOST_PORTS_MAX }, (_, i) => hostPortOf(i + 1, first));
