import { follows } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { earliest, isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import { SAME_PERIOD } from '#analysis/diagnose/rank-findings.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { nameOfId } from '#analysis/diagnose/rules/performance/attribution.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import {
  countOf,
  type Detection,
  listOf,
  placeOf,
  quote,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { toBytes } from '#analysis/diagnose/status/values.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { releaseOrder } from '#analysis/findings/setup.ts';
import { MEMBER_START, PUBLISHED } from '#analysis/logs/messages/identity.ts';
import { LEADER_ELECTED } from '#analysis/logs/messages/raft.ts';
import {
  ALARM_ACTIVE,
  ALARM_DISARMED,
  ALARM_RAISED,
  alarmOf,
  isAlarmFragment,
} from '#analysis/logs/messages/server.ts';
import { replayedAlarms, type AlarmStep } from '#analysis/logs/occurrences/replayed-alarms.ts';
import { groupBy } from '#base/group-by.ts';
import { humanBytes } from '#base/text/human-bytes.ts';

// etcdserver/server.go
export const QUOTA_EXCEEDED: LogMessage = {
  pattern: /message exceeded backend quota/,
  fields: { quota: 'quota-size' },
};
// etcdserver/errors.go has the server's wording, and rpctypes/error.go the one that clients get.
const REJECTED: LogMessage = {
  pattern: /etcdserver: no space(?! left)|database space exceeded/,
  speakers: ['etcd', 'other'],
};
// The body of a failed /health response, and the alarm and status reports of k3s and RKE2.
const REPORTED: LogMessage = {
  pattern: /ALARM NOSPACE|\b(?:[Aa]larms?|Errors present) on etcd.{0,80}NOSPACE/,
  speakers: ['etcd', 'other'],
};
// etcdserver/quota.go, at every start. capnslog does not log the quota.
const QUOTA_SETTING: LogMessage = {
  pattern: /enabled backend quota|^disabled backend quota/,
  fields: { quota: 'quota-size' },
};

/** 2 GiB, as etcd rounds it in its log. */
const DEFAULT_QUOTA = 2.1e9;

/** Returns the quota in a line. `QUOTA_EXCEEDED` has the flag's value, so 0 means the default. */
function quotaIn(line: Occurrence | undefined): number | undefined {
  const [bytes] = toBytes(line?.values['quota'] ?? '');
  return bytes === 0 ? DEFAULT_QUOTA : bytes;
}

const smallest = (quotas: readonly (number | undefined)[]): number | undefined =>
  quotas.flatMap((quota) => quota ?? []).toSorted((a, b) => a - b)[0];

const sizeOf = (bytes: number | undefined): string | undefined =>
  bytes === undefined ? undefined : humanBytes(bytes);

/** One alarm, as all members logged it. It has no `starts` if it is older than the logs. */
interface Alarm {
  readonly starts: Occurrence[];
  readonly ends: Occurrence[];
}

/** Returns the alarms, oldest first. A member that was behind logs an alarm when it catches up. */
function alarmsOf(
  facts: Facts,
  starts: readonly Occurrence[],
  ends: readonly Occurrence[],
): Alarm[] {
  const isEnd = new Set(ends);
  const isNew = ({ member, time = Infinity }: Occurrence, previous: Alarm): boolean =>
    previous.ends.some((end) => end.member === member) ||
    // The members' clocks may differ.
    (time > (previous.ends[0]?.time ?? Infinity) + SAME_PERIOD &&
      !facts.logs.some(
        ({ writers, lastTime }) =>
          lastTime > time && previous.ends.some((end) => writers.includes(end.member ?? '')),
      ));
  const alarms: Alarm[] = [];
  for (const line of oldestFirst([...starts, ...ends])) {
    let alarm = alarms.at(-1);
    if (alarm === undefined || (!isEnd.has(line) && isNew(line, alarm)))
      alarms.push((alarm = { starts: [], ends: [] }));
    (isEnd.has(line) ? alarm.ends : alarm.starts).push(line);
  }
  return alarms;
}

/** Returns the places of the alarm lines that only repeat earlier ones. */
function replayedPlaces(facts: Facts): ReadonlySet<string> {
  const steps = new Map<Occurrence, AlarmStep>();
  for (const line of facts.occurrences(MEMBER_START))
    steps.set(line, { type: 'start', version: findMember(facts.members, line.member)?.version });
  for (const line of facts.occurrences(LEADER_ELECTED)) steps.set(line, { type: 'leader' });
  for (const line of facts.occurrences(PUBLISHED)) steps.set(line, { type: 'ready' });
  for (const [state, message] of Object.entries({ raised: ALARM_RAISED, disarmed: ALARM_DISARMED }))
    for (const line of facts.occurrences(message))
      steps.set(line, {
        type: 'alarm',
        alarm: alarmOf(line),
        state,
        peer: line.values['from'] ?? line.values['decimalId'],
      });
  const byMember = groupBy([...steps.keys()], ({ member }) => member);
  return new Set(
    [...byMember.values()]
      .flatMap((own) => replayedAlarms(oldestFirst(own), (line) => steps.get(line)))
      .map(placeOf),
  );
}

interface Quotas {
  readonly values: Values;
  /** The lines that show a higher quota, if every member in the input has one. */
  readonly raises: readonly Occurrence[];
}

/** Compares the quota that was exceeded at `since` with that of the last start of each member. */
function quotasOf(facts: Facts, signs: readonly Occurrence[], since: Occurrence): Quotas {
  const isLater = (line: Occurrence): boolean => isAfter(line, since);
  const stated = facts.occurrences(QUOTA_EXCEEDED).filter((line) => quotaIn(line) !== undefined);
  // A start discards the previous quota, even if the log does not show the next.
  const lines = [...facts.occurrences(MEMBER_START, QUOTA_SETTING), ...stated];
  const byMember = groupBy(lines, ({ member }) => member);
  const members = [...new Set([...lines, ...signs].map(({ member }) => member))].map((member) => {
    const own = byMember.get(member) ?? [];
    return { member, before: latest(own.filter((line) => !isLater(line))), now: latest(own) };
  });
  const before = members.flatMap((one) => one.before ?? []);
  const old =
    smallest(before.filter((line) => stated.includes(line)).map(quotaIn)) ??
    smallest(before.map(quotaIn));
  const restarts = members.flatMap(({ now }) => (now !== undefined && isLater(now) ? now : []));
  const hidden = latest(restarts.filter((line) => quotaIn(line) === undefined));
  const isHigher = (line: Occurrence | undefined) => (quotaIn(line) ?? 0) > (old ?? Infinity);
  const raises = members.flatMap(({ before: was, now }) =>
    now !== undefined && isHigher(now) && isLater(now) && quotaIn(now) !== quotaIn(was) ? now : [],
  );
  const behind = members.filter(({ now }) => !isHigher(now));
  const current = members.map(({ now }) => quotaIn(now));
  const quota = restarts.length === 0 ? old : hidden === undefined ? smallest(current) : undefined;
  const isPartial = raises.length > 0 && behind.length > 0;
  const shown = isPartial ? undefined : quota;
  return {
    values: {
      quota: sizeOf(shown),
      oldQuota: shown === old ? undefined : sizeOf(old),
      hiddenSince: clockTime(hidden),
      ...(isPartial && {
        higherQuota: sizeOf(smallest(raises.map(quotaIn))),
        membersBehind: listOf(behind.flatMap(({ member }) => member ?? [])) || undefined,
      }),
    },
    raises: isPartial ? [] : raises,
  };
}

/** Returns whether there are signs of an alarm from after the quota reached its current size. */
function outlastsRaise(facts: Facts, signs: readonly Occurrence[], { raises }: Quotas): boolean {
  const current = smallest(raises.map(quotaIn));
  const settings = facts.occurrences(QUOTA_SETTING);
  const lower = latest(settings.filter((line) => (quotaIn(line) ?? 0) < (current ?? 0)));
  const raise = earliest(settings.filter((line) => lower === undefined || isAfter(line, lower)));
  return raise !== undefined && signs.some((sign) => isAfter(sign, raise));
}

/** With `raised`, only the alarm remains. With `either`, the database may also be full again. */
type Outcome = Partial<Record<'full' | 'raised' | 'either', Detection[]>>;

const detect = perFacts((facts): Outcome => {
  const replayed = replayedPlaces(facts);
  const aboutSpace = (message: LogMessage) =>
    facts
      .occurrences(message)
      .filter((line) => alarmOf(line) === 'NOSPACE' && !replayed.has(placeOf(line)));
  const raised = aboutSpace(ALARM_RAISED);
  const exceeded = facts.occurrences(QUOTA_EXCEEDED);
  const rejected = facts.occurrences(REJECTED);
  const clues = [exceeded, raised, rejected, aboutSpace(ALARM_ACTIVE), facts.occurrences(REPORTED)];
  const firstClue = earliest(clues.flat());
  if (firstClue === undefined) return {};
  const disarmed = aboutSpace(ALARM_DISARMED);
  const alarms = alarmsOf(facts, [...exceeded, ...raised], disarmed);
  const isRaised = new Set(raised);
  const raiseOf = (alarm: Alarm | undefined): Occurrence | undefined => {
    const own = alarm?.starts.filter((line) => isRaised.has(line)) ?? [];
    return own.find((line) => !isAlarmFragment(line)) ?? own[0];
  };
  const last = alarms.at(-1);
  const requests = last?.starts.filter((line) => !isRaised.has(line)) ?? [];
  const since = requests.at(-1) ?? last?.starts[0] ?? firstClue;
  const quotas = quotasOf(facts, [...exceeded, ...raised], since);
  const { values, raises } = quotas;
  const silentVersion = facts.members.find(
    ({ version }) => releaseOrder(version) >= releaseOrder('3.6'),
  )?.version;
  const found: Detection = {
    member: nameOfId(facts, raiseOf(last)?.values['from']) ?? requests[0]?.member,
    values: {
      ...values,
      count: rejected.length === 0 ? undefined : countOf(rejected),
      raisedAt: clockTime(raiseOf(alarms[0])),
      silentVersion,
    },
    episodes: alarms.map((one) => ({ from: raiseOf(one) ?? one.starts[0], to: one.ends[0] })),
    isFragmentary: clues.flat().every(isAlarmFragment),
    evidence: clues.flatMap((lines) => quote(lines)),
  };
  if (disarmed.some(follows(found)))
    return { full: [{ ...found, values: { ...found.values, hiddenSince: undefined } }] };
  if (raises.length === 0) return { full: [found] };
  const isUnclear = silentVersion !== undefined && outlastsRaise(facts, clues.flat(), quotas);
  const evidence = [...found.evidence, ...quote(raises)];
  return { [isUnclear ? 'either' : 'raised']: [{ ...found, evidence }] };
});

const messages = [
  QUOTA_EXCEEDED,
  ALARM_RAISED,
  ALARM_ACTIVE,
  ALARM_DISARMED,
  REJECTED,
  REPORTED,
  QUOTA_SETTING,
  MEMBER_START,
  LEADER_ELECTED,
  PUBLISHED,
];

/** The alarm applies to the whole cluster, so all members' lines form one finding. */
export const QUOTA_RULES: readonly Rule[] = [
  {
    id: 'quota-exceeded',
    cause: 'quota-full',
    messages,
    detect: (facts) => detect(facts).full ?? [],
  },
  {
    id: 'quota-raised',
    cause: 'quota-full',
    messages,
    detect: (facts) => detect(facts).raised ?? [],
  },
  {
    id: 'quota-full-or-alarm',
    cause: 'quota-full',
    messages,
    detect: (facts) => detect(facts).either ?? [],
  },
];
