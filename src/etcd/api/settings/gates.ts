/** etcd's feature gates, and the settings that store them. */

import type { ProcessRules } from '#etcd/api/releases/process-rules.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { EXTRA_SETTINGS } from '#etcd/api/settings/table.ts';
import type { ExtraSettings } from '#etcd/api/settings/values.ts';

export interface FeatureGate {
  readonly name: string;
  /** Only beta gates are enabled by default. */
  readonly stage: 'alpha' | 'beta';
  readonly field: keyof ExtraSettings<{ readonly type: 'bool' | 'gate' }>;
}

const OF_36: readonly FeatureGate[] = [
  { name: 'CompactHashCheck', stage: 'alpha', field: 'compactHashCheck' },
  { name: 'InitialCorruptCheck', stage: 'alpha', field: 'initialCorruptCheck' },
  { name: 'LeaseCheckpoint', stage: 'alpha', field: 'leaseCheckpoint' },
  { name: 'LeaseCheckpointPersist', stage: 'alpha', field: 'leaseCheckpointPersist' },
  { name: 'SetMemberLocalAddr', stage: 'alpha', field: 'memberLocalAddr' },
  { name: 'StopGRPCServiceOnDefrag', stage: 'alpha', field: 'stopGrpcOnDefrag' },
  { name: 'TxnModeWriteWithSharedBuffer', stage: 'beta', field: 'sharedTxnBuffer' },
];

const ADDED_IN_37: readonly FeatureGate[] = [
  { name: 'FastLeaseKeepAlive', stage: 'beta', field: 'fastLeaseKeepAlive' },
  { name: 'PriorityRequest', stage: 'alpha', field: 'priorityRequest' },
];

/** The gates of all releases, sorted by name. */
const FEATURE_GATES: readonly FeatureGate[] = [...OF_36, ...ADDED_IN_37].toSorted((a, b) =>
  a.name < b.name ? -1 : 1,
);

const GATE_SETS: Readonly<Record<ProcessRules['flagSet'], readonly FeatureGate[]>> = {
  '3.4': [],
  '3.5': [],
  '3.6': OF_36,
  '3.7': FEATURE_GATES,
};

/** Returns a release's gates, sorted by name. */
export const featureGatesOf = (profile: string): readonly FeatureGate[] =>
  GATE_SETS[processRules(profile).flagSet];

/** Reports whether a release has a gate, and whether it is on in these settings. */
export const isGateOn = (
  profile: string,
  settings: Readonly<Partial<Record<FeatureGate['field'], boolean | undefined>>>,
  field: FeatureGate['field'],
): boolean =>
  featureGatesOf(profile).some(
    (gate) => gate.field === field && (settings[field] ?? gate.stage === 'beta'),
  );

/** Returns the flag that a gate replaces. For a new gate, it is the key that holds its value. */
export const flagOfGate = ({ field }: FeatureGate): string => EXTRA_SETTINGS[field].flag;

/** Returns the feature gate that replaces a flag, if there is one. */
export const gateOf = (name: string): string | undefined =>
  FEATURE_GATES.find((gate) => flagOfGate(gate) === name)?.name;
