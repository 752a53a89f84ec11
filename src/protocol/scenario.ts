/** Scenarios: lessons of two steps that show one thing each, by the names of their files in content/scenarios. */

/** In the order in which they are listed. */
export const SCENARIO_IDS = [
  'leader-killed',
  'two-leaders',
  'log-truncated',
  'snapshot-installed',
  'quorum-lost',
  'stale-read',
  'lease-survives',
  'watch-goes-on',
  'decided-early',
  'rule-broken',
  'two-candidates',
  'two-pasts',
] as const;

export type ScenarioId = (typeof SCENARIO_IDS)[number];
