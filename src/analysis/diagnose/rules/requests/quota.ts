import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { nameOfId } from '#analysis/diagnose/rules/performance/attribution.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import {
  countOf,
  type Detection,
  firstValues,
  quote,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { releaseOrder } from '#analysis/findings/setup.ts';
import {
  ALARM_ACTIVE,
  ALARM_RAISED,
  alarmOf,
  isAlarmFragment,
} from '#analysis/logs/messages/server.ts';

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
// etcdserver/quota.go, at every start.
const QUOTA_SETTING: LogMessage = {
  pattern: /enabled backend quota/,
  fields: { quota: 'quota-size' },
};

function detect(facts: Facts): Detection[] {
  const aboutSpace = (message: LogMessage) =>
    facts.occurrences(message).filter((line) => alarmOf(line) === 'NOSPACE');
  const raised = aboutSpace(ALARM_RAISED);
  const exceeded = facts.occurrences(QUOTA_EXCEEDED);
  const rejected = facts.occurrences(REJECTED);
  const clues = [exceeded, raised, rejected, aboutSpace(ALARM_ACTIVE), facts.occurrences(REPORTED)];
  if (clues.every((lines) => lines.length === 0)) return [];
  const first = raised.find((line) => !isAlarmFragment(line)) ?? raised[0];
  return [
    {
      member: nameOfId(facts, first?.values['from']) ?? exceeded[0]?.member,
      values: {
        quota: firstValues([...exceeded, ...facts.occurrences(QUOTA_SETTING)])['quota'],
        count: rejected.length === 0 ? undefined : countOf(rejected),
        raisedAt: clockTime(first),
        silentVersion: facts.members.find(
          ({ version }) => releaseOrder(version) >= releaseOrder('3.6'),
        )?.version,
      },
      isFragmentary: clues.flat().every(isAlarmFragment),
      evidence: clues.flatMap((lines) => quote(lines)),
    },
  ];
}

/** The alarm applies to the whole cluster, so all members' lines form one finding. */
export const QUOTA_RULES: readonly Rule[] = [
  {
    id: 'quota-exceeded',
    cause: 'quota-full',
    messages: [QUOTA_EXCEEDED, ALARM_RAISED, ALARM_ACTIVE, REJECTED, REPORTED, QUOTA_SETTING],
    detect,
  },
];
