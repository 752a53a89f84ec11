import { recordedFlagWords } from '#terminal/recorded-launch.ts';
import { formatCommandTime } from '#terminal/text/format-time.ts';
import { formatLatencyRange, type FlagKind } from '#terminal/play/play-flags.ts';
import { presetRunOptions, type RunOptions } from '#sim/run/options.ts';
import { NEW_SETTINGS } from '#terminal/play/play-settings.ts';
import type { SettingField } from '#etcd/api/settings/values.ts';

interface NewFlag {
  readonly field: keyof RunOptions | SettingField;
  readonly playFlag: string;
  readonly kind: FlagKind;
}

/** The flag of `play new` for each option that has a default, with Raft's settings first. */
export const NEW_FLAGS: readonly NewFlag[] = [
  { field: 'preset', playFlag: 'preset', kind: 'text' },
  ...NEW_SETTINGS,
  { field: 'checkQuorum', playFlag: 'check-quorum', kind: 'switch' },
  { field: 'storage', playFlag: 'storage', kind: 'text' },
  { field: 'walSegmentBytes', playFlag: 'wal-segment-bytes', kind: 'count' },
  { field: 'clientPort', playFlag: 'client-port', kind: 'count' },
  { field: 'peerLatency', playFlag: 'latency', kind: 'latency' },
  { field: 'clientLatency', playFlag: 'client-latency', kind: 'latency' },
  { field: 'walLatency', playFlag: 'disk-latency', kind: 'latency' },
  { field: 'backendLatency', playFlag: 'backend-latency', kind: 'latency' },
  { field: 'snapshotLatency', playFlag: 'snapshot-latency', kind: 'latency' },
  { field: 'timeGrid', playFlag: 'time-grid', kind: 'switch' },
  { field: 'failover', playFlag: 'failover', kind: 'switch' },
  { field: 'clientRetries', playFlag: 'client-retries', kind: 'switch' },
  { field: 'compatibilityLevel', playFlag: 'compatibility-level', kind: 'count' },
  { field: 'epochMillis', playFlag: 'epoch', kind: 'count' },
  { field: 'broken', playFlag: 'break', kind: 'text' },
  { field: 'rejectStaleTerms', playFlag: 'reject-stale-terms', kind: 'switch' },
  { field: 'maxAppendEntries', playFlag: 'max-append-entries', kind: 'count' },
  { field: 'paperElections', playFlag: 'paper-elections', kind: 'switch' },
];

type OptionValue = RunOptions[Exclude<keyof RunOptions, 'settings'>];
type OptionValues = Readonly<Record<string, OptionValue>>;

function formatValue(kind: FlagKind, value: OptionValue): string {
  if (typeof value !== 'object')
    return kind === 'time' ? formatCommandTime(Number(value)) : String(value);
  if (!('minMicros' in value)) return value.join(',');
  return value.spiky === true
    ? formatLatencyRange(value)
    : `${formatCommandTime(value.minMicros)}..${formatCommandTime(value.maxMicros)}`;
}

/** Returns the flag and the formatted value of each option that differs from its default. */
export const changedFlags = (
  values: OptionValues,
  defaults: Readonly<Record<string, unknown>>,
): readonly { readonly flag: string; readonly value: string }[] =>
  NEW_FLAGS.filter(
    ({ field }) => JSON.stringify(values[field]) !== JSON.stringify(defaults[field]),
  ).map(({ field, playFlag, kind }) => ({
    flag: playFlag,
    value: formatValue(kind, values[field]),
  }));

/**
 * Formats the `play new` command for a run, with flags for options that differ from the defaults
 * of its profile and preset. It always has the compatibility level, whose default can rise.
 */
export function formatPlayNew(seed: number, { settings, ...options }: RunOptions): string {
  const { preset, rejectStaleTerms, paperElections } = options;
  const isPaper = preset === 'paper' && rejectStaleTerms === true && paperElections === true;
  const defaults: Readonly<Record<string, unknown>> = {
    ...presetRunOptions(preset, options.profile),
    ...(isPaper && { preset, rejectStaleTerms, paperElections }),
    failover: true,
    clientRetries: true,
  };
  const values: OptionValues = {
    failover: false,
    clientRetries: false,
    compatibilityLevel: 0,
    ...options,
  };
  const flags = changedFlags(values, defaults).map(({ flag, value }) => `--${flag}=${value}`);
  return [
    'play new',
    options.nodes === 0 ? '--empty' : `--nodes ${options.nodes}`,
    `--seed ${seed}`,
    `--profile ${options.profile}`,
    ...(isPaper ? ['--paper'] : []),
    ...flags,
    ...(settings === undefined ? [] : ['--', ...recordedFlagWords(settings)]),
  ].join(' ');
}
