/**
 * English message catalog. The Chinese catalog shares its type, so a missing key is a compile
 * error.
 */

import type { FeedItem } from '#protocol/feed.ts';
import type { Notice } from '#protocol/controller.ts';
import type { ProcessStatus, MemberRole, MessageView, PeerProgress } from '#protocol/frame.ts';
import { englishFact, englishList } from '#web/i18n/en/cluster/facts.ts';
import { englishHints } from '#web/i18n/en/page/hints.ts';
import { englishLesson } from '#web/i18n/en/learning/lesson.ts';
import { englishNewCluster } from '#web/i18n/en/page/new-cluster.ts';
import { englishScenarios } from '#web/i18n/en/learning/scenarios.ts';
import { englishCompare } from '#web/i18n/en/page/compare.ts';
import { englishFiles } from '#web/i18n/en/page/files.ts';
import { englishHistory } from '#web/i18n/en/learning/history.ts';
import { englishShare } from '#web/i18n/en/page/share.ts';
import { englishViews } from '#web/i18n/en/page/views.ts';
import { englishControls } from '#web/i18n/en/page/controls.ts';
import { englishGlossary } from '#web/i18n/en/learning/glossary.ts';
import { englishHeadline } from '#web/i18n/en/page/headline.ts';
import { englishEventCaptions } from '#web/i18n/en/cluster/event-captions.ts';
import type { FactSentence } from '#web/i18n/fact-sentence.ts';
import { formatShortDuration, formatTime } from '#web/i18n/measure.ts';
import type { RichText } from '#web/i18n/rich-text.ts';
import type { ClusterSummary } from '#web/i18n/cluster-summary.ts';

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
  append: 'append',
  'append-ack': 'acknowledgement',
  'append-nack': 'refusal',
  heartbeat: 'heartbeat',
  'heartbeat-ack': 'heartbeat answer',
  vote: 'vote request',
  'vote-grant': 'vote',
  'vote-refusal': 'vote refused',
  'pre-vote': 'pre-vote request',
  'pre-vote-grant': 'pre-vote',
  'pre-vote-refusal': 'pre-vote refused',
  snapshot: 'snapshot',
  'timeout-now': 'timeout now',
  forward: 'forwarded proposal',
  'read-index': 'read-index request',
  'read-index-answer': 'read-index answer',
  call: 'request',
  reply: 'answer',
  'watch-event': 'watch event',
};

/** Notices for a restored run that was created by a different engine version. */
const OLDER = {
  'goes-on': 'An earlier version of this page started the run, and this one continues it.',
  'played-again':
    'An earlier version of this page started the run, and this one has replayed its commands.',
};

const RESULTS = {
  'no-storage':
    'The browser’s storage is blocked or not responding: this cluster lives in memory, and a reload loses what happens from now on.',
  'second-tab': 'Another tab has the stored cluster. This one has its own, which is not saved.',
} as const;

