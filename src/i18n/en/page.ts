/**
 * English message catalog. The Chinese catalog shares its type, so a missing key is a compile
 * error.
 */

import type { ProcessStatus } from '#base/process-status.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Notice } from '#protocol/controller.ts';
import type { RunChange } from '#protocol/shared-run.ts';
import type { MemberRole, MessageView, PeerProgress } from '#protocol/frame.ts';
import { englishList } from '#i18n/en/cluster/list.ts';
import { englishFact } from '#i18n/en/cluster/facts.ts';
import { englishFaultToolbar, englishNavigation } from '#i18n/en/page/navigation.ts';
import { englishLesson } from '#i18n/en/page/lesson.ts';
import { englishClient } from '#i18n/en/page/client.ts';
import { englishFiles } from '#i18n/en/page/files.ts';
import { englishShare } from '#i18n/en/page/share.ts';
import { englishViews } from '#i18n/en/page/views.ts';
import { englishControls } from '#i18n/en/page/controls.ts';
import { englishGlossary } from '#i18n/en/page/glossary.ts';
import { englishArmedLabel } from '#i18n/en/cluster/faults.ts';
import { englishHeadline } from '#i18n/en/page/headline.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { formatShortDuration, formatTime } from '#i18n/measure.ts';
import type { RichText } from '#base/text/text-span.ts';
import type { ClusterSummary } from '#i18n/cluster-summary.ts';
import type { MarkCode } from '#i18n/sentence-code.ts';

const ROLES: Readonly<Record<MemberRole, string>> = {
  follower: 'follower',
  'pre-candidate': 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
};

const LIVES: Readonly<Record<ProcessStatus, string>> = {
  up: 'up',
  frozen: 'frozen',
  dead: 'down',
  crashed: 'crashed',
};

const KINDS: Readonly<Record<MessageView['kind'], string>> = {
  append: 'AppendEntries',
  'append-ack': 'acknowledgment',
  'append-nack': 'append rejected',
  heartbeat: 'Heartbeat',
  'heartbeat-ack': 'heartbeat response',
  vote: 'RequestVote',
  'vote-grant': 'vote granted',
  'vote-refusal': 'vote rejected',
  'pre-vote': 'PreVote',
  'pre-vote-grant': 'pre-vote granted',
  'pre-vote-refusal': 'pre-vote rejected',
  snapshot: 'InstallSnapshot',
  'timeout-now': 'TimeoutNow',
  forward: 'forwarded proposal',
  'read-index': 'ReadIndex request',
  'read-index-answer': 'ReadIndex response',
  'non-raft': 'non-Raft message',
  call: 'request',
  reply: 'response',
  'watch-event': 'watch event',
};

/** Notices for a restored run that was created by a different engine version. */
const OLDER = {
  'goes-on':
    'This run was created by an earlier version of the playground and continues in this one.',
  'played-again':
    'This run was created by an earlier version of the playground, so its commands were replayed.',
};

const RUN_CHANGES: Record<RunChange['type'], (name: string, other: string) => string> = {
  later: (name, other) =>
    `${other} is now the newer version${name === other ? '' : `, called ${name}`}. Yours is kept as an earlier version.`,
  earlier: (name) => `${name} is unchanged. The file’s old copy is kept as an earlier version.`,
  taken: (name, other) => `Two different runs are called ${name}, so one is listed as ${other}.`,
  displaced: (name, other) =>
    `The file’s plan plays a different run called ${name}, so yours is now listed as ${other}.`,
  renamed: (name, other) => `${other} is now called ${name}, as in the file.`,
  known: (name, other) => `The file’s ${other} is already here as ${name}.`,
  'file-plays': (name, other) =>
    `${name} was edited on both computers. Plans play the file’s version. This browser’s is listed as ${other}.`,
  'stored-plays': (name, other) =>
    `${name} was edited on both computers. Plans play this browser’s version. The file’s is listed as ${other}.`,
  separate: (name, other) =>
    `You changed ${other}, so Runs lists two versions of ${name}. Plans play the one edited last.`,
};

