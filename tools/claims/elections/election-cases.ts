/** Generates cases from the fault definitions, so that a new fault or flag needs a row here. */

import { DECISIONS, takesIndex } from '#base/manual-action.ts';
import { CRASH_POINT_NAMES } from '#etcd/server/contract/crash-points.ts';
import { faultFlags, FAULTS } from '#sim/faults/registry.ts';
import type { Cluster } from '../faults/fault-page.ts';

/** The words that name each kind of cause. A first bullet must match its own kind, and no other. */
export const CAUSES = {
  killed: /killed|not running|is down/,
  crashed: /crashed/,
  shutdown: /shutting down|killed|not running/,
  restarted: /restarted/,
  frozen: /frozen/,
  wiped: /wiped/,
  full: /full disk/,
  fsync: /failed fsync/,
  corrupt: /corrupt/,
  slowDisk: /slow disk/,
  clock: /clocks? .*× speed/,
  cut: /\bcut\b|partitioned/,
  loss: /losing messages/,
  slowLink: /links? .* slow\b/i,
  forced: /^You (forced|triggered)/,
} as const;
export type Cause = keyof typeof CAUSES;

/** Without a cause, the fault must not lead to an election. */
type Variant = readonly [args: readonly string[], cause?: Cause];

/** By command and flag. `WHO` is members, `WAY` links, and `MESSAGE` a heartbeat in flight. */
const VARIANTS: Readonly<Record<string, Variant>> = {
  disk: [[]],
  'disk --latency': [
    ['WHO --latency 4s', 'WHO --latency 1500ms', 'WHO --latency spiky:1ms..9s'],
    'slowDisk',
  ],
  'disk --backend-latency': [['WHO --backend-latency 4s']],
  'disk --full': [['WHO --full'], 'full'],
  'disk --fail-fsync': [['WHO --fail-fsync'], 'fsync'],
  'disk --tear': [['WHO --tear 7']],
  'disk --corrupt': [['WHO --corrupt']],
  'disk --file': [['WHO --corrupt --file snap']],
  wipe: [['WHO'], 'wiped'],
  freeze: [['WHO'], 'frozen'],
  // Repairs are tried as the last step of a case.
  thaw: [[]],
  heal: [['']],
  'heal --all': [['--all']],
  kill: [['WHO'], 'killed'],
  'kill --power-loss': [['WHO --power-loss'], 'killed'],
  'kill --term': [['WHO --term'], 'shutdown'],
  'kill --at': [CRASH_POINT_NAMES.map((point) => `WHO --at ${point}`), 'crashed'],
  crash: [['WHO'], 'crashed'],
  'crash --reason': [['WHO --reason oops'], 'crashed'],
  restart: [[]],
  'restart --etcd': [['WHO --etcd 3.6'], 'restarted'],
  'restart --stable-flags': [['WHO --etcd 3.6 --stable-flags'], 'restarted'],
  trim: [['WHO']],
  client: [[]],
  'client --retry': [['you --retry blind']],
  clock: [[]],
  'clock --rate': [[0.02, 4, 20].map((rate) => `WHO --rate ${rate}`), 'clock'],
  'clock --jump': [['WHO --jump 5s', 'WHO --jump=-5s']],
  timeout: [['WHO'], 'forced'],
  'timeout --step-down': [['WHO --step-down'], 'forced'],
  timers: [['align', 'spread']],
  partition: [['WHO'], 'cut'],
  isolate: [['WHO'], 'cut'],
  link: [[]],
  'link --cut': [['WAY --cut'], 'cut'],
  'link --latency': [['WAY --latency 2500ms', 'WAY --latency 1ms..3s'], 'slowLink'],
  'link --loss': [['WAY --loss 90%', 'WAY --loss 100%'], 'loss'],
  'link --duplicate': [['WAY --duplicate 90%']],
  'link --reorder': [['WAY --reorder 90%']],
  'link --bandwidth': [['WAY --bandwidth 10B'], 'slowLink'],
  message: [[]],
  'message --drop': [['MESSAGE --drop']],
  'message --duplicate': [['MESSAGE --duplicate']],
  'message --deliver': [['MESSAGE --deliver']],
  'message --delay': [['MESSAGE --delay 4s']],
  decide: [DECISIONS.map((does) => `MESSAGE ${does}${takesIndex(does) ? ' 1' : ''}`)],
};

const TARGETS = {
  WHO: ['LEADER', 'FOLLOWER', 'followers', 'all'],
  WAY: [
    ...['followers', 'FOLLOWER'].flatMap((to) => [
      `LEADER > ${to}`,
      `${to} > LEADER`,
      `LEADER <> ${to}`,
    ]),
    'all <> all',
  ],
};

/** Faults that cause no election, and play no part in one. Each is paired with other kinds only. */
export const HARMLESS: readonly (readonly [line: string, cause: Cause])[] = [
  ['play disk all --latency 20ms', 'slowDisk'],
  ['play link all <> all --latency 20ms', 'slowLink'],
  ['play clock all --rate 1.2', 'clock'],
  ['play link LEADER <> followers --loss 3%', 'loss'],
  ['play disk LEADER --backend-latency 4s', 'slowDisk'],
];

export interface ElectionCase {
  readonly cluster: Cluster;
  readonly seed: number;
  readonly fault: string;
  readonly cause: Cause | undefined;
  readonly hasWrites: boolean;
  readonly harmless?: string;
}

export const nameOf = ({ cluster, seed, fault, hasWrites, harmless }: ElectionCase): string =>
  `${cluster.preset}/${cluster.nodes} seed ${seed}: ${[harmless, fault, hasWrites && 'writes'].filter(Boolean).join('; ')}`;

export const FAULT_FLAGS = FAULTS.flatMap((fault) => [
  fault.type,
  ...Object.keys(faultFlags(fault)).map((flag) => `${fault.type} --${flag}`),
]);

/** @param key an element of {@link FAULT_FLAGS} */
export function casesOf(key: string, seed: number): readonly ElectionCase[] {
  const variant = VARIANTS[key];
  if (variant === undefined) throw new Error(`play ${key} has no cases: add it to VARIANTS`);
  const [patterns, cause] = variant;
  const lines = patterns.flatMap((args) => {
    const [word, targets] = Object.entries(TARGETS).find(([each]) => args.includes(each)) ?? [
      '',
      [''],
    ];
    return targets.map((target) => `play ${key.replace(/ .*/, '')} ${args.replace(word, target)}`);
  });
  return lines.flatMap((fault, line) =>
    (['etcd', 'paper'] as const).flatMap((preset) =>
      [true, false].map((hasWrites) => {
        const cluster = { preset, nodes: (seed + line + Number(hasWrites)) % 3 === 0 ? 5 : 3 };
        return { cluster, seed, fault, cause, hasWrites };
      }),
    ),
  );
}
