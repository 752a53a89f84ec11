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
  idleMessages: 900,
  writeMs: 40,
  writeBytes: 600_000,
  burstBytes: 400_000,
  repairMessages: 150,
  failoverMs: 5000,
  starvation: 30_000,
};

/** A test stops waiting for a leader or a put after this time. */
export const TIME_LIMIT_MS = 60_000;
/** The test of log repair stops after this many messages. */
export const REPAIR_MESSAGE_LIMIT = 1000;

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