const RESULTS = {
  'no-storage':
    'Browser storage is blocked or not responding. This cluster is in memory only, and new changes will be lost when you reload.',
  'storage-full':
    'Browser storage is full, so new changes will be lost when you reload. Delete a run to make room.',
  'second-tab': 'Your run is open in another tab, so this tab has a separate one.',
  'run-elsewhere':
    'That run is open in another tab. Switch to that tab, or close it and try again.',
  'run-taken':
    'Another tab has opened or deleted this run, so this tab continues with an unnamed copy. Name the copy in Runs to include it in your backups.',
  'run-rebuilt':
    'Part of this run’s saved data was damaged, so the run was rebuilt from its commands. Check that your latest changes are there.',
  'runs-not-deleted':
    'Some runs were not deleted, because browser storage is blocked or not responding. Try again.',
  'run-in-use': 'A run that is open in another tab was not deleted. Close that tab and try again.',
  'experiment-kept': 'This step has started again. The cluster that you changed is kept in Runs.',
  'run-missing': 'That run is not stored in this browser.',
  'run-unavailable':
    'That run could not be opened, because browser storage is blocked or not responding. Try again.',
  'bookmarks-full': 'This run has no room for another bookmark. Delete one, and try again.',
  'no-free-terminal':
    'The command did not start, because no terminal tab is free. Close a tab in the Terminal panel, and try again.',
} as const;

