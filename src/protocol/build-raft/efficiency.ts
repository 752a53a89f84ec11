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

/** The highest value of each measure over its runs. Lower is better. */
export type Metrics = Readonly<Partial<Record<Measure, number>>>;

/** The results of the page's reference solution with the default seed. A test keeps them true. */
export const REFERENCE_METRICS: Required<Metrics> = {
  idleMessages: 400,
  writeMs: 20,
  writeBytes: 211_220,
  burstBytes: 102_382,
  repairMessages: 13,
  failoverMs: 560,
  starvation: 498,
};

export const overBudget = (metrics: Metrics = {}): Measure[] =>
  MEASURES.filter((measure) => (metrics[measure] ?? 0) > BUDGETS[measure]);

/** Rounds a number and groups its digits, which English and Chinese do alike. */
export const amount = (value: number): string => Math.round(value).toLocaleString('en-US');

const LIMITS: Metrics = { repairMessages: REPAIR_MESSAGE_LIMIT, starvation: TIME_LIMIT_MS };

/** Returns a measure's value, with a plus sign if its test stopped counting there. */
export function formatMetric(metrics: Metrics, measure: Measure): string | undefined {
  const value = metrics[measure];
  if (value === undefined) return undefined;
  return amount(value) + (value >= (LIMITS[measure] ?? Infinity) ? '+' : '');
}
