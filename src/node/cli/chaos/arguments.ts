/** Argument parsing for `npm run chaos`. */

import { parseMicros } from '#terminal/text/duration.ts';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';
import { PROFILE_CHOICES_TEXT, profileOf, type EtcdVersion } from '#base/etcd-version.ts';
import { readSeedRange } from '#node/cli/playground/chaos-arguments.ts';

/** Error for a rule that no cluster run can violate, so the search is not started. */
const NO_WHOLE_CLUSTER =
  '--break ignore-outgoing has no effect on a full cluster, because the etcd server never proposes joint changes. ' +
  'To find the violation in the Raft library and print a minimal script, run: npx vitest run src/etcd/raft/membership/joint-quorum.test.ts';

export const USAGE = `usage: npm run chaos -- --seeds A..B --nodes N --for 60s [--break RULE] [--mix ${Object.keys(FAULT_MIXES).join('|')}] [--profile 3.4.23|3.5|3.6] [--jobs N] [--shrink off] [--write FOLDER]`;

export interface ChaosArguments {
  readonly first: number;
  readonly last: number;
  /** Undefined uses the default, or the broken rule's recipe. */
  readonly nodes: number | undefined;
  readonly micros: number;
  readonly broken: BrokenRule | undefined;
  /** Undefined uses the default mix, or the recipe's. */
  readonly mix: string | undefined;
  /** Undefined alternates between versions. */
  readonly profile: EtcdVersion | undefined;
  /** Number of parallel jobs. Defaults to one per core. */
  readonly jobs: number | undefined;
  /** Whether to shrink violations to a short scenario. */
  readonly shrinks: boolean;
  /** If set, each run is written to this folder as a scenario. */
  readonly folder: string | undefined;
}

function readFlags(args: readonly string[]): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  for (let i = 0; i < args.length; i += 2) {
    const name = /^--([a-z]+)$/.exec(args[i] ?? '')?.[1] ?? '';
    const value = args[i + 1];
    if (
      !['seeds', 'nodes', 'for', 'break', 'mix', 'profile', 'jobs', 'shrink', 'write'].includes(
        name,
      )
    )
      return `unknown flag ${args[i] ?? ''}`;
    if (value === undefined) return `--${name} needs a value`;
    flags.set(name, value);
  }
  return flags;
}

/**
 * Parses an integer flag from 1 to `max`. Returns an error message if it is invalid, or undefined
 * if it is absent.
 */
function countOf(
  flags: ReadonlyMap<string, string>,
  name: string,
  max: number,
): number | string | undefined {
  const text = flags.get(name);
  if (text === undefined) return undefined;
  const count = Number(text);
  return Number.isInteger(count) && count >= 1 && count <= max
    ? count
    : `--${name} must be between 1 and ${max}, got ${text}`;
}

/** Parses the arguments, or returns an error message. */
export function readArguments(args: readonly string[]): ChaosArguments | string {
  const flags = readFlags(args);
  if (typeof flags === 'string') return flags;
  const seeds = readSeedRange(flags.get('seeds'));
  if (typeof seeds === 'string') return seeds;
  const nodes = countOf(flags, 'nodes', 9);
  if (typeof nodes === 'string') return nodes;
  const jobs = countOf(flags, 'jobs', 64);
  if (typeof jobs === 'string') return jobs;
  const time = parseMicros(flags.get('for') ?? '60s');
  if (time.type === 'error') return `--for: ${time.message}`;
  if (time.micros <= 0) return '--for must be longer than 0s';
  const mix = flags.get('mix');
  if (mix !== undefined && FAULT_MIXES[mix] === undefined)
    return `--mix must be one of ${Object.keys(FAULT_MIXES).join(', ')}`;
  const profile = profileOf(flags.get('profile'));
  if (flags.has('profile') && profile === undefined) return `--profile: ${PROFILE_CHOICES_TEXT}`;
  const name = flags.get('break');
  const broken = BROKEN_RULES.find((known) => known === name);
  if (name !== undefined && broken === undefined)
    return `--break must be one of ${BROKEN_RULES.join(', ')}`;
  if (broken === 'ignore-outgoing') return NO_WHOLE_CLUSTER;
  const shrink = flags.get('shrink') ?? 'on';
  if (shrink !== 'on' && shrink !== 'off') return `--shrink must be on or off, got ${shrink}`;
  return {
    ...seeds,
    nodes,
    micros: time.micros,
    broken,
    mix,
    profile,
    jobs,
    shrinks: shrink === 'on',
    folder: flags.get('write'),
  };
}

/** Returns the command that replays one seed. */
export function replayCommand(a: ChaosArguments, seed: number): string {
  const nodes = a.nodes === undefined ? '' : ` --nodes ${a.nodes}`;
  const rule = a.broken === undefined ? '' : ` --break ${a.broken}`;
  const mix = a.mix === undefined ? '' : ` --mix ${a.mix}`;
  const profile = a.profile === undefined ? '' : ` --profile ${a.profile}`;
  return `npm run chaos -- --seeds ${seed}..${seed}${nodes} --for ${a.micros / 1000}ms${rule}${mix}${profile}`;
}
