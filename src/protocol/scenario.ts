/**
 * Scenarios are two-step lessons that each demonstrate one thing. Their IDs are file names in
 * content/scenarios.
 */

/** In display order. */
export const SCENARIO_IDS = [
  'leader-killed',
  'two-leaders',
  'log-truncated',
  'paper-figure-7',
  'paper-figure-8',
  'snapshot-installed',
  'quorum-lost',
  'stale-read',
  'lease-survives',
  'watch-goes-on',
  'decided-early',
  'two-candidates',
  'two-pasts',
] as const;
