import { formatCommandTime } from '#terminal/text/format-time.ts';
import { formatLatencyRange } from '#terminal/play/play-flags.ts';
import type { LatencyRange } from '#terminal/sim-command.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';

/** The flag of `play new` for each option that has a default. */
export const NEW_FLAGS = {
  preVote: 'prevote',
  checkQuorum: 'check-quorum',
  heartbeatMicros: 'heartbeat',
  electionMicros: 'election-timeout',
  storage: 'storage',
  snapshotCount: 'snapshot-count',
  snapshotCatchUpEntries: 'catch-up-entries',
  maxRequestBytes: 'max-request-bytes',
  maxTxnOps: 'max-txn-ops',
  quotaBackendBytes: 'quota-backend-bytes',
  walSegmentBytes: 'wal-segment-bytes',
  enableV2: 'enable-v2',
  clientPort: 'client-port',
  peerLatency: 'latency',
  clientLatency: 'client-latency',
  walLatency: 'disk-latency',
  backendLatency: 'backend-latency',
  snapshotLatency: 'snapshot-latency',
  timeGrid: 'time-grid',
  epochMillis: 'epoch',
  broken: 'break',
} as const satisfies Partial<Record<keyof RunOptions, string>>;

/**
 * Formats the `play new` command for a run, with flags for options that differ from the profile's
 * defaults.
 */
export function formatPlayNew(seed: number, options: RunOptions): string {
  const base = defaultRunOptions(options.profile);
  const flags: string[] = [];
  const add = <K extends keyof typeof NEW_FLAGS>(
    name: K,
    text: (value: RunOptions[K]) => string,
  ): void => {
    if (JSON.stringify(options[name]) !== JSON.stringify(base[name]))
      flags.push(`--${NEW_FLAGS[name]}=${text(options[name])}`);
  };
  const range = (r: LatencyRange): string =>
    r.spiky === true
      ? formatLatencyRange(r)
      : `${formatCommandTime(r.minMicros)}..${formatCommandTime(r.maxMicros)}`;
  add('preVote', String);
  add('checkQuorum', String);
  add('heartbeatMicros', formatCommandTime);
  add('electionMicros', formatCommandTime);
  add('storage', String);
  add('snapshotCount', String);
  add('snapshotCatchUpEntries', String);
  add('maxRequestBytes', String);
  add('maxTxnOps', String);
  add('quotaBackendBytes', String);
  add('walSegmentBytes', String);
  add('enableV2', String);
  add('clientPort', String);
  add('peerLatency', range);
  add('clientLatency', range);
  add('walLatency', range);
  add('backendLatency', range);
  add('snapshotLatency', range);
  add('timeGrid', String);
  add('epochMillis', String);
  add('broken', (rules) => rules.join(','));
  return [
    'play new',
    options.nodes === 0 ? '--empty' : `--nodes ${options.nodes}`,
    `--seed ${seed}`,
    `--profile ${options.profile}`,
    ...flags,
  ].join(' ');
}