export const english = defineNamespace('page', {
  name: 'etcd playground',
  languageName: 'English',
  you: 'you',
  network: 'network',
  loading: 'Starting a simulated etcd cluster.',
  slowStart: 'The cluster is taking a long time to start. Keep waiting, or try again.',
  tryAgain: 'Try again',
  runSummary: {
    members: (count: number): string => (count === 1 ? '1 member' : `${count} members`),
    seed: (seed: number): string => `seed ${seed}`,
    release: (profile: string): string => `etcd ${profile}`,
  },
  headline: (situation: ClusterSummary): RichText => englishHeadline(situation),
  fact: (item: FeedItem, code?: MarkCode): FactSentence => englishFact(item, code),
  list: (names: readonly string[]): string => englishList(names),
  /** Joins names without a conjunction, such as in a table. */
  names: (names: readonly string[]): string => names.join(', '),
  /** Joins the clauses of a sentence or label. */
  clauses: (parts: readonly string[]): string => parts.join(', '),
  /**
   * Returns the separator between a sentence's subject and predicate. It is a space in languages
   * that use one.
   */
  space: (_actor: string, _text: string): string => ' ',
  /** Joins sentences for screen readers. */
  spoken: (sentences: readonly string[]): string =>
    sentences.map((sentence) => `${sentence}.`).join(' '),
  caption: {
    position: 'What will Raft do from this position?',
    label: 'Latest event',
    earlier: (request: string, result: string): string => `Earlier: ${request} → ${result}`,
    outcome: (write: string, isCommitted: boolean, lacking: readonly string[]): string =>
      // Naming the members that lack an uncommitted entry would suggest that it needs them all.
      !isCommitted
        ? `${write} is uncommitted and waiting for a quorum.`
        : `${write} is committed; ${
            lacking.length === 0
              ? 'every member has it'
              : `${lacking.length > 3 ? `${lacking.length} members` : englishList(lacking)} ${lacking.length === 1 ? 'does' : 'do'} not have it`
          }.`,
    arrived: (from: string, to: string, kind: string): string =>
      `A message from ${from} reached ${to}: ${kind}.`,
    sent: (from: string, to: string, kind: string): string =>
      `A message is in flight from ${from} to ${to}: ${kind}.`,
  },
  glossary: { title: 'Glossary', of: englishGlossary },
  navigation: englishNavigation,
  faults: englishFaultToolbar,
  controls: englishControls,
  views: englishViews,
  roles: ROLES,
  lives: LIVES,
  kinds: KINDS,
  header: {
    newCluster: 'New cluster',
    runs: 'Runs',
    share: 'Share',
    present: 'Present',
    leaveRoom: 'Exit presentation',
    openAgain: 'Reset',
    openWhole: 'Open full page',
    languageLabel: (name: string): string => `Language: ${name}`,
    theme: { light: 'Light', dark: 'Dark' },
    themeLabel: (theme: string): string => `Theme: ${theme}`,
    help: 'Help, legend and shortcuts',
  },
  stage: {
    title: 'Cluster view',
    ring: 'Members and messages',
    term: 'term',
    member: (name: string, role: string, term: number, life: string): string =>
      `${name}, ${role}, term ${term}, ${life}`,
    down: (name: string, life: string): string => `${name}, ${life}`,
    indexes: (last: number, commit: number): string => `log ${last} · commit ${commit}`,
    entries: (first: number, last: number): string =>
      first === last ? `entry ${first}` : `entries ${first}–${last}`,
    learner: 'learner',
    withoutQuorum: 'leader, without a quorum',
    noQuorum: 'no quorum',
    notStarted: 'not started',
    loading: 'loading',
    badges: {
      restarted: 'restarted',
      crash: 'after crash',
      'power-loss': 'lost power',
      'power-cycled': 'power cycled',
      wiped: 'disk wiped',
      restored: 'restored',
      forced: 'forced start',
    },
    faultOf: {
      disk: 'disk',
      database: 'database',
      full: 'disk full',
      fsync: 'fsync fails',
      tear: 'torn write',
      corrupt: 'corrupt disk',
      clock: 'clock',
      armed: englishArmedLabel,
    },
    everyLink: (note: string): string => `all links: ${note}`,
    bundle: (count: number, from: string, to: string): string =>
      `${count} messages from ${from} to ${to}`,
    clientLabel: (name: string, activity: string | undefined): string =>
      activity === undefined ? `${name}, a client` : `${name}, a client: ${activity}`,
    timeout: (micros: number): string => `times out in ${formatShortDuration(micros)}`,
    message: (kind: string, from: string, to: string): string => `${kind} from ${from} to ${to}`,
    removed: 'removed',
    newMember: 'new member',
    newLearner: 'new learner',
    waiting: 'waiting…',
    awaitsLeader: 'needs a leader',
    side: {
      majority: 'Majority',
      minority: 'Minority',
      noMajority: 'No majority',
      count: (size: number, voters: number): string => `${size} of ${voters}`,
      running: (size: number, voters: number): string => `${size} of ${voters} running`,
      cannotCommit: 'cannot commit',
      disputed: 'Different configuration',
    },
    cut: 'partition',
    sideB: 'other side',
    empty: 'No members yet.',
  },
  tally: {
    count: {
      'pre-vote': (count: number): string => (count === 1 ? '1 pre-vote' : `${count} pre-votes`),
      vote: (count: number): string => (count === 1 ? '1 vote' : `${count} votes`),
      entry: (count: number): string => (count === 1 ? '1 copy' : `${count} copies`),
      read: (count: number): string => `${count} confirmed`,
    },
    needs: (count: string, quorum: number): string => `${count}, ${quorum} needed`,
    about: (name: string, state: string): string => `${name}: ${state}`,
    read: 'read',
    committed: 'committed',
    failed: 'failed',
    butFailed: 'committed, but failed',
    elected: 'elected',
    electedWith: (votes: number, voters: number): string => `elected with ${votes} of ${voters}`,
    unelected: 'unelected',
    neverElected: (term: number): string => `never elected in term ${term}`,
    old: (name: string): string => `${name}: old`,
    oldEntry: 'old entry',
    ofOldTerm: (copies: string): string => `${copies}, old term`,
  },
  legend: {
    title: 'Legend',
    lost: 'lost',
    timer: 'time left until the election timeout',
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    frozen: 'frozen',
    dead: 'down',
    stale: 'leader without a quorum',
    entry: 'entry, in the color of its term',
    match: 'last entry that the leader knows to match',
    next: 'next entry that the leader will send',
    cause: 'cause of the selected item',
    effect: 'effect of the selected item',
    tally: 'votes or copies (dashed: not counted), and the quorum line',
  },
  actions: {
    kill: 'Kill',
    restart: 'Restart',
    freeze: 'Freeze',
    thaw: 'Thaw',
    isolate: 'Isolate',
    timeout: 'Time out now',
    wipe: 'Wipe disk',
    inspect: 'Details',
    close: 'Close',
    request: 'Request',
    cutHere: 'Split here',
    cancel: 'Cancel',
    chosen: (names: readonly string[]): string =>
      names.length === 0
        ? 'Drag a line between members, or click the ones to separate.'
        : `${englishList(names)} | the rest`,
    lastCommand: 'Last command',
    start: 'Start',
    size: (nodes: number): string => (nodes === 1 ? '1 member' : `${nodes} members`),
    seed: 'Seed',
    newExplained: 'The new cluster replaces this one. To go back, use Undo or Runs.',
    membersLabel: 'Members',
  },
  transport: {
    title: 'Time',
    play: 'Run',
    pause: 'Pause',
    step: 'Step',
    stepSize: 'Step size',
    stepSizes: {
      event: 'one event',
      message: 'one message',
      state: 'one state change',
      term: 'one term',
    },
    pace: 'Speed',
    adaptive: 'automatic',
    fastest: 'as fast as possible',
    rate: (rate: number): string => (rate >= 1 ? `${rate}×` : `1/${Math.round(1 / rate)}×`),
    now: (micros: number): string => `${formatTime(micros)} s`,
    timeline: 'Timeline',
    term: (term: number): string => `term ${term}`,
    leads: (term: number, leader: string): string => `term ${term} · leader ${leader}`,
    leaders: (count: number): string => `${count} leaders`,
    noLeader: 'no leader',
    bookmark: 'Bookmark',
    more: 'More time controls',
    marks: {
      election: 'election',
      leader: 'leader',
      crash: 'down',
      restart: 'restart',
      freeze: 'freeze',
      thaw: 'thaw',
      cut: 'partition',
      heal: 'heal',
      violation: 'violation',
      command: 'command',
    },
    needsTime: 'Time is paused. Run the simulation to get a response.',
    /** Shown when a taken-over member is waiting for the user's decision. */
    needsDecision: (member: string): string => `${member} is waiting for your decision.`,
    run: 'Run',
    stepBack: 'Step back',
    scrub: 'Timeline position',
    forgotten: 'history starts here',
    forgottenExplained:
      'Only the recent part of a long run is kept in memory. Saved runs and links include the full history.',
    recordedEnd: 'End of the recording. Run to continue.',
    scrubHint: 'Drag the timeline to rewind',
    past: (now: number, head: number): string =>
      `In the past: ${formatTime(now)} s of ${formatTime(head)} s.`,
    opening: 'Opening the run…',
    pastHint: 'Run to replay it, or change something to start a branch.',
    present: 'Return to present',
  },
  spaceTime: {
    title: 'Space-time diagram',
    time: 'Space-time',
    label: (from: number, to: number): string =>
      `Space-time diagram from ${formatTime(from)} s to ${formatTime(to)} s`,
    begins: (at: number): string => `History begins at ${formatTime(at)} s`,
    zoomIn: 'Zoom in',
    zoomOut: 'Zoom out',
    quiet: (micros: number): string => formatShortDuration(micros),
    applied: (index: number): string => `applied up to ${index}`,
    /** Labels a lane span with its role and term. */
    stood: (role: string, term: string): string => `${role}, ${term}`,
    flight: (
      kind: string,
      from: string,
      to: string,
      sent: number,
      ended: number | undefined,
      label: string,
    ): string =>
      `${kind}${label === '' ? '' : ` (${label})`} from ${from} to ${to}, ${formatTime(sent)} s${ended === undefined ? '' : ` to ${formatTime(ended)} s`}`,
  },
  files: englishFiles,
  share: englishShare,
  lesson: englishLesson,
  branches: {
    title: 'Branches',
    open: (count: number): string => (count === 1 ? '1 branch' : `${count} branches`),
    explained: 'Changing anything in the past starts a new branch. The original run is kept.',
    name: (id: number, name: string): string => (name === '' ? `Branch ${id}` : name),
    fork: (name: string): string => `${name}: go to this branch`,
    span: (forkedAt: number, head: number): string =>
      `from ${formatTime(forkedAt)} s to ${formatTime(head)} s`,
    here: 'current',
    go: 'Switch',
    rename: 'Name',
    delete: 'Delete',
    confirm: (title: string): string =>
      `Delete “${title}” with its bookmarks? You cannot undo this.`,
    cancel: 'Cancel',
    deleteBranch: 'Delete branch',
  },
  log: {
    title: 'Raft log',
    index: 'index',
    close: 'Hide the Raft log',
    key: ['✓ = committed', 'dashed = not yet'],
    termKey: 'number and color = term',
    allMatch: (count: number): string =>
      count === 2 ? 'Both logs match' : `All ${count} logs match`,
    behind: (names: readonly string[]): string =>
      names.length === 1 ? `${names.join()} is behind` : `${names.length} logs are behind`,
    diverged: (names: readonly string[]): string =>
      names.length === 1 ? `${names.join()} has diverged` : `${names.length} logs have diverged`,
    conflictAt: (index: number | undefined): string =>
      index === undefined ? 'Logs conflict' : `Logs conflict at index ${index}`,
    endsAt: (index: number): string => `ends at index ${index}`,
    overwritten: 'overwritten',
    leaderKnows: (leader: string): string => `● match ▸ next, as tracked by ${leader}`,
    bootstrap: 'bootstrap',
    compacted: 'compacted',
    cell: (index: number, term: number, label: string): string =>
      `index ${index}, term ${term}${label && `, ${label}`}`,
    committed: 'committed',
    uncommitted: 'not committed',
    applied: 'applied',
    unstable: 'not on disk yet',
    conflict: 'conflicts with the leader’s entry',
    match: 'match',
    next: 'next',
    block: (what: string, from: number, to: number): string => `${what}, ${from} to ${to}`,
    empty: 'Put a key to add an entry.',
    newMember: 'new member',
    emptyEntry: 'no-op',
    emptyEntryName: 'no-op entry from a new leader',
    scroll: 'Log, scrolls horizontally',
  },
  panels: {
    log: 'Log',
    details: 'Details',
    terminal: 'Terminal',
    client: 'Client',
    member: 'Member',
    why: 'Events',
    data: 'Data',
    safety: 'Safety',
    rules: 'Rules',
  },
  events: {
    empty: 'No events yet. Elections, requests and faults will appear here.',
    sentence: (text: string): string =>
      `${text.replace(/^(?:your?|the)\b/, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`,
    why: 'Why?',
    whyLeader: (leader: string | undefined): string =>
      leader === undefined ? 'Why is there no leader?' : `Why is ${leader} the leader?`,
    back: 'Back to events',
    newer: (count: number): string => (count === 1 ? '1 newer event' : `${count} newer events`),
    quiet: 'Show all events',
    quietExplained: 'include acknowledgments, disk writes and lost heartbeats',
    time: 'time (s)',
    filter: 'Filter',
    search: 'Search',
    about: 'Event type',
    everyone: 'all members',
    groups: {
      all: 'all types',
      election: 'elections',
      log: 'replication',
      request: 'requests',
      fault: 'faults',
    },
    noMatch: 'No events match. Clear the search or the filters.',
    cause: 'cause',
    effect: 'effect',
  },
  member: {
    choose: 'Select a member in the cluster view, or press 1–9.',
    role: 'Role',
    life: 'State',
    term: 'Term',
    vote: 'Voted for',
    lead: 'Leader',
    commit: 'Commit index',
    applied: 'Applied index',
    last: 'Last index',
    first: 'First index',
    revision: 'Revision',
    compacted: 'Compacted',
    id: 'ID',
    client: 'Client URL',
    host: 'Host URL',
    peer: 'Peer URL',
    runs: 'Start count',
    timer: 'Election timer',
    timerText: (left: number, ticks: number): string =>
      `${formatShortDuration(Math.max(0, left))} left of ${ticks} ticks`,
    none: '–',
    progress: 'Replication progress',
    peerName: 'Member',
    state: 'State',
    states: { probe: 'probe', replicate: 'replicate', snapshot: 'snapshot' } satisfies Record<
      PeerProgress['state'],
      string
    >,
    match: 'Match',
    next: 'Next',
    inflight: 'In flight',
    inactive: 'inactive',
    saving: 'writing to disk',
    crash: 'Crash reason',
    votes: 'Votes',
    voteStates: { granted: 'yes', refused: 'no', pending: 'pending' },
    lastTerm: (index: number, term: number): string => `${index} (term ${term})`,
  },
  client: englishClient,
  terminal: {
    title: 'Terminal',
    input: 'Command line',
    output: 'Terminal output',
    welcome: 'Run etcdctl and play commands here. Try: etcdctl put foo bar, play status, play help',
    interrupt: 'Interrupt',
    clear: 'Clear',
    fromPage: 'from the UI',
    running: 'running',
    tabs: 'Terminals',
    open: 'New terminal',
    close: (number: number): string => `Close terminal ${number}`,
    numbered: (number: number): string => `terminal ${number}`,
    split: 'Side by side',
    more: 'More terminal actions',
    save: 'Save transcript',
    load: 'Run a script…',
    endpoint: 'etcdctl endpoint',
    talksTo: 'endpoint…',
    allMembers: 'all members',
    silent: (member: string): string =>
      `${member} is not responding. Requests to it will time out.`,
    talkTo: (member: string): string => `Connect to ${member}`,
    searching: (text: string): string => `(history search) ${text}`,
    keyBar: 'Terminal keys',
    keys: {
      tab: 'Complete (Tab)',
      interrupt: 'Interrupt (Ctrl-C)',
      up: 'Previous line',
      down: 'Next line',
      left: 'Left',
      right: 'Right',
    },
    voice: 'Terminal announcements',
    manyLines: (count: number, last: string): string => `${count} more lines, ending with: ${last}`,
  },
  notices: {
    text: (notice: Notice): string => {
      switch (notice.type) {
        case 'no-storage':
        case 'storage-full':
        case 'second-tab':
        case 'run-elsewhere':
        case 'run-taken':
        case 'run-rebuilt':
        case 'runs-not-deleted':
        case 'run-in-use':
        case 'run-missing':
        case 'run-unavailable':
        case 'bookmarks-full':
        case 'no-free-terminal':
        case 'experiment-kept':
          return RESULTS[notice.type];
        case 'plans-restored':
          return notice.isSaved
            ? 'The file’s lecture plans are on the teachers’ page.'
            : 'The file’s lecture plans are only in this tab, because storage is full or blocked.';
        case 'run-named':
          return RUN_CHANGES[notice.change.type](
            `“${notice.change.name}”`,
            `“${notice.change.other}”`,
          );
        case 'restored':
          return `Your run was restored at ${formatTime(notice.now)} s.${notice.older === undefined ? '' : ` ${OLDER[notice.older]}`}`;
        case 'stored-run-broken':
          return `The saved run cannot be read: ${notice.detail}`;
        case 'bad-link':
          return `The link does not contain a valid run: ${notice.detail}`;
        case 'other-engine':
          if (notice.isWhole) return OLDER['goes-on'];
          return `This link was created with engine version ${notice.made}, and this page uses version ${notice.present}. Its commands were replayed, but the results may differ.`;
        case 'trace-compared':
          return notice.same
            ? `This run was created with engine version ${notice.made}, and its trace up to ${formatTime(notice.at)} s still matches.`
            : `This run differs from the original (engine version ${notice.made}): its trace up to ${formatTime(notice.at)} s does not match.`;
        case 'run-too-large':
          return 'Paused because the cluster holds so much data that this tab may run out of memory. Save the run and stop any traffic before you continue.';
        case 'replay-too-large':
          return `The replay stopped at ${formatTime(notice.at)} s because memory may run out. You can still run the rest.`;
        case 'past-forgotten':
          return `Only the recent part of a long run is kept in memory: ${formatTime(notice.since)} s is now the earliest time you can rewind to. Saved runs and links include the full history.`;
        case 'older-past':
          return notice.isLost
            ? `An earlier version of the playground simulated this run up to ${formatTime(notice.since)} s, and this version cannot reproduce that part. That is now the earliest time you can rewind to.`
            : `An earlier version of the playground simulated this run up to ${formatTime(notice.since)} s. Still checking whether that part can be replayed. Try again in a moment.`;
        case 'branched':
          return notice.pending === 0
            ? `You changed the past, so this is a new branch. The original run is kept as branch ${notice.left}.`
            : `You changed the past, so this is a new branch. The original run, with its later commands, is kept as branch ${notice.left}.`;
        case 'undone':
          return `${englishControls.undone(notice.line)} The original run is kept as branch ${notice.left}.`;
        case 'look-for':
          return notice.text;
        case 'replaced':
          if (notice.back)
            return notice.isStored
              ? 'The cluster was restored. Time is paused.'
              : 'The cluster was restored. The other one is not stored.';
          return notice.isStored
            ? 'This cluster replaced your previous one, which is kept in Runs.'
            : 'This cluster replaced your previous one, which is not stored. You can restore it until you reload or leave this page.';
        case 'clients-wait':
          return 'External clients are waiting for a response. Return to the present and run the simulation.';
        case 'replay-differs':
          return 'A replay of this run did not match the original, so earlier times may be shown incorrectly. You can keep using the cluster.';
        case 'engine-failed':
          return `${notice.member ?? 'The engine'} stopped because an assertion failed: ${notice.detail}`;
      }
    },
    showRuns: 'Show runs',
    bringBack: (back: boolean): string =>
      back ? 'Switch to the other cluster' : 'Restore previous cluster',
    goBackTo: (branch: number): string => `Go to branch ${branch}`,
    copyReport: 'Copy report',
    copySensitiveReport: 'Copy report (contains credentials or real data)',
    copied: 'Copied',
    dismiss: 'Dismiss',
    update: {
      kept: 'A new version is available. Reload to update. Your cluster will be preserved.',
      lost: 'A new version is available. Reloading discards this tab’s cluster.',
      reopened: 'A new version is available. Reload to update.',
    },
    awaitingUpdate: 'This link may need a newer version. Checking for an update…',
    diverted: 'This site has moved or needs a sign-in. Save your work before you go.',
    divertedEmbed: 'This site has moved or needs a sign-in.',
    follow: 'Continue',
    reload: 'Reload',
    badParameter: {
      page: (_name: string, value: string): string =>
        `The link refers to a page that does not exist: “${value}”.`,
      lesson: (_name: string, value: string): string =>
        `The link refers to a lesson that does not exist: “${value}”.`,
      file: (): string => 'Your lesson file is not stored in this tab. Open the file again.',
      step: (name: string, value: string): string =>
        `The link refers to a lesson step that does not exist: “${name}=${value}”.`,
      port: (name: string, value: string): string =>
        `The link has an invalid port, which was ignored: “${name}=${value}”.`,
      unknown: (name: string, value: string): string =>
        `The link has an unknown parameter, which was ignored: “${name}=${value}”.`,
    },
    browse: { course: 'Show all lessons', examples: 'Show all examples' },
    openFailed: (reason: string): string => `The cluster could not be started: ${reason}`,
    runFailed: (reason: string): string => `The simulation failed: ${reason}`,
  },
  failedPart: {
    title: 'Something went wrong',
    notLoaded: 'Part of the page could not be loaded. Check your connection, then reload.',
    notRendered: 'This part of the page could not be displayed.',
    retry: 'Try again',
    reload: 'Reload',
  },
  help: {
    title: 'About the playground',
    about: [
      'This is a simulated etcd cluster that runs entirely in your browser. Each member is a Web Worker with its own Raft state machine, write-ahead log, disk and key-value store.',
      'Time is virtual: pause it, step through it or speed it up. The same seed and the same commands always give the same run.',
      'Try killing the leader, freezing a member or partitioning the network. Acknowledged writes survive all of these faults.',
    ],
    legend: 'Legend',
    keysTitle: 'Keyboard shortcuts',
    notices: 'Third-party licenses',
    deleteStored: 'Delete all stored data',
    deleteExplained:
      'This includes all runs, settings, course progress, Build Raft code, live cluster history and offline cache stored in your browser.',
    deleteConfirm: 'Confirm deletion',
    close: 'Close',
    storage: {
      browser: 'This data never leaves your browser.',
      memory: 'The current cluster is in memory only.',
    },
  },
});

export type LocaleMessages = typeof english;
