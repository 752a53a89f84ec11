/**
 * Cluster states for the visual tests. Each is a seeded run at a fixed time, so it always looks the
 * same.
 */
import { expect, type Page } from '@playwright/test';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';

const SECOND = 1_000_000;

const at = (seconds: number, command: SimCommand): TimedCommand => ({
  at: Math.round(seconds * SECOND),
  command,
});

const put = (seconds: number, name: string, endpoint = 2379): TimedCommand =>
  at(seconds, {
    type: 'start',
    process: `p-${name}`,
    client: 'you',
    argv: ['etcdctl', `--endpoints=127.0.0.1:${endpoint}`, 'put', name, 'v'],
    env: {},
    stdin: undefined,
    columns: 80,
  });

export interface VisualState {
  readonly name: string;
  readonly seconds: number;
  readonly options: Partial<RunOptions>;
  readonly seed: number;
  readonly commands: readonly TimedCommand[];
}

const TWO_LEADERS: readonly TimedCommand[] = [
  put(1, 'a'),
  put(1.1, 'b'),
  at(1.2, { type: 'isolate', nodes: ['etcd-3'] }),
  put(1.5, 'lost', 2579),
];

export const CALM: VisualState = {
  name: 'calm',
  seconds: 2.5,
  options: { nodes: 3 },
  seed: 7,
  commands: [put(1, 'a'), put(1.5, 'b')],
};

/** The old leader has an uncommitted entry, and the majority has committed another write. */
export const PARTITIONED: VisualState = {
  ...CALM,
  name: 'partitioned',
  seconds: 4.5,
  commands: [...TWO_LEADERS, put(4, 'won')],
};

export const STATES: readonly VisualState[] = [
  CALM,
  {
    name: 'election',
    seconds: 2.63,
    options: { nodes: 3 },
    seed: 7,
    commands: [put(1, 'a'), at(1.1, { type: 'kill', nodes: ['leader'], powerLoss: false })],
  },
  // Without CheckQuorum an isolated leader does not step down.
  {
    name: 'two-leaders',
    seconds: 2.95,
    options: { nodes: 5, checkQuorum: false },
    seed: 7,
    commands: TWO_LEADERS,
  },
  {
    name: 'truncation',
    seconds: 3.12,
    options: { nodes: 5 },
    seed: 7,
    commands: [...TWO_LEADERS, put(2.9, 'won', 2679), at(3, { type: 'heal' })],
  },
  {
    name: 'snapshot',
    seconds: 3.115,
    options: { nodes: 3, snapshotCount: 10, snapshotCatchUpEntries: 3 },
    seed: 7,
    commands: [
      at(1, { type: 'kill', nodes: ['etcd-2'], powerLoss: false }),
      ...Array.from({ length: 24 }, (_, i) => put(1.1 + i / 20, `k${i}`)),
      at(3, { type: 'restart', nodes: ['etcd-2'] }),
    ],
  },
  {
    name: 'lost-quorum',
    seconds: 2.2,
    options: { nodes: 3 },
    seed: 7,
    commands: [
      put(1, 'a'),
      at(1.2, { type: 'kill', nodes: ['followers'], powerLoss: false }),
      put(1.5, 'waits', 2579),
    ],
  },
  {
    name: 'seven',
    seconds: 2.1,
    options: { nodes: 7 },
    seed: 7,
    commands: [
      put(1, 'a'),
      at(1.2, { type: 'isolate', nodes: ['etcd-1', 'etcd-2'] }),
      put(1.4, 'b'),
    ],
  },
  {
    name: 'violated',
    seconds: 3,
    options: { nodes: 5, preVote: false, broken: ['vote-twice'] },
    seed: 1,
    commands: [at(0, { type: 'timers', nodes: ['all'], mode: 'align' })],
  },
];

/** Opens a link to a state, paused at its time. `view` selects the panels, as in a shared link. */
export async function openState(
  page: Page,
  state: VisualState,
  view: Readonly<Record<string, string>>,
): Promise<void> {
  const { seconds, options, seed, commands } = state;
  const spec: RunSpec = { ...newRunSpec(seed, { ...defaultRunOptions(), ...options }), commands };
  await page.goto(`./#${pausedLink(spec, Math.round(seconds * SECOND), view)}`);
  // Found by class, because its label depends on the language.
  await expect(page.locator('.timeline-slider')).toHaveAttribute(
    'aria-valuenow',
    String(Math.round(seconds * 1000)),
  );
}

const LOG = '.log-card';

/** `parts` load asynchronously and must be present before a baseline is recorded. */
export const VISUAL_VARIANTS = [
  {
    suffix: 'wide',
    width: 1440,
    height: 900,
    dark: false,
    locale: 'en-US',
    view: { stage: 'ring', panels: 'why.log' },
    parts: [LOG, '.event'],
    components: ['cluster', 'log', 'timeline', 'why'],
  },
  {
    suffix: 'wide-dark-zh',
    width: 1440,
    height: 900,
    dark: true,
    locale: 'zh-CN',
    view: { stage: 'ring', panels: 'safety.log' },
    parts: [LOG, '.history p'],
    components: ['safety'],
  },
  {
    suffix: 'time-tablet-zh',
    width: 1024,
    height: 768,
    dark: false,
    locale: 'zh-CN',
    view: { stage: 'time' },
    parts: ['.space-time-ground'],
    components: ['space-time'],
  },
  {
    suffix: 'phone-dark',
    width: 390,
    height: 844,
    dark: true,
    locale: 'en-US',
    view: { stage: 'ring' },
    parts: [],
    components: [],
  },
] as const;
