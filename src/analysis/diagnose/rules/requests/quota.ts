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
import { ALARM_RAISED } from '#analysis/logs/messages/server.ts';

// etcdserver/server.go
const EXCEEDED: LogMessage = {
  pattern: /message exceeded backend quota/,
  fields: { quota: 'quota-size' },
};
// etcdhttp/health.go (metrics.go before 3.5). It also shows alarms that are older than the log.
const UNHEALTHY: LogMessage = {
  pattern: /\/health (?:false|error) due to (?:.{0,80}alarm:(?<alarm>\w+))?/,
  fields: { alarm: 'alarm' },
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
    facts.occurrences(message).filter(({ values }) => values['alarm']?.includes('NOSPACE'));
  const raised = aboutSpace(ALARM_RAISED);
  const exceeded = facts.occurrences(EXCEEDED);
  const rejected = facts.occurrences(REJECTED);
  const clues = [exceeded, raised, rejected, aboutSpace(UNHEALTHY), facts.occurrences(REPORTED)];
  if (clues.every((lines) => lines.length === 0)) return [];
  return [
    {
      member: nameOfId(facts, raised[0]?.values['from']) ?? exceeded[0]?.member,
      values: {
        quota: firstValues([...exceeded, ...facts.occurrences(QUOTA_SETTING)])['quota'],
        count: rejected.length === 0 ? undefined : countOf(rejected),
        raisedAt: clockTime(raised[0]),
        silentVersion: facts.members.find(
          ({ version }) => releaseOrder(version) >= releaseOrder('3.6'),
        )?.version,
      },
      evidence: clues.flatMap((lines) => quote(lines)),
    },
  ];
}

/** The alarm applies to the whole cluster, so all members' lines form one finding. */
export const QUOTA_RULES: readonly Rule[] = [
  {
    id: 'quota-exceeded',
    cause: 'quota-full',
    messages: [EXCEEDED, ALARM_RAISED, UNHEALTHY, REJECTED, REPORTED, QUOTA_SETTING],
    detect,
  },
];
