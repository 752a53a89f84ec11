/** English messages for a cluster that is driven by moves, as in puzzles and practice. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishManual = defineNamespace('manual', {
  cluster: 'Cluster',
  clients: 'Clients',
  waiting: 'Waiting messages',
  sentences: (all: readonly string[]): string => all.join(' '),
  list: (all: readonly string[]): string => all.join(', '),
  /** Each message has a name, and a short one for a crowded picture. */
  names: {
    vote: ['RequestVote', 'Vote?'],
    granted: ['Vote granted', 'Yes'],
    refused: ['Vote refused', 'No'],
    append: ['AppendEntries', 'Append'],
    accepted: ['Append OK', 'OK'],
    rejected: ['Append rejected', 'Reject'],
    heartbeat: ['Heartbeat', 'Beat'],
    'heartbeat-reply': ['Heartbeat reply', 'Reply'],
  },
  append: (entries: string): string => `Append ${entries}`,
  from: (member: string): string => `from ${member}`,
  to: (member: string): string => `to ${member}`,
  route: (from: string, to: string): string => `${from} to ${to}`,
  message: (name: string, from: string, to: string): string => `${name} from ${from} to ${to}`,
  link: (one: string, other: string): string => `Link between ${one} and ${other}`,
  keys: { member: 'member', message: 'next message' },
  outcomes: { pending: 'waiting…', ok: 'OK', error: 'error', empty: 'not found' },
  stale: (value: string): string => `${value} (stale)`,
  votedTwice: (first: string, second: string): string => `voted for ${first}, ${second}`,
  votedOften: (count: number): string => `voted ${count} times`,
  facts: {
    last: (member: string, index: number, term: number): string =>
      index === 0
        ? `${member}’s log is empty.`
        : `${member}’s last entry: index ${index}, term ${term}.`,
    previous: (index: number, term: number): string =>
      index === 0 ? 'No previous entry.' : `Previous entry: index ${index}, term ${term}.`,
    entry: (label: string, index: number, term: number): string =>
      `${label} (index ${index}, term ${term})`,
    removal: (member: string): string => `the removal of ${member}`,
    carries: (entries: string): string => `Carries ${entries || 'no entries'}.`,
    commit: (index: number): string => `Commit index: ${index}.`,
    vote: (member: string, term: number, vote: string | undefined): string =>
      vote === undefined
        ? `${member} has no vote recorded in term ${term}.`
        : `${member} voted for ${vote === member ? 'itself' : vote} in term ${term}.`,
    term: (member: string, term: number): string => `${member} is in term ${term}.`,
    matches: (member: string, index: number): string =>
      `${member} acknowledges the log up to index ${index}.`,
    mismatch: (member: string, index: number): string =>
      `${member} found no matching entry at index ${index}.`,
    down: (member: string): string => `${member} is down, and cannot receive it.`,
    cut: 'The link is cut.',
    noMoves: 'This puzzle allows no move here right now.',
  },
  actions: {
    deliver: 'Deliver',
    drop: 'Drop',
    duplicate: 'Duplicate',
    'deliver-all': 'Deliver all',
    timeout: 'Fire election timer',
    heartbeat: 'Send heartbeats',
    write: 'Send a write',
    read: 'Send a read',
    crash: 'Crash',
    restart: 'Restart',
    isolate: 'Cut all links',
    reconnect: 'Heal all links',
    cut: 'Cut link',
    heal: 'Heal link',
    remove: 'Remove',
  },
  peerActions: { cut: 'Cut link to', heal: 'Heal link to', remove: 'Propose removing' },
  close: 'Close',
  moves: {
    deliver: (name: string, from: string, to: string): string =>
      `${to} receives “${name}” from ${from}.`,
    drop: (name: string, from: string, to: string): string =>
      `“${name}” from ${from} to ${to} is lost.`,
    duplicate: (name: string, from: string, to: string): string =>
      `“${name}” from ${from} to ${to} is duplicated.`,
    all: (arrived: number): string =>
      arrived === 1
        ? 'Deliver all: 1 message arrives.'
        : `Deliver all: ${arrived} messages arrive, oldest first.`,
    timeout: (member: string): string => `${member}’s election timer fires.`,
    heartbeat: (member: string): string => `${member} sends heartbeats.`,
    alone: (member: string): string => `${member} has no followers to send heartbeats to.`,
    crash: (member: string): string => `${member} crashes.`,
    restart: (member: string): string => `${member} restarts.`,
    isolate: (member: string): string => `All of ${member}’s links are cut.`,
    reconnect: (member: string): string => `All of ${member}’s links are healed.`,
    request: (client: string, request: string, member: string): string =>
      `${client} sends “${request}” to ${member}.`,
    cut: (member: string, peer: string): string => `The link between ${member} and ${peer} is cut.`,
    heal: (member: string, peer: string): string =>
      `The link between ${member} and ${peer} is healed.`,
    remove: (member: string, peer: string): string => `${member} is asked to remove ${peer}.`,
  },
  effects: {
    panics: (member: string): string => `${member} finds its state impossible, and stops.`,
    leads: (member: string, term: number): string => `${member} becomes leader of term ${term}.`,
    campaigns: (member: string, term: number): string =>
      `${member} is a candidate in term ${term}.`,
    follows: (member: string): string => `${member} steps down.`,
    givesUp: (member: string): string => `${member} gives up its campaign.`,
    keepsLeading: (member: string, term: number): string =>
      `${member} keeps leading in term ${term}, unelected.`,
    logBehind: (voters: string): string => `No vote from ${voters}: the candidate’s log is behind.`,
    alreadyVoted: (voters: string): string => `No vote from ${voters}: already voted in this term.`,
    votesAgain: (voters: string, term: number): string =>
      `${voters} voted more than once in term ${term}.`,
    ignores: (member: string): string => `${member} ignores a message from an earlier term.`,
    inFlight: 'The messages that it has sent can still arrive.',
    answer: (client: string, result: string): string => `${client} gets “${result}”.`,
    loses: (member: string, index: number): string => `${member} discards its entry ${index}.`,
    commits: (member: string, index: number): string => `${member}’s commit index is now ${index}.`,
    stores: (member: string, index: number): string =>
      `${member}’s log now ends at entry ${index}.`,
    votes: (member: string, candidate: string): string => `${member} votes for ${candidate}.`,
    refuses: (member: string): string => `${member} refuses.`,
    forgets: (member: string): string => `${member} has forgotten its vote.`,
    term: (member: string, term: number): string => `${member} moves to term ${term}.`,
    lost: (count: number): string =>
      count === 1 ? 'One message is lost.' : `In all, ${count} messages are lost.`,
  },
  replay: {
    start: 'The starting position.',
    position: (at: number, count: number): string => `Move ${at} of ${count}`,
    back: 'Previous move',
    forward: 'Next move',
    play: 'Play',
    pause: 'Pause',
    again: 'Replay',
  },
});
