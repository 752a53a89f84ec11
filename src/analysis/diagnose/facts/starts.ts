/** Tells whether each start of a member kept its data, joined a cluster or created one. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import {
  MEMBER_ADDED,
  MEMBER_START,
  SERVER_SETTINGS,
  parseInitialCluster,
  PUBLISHED,
} from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { HIGHER_TERM, RAFT_LOADED } from '#analysis/logs/messages/raft.ts';

/** embed/serve.go and etcdserver/server.go. A member logs these once it has joined a quorum. */
export const SERVING: MessageKind = [{ pattern: /^ready to serve client requests/ }, PUBLISHED];

/** etcdserver/server.go */
export const STARTED_ALONE: LogMessage = {
  pattern: /^(?:started|[0-9a-f]+) as single-node; fast-forwarding/,
};

export type Moment = Pick<Occurrence, 'file' | 'line' | 'time'>;

/** Compares by time if possible, because `journalctl -r` lists the newest line first. */
export function isAfter(one: Moment, other: Moment): boolean {
  if (one.time !== undefined && other.time !== undefined && one.time !== other.time) {
    // A panic has only the journal's time, in whole seconds.
    const [earlier, later] = [Math.min(one.time, other.time), Math.max(one.time, other.time)];
    const isSameSecond = earlier % 1000 === 0 && later - earlier < 1000;
    if (!isSameSecond || one.file !== other.file) return one.time > other.time;
  }
  return one.file === other.file && one.line > other.line;
}

export const latest = <T extends Moment>(lines: readonly T[]): T | undefined =>
  lines.reduce<T | undefined>(
    (last, one) => (last === undefined || isAfter(one, last) ? one : last),
    undefined,
  );

export const earliest = <T extends Moment>(lines: readonly T[]): T | undefined =>
  lines.reduce<T | undefined>(
    (first, one) => (first === undefined || isAfter(first, one) ? one : first),
    undefined,
  );

export const firstAfter = <T extends Moment>(lines: readonly T[], moment: Moment): T | undefined =>
  earliest(lines.filter((one) => isAfter(one, moment)));

export const loggedBy = (
  facts: Facts,
  member: string | undefined,
  ...messages: readonly MessageKind[]
): Occurrence[] => facts.occurrences(...messages).filter((one) => one.member === member);

/**
 * Returns the first line about each member that was added to a running cluster. A starting member
 * also logs earlier additions, but only before it serves clients.
 */
export const additionsOf = perFacts((facts): Occurrence[] => {
  const phases = facts.occurrences(MEMBER_START, SERVING);
  const added = facts.occurrences(MEMBER_ADDED);
  return [...new Set(added.flatMap(({ values }) => values.peerId ?? []))].flatMap((id) => {
    const first = earliest(added.filter(({ values }) => values.peerId === id));
    if (first === undefined || first.values.recovered !== undefined) return [];
    const phase = latest(
      phases.filter((one) => one.member === first.member && isAfter(first, one)),
    );
    if (phase !== undefined) return /^(?:ready|published)/.test(phase.text) ? first : [];
    // An excerpt may begin in the middle of a start, which lists all members.
    const isAlone = added.every((one) => one.file !== first.file || one.values.peerId === id);
    return isAlone && !first.text.endsWith('from store') ? first : [];
  });
});

export interface Start {
  readonly line: Occurrence;
  /** All but `restart` found no data. With `empty`, the log does not show what followed. */
  readonly kind: 'restart' | 'join' | 'bootstrap' | 'empty';
  /** Whether it created a cluster of one. */
  readonly isAlone: boolean;
  /** Whether it is the first start on restored data, or forced a new cluster. */
  readonly isRebuilt?: boolean;
}

/** Only the latest starts are examined, which keeps the logs of crash loops fast. */
const EMPTY_STARTS_MAX = 20;

/** Returns the settings of the last start if they show no data, and the start's own line is cut. */
function cutEmptyStart(own: (message: MessageKind) => Occurrence[]): Occurrence[] {
  const settings = latest(own(SERVER_SETTINGS));
  if (settings?.values['hasData'] !== 'false') return [];
  const isFollowedBy = (message: MessageKind): boolean =>
    own(message).some((one) => isAfter(one, settings));
  return isFollowedBy(SERVING) && !isFollowedBy(MEMBER_START) ? [settings] : [];
}

