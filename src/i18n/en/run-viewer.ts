/** English messages for the replay and the live cluster of the Build Raft page. */

import type { TimerDrift } from '#analysis/build-raft/explain/timer-drift.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

const entries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first}–${last}`;

export const englishRunViewer = defineNamespace('run-viewer', {
  headline: {
    leader: (member: string, term: number): string => `${member} is the leader in term ${term}.`,
    candidate: (member: string, term: number): string =>
      `No leader. ${member} is a candidate in term ${term}.`,
    none: 'There is no leader.',
  },
  involved: 'involved in the violation',
  goToViolation: 'Go to the violation',
  violationMark: 'rule broken',
  outdated: 'Outdated: this replay shows an earlier version of your code.',
  play: 'Play',
  speeds: {
    slow: 'Speed: slow',
    normal: 'Speed: normal',
    fast: 'Speed: fast',
    fastest: 'Speed: very fast',
  },
  position: (event: number, count: number): string => `Event ${event} of ${count}`,
  gap: '(the next events are left out)',
  eventList: 'Events',
  events: {
    start: (member: string): string => `${member} starts`,
    crash: (member: string): string => `${member} crashes`,
    timer: (member: string, name: string): string => `${member}’s “${name}” timer fires`,
    receive: (to: string, message: string, from: string): string =>
      `${to} receives ${message} from ${from}`,
    request: (member: string, request: string, client: string): string =>
      `${member} receives ${client}’s request: ${request}`,
    persisted: (member: string, tag: number): string => `${member}’s disk finishes write ${tag}`,
    invoke: (client: string, request: string): string => `${client} requests ${request}`,
    success: (value: string): string => `the result ${value}`,
    tryAgain: '“try again”',
  },
  changes: {
    role: {
      follower: (term: number): string => `follower in term ${term}`,
      candidate: (term: number): string => `candidate in term ${term}`,
      leader: (term: number): string => `leader in term ${term}`,
    },
    term: (term: number): string => `enters term ${term}`,
    vote: (member: string): string => `votes for ${member}`,
    truncate: (index: number): string => `truncates from entry ${index}`,
    append: (first: number, last: number): string => `appends ${entries(first, last)}`,
    snapshot: (index: number): string => `snapshot up to entry ${index}`,
    restore: (index: number): string => `restores up to entry ${index}`,
    commit: (index: number): string => `commit index ${index}`,
  },
  storage: {
    unsaved: (parts: readonly string[]): string => `unsaved: ${parts.join(', ')}`,
    lost: (parts: readonly string[]): string => `lost: ${parts.join(', ')}`,
    entries,
    vote: (member: string): string => `vote for ${member}`,
    term: (term: number): string => `term ${term}`,
    snapshot: 'snapshot',
    voteAndEntries: 'vote, entries',
    lostEntry: 'lost',
  },
  clock: { fast: 'fast clock', slow: 'slow clock' },
  lostCount: (count: number): string => `× ${count} lost`,
  effects: {
    send: (message: string, to: string): string => `Sends ${message} to ${to}`,
    setTimer: (name: string, ms: number): string => `Sets the “${name}” timer to ${ms} ms`,
    cancelTimer: (name: string): string => `Cancels the “${name}” timer`,
    restore: (index: number): string =>
      `Restores the state machine from a snapshot up to entry ${index}`,
    persist: 'Saves to disk before any message is sent',
    persistLater: (tag: number): string => `Starts background write ${tag}`,
    apply: (index: number): string => `Applies entry ${index}`,
  },
  delivery: {
    received: 'received',
    inFlight: 'in flight',
    lost: '× lost',
    unused: '× lost or ignored',
  },
  line: (line: number): string => `line ${line}`,
  showMore: 'Show more',
  inspector: {
    title: 'Selected event',
    cause: 'Go to the cause',
    crash:
      'It loses its volatile state, its timers and its state machine. Its persistent state survives.',
    crashWithDisk: 'It loses its timers, its state machine and all state that is not on disk.',
    drift: ({ member, clock, setMs, elapsedMs }: TimerDrift): string =>
      `The timer was set to ${setMs} ms and fired after ${elapsedMs} ms, because the test ran ${member}’s clock ${clock}. This is not a bug in your timer code.`,
    changes: 'State changes',
    noChanges: 'No state changes',
    added: '(new)',
    removed: '(removed)',
    unchanged: 'Unchanged state',
    effects: 'Effects',
    debug: 'Debug output',
  },
  live: {
    controls: 'Cluster controls',
    starting: 'Starting a cluster on your code.',
    size: 'Cluster size',
    startOver: 'Start over',
    partition: 'Partition',
    heal: 'Heal',
    chooseSide: 'Members to separate:',
    split: 'Split here',
    key: 'Key',
    value: 'Value',
    put: 'Put',
    get: 'Get',
    waiting: (request: string): string => `${request}: waiting for a response…`,
    written: (request: string, member: string): string => `${request}: acknowledged by ${member}.`,
    read: (request: string, member: string, value: string): string =>
      `${request}: ${member} returned ${value}.`,
    clientsBusy: 'All three clients are still waiting for a response.',
    idle: 'Nothing will happen, because no member has set a timer. Call ctx.setTimer in onStart.',
    full: 'The cluster has stopped because its history reached the size limit. You can still rewind, or start over.',
    laterRule: (step: number): string => `The tests check this rule from step ${step} on.`,
    rule: (statement: string, name: string): string => `Rule broken: ${statement} (${name})`,
    loadError: 'Your code could not be loaded.',
    hung: 'The cluster stopped responding and was shut down. Your code is unchanged.',
    died: 'The cluster’s worker crashed or could not be loaded. Your code is unchanged.',
  },
});

export type RunViewerMessages = typeof englishRunViewer;