export const english = {
  name: 'etcd playground',
  languageName: 'English',
  you: 'you',
  network: 'network',
  loading: 'Starting a cluster in this tab.',
  slowStart: 'The cluster is taking a long time to start. Keep waiting, or try again.',
  tryAgain: 'Try again',
  run: (nodes: number, seed: number): string =>
    `${nodes === 1 ? '1 member' : `${nodes} members`} · seed ${seed} · `,
  release: (profile: string): string => `etcd ${profile}`,
  otherRelease: 'New cluster with another etcd version',
  headline: (situation: ClusterSummary): RichText => englishHeadline(situation),
  fact: (item: FeedItem): FactSentence => englishFact(item),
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
  told: englishEventCaptions,
  glossary: { title: 'Words', of: englishGlossary },
  hints: englishHints,
  controls: englishControls,
  views: englishViews,
  roles: ROLES,
  lives: LIVES,
  kinds: KINDS,
  header: {
    newCluster: 'New cluster',
    share: 'Share',
    present: 'Present',
    leaveRoom: 'End the presentation',
    openAgain: 'Back to the start',
    openWhole: 'Open the full page',
    language: '中文',
    languageLabel: 'Language: 中文',
    theme: { light: 'Light', dark: 'Dark' },
    themeLabel: (theme: string): string => `Theme: ${theme}`,
    help: 'Help, legend and keys',
  },
  stage: {
    title: 'Stage',
    ring: 'Members and messages',
    term: 'term',
    member: (name: string, role: string, term: number, life: string): string =>
      `${name}, ${role}, term ${term}, ${life}`,
    down: (name: string, life: string): string => `${name}, ${life}`,
    learner: 'learner',
    withoutQuorum: 'leader, without a quorum',
    noQuorum: 'no quorum',
    notStarted: 'not started yet',
    faultOf: {
      disk: 'disk',
      database: 'database',
      full: 'disk full',
      fsync: 'flushes fail',
      tear: 'torn write',
      corrupt: 'corrupt disk',
      clock: 'clock',
      armed: (point: string): string => `dies at ${point}`,
    },
    everyLink: (note: string): string => `every link: ${note}`,
    bundle: (count: number, from: string, to: string): string =>
      `${count} messages from ${from} to ${to}`,
    clientLabel: (name: string, activity: string | undefined): string =>
      activity === undefined ? `${name}, a client` : `${name}, a client: ${activity}`,
    timeout: (micros: number): string => `times out in ${formatShortDuration(micros)}`,
    message: (kind: string, from: string, to: string): string => `${kind} from ${from} to ${to}`,
    cut: 'cut',
    sideB: 'other side',
    empty: 'No members yet.',
  },
  legend: {
    title: 'Legend',
    append: 'append',
    ack: 'ack',
    nack: 'refused',
    vote: 'vote',
    heartbeat: 'heartbeat',
    snapshot: 'snapshot',
    client: 'request',
    lost: 'lost',
    timer: 'election timer',
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    frozen: 'frozen',
    dead: 'down',
    stale: 'leader without a quorum',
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
    cutNetwork: 'Cut the network',
    heal: 'Heal',
    cutHere: 'Cut here',
    cancel: 'Cancel',
    chooseSides: 'Choose the members to cut off from the rest.',
    chosen: (names: readonly string[]): string =>
      names.length === 0
        ? 'Choose the members to cut off from the rest.'
        : `${englishList(names)} | the rest`,
    lastCommand: 'Last command',
    next: 'What to do next',
    start: 'Start',
    size: (nodes: number): string => (nodes === 1 ? '1 member' : `${nodes} members`),
    seed: 'Seed',
    newExplained: 'The new cluster replaces this one and its data.',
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
    pace: 'Pace',
    adaptive: 'automatic',
    fastest: 'as fast as possible',
    rate: (rate: number): string => (rate >= 1 ? `${rate}×` : `1/${Math.round(1 / rate)}×`),
    now: (micros: number): string => `${formatTime(micros)} s`,
    timeline: 'Timeline',
    term: (term: number): string => `term ${term}`,
    leads: (term: number, leader: string): string => `term ${term}, ${leader} leads`,
    led: (term: number, leader: string): string => `term ${term}, ${leader} led`,
    marks: {
      election: 'election',
      leader: 'leader',
      crash: 'down',
      restart: 'restart',
      freeze: 'freeze',
      thaw: 'thaw',
      cut: 'cut',
      heal: 'heal',
      violation: 'violation',
      command: 'command',
    },
    needsTime: 'Time is paused. Run it to get an answer.',
    /** Shown when a taken-over member is waiting for the user's decision. */
    needsDecision: (member: string): string => `${member} is waiting for your decision.`,
    run: 'Run',
    stepBack: 'Step back',
    scrub: 'Go to a moment of the run',
    forgotten: 'history starts here',
    forgottenExplained:
      'Only the recent part of a long run is kept in memory. A saved run or a link still has all of it.',
    scrubHint: 'Drag to go back in time',
    past: (now: number, head: number): string =>
      `The past: ${formatTime(now)} s of ${formatTime(head)} s.`,
    pastHint: 'Run to replay it, or change something to start a branch.',
    present: 'Back to the present',
  },
  spaceTime: {
    title: 'Space-time diagram',
    time: 'Space-time',
    label: (from: number, to: number): string =>
      `Space-time diagram from ${formatTime(from)} s to ${formatTime(to)} s`,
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
  history: englishHistory,
  share: englishShare,
  compare: englishCompare,
  newCluster: englishNewCluster,
  scenarios: englishScenarios,
  lesson: englishLesson,
  branches: {
    title: 'Branches',
    open: (count: number): string => (count === 1 ? '1 branch' : `${count} branches`),
    explained: 'Changing anything in the past starts a new branch. The run as it was is kept.',
    name: (id: number, name: string): string => (name === '' ? `Branch ${id}` : name),
    span: (forkedAt: number, head: number): string =>
      `from ${formatTime(forkedAt)} s to ${formatTime(head)} s`,
    here: 'you are here',
    go: 'Go there',
    rename: 'Name',
    delete: 'Delete',
  },
  log: {
    title: 'Log',
    explained: 'solid: committed · dashed: not yet · ✓ applied',
    leaderKnows: (leader: string): string => `● match ▸ next, as ${leader} knows them`,
    bootstrap: 'bootstrap',
    compacted: 'compacted',
    cell: (index: number, term: number, label: string): string =>
      `index ${index}, term ${term}, ${label}`,
    committed: 'committed',
    uncommitted: 'not committed',
    applied: 'applied',
    unstable: 'not on disk yet',
    conflict: 'the leader has a different entry here',
    match: 'match',
    next: 'next',
    block: (what: string, from: number, to: number): string => `${what}, ${from} to ${to}`,
    empty: 'Only the entries that set up the cluster are here. Put a key to see one arrive.',
    emptyEntry: '∅',
    emptyEntryName: 'empty entry of a new leader',
    scroll: 'Log, scrolls sideways',
  },
  panels: {
    log: 'Log',
    details: 'Details',
    terminal: 'Terminal',
    stage: 'Stage',
    events: 'Events',
    member: 'Member',
    why: 'Why',
    data: 'Data',
    safety: 'Safety',
  },
  events: {
    empty: 'Nothing has happened yet.',
    newer: (count: number): string => (count === 1 ? '1 newer event' : `${count} newer events`),
    quiet: 'Show everything',
    quietExplained: 'acknowledgements, saves and lost heartbeats too',
    time: 'time, s',
    filter: 'Which events',
    search: 'Search',
    about: 'About',
    everyone: 'everyone',
    groups: {
      all: 'everything',
      election: 'elections',
      log: 'the log',
      request: 'requests',
      fault: 'faults',
    },
    noMatch: 'No events match. Clear the search or the filters.',
    cause: 'a cause',
    effect: 'an effect',
  },
  member: {
    choose: 'Choose a member on the stage, or press 1 to 9.',
    role: 'Role',
    life: 'State',
    term: 'Term',
    vote: 'Voted for',
    lead: 'Follows',
    commit: 'Committed',
    applied: 'Applied',
    last: 'Last entry',
    first: 'First entry',
    revision: 'Revision',
    compacted: 'Compacted',
    id: 'Id',
    client: 'Client URL',
    host: 'Host URL',
    peer: 'Peer URL',
    runs: 'Runs',
    timer: 'Election timer',
    timerText: (left: number, ticks: number): string =>
      `${formatShortDuration(Math.max(0, left))} left of ${ticks} ticks`,
    none: '–',
    progress: 'What it knows of the others',
    peerName: 'Member',
    state: 'State',
    states: { probe: 'probe', replicate: 'replicate', snapshot: 'snapshot' } satisfies Record<
      PeerProgress['state'],
      string
    >,
    match: 'Match',
    next: 'Next',
    inflight: 'In flight',
    inactive: 'silent',
    saving: 'writing to disk',
    crash: 'It crashed',
    votes: 'Votes',
    voteStates: { granted: 'yes', refused: 'no', pending: 'not yet' },
    lastTerm: (index: number, term: number): string => `${index} (term ${term})`,
  },
  request: {
    title: 'Request',
    method: 'What',
    methods: { put: 'put', get: 'get', del: 'delete', watch: 'watch' },
    key: 'Key',
    value: 'Value',
    through: 'through',
    prefix: 'all keys that start with it',
    send: 'Send',
    waiting: 'waiting',
    watching: 'watching',
    done: 'done',
    failed: 'failed',
    stop: 'Stop',
    empty: 'Answers appear here.',
    clear: 'Clear',
    answers: 'Answers',
    stopped: 'stopped',
  },
  terminal: {
    title: 'Terminal',
    input: 'Command line',
    output: 'Terminal output',
    welcome: 'etcdctl and play commands run here. Try: etcdctl put foo bar, play status, play help',
    interrupt: 'Interrupt',
    clear: 'Clear',
    fromPage: 'from a click',
    running: 'running',
    tabs: 'Terminals',
    open: 'New terminal',
    close: (number: number): string => `Close terminal ${number}`,
    numbered: (number: number): string => `terminal ${number}`,
    split: 'Side by side',
    more: 'More terminal actions',
    save: 'Save the transcript',
    load: 'Play a script…',
    endpoint: 'Which member etcdctl talks to',
    talksTo: 'endpoint…',
    allMembers: 'all members',
    silent: (member: string): string => `${member} is not answering: requests to it will time out.`,
    talkTo: (member: string): string => `Talk to ${member}`,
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
    voice: 'What the terminal prints',
    manyLines: (count: number, last: string): string => `${count} more lines, the last: ${last}`,
  },
  notices: {
    text: (notice: Notice): string => {
      switch (notice.type) {
        case 'no-storage':
        case 'second-tab':
          return RESULTS[notice.type];
        case 'restored':
          return `You are back where you were, at ${formatTime(notice.now)} s.${notice.older === undefined ? '' : ` ${OLDER[notice.older]}`}`;
        case 'stored-run-broken':
          return `The stored run cannot be read: ${notice.detail}`;
        case 'bad-link':
          return `The link does not contain a playable run: ${notice.detail}`;
        case 'other-engine':
          if (notice.isWhole) return OLDER['goes-on'];
          return `This link was made by version ${notice.made} of the engine, and this page has version ${notice.present}: its commands are played, but the run may come out differently.`;
        case 'trace-compared':
          return notice.same
            ? `The run was made by version ${notice.made} of the engine, and its trace up to ${formatTime(notice.at)} s is still the same.`
            : `The run comes out differently here than where it was made (engine version ${notice.made}): its trace up to ${formatTime(notice.at)} s differs.`;
        case 'past-forgotten':
          return `Only the recent part of a long run is kept in memory: ${formatTime(notice.since)} s is now the earliest moment that you can go back to. A saved run or a link still has all of it.`;
        case 'older-past':
          return notice.isLost
            ? `An earlier version of this page played the run up to ${formatTime(notice.since)} s, and this one would play it differently: that is now the earliest moment that you can go back to.`
            : `An earlier version of this page played the run up to ${formatTime(notice.since)} s. Still checking whether this one can show what came before: try again in a moment.`;
        case 'branched':
          return notice.pending === 0
            ? `You changed the past, so this is a new branch. The run as it was is kept as branch ${notice.left}.`
            : `You acted before ${notice.pending === 1 ? 'a command' : `${notice.pending} commands`} of this run had played, so this is a new branch. The run with ${notice.pending === 1 ? 'it' : 'them'} is kept as branch ${notice.left}.`;
        case 'undone':
          return `${englishControls.undone(notice.line)} The run with it is kept as branch ${notice.left}.`;
        case 'replaced':
          return notice.back
            ? 'The earlier cluster is back as you left it; time is paused.'
            : 'This cluster replaced the one you had. Undo brings that back too.';
        case 'clients-wait':
          return 'Programs on this machine are waiting for this cluster to answer. Let time run in the present.';
        case 'engine-failed':
          return `${notice.member ?? 'The engine'} stopped on a failed check: ${notice.detail}`;
      }
    },
    startOver: 'Start over',
    bringBack: (back: boolean): string =>
      back ? 'Go to the other cluster' : 'Bring the earlier cluster back',
    goBackTo: (branch: number): string => `Go to branch ${branch}`,
    copyReport: 'Copy the report',
    copySensitiveReport: 'Copy the report (contains credentials or real data)',
    copied: 'Copied',
    dismiss: 'Dismiss',
    update:
      'A newer version of this page is here. Reload to use it: your cluster will be where you left it.',
    reload: 'Reload',
    badParameter: {
      lesson: (_name: string, value: string): string =>
        `The link names a lesson that does not exist: “${value}”.`,
      step: (name: string, value: string): string =>
        `The link names a lesson step that does not exist: “${name}=${value}”.`,
      port: (name: string, value: string): string =>
        `The link has an invalid port, which was ignored: “${name}=${value}”.`,
      unknown: (name: string, value: string): string =>
        `The link has an unknown parameter, which was ignored: “${name}=${value}”.`,
    },
    browse: { course: 'Show all lessons', scenarios: 'Show all scenarios' },
    openFailed: (reason: string): string => `The cluster could not be started: ${reason}`,
  },
  failedPart: {
    title: 'Something went wrong',
    notLoaded: 'Part of the page could not be loaded. Check your connection, then reload.',
    notRendered: 'This part of the page could not be displayed.',
    retry: 'Try again',
    reload: 'Reload',
  },
  help: {
    title: 'What this is',
    about: [
      'A real etcd cluster in this tab. Each member is a worker with a Raft core, a write-ahead log on its own disk and etcd’s key-value store. There is no server.',
      'Time is virtual: pause it, step through it or speed it up. The same seed and the same commands always give the same run.',
      'Break it: kill the leader, freeze a member, cut the network. Nothing that was acknowledged is lost.',
    ],
    legend: 'Legend',
    keysTitle: 'Keys',
    notices: 'Third-party licenses',
    deleteStored: 'Delete all stored data',
    deleteExplained:
      'The cluster, settings, course progress, history of real clusters and offline copy that this page keeps in your browser.',
    deleteConfirm: 'Really delete?',
    close: 'Close',
    storage: {
      browser: 'Nobody else can read them.',
      memory: 'The current cluster is in memory only.',
    },
  },
};

export type LocaleMessages = typeof english;
