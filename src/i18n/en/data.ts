/** English messages for the data views. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import type { WatcherView } from '#protocol/data/data.ts';

const VIEWS: Readonly<Record<DataView, string>> = {
  keys: 'Keys',
  revisions: 'Revisions',
  watchers: 'Watchers',
  leases: 'Leases',
  txn: 'Transaction',
  members: 'Members',
  storage: 'Storage',
  load: 'Load',
  users: 'Users',
  v2: 'v2 keys',
};

const WATCHER_STATES: Readonly<Record<WatcherView['state'], string>> = {
  synced: 'synced',
  unsynced: 'catching up',
  victim: 'blocked',
};

const plural = (count: number, one: string, many: string): string =>
  `${count} ${count === 1 ? one : many}`;

export const englishData = defineNamespace('data', {
  title: 'Data views',
  views: VIEWS,
  more: 'More…',
  ask: 'Endpoint',
  askExplained: 'the member that receives reads and commands',
  unchecked: 'This view looks inside the member and ignores permissions.',
  uncheckedKeys: 'Reading inside the member ignores permissions.',
  loading: 'Reading…',
  memberErrors: {
    down: (member: string): string => `${member} is not running`,
    starting: (member: string): string => `${member} is still starting`,
  },
  close: 'Close',
  stop: 'Stop',
  line: 'Command',
  run: {
    busy: 'running',
    ok: 'done',
    failed: (code: number): string => `failed, exit code ${code}`,
    conflict: 'comparison failed',
    unknown: 'outcome unknown',
    'not-sent': 'not sent',
  },
  shortened: '(command shortened)',
  outcome: {
    stored: (revision: number): string => `Your value was stored at revision ${revision}.`,
    previousStored: 'Your previous write was stored. The text above has not been sent.',
    notWritten: 'Nothing was written.',
    unknown:
      'The outcome is unknown. The change may have been applied, or may still be applied. Check before you try again.',
    noSpace:
      'The database is full. The change may have been applied anyway. Check before you try again.',
    canceled: {
      'other-cluster':
        'The command was not sent, because a different cluster now responds at this address.',
      'repeated-revision':
        'The command was not sent, because the key has changed since you started.',
    },
    earlierUnknown:
      'This attempt changed nothing, but the outcome of your earlier attempt is unknown.',
    denied:
      'Nothing was written. You need both read and write permission for this key. Overwrite needs only write permission.',
    tooLarge: (mebibytes: number): string =>
      `Nothing was written, because the request is too large. etcd’s default limit is 1.5 MiB (--max-request-bytes), and this page’s limit for a command is ${mebibytes} MiB.`,
  },
  conflict: {
    title: 'Conflict',
    below: 'Conflict: see below',
    changed: 'This key has changed since you started.',
    repeated:
      'This key had a different value or lease at the same revision when you started. The cluster may have been recreated or restored. Only Overwrite can write your value.',
    deleted: 'This key has been deleted since you started.',
    behind: 'This member’s store is older than the version that you started from.',
    exists: 'This key already exists.',
    unexplained: 'This key was created, changed or deleted before your write arrived.',
    stored: (revision: number): string => `Stored value (revision ${revision}):`,
    same: 'Its value matches yours.',
    empty: (revision: number): string => `The stored value (revision ${revision}) is empty.`,
    lease: (lease: string): string => `Stored lease: ${lease}`,
    firstChange: (line: number): string => `The first change is in line ${line}.`,
    endChanged: 'The change is at the end of the value.',
    overwrite: 'Overwrite',
  },
  lastLine: 'Last command run',
  pages: {
    label: 'Pages',
    first: 'First',
    previous: 'Previous',
    next: 'Next',
    number: (page: number): string => `Page ${page}`,
  },
  keys: {
    read: 'Read',
    serializable: 'local store (serializable)',
    inside: 'inside the member',
    linearizable: 'quorum (linearizable)',
    readAgain: 'Read again',
    linearizableExplained:
      'The member gets a read index from the leader, which confirms it with a quorum. It responds after applying that index. Without a quorum, the read waits.',
    search: 'Search',
    tree: 'Tree',
    list: 'List',
    treeExplained: 'etcd’s keyspace is flat. The tree groups keys by splitting them at each “/”.',
    names: 'Keys',
    count: (count: number, revision: number): string =>
      `${plural(count, 'key', 'keys')} at revision ${revision}`,
    found: (count: number): string => plural(count, 'match', 'matches'),
    empty: 'No keys yet. Put the first one.',
    none: 'No keys.',
    noMatch: 'No keys match.',
    prefix: 'Prefix',
    countFromHere: (count: number, revision: number): string =>
      `${plural(count, 'key', 'keys')} from this page on, at revision ${revision}`,
    recount: 'Recount',
    emptyPage: 'No keys on this page.',
    skip: (folder: string): string => `Skip ${folder}`,
    partialFolder: (name: string, count: number): string =>
      `${name}, ${plural(count, 'key', 'keys')} on this page`,
    readable: (ranges: readonly string[]): string =>
      `Your roles let you read: ${ranges.join('; ')}`,
    noneReadable: 'Your roles do not let you read any keys.',
    enterPrefix: 'Enter a prefix that you are allowed to read.',
    byPrefix:
      'There is more than one page of keys, so the search matches only the start of a key, after the prefix.',
    scan: (text: string): string => `Scan for keys that contain “${text}”`,
    scanned: (matches: number, scanned: number, total: number): string =>
      `Scanned ${scanned} of ${plural(total, 'key', 'keys')}: ${plural(matches, 'match', 'matches')}`,
    scanOutdated: (member: string, revision: number): string =>
      `The scan started on ${member} at revision ${revision}, so its results may be outdated.`,
    scanPause: 'Pause scan',
    scanMore: 'Resume scan',
    scanAgain: 'Scan again',
    folder: (name: string, count: number): string => `${name}, ${plural(count, 'key', 'keys')}`,
    newKey: 'New key',
    key: 'Key',
    value: 'Value',
    lease: 'Lease',
    noLease: 'none',
    newLease: 'new lease',
    ttl: 'TTL (s)',
    put: 'Put',
    discard: 'Discard',
    edit: 'Edit',
    notEditable: {
      binary: 'Binary data cannot be edited here.',
      carriageReturns:
        'This value cannot be edited here, because its carriage returns would be lost.',
      size: (kibibytes: number): string =>
        `Values larger than ${kibibytes} KiB cannot be edited here.`,
    },
    remove: 'Delete',
    history: 'History',
    watch: 'Watch',
    show: 'Show as',
    kubernetes: 'Kubernetes object',
    formats: { text: 'text', json: 'JSON', hex: 'hex' },
    bytes: (count: number): string => plural(count, 'byte', 'bytes'),
    cut: 'The value is truncated.',
    created: 'Created',
    modified: 'Modified',
    version: 'Version',
    leaseOf: 'Lease',
    gone: 'This key is no longer in this member’s store.',
    absent: 'This key is not in this member’s store.',
    unreadable: (error: string): string => `This key cannot be read: ${error}`,
    noMember: 'This key cannot be read, because no member is responding.',
    lastRead: 'The value below is the last one that was read. It may be outdated.',
    lagging: (revision: number): string =>
      `This member has not reached revision ${revision}, so its own copy may be outdated.`,
    quorumUnread: 'The keys have not been read with the current settings.',
    quorumWaits: 'Waiting for a quorum to confirm…',
    quorumFailed: 'The linearizable read failed:',
    quorumSaid: (revision: number): string =>
      `A quorum confirmed revision ${revision} for this read.`,
  },
  history: {
    title: (key: string): string => `History of ${key}`,
    none: 'This key has no history in this member’s store.',
    unlisted:
      'This page cannot list a deleted key’s history, but “etcdctl get --rev” can read its earlier values until they are compacted.',
    version: (version: number): string => `version ${version}`,
    deleted: 'deleted',
    tombstone: 'tombstone: the key was deleted',
    created: 'created',
    added: 'added',
    removed: 'removed',
    folded: 'Only the changed lines are shown.',
    same: 'The value did not change. Only its start is shown.',
    cut: 'The value is too large to show in full.',
    previousCut: 'The previous value is too large to show in full.',
    tooLarge: (kibibytes: number): string =>
      `Values larger than ${kibibytes} KiB cannot be restored here. Use “etcdctl get --rev” to read this one.`,
    back: 'Restore',
    backLabel: (revision: number): string => `Restore the value from revision ${revision}`,
    compacted: (revision: number): string =>
      `Compaction kept only the latest value of each key up to revision ${revision}.`,
    newest: 'now',
    revision: (revision: number): string => `revision ${revision}`,
  },
  revisions: {
    explained:
      'Every change creates a new revision of the whole store. Move the slider to view earlier revisions.',
    slider: 'Revision',
    older: 'Previous revision',
    newer: 'Next revision',
    go: 'Go to',
    range: (oldest: number, newest: number): string =>
      oldest === newest
        ? `This member has only revision ${newest}.`
        : `Choose a revision from ${oldest} to ${newest}.`,
    of: (revision: number, newest: number): string => `${revision} of ${newest}`,
    compactedPart: (revision: number): string => `compacted below ${revision}`,
    compactedExplained: 'This revision has been compacted on every member.',
    changes: (revision: number): string => `Changes in revision ${revision}`,
    noChanges: 'No changes. This is the first revision, or its changes were compacted.',
    someChanges: (shown: number): string =>
      `Only the last ${shown} changes of this revision are shown.`,
    costly:
      'To report the changes of an old revision, etcd also reads every later change. This can be slow on a large store.',
    readChanges: 'Load changes',
    whole: (revision: number): string => `Store at revision ${revision}`,
    empty: 'There were no keys.',
    put: 'put',
    deleted: 'deleted',
    compact: 'Compact up to here',
    now: 'Latest',
    marks: 'Bar chart of the number of keys changed in each revision',
  },
  watchers: {
    explained:
      'A watch receives every change to its keys, in order and without gaps, from the member that it is connected to.',
    none: 'No watchers. Enter a key to watch, and its events will appear in a terminal.',
    add: 'New watch',
    key: 'Key',
    prefix: 'Match as a prefix',
    from: 'From revision',
    fromNow: 'now',
    prevKv: 'Include previous value',
    start: 'Watch in a terminal',
    stop: 'Stop',
    stopLabel: (client: string, range: string): string => `Stop the watch on ${range} (${client})`,
    states: WATCHER_STATES,
    stateExplained: {
      synced: 'The watcher has received every change so far.',
      unsynced:
        'The watcher started at an older revision, and the member is sending it past events.',
      victim: 'The client is reading too slowly, so events are queued.',
    },
    position: (next: number, newest: number): string =>
      next > newest
        ? `next: revision ${next}`
        : `next: revision ${next}, ${plural(newest - next + 1, 'revision', 'revisions')} behind`,
    at: (member: string): string => `on ${member}`,
    since: (revision: number): string => `since revision ${revision}`,
    events: 'Events, newest first',
    noEvents: (revision: number): string => `No events received since revision ${revision}.`,
    unrecorded:
      'The events that this watcher received were not recorded. Any changes below come from the member’s store.',
    before: 'before',
    after: 'after',
    ended: 'Canceled by the member',
    endedWhy: (client: string, reason: string): string =>
      `${client}: ${reason === '' ? 'canceled by the client' : reason}`,
    countsExplained:
      'etcd reports how many watchers each member has, but not their clients or keys.',
    noCounts: 'The members’ metrics are not available on their client ports.',
    counts: {
      member: 'Member',
      watchers: 'Watchers',
      streams: 'Streams',
      slow: 'Behind',
      pending: 'Pending events',
    },
    range: {
      all: 'all keys',
      prefix: (key: string): string => `keys with prefix ${key}`,
      from: (key: string): string => `keys from ${key} onward`,
      between: (a: string, b: string): string => `${a} to ${b}`,
    },
  },
  leases: {
    explained:
      'When a lease expires, etcd deletes its attached keys. Clients renew a lease to keep it alive. Only the leader tracks expiry.',
    none: 'No leases. Grant one, then attach a key to it.',
    noneThere: 'No leases.',
    some: (shown: number, count: number): string => `${shown} of ${count} leases are shown.`,
    someKeys: (shown: number): string => `Only ${shown} of its keys are shown.`,
    keysUnknown: 'keys not available',
    cached: 'Long lists of leases and of their keys do not update automatically.',
    add: 'Grant a lease',
    ttl: 'TTL (s)',
    grant: 'Grant',
    id: 'Lease',
    left: (seconds: string): string => `${seconds} s left`,
    due: 'expired: the leader is about to revoke it',
    ofTtl: (seconds: number): string => `of ${seconds} s`,
    notCounting: (member: string, leader: string): string =>
      leader === ''
        ? `${member} stores the leases, but only a leader tracks their expiry, and there is no leader.`
        : `${member} stores the leases, but the leader, ${leader}, tracks their expiry.`,
    counting: (member: string): string =>
      `${member} is the leader, so it tracks lease expiry. After a leader change, every lease resets to its full TTL or its last checkpoint, plus one election timeout.`,
    granted: (seconds: number): string => `TTL ${seconds} s, tracked by the leader`,
    keys: (count: number): string => (count === 0 ? 'no keys' : plural(count, 'key', 'keys')),
    once: 'Renew once',
    alive: 'Keep alive',
    aliveThrough: 'Send keep-alives to',
    ask: 'Check TTL',
    askExplained: 'get the remaining TTL from the leader',
    revoke: 'Revoke',
    label: (what: string, id: string): string => `${what} lease ${id}`,
    putKey: 'Attach a key',
  },
  txn: {
    explained:
      'A transaction is atomic. If all comparisons are true, the “then” operations run. Otherwise, the “else” operations run.',
    ifTitle: 'If',
    thenTitle: 'then',
    elseTitle: 'else',
    addCompare: 'Compare',
    addOp: 'Operation',
    remove: 'Remove',
    removeCompare: (n: number): string => `Remove comparison ${n}`,
    removeOp: (branch: string, n: number): string => `Remove operation ${n} of “${branch}”`,
    target: 'Target',
    targets: {
      value: 'value',
      version: 'version',
      create: 'create revision',
      mod: 'mod revision',
      lease: 'lease',
    },
    relation: 'Operator',
    key: 'Key',
    operand: 'Value',
    op: 'Operation',
    ops: { put: 'put', get: 'get', del: 'delete', txn: 'transaction' },
    nested: (branch: string, n: number): string => `Transaction ${n} of “${branch}”`,
    gateway: 'Equivalent JSON gateway request',
    gatewayExplained: 'etcdctl has no syntax for nested transactions or prefix comparisons.',
    prefix: 'prefix',
    noCompare: 'Without a comparison the “then” list always runs.',
    noOps: 'No operations.',
    input: 'Equivalent etcdctl command',
    run: 'Run',
    succeeded: 'All comparisons were true: “then” ran.',
    failed: 'A comparison was false: “else” ran.',
    taken: 'taken',
    notTaken: 'not taken',
    waiting: 'Waiting for a response…',
    refused: 'etcd rejected the request:',
    response: (n: number): string => `Response ${n}`,
    nothing: 'no output',
    presets: 'Template',
    presetNames: {
      create: 'create if absent',
      cas: 'compare and swap',
      guard: 'delete if unchanged',
    },
  },
  members: {
    explained: (voters: number, quorum: number): string =>
      `${plural(voters, 'voter', 'voters')}: quorum is ${quorum}.`,
    asked: (member: string): string => `Reported by ${member}.`,
    name: 'Member',
    unstarted: 'added, not started',
    leader: 'leader',
    learner: 'learner',
    voter: 'voter',
    outside: 'not in the cluster',
    down: 'down',
    silent: 'no response',
    newName: 'Name',
    newPeer: 'Peer URL',
    asLearner: 'Add as a learner',
    asVoter: 'Add as a voter',
    term: 'Term',
    index: 'Index',
    db: 'DB size',
    id: 'ID',
    version: 'Version',
    peer: 'Peer URLs',
    client: 'Client URLs',
    steps: 'Grow the cluster',
    add: (name: string): string => `Add ${name} as a learner`,
    addVoter: (name: string): string => `Add ${name} as a voter`,
    addExplained:
      'A learner replicates the log but does not vote, so the quorum size is unchanged while it catches up.',
    addVoterExplained: (quorum: number): string =>
      `A voter counts toward quorum immediately, even before it starts. Quorum will be ${quorum}.`,
    start: (name: string): string => `Start ${name}`,
    unhealthyExplained: (isSimulated: boolean): string =>
      `etcd accepts this change only after its members have been connected for five ${isSimulated ? 'simulated seconds, which can take longer in real time' : 'seconds'}. Restart any members that are down, let the cluster run, and try again.`,
    startExplained:
      'It starts with an empty disk and receives the log or a snapshot from the cluster.',
    catching: (match: number, last: number): string => `It has ${match} of ${last} entries.`,
    caughtUp: 'It has caught up.',
    promote: (name: string): string => `Promote ${name}`,
    promoteExplained: 'etcd rejects the promotion until the learner has caught up.',
    remove: 'Remove',
    removeLabel: (name: string): string => `Remove ${name} from the cluster`,
    removeSure: (name: string): string => `Remove ${name}?`,
    removeExplained: (quorum: number): string => `After removal, quorum will be ${quorum}.`,
    lead: 'Make leader',
    leadLabel: (name: string): string => `Make leader: ${name}`,
    replace: 'Replace',
    replaceLabel: (name: string): string => `Replace ${name}`,
    replaceExplained:
      'A failed member still counts toward the quorum size. Always remove it before adding its replacement.',
    progress: 'Learner progress',
    done: 'Nothing to do: every member is a voter.',
  },
  storage: {
    explained:
      'The database keeps every revision until it is compacted; its file shrinks only when it is defragmented.',
    noAlarm: 'No alarms.',
    alarm: (member: string, alarm: string): string => `${alarm} on ${member}`,
    orphanedAlarm: (id: string, alarm: string): string =>
      id === ''
        ? `${alarm} on an unidentified member`
        : `${alarm} on ${id}, which is not in the member list`,
    noSpace:
      'The cluster is rejecting writes. Compact, defragment each member while it is a follower, then disarm the alarm.',
    corrupt: 'The members’ data is inconsistent, so the cluster is rejecting writes.',
    inUse: 'in use',
    free: 'free in the file',
    of: (used: string, size: string, quota: string): string =>
      `${used} in use, file ${size}, quota ${quota}`,
    noQuota: 'none',
    untoldQuota: 'not reported',
    compact: 'Compact',
    compactTo: 'up to revision',
    physical: 'Wait for physical compaction',
    defrag: (member: string): string => `Defragment ${member}`,
    defragShort: 'Defragment',
    defragging: (seconds: string): string => `defragmenting: blocked for another ${seconds} s`,
    disarm: 'Disarm',
    snapshot: 'Save a snapshot',
    next: 'Next step',
  },
  load: {
    explained:
      'Clients send requests at a fixed rate, whether or not earlier ones have completed. Times are in the cluster’s virtual time.',
    clients: 'Clients',
    rate: 'Requests per second',
    mix: 'Mix',
    keys: 'Keys',
    size: 'Value size (bytes)',
    through: 'Send to',
    everybody: 'round robin',
    settings: 'Settings',
    start: 'Start',
    restart: 'Restart',
    stop: 'Stop',
    none: 'No load yet. Start it, then kill the leader to see the effect on clients.',
    running: 'running',
    stopped: 'stopped',
    throughput: 'Responses per second',
    latency: 'Latency',
    inFlight: 'In flight',
    ok: 'ok',
    failed: 'failed',
    unknown: 'unknown',
    unknownExplained: 'a write whose response was lost: it may have taken effect',
    errors: 'Errors',
    causes: {
      rejected: (count: number): string => `${plural(count, 'request', 'requests')} got an error`,
      timeout: (count: number): string =>
        `${plural(count, 'request', 'requests')} timed out without a response`,
      refused: (count: number): string =>
        `${plural(count, 'request', 'requests')} could not connect to a member`,
      broken: (count: number): string =>
        `${plural(count, 'request', 'requests')} lost the connection before a response`,
    },
    skipped: (count: number): string =>
      `${plural(count, 'request was', 'requests were')} not sent: too many were already in flight.`,
    perSecond: (n: string): string => `${n}/s`,
    ms: (n: string): string => `${n} ms`,
    kind: 'Type',
    total: 'All',
    charts: 'Last minute of the load',
    chartLabel: (what: string, now: string, max: string): string =>
      `${what}: now ${now}, peak ${max}`,
    presets: { gentle: 'light', mixed: 'mixed', heavy: 'heavy' },
    preset: 'Preset',
  },
  users: {
    explained:
      'Authentication requires a user named “root”. Without authentication, every client has full access.',
    logged:
      'etcd sends user and role queries through Raft. Loading them adds log entries but changes no data.',
    askNow: 'Load users and roles',
    askAgain: 'Refresh',
    on: 'Authentication is enabled.',
    off: 'Authentication is disabled.',
    enable: 'Enable',
    disable: 'Disable',
    users: 'Users',
    roles: 'Roles',
    noUsers: 'No users.',
    noRoles: 'No roles.',
    name: 'Name',
    password: 'Password',
    addUser: 'Add user',
    addRole: 'Add role',
    giveRole: 'Assign role',
    user: 'User',
    role: 'Role',
    grant: 'Grant',
    kind: 'Permission',
    kinds: { read: 'read', write: 'write', readwrite: 'read and write' },
    may: (kind: string, range: string): string => `can ${kind} ${range}`,
    mayEverything: 'can read and write every key, and manage the cluster and its users',
    mayNothing: 'no permissions yet',
    key: 'Key',
    prefix: 'match as a prefix',
    removeUser: (name: string): string => `Delete user ${name}`,
    removeRole: (name: string): string => `Delete role ${name}`,
    rolesOf: (roles: readonly string[]): string =>
      roles.length === 0 ? 'no role' : roles.join(', '),
    nobody: 'anonymous',
  },
  v2: {
    explained:
      'The legacy v2 API stores keys in a directory tree with a single index. v2 and v3 keys are separate.',
    off: 'This cluster runs without --enable-v2.',
    newRun: 'New cluster with the v2 API',
    none: 'No v2 keys yet.',
    truncated: (count: number): string =>
      `Only the first ${count} keys are shown. Use curl to read the others.`,
    key: 'Path',
    value: 'Value',
    put: 'Set',
    ttl: (seconds: number): string => `${seconds} s left`,
    modified: 'Modified at',
    remove: 'Delete',
    removeLabel: (key: string): string => `Delete ${key}`,
    index: (index: number): string => `index ${index}`,
  },
});

/** Data view messages that every language must provide. */
export type DataMessages = typeof englishData;
