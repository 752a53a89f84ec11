/** English messages for the inspectors, the request lifecycle view and the safety panel. */

import type { LifecycleStage, RequestOutcome } from '#protocol/explain/request-lifecycle.ts';
import type { LogLevelName } from '#protocol/explain/member-inspection.ts';
import type { ClientOperation } from '#protocol/explain/operations.ts';
import type { SafetyGroup, SafetyProperty } from '#protocol/safety.ts';
import { ENGLISH_PROPERTIES, type PropertyMessages } from '#web/i18n/en/cluster/properties.ts';
import { formatShortDuration, formatTime } from '#web/i18n/measure.ts';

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
  'given-up': 'given up',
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
      return `${lane} flushes`;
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
      return `${lane} asks for an index`;
    case 'answer':
      return 'answer';
    case 'watch':
      return `watch at ${origin ?? lane}`;
  }
}

const FIELDS: Readonly<Record<string, string>> = {
  type: 'kind of message',
  from: 'sender',
  to: 'receiver',
  term: 'term of the sender',
  logTerm: 'term of the preceding entry, or of the last one',
  index: 'entry that it refers to',
  entries: 'entries that it carries',
  commit: 'committed, as far as the sender knows',
  reject: 'refused',
  rejectHint: 'where to try next',
  context: 'read that it belongs to',
  'snapshot index': 'the snapshot goes up to entry',
  'snapshot term': 'term of that entry',
  method: 'method that is called',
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

export const englishInspect = {
  message: {
    title: 'This message',
    field: (name: string): string => FIELDS[name] ?? name,
    sent: (at: number, arrives: number): string =>
      `sent at ${formatTime(at)} s, arrives at ${formatTime(arrives)} s`,
    actions: 'What can happen to it',
  },
  life: {
    title: 'The life of a request',
    choose: 'Which request',
    newest: 'Choose a request …',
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
    decisive: 'filled: the answer waited for it · outlined: it did not',
    lost: 'lost',
    columns: { stage: 'Stage', time: 'Time', took: 'Took' },
  },
  member: {
    state: 'State and queues',
    hard: 'On disk',
    hardText: (term: number, vote: string | undefined, commit: number): string =>
      `term ${term}, vote ${vote ?? 'nobody'}, commit ${commit}`,
    stable: 'Flushed up to entry',
    timer: 'Election timer',
    timerText: (elapsed: number, timeout: number, tick: number): string =>
      `${elapsed} of ${timeout} ticks of ${formatShortDuration(tick)}`,
    voters: 'Voters',
    learners: 'Learners',
    transferee: 'Handing over to',
    queues: 'Waiting',
    queuesText: (proposals: number, reads: number, unapplied: number): string =>
      `${proposals} for an entry to commit, ${reads} for a read index, ${unapplied} to be applied`,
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
    latency: 'A flush takes',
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
    notRunning: 'It is not running. Its disk is still there: restart it to look inside.',
  },
  safety: {
    title: 'Guarantees',
    kept: (checks: number): string =>
      `Every guarantee has held so far: ${checks.toLocaleString('en')} checks.`,
    broken: (count: number): string =>
      count === 1 ? 'A guarantee was broken.' : `${count} guarantees were broken.`,
    /** Formats a violation and the members involved, matching the CLI output. */
    found: (members: readonly string[], index: number, detail: string): string =>
      `${members.join(' and ')}${index === 0 ? '' : `, index ${index}`}: ${detail}`,
    states: { holds: 'holds', violated: 'broken', unchecked: 'nothing to check yet' },
    times,
    group: (group: SafetyGroup): string => GROUPS[group],
    property: (property: SafetyProperty): PropertyMessages => ENGLISH_PROPERTIES[property],
    goTo: (at: number): string => `Go to ${formatTime(at)} s`,
    shows: 'The evidence',
    history: 'What clients asked for, and when it took effect',
    explained: '| when it took effect, in revision order · open on the right: outcome unknown',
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
      `${text}${member === undefined ? '' : ` at ${member}`}: ${{ open: 'not answered yet', ok: revision > 0 ? `revision ${revision}` : 'done', failed: 'failed', unknown: 'may or may not have happened' }[outcome]}`,
    interval: (from: number, to: number | undefined): string =>
      `${formatTime(from)} s to ${to === undefined ? '…' : `${formatTime(to)} s`}`,
    columns: { client: 'Client', operation: 'Operation', time: 'Time' },
    breakHint:
      'Every run is checked. To see a guarantee break, start a run that breaks a rule on purpose:',
    breakLine: 'play new --break commit-without-majority',
  },
};

export type InspectMessages = typeof englishInspect;
