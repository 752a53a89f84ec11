/** English messages for the inspectors, the request lifecycle view and the safety panel. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { LifecycleStage, RequestOutcome } from '#protocol/explain/request-lifecycle.ts';
import type { LogLevelName } from '#protocol/explain/member-inspection.ts';
import type { ClientOperation } from '#protocol/explain/operations.ts';
import type { SafetyGroup, SafetyProperty, SafetyViolation } from '#protocol/safety.ts';
import { ENGLISH_PROPERTIES, type PropertyMessages } from '#i18n/en/cluster/properties.ts';
import { formatShortDuration, formatTime } from '#i18n/measure.ts';

const GROUPS: Readonly<Record<SafetyGroup, string>> = {
  raft: 'Raft',
  clients: 'Reads and writes',
  watch: 'Watches',
  stores: 'Stores',
};

const OUTCOMES: Readonly<Record<RequestOutcome, string>> = {
  waiting: 'waiting',
  done: 'done',
  failed: 'failed',
  'given-up': 'timed out',
};

function stage({ kind, lane, origin }: LifecycleStage): string {
  switch (kind) {
    case 'call':
      return `request to ${lane}`;
    case 'forward':
      return `forwarded to ${lane}`;
    case 'append':
      return `${lane} appends`;
    case 'save':
      return `${lane} fsyncs`;
    case 'replicate':
      return `entry to ${lane}`;
    case 'acknowledge':
      return `${origin ?? ''} acknowledges`;
    case 'commit':
      return `${lane} commits`;
    case 'tell':
      return `commit sent to ${lane}`;
    case 'apply':
      return `${lane} applies`;
    case 'read-index':
      return `${lane} requests a read index`;
    case 'answer':
      return 'response';
    case 'watch':
      return `watch at ${origin ?? lane}`;
  }
}

const FIELDS: Readonly<Record<string, string>> = {
  type: 'message type',
  from: 'sender',
  to: 'receiver',
  term: 'sender’s term',
  logTerm: 'term of the preceding or last entry',
  index: 'log index',
  entries: 'log entries',
  commit: 'sender’s commit index',
  reject: 'rejected',
  rejectHint: 'suggested retry index',
  context: 'read request ID',
  'snapshot index': 'last index in the snapshot',
  'snapshot term': 'last term in the snapshot',
  method: 'RPC method',
};

const BYTES = ['B', 'KiB', 'MiB', 'GiB'];

/** Formats a byte count for display in either language. */
export function formatBinaryBytes(bytes: number): string {
  let [value, unit] = [bytes, 0];
  while (value >= 1024 && unit < BYTES.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${Number(value.toFixed(value < 10 && unit > 0 ? 1 : 0))} ${BYTES[unit] ?? ''}`;
}

const times = (count: number): string =>
  count === 1
    ? 'checked once'
    : count === 2
      ? 'checked twice'
      : `checked ${count.toLocaleString('en')} times`;

export const englishInspect = defineNamespace('inspect', {
  message: {
    title: 'Selected message',
    field: (name: string): string => FIELDS[name] ?? name,
    sent: (at: number, arrives: number): string =>
      `sent at ${formatTime(at)} s, arrives at ${formatTime(arrives)} s`,
    actions: 'Message actions',
  },
  life: {
    title: 'Request lifecycle',
    choose: 'Request to inspect',
    newest: 'Select a request…',
    empty:
      'No request has been sent yet. Send one with “Request” (n), or type etcdctl in the terminal.',
    outcome: (outcome: RequestOutcome, micros: number | undefined): string =>
      `${OUTCOMES[outcome]}${micros === undefined ? '' : ` in ${formatShortDuration(micros)}`}`,
    option: (label: string, at: number, outcome: RequestOutcome): string =>
      `${formatTime(at)} ${label}, ${OUTCOMES[outcome]}`,
    stage,
    stageTime: (from: number, to: number | undefined): string =>
      to === undefined
        ? `since ${formatTime(from)} s`
        : to === from
          ? `at ${formatTime(from)} s`
          : `${formatTime(from)} s to ${formatTime(to)} s`,
    decisive: 'filled: on the critical path · outlined: off the critical path',
    lost: 'lost',
    columns: { stage: 'Stage', time: 'Time', took: 'Duration' },
  },
  member: {
    state: 'State and queues',
    hard: 'Hard state',
    hardText: (term: number, vote: string | undefined, commit: number): string =>
      `term ${term}, vote ${vote ?? 'none'}, commit ${commit}`,
    stable: 'Durable index',
    timer: 'Election timer',
    timerText: (elapsed: number, timeout: number, tick: number): string =>
      `${elapsed} of ${timeout} ticks of ${formatShortDuration(tick)}`,
    voters: 'Voters',
    learners: 'Learners',
    transferee: 'Transfer target',
    queues: 'Pending',
    queuesText: (proposals: number, reads: number, unapplied: number): string =>
      `${proposals} awaiting commit, ${reads} awaiting a read index, ${unapplied} awaiting apply`,
    saves: 'Disk writes in progress',
    savesText: (writes: number, entries: number): string =>
      writes === 0 ? 'none' : `${writes} with ${entries === 1 ? '1 entry' : `${entries} entries`}`,
    leaderChanges: 'Leaders seen',
    clock: 'Clock',
    clockText: (rate: number): string => (rate === 1 ? 'normal' : `runs at ${rate}×`),
    disk: 'Disk',
    wal: 'Write-ahead log',
    walText: (segments: number, bytes: number): string =>
      `${segments === 1 ? '1 segment' : `${segments} segments`}, ${formatBinaryBytes(bytes)}`,
    snapshot: 'Snapshot',
    snapshotText: (index: number): string => (index === 0 ? 'none' : `up to entry ${index}`),
    db: 'Database',
    dbText: (total: number, used: number): string =>
      `${formatBinaryBytes(total)}, ${formatBinaryBytes(used)} in use`,
    latency: 'fsync latency',
    latencyText: (least: number, most: number): string =>
      least === most
        ? formatShortDuration(least)
        : `${formatShortDuration(least)} to ${formatShortDuration(most)}`,
    faults: 'Faults',
    noFaults: 'none',
    file: 'File',
    size: 'Size',
    files: 'Files',
    log: 'Process log',
    level: 'Minimum level',
    levels: {
      debug: 'debug',
      info: 'info',
      warn: 'warning',
      error: 'error',
      fatal: 'fatal',
    } satisfies Record<LogLevelName, string>,
    search: 'Search the log',
    noLines: 'No lines match.',
    metrics: 'Metrics',
    allMetrics: 'All of /metrics',
    loading: 'This member is still loading its data.',
    notRunning: 'This member is not running, so its state cannot be inspected.',
  },
  safety: {
    title: 'Guarantees',
    kept: (checks: number): string =>
      `Every guarantee has held so far: ${checks.toLocaleString('en')} checks.`,
    broken: (count: number): string =>
      count === 1 ? 'A guarantee was violated.' : `${count} guarantees were violated.`,
    /** Formats a violation and the members involved, matching the CLI output. */
    found: ({ members, index, detail }: SafetyViolation): string =>
      `${members.join(' and ')}${index === 0 ? '' : `, index ${index}`}: ${detail}`,
    states: { holds: 'holds', violated: 'violated', unchecked: 'nothing to check yet' },
    times,
    groupStatus: (holding: number): string =>
      holding === 0 ? 'not checked' : `✓ ${holding} ${holding === 1 ? 'holds' : 'hold'}`,
    group: (group: SafetyGroup): string => GROUPS[group],
    property: (property: SafetyProperty): PropertyMessages => ENGLISH_PROPERTIES[property],
    goTo: (at: number): string => `Go to ${formatTime(at)} s`,
    shows: 'Evidence',
    history: 'Client operation history',
    explained:
      'Each bar runs from a request to its response. The tick marks when it took effect (its linearization point). A bar with an open end has an unknown outcome.',
    historyLimit: (count: number, seconds: number): string =>
      `Shows up to ${count} requests from the last ${seconds} s.`,
    recordedSince: (since: number): string =>
      `This run was saved by an earlier version. Requests before ${formatTime(since)} s are not shown, and later results are not compared with them.`,
    commandLineOnly: 'checked only on the command line',
    scope:
      'The checks cover every cluster in this run. They compare each result with recent history: about the last 5,000 log entries and writes.',
    noHistory: (since: number): string =>
      `No client has sent a request ${since > 0 ? `since ${formatTime(since)} s` : 'yet'}. Send one to see it here.`,
    operation: ({ text, outcome, revision, member }: ClientOperation): string =>
      `${text}${member === undefined ? '' : ` at ${member}`}: ${{ open: 'no response yet', ok: revision > 0 ? `revision ${revision}` : 'done', failed: 'failed', unknown: 'outcome unknown' }[outcome]}`,
    interval: (from: number, to: number | undefined): string =>
      `${formatTime(from)} s to ${to === undefined ? '…' : `${formatTime(to)} s`}`,
    columns: { client: 'Client', operation: 'Operation', time: 'Time' },
    breakHint:
      'Every run is checked. To see a violation, start a run that deliberately breaks a Raft rule:',
    breakLine: 'play new --break commit-without-majority',
  },
});

export type InspectMessages = typeof englishInspect;
