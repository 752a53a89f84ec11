/** The measures of step 7. `docs/internals/sandbox.md` describes how the budgets were chosen. */

export const MEASURES = [
  'idleMessages',
  'writeMs',
  'writeBytes',
  'burstBytes',
  'repairMessages',
  'failoverMs',
  'starvation',
] as const;

export type Measure = (typeof MEASURES)[number];

/** The highest value that passes. */
export const BUDGETS: Readonly<Record<Measure, number>> = {
  idleMessages: 1000,
  writeMs: 40,
  writeBytes: 400_000,
  burstBytes: 320_000,
  repairMessages: 100,
  failoverMs: 5000,
  starvation: 30_000,
};

export const UNITS: Readonly<Record<Measure, 'messages' | 'ms' | 'bytes'>> = {
  idleMessages: 'messages',
  writeMs: 'ms',
  writeBytes: 'bytes',
  burstBytes: 'bytes',
  repairMessages: 'messages',
  failoverMs: 'ms',
  starvation: 'ms',
};

/** The highest value of each measure over its runs. Lower is better. */
export type Metrics = Readonly<Partial<Record<Measure, number>>>;
