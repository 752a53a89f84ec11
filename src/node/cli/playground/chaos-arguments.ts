/** The flags of `etcd-playground --headless --chaos`. */

import { parseMicros } from '#terminal/text/duration.ts';

export const CHAOS_FLAGS = {
  chaos: { type: 'boolean' },
  seeds: { type: 'string' },
  timeout: { type: 'string' },
} as const;

export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

export interface ChaosArguments extends SeedRange {
  /** How long the command may run with each seed. */
  readonly timeoutMillis: number;
}

interface Flags {
  readonly chaos?: boolean;
  readonly seeds?: string;
  readonly timeout?: string;
  readonly trace?: string;
}

const TIMEOUT_MILLIS_MAX = 24 * 3600 * 1000;

/** Parses `--seeds`, such as `7` or `1..200`, or returns an error message. */
export function readSeedRange(text = '1..20'): SeedRange | string {
  const [, from, to = from] = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  return first <= last ? { first, last } : `--seeds must be a range such as 1..200, got ${text}`;
}

/**
 * Returns an error message if the flags are invalid, or undefined without `--chaos`.
 * @param seed the value of `--seed`
 */
export function readChaosArguments(
  flags: Flags,
  seed: number | undefined,
  command: readonly string[],
): ChaosArguments | string | undefined {
  if (flags.chaos !== true) {
    const stray = (['seeds', 'timeout'] as const).find((name) => flags[name] !== undefined);
    return stray === undefined ? undefined : `--${stray} needs --chaos`;
  }
  if (command.length === 0) return '--chaos needs a command to test, as in --chaos -- npm test';
  if (flags.trace !== undefined)
    return '--trace cannot be combined with --chaos. Use it when you replay the saved run.';
  if (seed !== undefined && flags.seeds !== undefined)
    return '--seed cannot be combined with --seeds';
  const seeds = seed === undefined ? readSeedRange(flags.seeds) : { first: seed, last: seed };
  if (typeof seeds === 'string') return seeds;
  const timeout = parseMicros(flags.timeout ?? '10m');
  const timeoutMillis = timeout.type === 'error' ? 0 : timeout.micros / 1000;
  return timeoutMillis > 0 && timeoutMillis <= TIMEOUT_MILLIS_MAX
    ? { ...seeds, timeoutMillis }
    : `--timeout must be a duration such as 30s, at most 24h, got ${JSON.stringify(flags.timeout)}`;
}