function findStarts(facts: Facts, member: string | undefined): Start[] {
  const own = (message: MessageKind): Occurrence[] => loggedBy(facts, member, message);
  const cut = cutEmptyStart(own);
  const lines = [...own(MEMBER_START), ...cut].toSorted(
    (a, b) => Number(isAfter(a, b)) - Number(isAfter(b, a)),
  );
  const isEmpty = ({ text }: Occurrence): boolean => text.startsWith('starting');
  const examined = lines.filter(isEmpty).slice(-EMPTY_STARTS_MAX);
  const [allSettings, allAlone] = [own(SERVER_SETTINGS), own(STARTED_ALONE)];
  // Only a restore writes a Raft snapshot in term 1. It may keep the cluster's ID.
  const restores = own(RAFT_LOADED).filter(
    ({ values }) => values.lastTerm === '1' && values.applied !== '0',
  );
  const joins = own(HIGHER_TERM).filter(({ values }) => values.ownTerm === '0');
  return lines.map((line, at): Start => {
    const [previous, next] = [lines[at - 1], lines[at + 1]];
    if (!isEmpty(line)) {
      const { forced, clusterId } = line.values;
      const isRebuilt =
        forced !== undefined ||
        (clusterId !== undefined && clusterId !== (previous?.values.clusterId ?? clusterId)) ||
        restores.some((one) => isAfter(one, line) && (!next || isAfter(next, one)));
      return { line, kind: 'restart', isAlone: false, isRebuilt };
    }
    if (!examined.includes(line)) return { line, kind: 'empty', isAlone: false };
    const settings = cut.includes(line)
      ? line.values
      : latest(
          allSettings.filter((one) => isAfter(line, one) && (!previous || isAfter(one, previous))),
        )?.values;
    const state = settings?.['initial-cluster-state'];
    if (state === 'existing') return { line, kind: 'join', isAlone: false };
    const listed = new Set(
      parseInitialCluster(settings?.['initial-cluster']).map(({ name }) => name),
    );
    const isAlone =
      listed.size === 1 ||
      allAlone.some((one) => isAfter(one, line) && (!next || isAfter(next, one)));
    if (isAlone || state === 'new') return { line, kind: 'bootstrap', isAlone };
    const isAdded = additionsOf(facts).some(
      (one) => one.values.peerId === line.origin.writerId && isAfter(line, one),
    );
    // Since 3.4, only a member that joins is still in term 0 when it hears from its peers.
    const hasJoined = joins.some((one) => isAfter(one, line) && (!next || isAfter(next, one)));
    if (isAdded || hasJoined) return { line, kind: 'join', isAlone };
    if (previous === undefined) return { line, kind: 'empty', isAlone };
    // A member that joins gets a new ID in the same cluster.
    const isJoin =
      previous.origin.writerId !== line.origin.writerId &&
      previous.values.clusterId === line.values.clusterId;
    return { line, kind: isJoin ? 'join' : 'bootstrap', isAlone };
  });
}

const knownStarts = perFacts(() => new Map<string | undefined, readonly Start[]>());

/** Returns a member's starts, oldest first. */
export function startsOf(facts: Facts, member: string | undefined): readonly Start[] {
  const starts = knownStarts(facts).get(member) ?? findStarts(facts, member);
  knownStarts(facts).set(member, starts);
  return starts;
}

/** Returns the lines that show a member with data. */
export const signsOfData = (facts: Facts, member: string | undefined): Occurrence[] => [
  ...facts.occurrences(SERVING).filter((one) => one.member === member),
  ...startsOf(facts, member).flatMap(({ kind, line }) => (kind === 'restart' ? line : [])),
];

/** Returns the start with which a member gave up its data, unless it has got data back since. */
export function emptyStartOf(facts: Facts, member: string | undefined): Start | undefined {
  const starts = startsOf(facts, member);
  // Forcing a new cluster keeps the data that the member has.
  const last = starts.findLast(
    ({ kind, isRebuilt, line }) =>
      kind !== 'restart' || (isRebuilt === true && line.values.forced === undefined),
  );
  return last?.kind === 'bootstrap' || last?.kind === 'empty' ? last : undefined;
}
