/** Tells whether each start of a member kept its data, joined a cluster or created one. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import {
  MEMBER_START,
  SERVER_SETTINGS,
  parseInitialCluster,
  PUBLISHED,
} from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';

/** embed/serve.go and etcdserver/server.go. A member logs these once it has joined a quorum. */
export const SERVING: MessageKind = [{ pattern: /^ready to serve client requests/ }, PUBLISHED];

/** etcdserver/server.go */
export const STARTED_ALONE: LogMessage = {
  pattern: /^(?:started|[0-9a-f]+) as single-node; fast-forwarding/,
};

/** Compares by time if possible, because `journalctl -r` lists the newest line first. */
export function isAfter(one: Occurrence, other: Occurrence): boolean {
  if (one.time !== undefined && other.time !== undefined && one.time !== other.time) {
    // A panic has only the journal's time, in whole seconds.
    const [earlier, later] = [Math.min(one.time, other.time), Math.max(one.time, other.time)];
    const isSameSecond = earlier % 1000 === 0 && later - earlier < 1000;
    if (!isSameSecond || one.file !== other.file) return one.time > other.time;
  }
  return one.file === other.file && one.line > other.line;
}

export const latest = (lines: readonly Occurrence[]): Occurrence | undefined =>
  lines.reduce<Occurrence | undefined>(
    (last, one) => (last === undefined || isAfter(one, last) ? one : last),
    undefined,
  );

export interface Start {
  readonly line: Occurrence;
  /** All but `restart` found no data. With `empty`, the log does not show what followed. */
  readonly kind: 'restart' | 'join' | 'bootstrap' | 'empty';
  /** Whether it created a cluster of one. */
  readonly isAlone: boolean;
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

/** Returns a member's starts, oldest first. */
export function startsOf(facts: Facts, member: string | undefined): Start[] {
  const own = (message: MessageKind): Occurrence[] =>
    facts.occurrences(message).filter((one) => one.member === member);
  const cut = cutEmptyStart(own);
  const lines = [...own(MEMBER_START), ...cut].toSorted(
    (a, b) => Number(isAfter(a, b)) - Number(isAfter(b, a)),
  );
  const isEmpty = ({ text }: Occurrence): boolean => text.startsWith('starting');
  const examined = lines.filter(isEmpty).slice(-EMPTY_STARTS_MAX);
  const [allSettings, allAlone] = [own(SERVER_SETTINGS), own(STARTED_ALONE)];
  return lines.map((line, at): Start => {
    if (!isEmpty(line)) return { line, kind: 'restart', isAlone: false };
    if (!examined.includes(line)) return { line, kind: 'empty', isAlone: false };
    const [previous, next] = [lines[at - 1], lines[at + 1]];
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
    if (previous === undefined) return { line, kind: 'empty', isAlone };
    // A member that joins gets a new ID in the same cluster.
    const isJoin =
      previous.origin.writerId !== line.origin.writerId &&
      previous.values.clusterId === line.values.clusterId;
    return { line, kind: isJoin ? 'join' : 'bootstrap', isAlone };
  });
}

/** Returns the lines that show a member with data. */
export const signsOfData = (facts: Facts, member: string | undefined): Occurrence[] => [
  ...facts.occurrences(SERVING).filter((one) => one.member === member),
  ...startsOf(facts, member).flatMap(({ kind, line }) => (kind === 'restart' ? line : [])),
];

/** Returns the start with which a member gave up its data, unless it has got data back since. */
export function emptyStartOf(facts: Facts, member: string | undefined): Start | undefined {
  const starts = startsOf(facts, member);
  const last = starts.findLast(({ kind }) => kind !== 'restart');
  // A restored snapshot has a new cluster ID.
  const isRestored = starts.at(-1)?.line.values.clusterId !== last?.line.values.clusterId;
  return last?.kind === 'join' || isRestored ? undefined : last;
}
