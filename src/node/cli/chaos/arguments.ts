/** Argument parsing for `etcd-playground chaos`. */

import { parseMicros } from '#terminal/text/duration.ts';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { PROFILE_CHOICES_TEXT, profileOf, type EtcdVersion } from '#base/etcd-version.ts';
import { readSeedRange } from '#node/cli/playground/chaos-arguments.ts';
import {
  invocationOf,
  readBrokenRule,
  UsageError,
  type ParsedArguments,
} from '#node/cli/subcommand.ts';

/** Error for a rule that no cluster run can violate, so the search is not started. */
const NO_WHOLE_CLUSTER =
  '--break ignore-outgoing has no effect on a full cluster, because the etcd server never proposes joint changes. ' +
  'To find the violation in the Raft library and print a minimal script, run this in a checkout: npx vitest run src/etcd/raft/membership/joint-quorum.test.ts';

export const HELP = `Usage: etcd-playground chaos [options]

Runs simulated clusters under random faults, with all checkers on. Prints each violation with a
command that replays it and a short scenario. To test your own application under faults, use
etcd-playground --headless --chaos instead.

  --seeds A..B     seeds to run (default 1..20)
  --nodes N        number of members, 1 to 9 (default 3)
  --for D          simulated time per seed (default 60s)
  --profile V      etcd version for every seed: ${PROFILE_CHOICES_TEXT}
                   (default: 3.4.23 for odd seeds and 3.5 for even ones, unless --break needs one)
  --mix NAME       use only this mix of faults
  --break RULE     disable a Raft or etcd rule, and stop at the first seed with a violation
  --jobs N         number of seeds to run at once (default: one per core)
  --shrink off     do not shrink failing runs to short scenarios
  --write FOLDER   save each run as a scenario
  --help           show this help

Mixes: ${Object.keys(FAULT_MIXES).join(', ')}.

The last line is "N seeds, M violations". The exit code is 0 if there are no violations, 1 if there
are any, and 2 if the arguments are wrong.`;

export const OPTIONS = {
  seeds: { type: 'string' },
  nodes: { type: 'string' },
  for: { type: 'string', default: '60s' },
  profile: { type: 'string' },
  mix: { type: 'string' },
  break: { type: 'string' },
  jobs: { type: 'string' },
  shrink: { type: 'string', default: 'on' },
  write: { type: 'string' },
} as const;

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

/** Parses an optional integer flag from 1 to `max`. */
function countOf(name: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined;
  const count = Number(text);
  if (Number.isInteger(count) && count >= 1 && count <= max) return count;
  throw new UsageError(`--${name} must be between 1 and ${max}, got ${text}`);
}

export function readArguments({
  values,
  positionals,
}: ParsedArguments<typeof OPTIONS>): ChaosArguments {
  const { mix, shrink } = values;
  if (positionals.length > 0) throw new UsageError(`unexpected argument ${positionals[0]}`);
  const seeds = readSeedRange(values.seeds);
  if (typeof seeds === 'string') throw new UsageError(seeds);
  const time = parseMicros(values.for);
  if (time.type === 'error') throw new UsageError(`--for: ${time.message}`);
  if (time.micros <= 0) throw new UsageError('--for must be longer than 0s');
  if (mix !== undefined && FAULT_MIXES[mix] === undefined)
    throw new UsageError(`--mix must be one of ${Object.keys(FAULT_MIXES).join(', ')}`);
  const profile = profileOf(values.profile);
  if (values.profile !== undefined && profile === undefined)
    throw new UsageError(`--profile: ${PROFILE_CHOICES_TEXT}`);
  const broken = values.break === undefined ? undefined : readBrokenRule(values.break);
  if (broken === 'ignore-outgoing') throw new UsageError(NO_WHOLE_CLUSTER);
  if (shrink !== 'on' && shrink !== 'off')
    throw new UsageError(`--shrink must be on or off, got ${shrink}`);
  return {
    ...seeds,
    nodes: countOf('nodes', values.nodes, 9),
    micros: time.micros,
    broken,
    mix,
    profile,
    jobs: countOf('jobs', values.jobs, 64),
    shrinks: shrink === 'on',
    folder: values.write,
  };
}

/** Returns the command that replays one seed. */
export function replayCommand(a: ChaosArguments, seed: number): string {
  const nodes = a.nodes === undefined ? '' : ` --nodes ${a.nodes}`;
  const rule = a.broken === undefined ? '' : ` --break ${a.broken}`;
  const mix = a.mix === undefined ? '' : ` --mix ${a.mix}`;
  const profile = a.profile === undefined ? '' : ` --profile ${a.profile}`;
  return `${invocationOf('chaos')} --seeds ${seed}..${seed}${nodes} --for ${a.micros / 1000}ms${rule}${mix}${profile}`;
}
