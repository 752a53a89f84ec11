/**
 * Finds replicated events: membership changes and alarms. Each member logs them when it applies
 * them, sometimes much later.
 */

import { replayedAlarms, type AlarmStep } from '#analysis/logs/occurrences/replayed-alarms.ts';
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
  readonly observation: LogObservation;
}

function* differences(
  before: Configuration,
  after: Configuration,
  observation: LogObservation,
  nameOf: (id: string) => string,
): Generator<Change> {
  const change = (what: Change['what'], id: string, isLearner = false): Change => ({
    key: `${what} ${id}`,
    what,
    member: nameOf(id),
    isLearner,
    observation,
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
    ({ logged }) => logged.type === 'boot' || logged.type === 'start' || logged.type === 'ready',
  );
  // A log that opens midway through startup contains only the `ready` line.
  let isNews = settled?.logged.type !== 'ready';
  let last: Configuration | undefined;
  for (const observation of own) {
    const { logged } = observation;
    if (logged.type === 'boot' || logged.type === 'start') {
      isNews = false;
      last = undefined;
    } else if (logged.type === 'ready') isNews = true;
    else if (logged.type === 'configuration') {
      const now = new Map([
        ...logged.voters.map((id) => [id, false] as const),
        ...logged.learners.map((id) => [id, true] as const),
      ]);
      if (isNews && last !== undefined) yield* differences(last, now, observation, nameOf);
      last = now;
    } else if (isNews && logged.type === 'member-url' && logged.change === 'add')
      yield {
        key: `member-add ${logged.peer}`,
        what: 'member-add',
        member: observation.about,
        isLearner: false,
        observation,
      };
    else if (isNews && logged.type === 'member-removed')
      yield {
        key: `member-remove ${logged.peer}`,
        what: 'member-remove',
        member: observation.about,
        isLearner: false,
        observation,
      };
  }
}

export function findChanges(record: ObservationIndex): readonly IncidentEvent[] {
  const byKey = new Map<string, Change[]>();
  for (const member of record.speakers.members)
    for (const change of changesOf(record, member))
      byKey.set(change.key, [...(byKey.get(change.key) ?? []), change]);
  return [...byKey.values()].flatMap((changes) => {
    const sorted = changes.toSorted((a, b) => a.observation.at - b.observation.at);
    const first = sorted[0];
    if (first === undefined) return [];
    const isLearner = first.what === 'member-add' && changes.some((change) => change.isLearner);
    return [
      eventOf(
        first.what,
        first.member,
        sorted.map(({ observation }) => observation),
        isLearner ? { isLearner } : {},
      ),
    ];
  });
}

function alarmStepOf({ logged }: LogObservation): AlarmStep | undefined {
  if (logged.type === 'boot' || logged.type === 'start')
    return { type: 'start', version: logged.version };
  return logged.type === 'leader' || logged.type === 'ready' || logged.type === 'alarm'
    ? logged
    : undefined;
}

/** Finds alarms, matching the nth alarm of a kind in one log with the nth in every other log. */
export function findAlarms(record: ObservationIndex): readonly IncidentEvent[] {
  const byKey = new Map<string, LogObservation[]>();
  const counts = new Map<string, number>();
  const newest = new Map<string, { readonly state: string; readonly key: string }>();
  const replayed = new Set(
    record.speakers.members.flatMap((member) => replayedAlarms(record.own(member), alarmStepOf)),
  );
  for (const observation of record.all('alarm').filter((one) => !replayed.has(one))) {
    const { alarm, state } = observation.logged;
    const own = `${observation.member} ${observation.about} ${alarm} ${state}`;
    const count = (counts.get(own) ?? 0) + 1;
    counts.set(own, count);
    // When lines cannot be attributed to a member, an alarm is new only if the previous one was
    // disarmed.
    const before = newest.get(`${observation.about} ${alarm}`);
    const key =
      observation.isGuess && before?.state === state
        ? before.key
        : `${observation.about} ${alarm} ${state} ${count}`;
    newest.set(`${observation.about} ${alarm}`, { state, key });
    byKey.set(key, [...(byKey.get(key) ?? []), observation]);
  }
  return [...byKey.values()].flatMap((observations) => {
    const { logged, about } = elementAt(observations, 0);
    return logged.type === 'alarm'
      ? [eventOf('alarm', about, observations, { alarm: logged.alarm, state: logged.state })]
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
  const forced = record.all('start').filter(({ logged }) => logged.isForced === true);
  return record.speakers.members.filter((member) => {
    const first = inOrder.find((change) => change.member === member);
    if (first?.what !== 'member-add') return true;
    // It may also have been dropped by `--force-new-cluster`.
    const known = record.observations.find(
      (observation) => observation.member === member || observation.about === member,
    );
    return within(forced, known?.at ?? Infinity, first.at).length > 0;
  });
}
