/**
 * English messages for incident reports: why leaders changed, and the advice in etcd's
 * documentation.
 */

import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import {
  heardBy,
  type ElectionCause,
  type ElectionAttempt,
  type IncidentEvent,
  type RoleSpan,
} from '#analysis/incident/incident.ts';
import type { NoScenarioReason, ScenarioNotes } from '#analysis/incident/scenario.ts';
import { formatLogClock } from '#analysis/logs/time.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

const outcomes: Readonly<Record<ElectionAttempt['outcome'], string>> = {
  won: 'and was elected',
  behind: 'and was rejected: its log lacks entries that the others have',
  leader: 'and was ignored: a peer logged that its lease had not expired',
  taken: 'and was rejected: the others had voted for another member',
  alone: 'and received no responses',
  unknown: 'and did not reach a quorum',
};

const seconds = (millis: number): number => Math.floor(millis / 1000);

function cause(why: ElectionCause): string {
  switch (why.type) {
    case 'first':
      return 'The cluster had just started and had no leader yet.';
    case 'anew':
      return 'Members started from a restored snapshot or with no data → they formed a new cluster → terms restarted from the beginning.';
    case 'forced':
      return `${why.by} was started with \`--force-new-cluster\` → it dropped all other members → it elected itself.`;
    case 'killed':
      return `${why.leader ?? 'The leader'}’s process ended without logging a shutdown → its heartbeats stopped → an election timeout passed → a new election.`;
    case 'stopped':
      return why.isHandedOver
        ? `${why.leader} was shut down → it transferred leadership before exiting, which avoided an election timeout.`
        : `${why.leader ?? 'The leader'} stopped → its heartbeats stopped → a new election.`;
    case 'crashed':
      return `${why.leader} exited with an error → its heartbeats stopped → a new election.`;
    case 'removed':
      return `${why.leader} was removed from the cluster while it was the leader → the remaining members elected a new leader after an election timeout.`;
    case 'cut':
      return `A network partition separated ${why.leader} from the majority → its heartbeats did not arrive → a new election.`;
    case 'frozen':
      return `${why.leader}’s process stalled → it sent no heartbeats → a new election.`;
    case 'went-silent':
      return `The leader ${why.leader} went silent: it is frozen or cut off → its heartbeats did not arrive → a new election.`;
    case 'slow-disk':
      return `${why.leader}’s disk was slow → its Raft loop blocked on the disk and sent heartbeats late → a new election.`;
    case 'no-majority':
      return `${why.leader} lost contact with a quorum → it stepped down → there was no leader until quorum was restored.`;
    case 'silent-followers':
      return `The followers ${why.followers.join(', ')} were silent${why.silence === undefined ? ': they were frozen or cut off' : `, and held no election for ${seconds(why.silence)} s`} → ${why.leader} lost its quorum and stepped down.`;
    case 'handed-over':
      return `${why.leader} transferred leadership, as it does for \`etcdctl move-leader\`.`;
    case 'disturbed':
      return `${why.by} was isolated and kept starting elections with higher terms → when it rejoined, ${why.leader} saw a higher term and stepped down → a new election.`;
    case 'silent':
      return why.leader === undefined
        ? 'The logs do not show which member led before, or why it was replaced.'
        : `${why.leader}’s heartbeats did not arrive in time; the logs do not say why.`;
  }
}

