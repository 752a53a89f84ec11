/** Text of the Client panel. */

import type { RequestStep } from '#protocol/panel-request.ts';
import type { Obstacle } from '#protocol/request-record.ts';
import { englishList } from '#i18n/en/cluster/list.ts';
import { englishObstacleSentence } from '#i18n/en/cluster/requests.ts';

function step(current: RequestStep, member: string): string {
  switch (current.type) {
    case 'sent':
      return `Sent to ${member}.`;
    case 'unreachable':
      return `Cannot connect to ${member}. Retrying until the timeout.`;
    case 'received':
      return `Waiting for ${member} to process it.`;
    case 'no-leader':
      return `${member} is waiting for a leader.`;
    case 'forwarded':
      return `Forwarded to the leader, ${current.leader}.`;
    case 'forward-lost':
      return `Forwarded to ${current.leader}, but lost on the way.`;
    case 'replicating':
      if (current.isOverwritten === true)
        return 'Overwritten by a new leader. The client is still waiting.';
      return current.written < current.quorum
        ? `Waiting for a quorum: ${current.written} of ${current.quorum} copies written.`
        : 'Not committed yet. The leader is waiting for acknowledgments.';
    case 'committed':
      return `Committed. Waiting for ${member} to apply it.`;
    case 'confirming':
      return 'Confirming leadership with a quorum (ReadIndex).';
    case 'confirmed':
      return `Leadership confirmed. Waiting for ${member} to catch up.`;
    case 'responding':
      return `${member} is sending the response.`;
  }
}

export const englishClient = {
  form: 'Request',
  method: 'Method',
  methods: { put: 'Put', get: 'Get', watch: 'Watch', del: 'Delete' },
  key: 'Key',
  value: 'Value',
  member: 'Member',
  toLeader: 'to the leader',
  toAny: 'to the cluster',
  to: (member: string) => `to ${member}`,
  sentTo: (member: string) => `Sent earlier, to ${member}:`,
  prefix: 'Prefix',
  prefixHelp: 'Match every key that starts with this text',
  consistency: 'Consistency',
  runAs: {
    label: 'Run commands as',
    placeholder: 'name:password',
    incomplete: 'Enter a name, a colon and a password. Until then, commands have no user.',
    user: (name: string) => `as ${name}`,
    nobody: 'without a user',
  },
  reads: { linearizable: 'Linearizable', serializable: 'Serializable' },
  readHelp: {
    linearizable: 'A linearizable read is never stale, but needs a quorum.',
    serializable: 'A serializable read needs no quorum, but can be stale.',
    serializableAsUser: 'A serializable read can be stale. Logging in first needs a quorum.',
  },
  send: 'Send',
  warnings: {
    down: (member: string) => `${member} is down. Restart it or choose another member.`,
    removed: (member: string) => `${member} was removed from the cluster. Choose another member.`,
    frozen: (member: string) => `${member} is frozen. Thaw it or choose another member.`,
    'cut-off': (member: string) =>
      `${member} is cut off from the majority. Repair the network or choose another member.`,
    'no-majority': (member: string) =>
      `${member} cannot reach a majority, nor can any other member. Repair the network.`,
  },
  noQuorum: {
    restart: (members: readonly string[]) =>
      `No quorum. Restart ${englishList(members)} or click Repair everything.`,
    repair: 'No quorum. Click Repair everything to restore it.',
    lost: 'No quorum, and restarting members cannot restore it.',
  },
  tooMany: 'Too many requests are in progress. Stop one to send another.',

  responses: 'Responses',
  earlier: (count: number) => `${count} earlier`,
  showMore: 'Show more',
  showLess: 'Show less',
  droppedResponses: 'Older responses are not kept. Rewind to see them.',
  droppedEvents: 'Older events are not kept. Rewind to see them.',
  awaitsLeader: 'Waiting for a leader to be elected.',
  sending: 'Sending…',
  step,
  paused: 'Time is paused. Run the simulation to continue.',
  stop: 'Stop',
  stopped: 'Stopped.',
  ok: 'OK',
  noKey: 'No such key',
  emptyValue: '(empty)',
  keys: (count: number) => `${count} ${count === 1 ? 'key' : 'keys'}`,
  partialKeys: 'The Data tab has the whole list.',
  deleted: (count: number) => `Deleted ${count} ${count === 1 ? 'key' : 'keys'}`,
  revision: (revision: number) => `revision ${revision}`,
  from: (member: string) => `from ${member}`,
  stale: (latest: number) => `This result is stale: the cluster was already at revision ${latest}.`,
  maybeStale: (latest: number) =>
    `This result may be stale: the cluster was already at revision ${latest}.`,
  failures: { 'timed-out': 'timed out', refused: 'refused', disconnected: 'disconnected' },
  withReason: (obstacle: Obstacle, hasEnded: boolean, next: string) =>
    `${englishObstacleSentence(obstacle, hasEnded)} ${next}`,
  advice: {
    committed: 'The write was committed after all, but the client never found out.',
    lost: 'The write was lost and will never be applied, but the client never found out.',
    'no-effect': 'The write was committed but changed nothing, and the client never found out.',
    unlogged:
      'The write never entered a log and will never be applied, but the client cannot know that.',
    unreachable: 'Restart it or choose another member.',
    removed: 'Choose another member.',
    'write-unknown':
      'The write was not confirmed, but it may still be applied later, even if a Get does not show it yet.',
    'read-timeout':
      'No quorum confirmed the read in time. Repair the cluster, or try a serializable read.',
    'no-response': 'Repair the cluster or choose another member.',
    'no-leader': 'Try again once the member has a leader, or choose another member.',
    'no-space': 'The database is over its quota. Free up space under Storage in the Data tab.',
    auth: 'Authentication is enabled. Under “Run commands as”, enter the name and password of a user with permission.',
    learner: 'A learner only serves serializable reads. Choose another member.',
    'too-large': 'The request exceeds the size limit. Use a shorter value.',
  },

  watches: 'Watches',
  watching: 'Watching',
  watchEnded: 'Watch ended',
  watchEvents: 'Events',
  noEvents: 'No events yet. Put a new value to see one.',
  watchWaits: {
    frozen: 'The watch is waiting for it to thaw.',
    unreachable: 'The watch is waiting for a repair.',
    'not-serving': 'The watch is waiting for it.',
    isolated: 'The watch gets no new events from this member.',
    retrying: 'The watch keeps trying to reconnect.',
  },
  watchResumed: 'The watch had to wait, and is connected now.',
  outcomes: { unlogged: 'never logged', lost: 'lost', committed: 'committed' },
  watchAgain: 'Watch again',
  dismiss: 'Dismiss',

  copies: {
    title: 'Each member’s copy of the keys',
    empty: 'No keys yet. Send a put to see each member’s copy here.',
    pending: 'Each member’s copy appears here once the put is applied.',
    loading: 'The keys appear here once a member has loaded its data.',
    allDown: 'Every member is down. Restart one to see its keys.',
    down: 'down',
    missing: 'missing',
    stale: 'stale',
    unknown: 'unknown',
    absent: 'no key',
    caption: 'Each member keeps its own copy of the keys.',
    unchecked: 'This table looks inside the members and ignores permissions.',
    putHint: 'Put a new value to see a copy become stale.',
    legend: 'Stale or missing: the latest write is not applied there.',
    readHint: 'Click a red cell to read that member’s outdated copy.',
    read: (member: string) => `Send a serializable Get to ${member}`,
    more: 'All keys',
  },
};
