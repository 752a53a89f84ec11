import { follows } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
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
  quote,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { toBytes } from '#analysis/diagnose/status/values.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { releaseOrder } from '#analysis/findings/setup.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import {
  ALARM_ACTIVE,
  ALARM_DISARMED,
  ALARM_RAISED,
  alarmOf,
  isAlarmFragment,
} from '#analysis/logs/messages/server.ts';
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

/** Returns the finding, under `raised` if only the alarm remains. */
const detect = perFacts((facts): { full?: Detection[]; raised?: Detection[] } => {
  const aboutSpace = (message: LogMessage) =>
    facts.occurrences(message).filter((line) => alarmOf(line) === 'NOSPACE');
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
  const { values, raises } = quotasOf(facts, [...exceeded, ...raised], since);
  const found: Detection = {
    member: nameOfId(facts, raiseOf(last)?.values['from']) ?? requests[0]?.member,
    values: {
      ...values,
      count: rejected.length === 0 ? undefined : countOf(rejected),
      raisedAt: clockTime(raiseOf(alarms[0])),
      silentVersion: facts.members.find(
        ({ version }) => releaseOrder(version) >= releaseOrder('3.6'),
      )?.version,
    },
    episodes: alarms.map((one) => ({ from: raiseOf(one) ?? one.starts[0], to: one.ends[0] })),
    isFragmentary: clues.flat().every(isAlarmFragment),
    evidence: clues.flatMap((lines) => quote(lines)),
  };
  if (disarmed.some(follows(found)))
    return { full: [{ ...found, values: { ...found.values, hiddenSince: undefined } }] };
  return raises.length === 0
    ? { full: [found] }
    : { raised: [{ ...found, evidence: [...found.evidence, ...quote(raises)] }] };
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
];