const advice: Readonly<Record<ElectionCause['type'], string | undefined>> = {
  first: undefined,
  anew: 'Writes after the snapshot are lost, and the revision may have decreased. Restart the clients that watch or cache keys.',
  forced:
    'Writes that had not reached this member are lost. Remove the flag before the next start, and add the others one at a time, with empty data directories.',
  killed:
    'Find out why the process ended: the journal or the container’s last state shows whether it ran out of memory, failed a probe or crashed. With an odd number of members, one on each machine, the loss of one costs a second or two of writes.',
  stopped:
    'Nothing is wrong. For maintenance, stop one member at a time and wait until it is healthy again; stop the leader last.',
  crashed:
    'Its last log lines show the error. If the disk is full, free space and start it again. If its data is corrupt, remove the member and add it again.',
  removed:
    'Transfer leadership to another member before you remove the leader: `etcdctl move-leader`.',
  cut: 'Measure the round-trip time and packet loss between the members. The heartbeat interval should be about the round-trip time, and the election timeout at least ten times as long.',
  frozen:
    'Look for a paused virtual machine, a frozen container, swapping or CPU starvation. Reserve CPU time for etcd.',
  'went-silent':
    'Check whether its process and its machine still run. If they do, test the network between it and the other members.',
  'silent-followers':
    'Find out what the followers share, such as a host, a hypervisor or storage, and whether it was paused. If their logs show elections in that period, check the network instead.',
  'slow-disk':
    'Give etcd a dedicated disk, ideally an SSD, and a higher I/O priority. 99% of write-ahead log syncs should take less than 10 ms (`etcd_disk_wal_fsync_duration_seconds`). A longer election timeout hides the delay but does not fix it.',
  'no-majority':
    'Take down one member at a time, and put members on machines that do not fail together. Three members can tolerate losing one; five can tolerate losing two.',
  'handed-over': undefined,
  disturbed: 'Pre-votes prevent this: `--pre-vote`, on by default since 3.5.',
  silent:
    'Compare the disk and network metrics for that minute: `etcd_disk_wal_fsync_duration_seconds` and `etcd_network_peer_round_trip_time_seconds`.',
};

/** Describes an event in one sentence. */
function event(one: IncidentEvent): string {
  const { what, member, term, alarm, state, isLearner, isCrash, isForced } = one;
  const peers = heardBy(one).join(', ');
  switch (what) {
    case 'leader':
      return `${member} is leader in term ${term}.`;
    case 'start':
      return `${member}’s process starts${isForced === true ? ' with --force-new-cluster, as the only member' : ''}.`;
    case 'kill':
      return `${member}’s process ends without logging a shutdown.${one.isTimeGuessed === true ? ` The time is a guess: it was between ${formatLogClock(one.from)} and ${formatLogClock(one.to)}.` : ''}`;
    case 'stop':
      return isCrash === true ? `${member} exits with an error.` : `${member} shuts down cleanly.`;
    case 'cut':
      return peers === ''
        ? `${member} can no longer reach the majority.`
        : `${member} loses contact with the leader, but its vote requests still reach ${peers}.`;
    case 'heal':
      return `${member} is reachable again.`;
    case 'freeze':
      return one.silence === undefined
        ? `${member}’s process stalls.`
        : `${member}’s process stalls: it is silent, and holds no election for ${seconds(one.silence)} s.`;
    case 'silent':
      return `${member} goes silent: it is frozen or cut off.`;
    case 'thaw':
      return `${member}’s process resumes.`;
    case 'member-add':
      return `${member} is added to the cluster${isLearner === true ? ', as a learner' : ''}.`;
    case 'member-remove':
      return `${member} is removed from the cluster.`;
    case 'member-promote':
      return `${member} is promoted from learner to voter.`;
    case 'alarm':
      return state === 'disarmed'
        ? `The ${alarm} alarm on ${member} is disarmed.`
        : `${member} raises the ${alarm} alarm.`;
    case 'disk-slow':
      return `${member}’s disk is slow.`;
  }
}

function noScenario(reason: NoScenarioReason): string {
  switch (reason.type) {
    case 'no-leader':
      return 'These logs do not show any leader.';
    case 'too-many-members':
      return `The simulation supports at most ${reason.max} members.`;
    case 'otherwise':
      return `The simulated cluster did not elect the same leaders with any of ${reason.seeds} seeds; the last one: ${reason.failure}`;
  }
}

const notes: ScenarioNotes = {
  head: 'From logs: the same faults, and the same leaders in the same terms.',
  steered:
    'Timers alone did not elect these leaders, so the election timeout is long here and a command starts each election.',
  renamed: (number, name) => `${number} is ${name}`,
  terms: (offset) => `Terms start at 2 here: add ${offset} to get the terms in the logs.`,
  alarm: (member, alarm, state) => `${member} had the alarm ${alarm} ${state ?? ''}`.trimEnd(),
};

