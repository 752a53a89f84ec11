/**
 * Finds replicated events: membership changes and alarms. Each member logs them when it applies
 * them, sometimes much later.
 */

import { elementAt } from '#base/assert.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { eventOf, within, type ObservationIndex } from '#analysis/incident/observation-index.ts';

/** Maps each member of a configuration to whether it is a learner. */
type Configuration = ReadonlyMap<string, boolean>;

/**
 * A change as seen in one log. The key is the same across logs because member IDs are never reused.
 */
interface Change {
  readonly key: string;
  readonly what: 'member-add' | 'member-remove' | 'member-promote';
  readonly member: string;
  readonly isLearner: boolean;
  readonly sign: LogObservation;
}

function* differences(
  before: Configuration,
  after: Configuration,
  sign: LogObservation,
  nameOf: (id: string) => string,
): Generator<Change> {
  const change = (what: Change['what'], id: string, isLearner = false): Change => ({
    key: `${what} ${id}`,
    what,
    member: nameOf(id),
    isLearner,
    sign,
  });
  for (const [id, isLearner] of after) {
    const was = before.get(id);
    if (was === undefined) yield change('member-add', id, isLearner);
    else if (was && !isLearner) yield change('member-promote', id);
  }
  for (const id of before.keys()) if (!after.has(id)) yield change('member-remove', id);
}

/**
 * Yields the changes in a member's log. A starting process reapplies its log, so changes logged
 * before it publishes itself are old.
 */
function* changesOf(record: ObservationIndex, member: string): Generator<Change> {
  const { nameOf } = record.speakers;
  const own = record.own(member);
  const settled = own.find(
    ({ told }) => told.type === 'boot' || told.type === 'start' || told.type === 'ready',
  );
  // A log that opens midway through startup contains only the `ready` line.
  let isNews = settled?.told.type !== 'ready';
  let last: Configuration | undefined;
  for (const sign of own) {
    const { told } = sign;
    if (told.type === 'boot' || told.type === 'start') {
      isNews = false;
      last = undefined;
    } else if (told.type === 'ready') isNews = true;
    else if (told.type === 'configuration') {
      const now = new Map([
        ...told.voters.map((id) => [id, false] as const),
        ...told.learners.map((id) => [id, true] as const),
      ]);
      if (isNews && last !== undefined) yield* differences(last, now, sign, nameOf);
      last = now;
    } else if (isNews && told.type === 'member-url' && told.change === 'add')
      yield {
        key: `member-add ${told.peer}`,
        what: 'member-add',
        member: sign.about,
        isLearner: false,
        sign,
      };
    else if (isNews && told.type === 'member-removed')
      yield {
        key: `member-remove ${told.peer}`,
        what: 'member-remove',
        member: sign.about,
        isLearner: false,
        sign,
      };
  }
}

export function findChanges(record: ObservationIndex): readonly IncidentEvent[] {
  const byKey = new Map<string, Change[]>();
  for (const member of record.speakers.members)
    for (const change of changesOf(record, member))
      byKey.set(change.key, [...(byKey.get(change.key) ?? []), change]);
  return [...byKey.values()].flatMap((changes) => {
    const sorted = changes.toSorted((a, b) => a.sign.at - b.sign.at);
    const first = sorted[0];
    if (first === undefined) return [];
    const isLearner = first.what === 'member-add' && changes.some((change) => change.isLearner);
    return [
      eventOf(
        first.what,
        first.member,
        sorted.map(({ sign }) => sign),
        isLearner ? { isLearner } : {},
      ),
    ];
  });
}

/** Finds alarms, matching the nth alarm of a kind in one log with the nth in every other log. */
export function findAlarms(record: ObservationIndex): readonly IncidentEvent[] {
  const byKey = new Map<string, LogObservation[]>();
  const counts = new Map<string, number>();
  const newest = new Map<string, { readonly state: string; readonly key: string }>();
  for (const sign of record.all('alarm')) {
    const { alarm, state } = sign.told;
    const own = `${sign.member} ${sign.about} ${alarm} ${state}`;
    const count = (counts.get(own) ?? 0) + 1;
    counts.set(own, count);
    // When lines cannot be attributed to a member, an alarm is new only if the previous one was
    // disarmed.
    const before = newest.get(`${sign.about} ${alarm}`);
    const key =
      sign.isGuess && before?.state === state
        ? before.key
        : `${sign.about} ${alarm} ${state} ${count}`;
    newest.set(`${sign.about} ${alarm}`, { state, key });
    byKey.set(key, [...(byKey.get(key) ?? []), sign]);
  }
  return [...byKey.values()].flatMap((signs) => {
    const { told, about } = elementAt(signs, 0);
    return told.type === 'alarm'
      ? [eventOf('alarm', about, signs, { alarm: told.alarm, state: told.state })]
      : [];
  });
}

/** Returns the cluster's members at the start of the logs. */
export function firstMembers(
  record: ObservationIndex,
  changes: readonly IncidentEvent[],
): readonly string[] {
  // A replaced member is removed first, then added under the same name.
  const inOrder = changes.toSorted((a, b) => a.at - b.at);
  const forced = record.all('start').filter(({ told }) => told.isForced === true);
  return record.speakers.members.filter((member) => {
    const first = inOrder.find((change) => change.member === member);
    if (first?.what !== 'member-add') return true;
    // It may also have been dropped by `--force-new-cluster`.
    const known = record.signs.find((sign) => sign.member === member || sign.about === member);
    return within(forced, known?.at ?? Infinity, first.at).length > 0;
  });
}