const spans: Readonly<Record<RoleSpan['role'], string>> = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-candidate',
  down: 'Down',
  cut: 'Partitioned',
  frozen: 'Frozen',
  silent: 'Silent',
};

/** Messages for the incident dialog. */
const page = {
  title: 'Timeline',
  span: (day: string, members: number): string =>
    `${day}, times in UTC if the logs have a zone · ${members === 1 ? '1 member' : `${members} members`}`,
  parts: (events: number): string => `${events} events, split into parts. This part starts at`,
  play: 'Reproduce it in the playground',
  playing: 'Searching for a run that elects the same leaders…',
  notPlayed: (why: string): string => `This incident cannot be reproduced: ${why}`,
  drawing: 'Chart of leader changes and member events',
  events: 'Sequence of events',
  why: 'Causes of leader changes',
  doubts: 'Uncertainties',
  noDoubts: 'All logs are consistent.',
  suggested: 'probably',
  onlySuggested: (event: string): string => `Likely but unconfirmed: ${event}`,
  suggestedMeans:
    'Dashed lines and “probably” mark events that the logs suggest but do not confirm.',
  markers: {
    start: 'started',
    kill: 'crashed or killed',
    stop: 'shut down',
    cut: 'network partition',
    heal: 'reachable again',
    silent: 'frozen or cut off',
    freeze: 'frozen',
    thaw: 'resumed',
    'member-add': 'member added',
    'member-remove': 'member removed',
    'member-promote': 'learner promoted',
    alarm: 'alarm',
    'disk-slow': 'slow disk',
  } satisfies Record<Exclude<IncidentEvent['what'], 'leader'>, string>,
  scrolls: 'Scroll the chart horizontally to see more.',
  rangeMeans: 'A thin bar on a marker shows the time range in which the event occurred.',
  noLog: 'no log',
  lines: (count: number): string => (count === 1 ? '1 log line' : `${count} log lines`),
  noLines: 'No log line records this event. It is inferred from other lines.',
  earlier: 'before the logs start',
  spans,
  term: (term: number): string => `term ${term}`,
  leads: (term: number, leader: string): string => `term ${term}: ${leader}`,
  withTerm: (role: string, term: number): string => `${role}, term ${term}`,
  slowDisk: 'slow disk',
};

export const englishIncident = defineNamespace('incident', {
  event,
  noScenario,
  onePart: (part: number, parts: number): string =>
    `This is part ${part} of ${parts}; use --part to select another.`,
  notes,
  page,
  cause,
  advice: (type: ElectionCause['type']): string | undefined => advice[type],
  succession: (leader: string, term: number): string => `${leader} is leader in term ${term}.`,
  outage: ENGLISH_LABELS.outage,
  likely: 'Likely: ',
  advised: 'Advice: ',
  election: ({ member, tries, term, outcome }: ElectionAttempt, duration: string): string =>
    `${member} ${tries === 1 ? 'requested votes' : `requested votes ${tries} times in ${duration} s`} (up to term ${term}), ${outcomes[outcome]}.`,
  clock: (member: string, shift: string, doubt: string | undefined): string =>
    `${member}’s clock was ${shift.replace('-', '')} ms ${shift.startsWith('-') ? 'ahead of' : 'behind'} the others and is corrected${doubt === undefined ? '' : `, to within ${doubt} ms`}.`,
  clockUnknown: (member: string): string =>
    `The logs do not show whether ${member}’s clock agrees with the others.`,
  oneSided: (event: string, member: string): string => `Only in ${member}’s log: ${event}`,
  noEntries: (file: string): string =>
    `${file} has no log entries, so only the other logs were used.`,
  skipped: (count: number, lines: number, file: string): string =>
    `${file}: ${count} of ${lines} lines are not from etcd and were skipped.`,
});
