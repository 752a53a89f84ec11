/**
 * Removed members that are still being started. A planned removal logs the same errors once, so
 * these rules look at what happened before them.
 */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { isAfter, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { groupBy } from '#base/group-by.ts';
import { countOf, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM,
  byMember,
  firstThatApplies,
  reportErrors,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import { MEMBER_REMOVED } from '#analysis/logs/messages/server.ts';

/** etcdserver/server.go. A process logs this once, and exits. */
const EXIT: LogMessage = { pattern: /^(?:the )?data-dir used by this member must be removed/ };

/** rafthttp/util.go. The error that `SELF_REMOVED` and failed connections report. */
const REMOVED: LogMessage = { pattern: /the member has been permanently removed/ };

/** etcdserver/server.go. Only a member that has not finished starting is still publishing. */
const START_ABORTED: LogMessage = { pattern: /^(?:stopped|aborting) publish because server is/ };

/** rafthttp/http.go and etcdserver/server.go, on the remaining members. */
export const REJECTIONS: readonly LogMessage[] = [
  { pattern: /^rejected the stream from peer (?<id>[0-9a-f]+) since it was removed/ },
  { pattern: /^reject message from removed member (?<id>[0-9a-f]+)/ },
  { pattern: /^rejected stream from remote peer because/, fields: { id: 'remote-peer-id-from' } },
  { pattern: /^rejected Raft message from removed member/, fields: { id: 'removed-member-id' } },
];

/** Bitnami's libetcd.sh, before it runs `etcdctl member update` with the ID that it has found. */
const UPDATING: LogMessage = {
  pattern: /Updating member in existing cluster/,
  speakers: ANY_PROGRAM,
};

/** etcdctl's member_command.go. */
const EMPTY_ID: LogMessage = {
  pattern: /bad member ID arg \(strconv\.ParseUint: parsing ""/,
  speakers: ANY_PROGRAM,
};

/** A running member exits about a second after its removal. */
const SHUTDOWN_MILLIS = 10_000;

function detectRestart(facts: Facts, errors: readonly Occurrence[]): Detection[] {
  const last = errors.reduce((latest, one) => (isAfter(one, latest) ? one : latest));
  const own = (message: MessageKind) =>
    facts.occurrences(message).filter(({ member }) => member === last.member);
  const lastBefore = (message: MessageKind) => own(message).findLast((one) => isAfter(last, one));
  const [start, serving] = [lastBefore(MEMBER_START), lastBefore(SERVING)];
  const wasServing = serving !== undefined && (start === undefined || isAfter(serving, start));
  const isRestart =
    countOf(own(EXIT)) > 1 ||
    own(START_ABORTED).some((one) => isAfter(one, serving ?? start ?? errors[0] ?? last)) ||
    (start !== undefined && !wasServing);
  if (!isRestart && (wasServing || facts.occurrences(MEMBER_REMOVED).length > 0)) return [];
  return [{ ...reportErrors(facts, errors, 'member-removed'), isCertain: isRestart }];
}

function detectRejections(facts: Facts): Detection[] {
  const removals = groupBy(facts.occurrences(MEMBER_REMOVED), ({ values }) => values.peerId);
  const byId = groupBy(facts.occurrences(...REJECTIONS), ({ values }) => values.id);
  return [...byId].flatMap(([id, rejections]) => {
    if (id === undefined) return [];
    const removal = removals.get(id)?.[0];
    const since = (removal ?? rejections[0])?.time ?? Infinity;
    const late = rejections.filter(({ time = -Infinity }) => time - since > SHUTDOWN_MILLIS);
    const isCertain = late.length > 0;
    if (!isCertain && removal !== undefined) return [];
    const evidence = quote(isCertain ? late : rejections);
    return [{ member: nameOfMember(facts.members, id), evidence, isCertain }];
  });
}

export const REMOVED_MEMBER_RULES: readonly Rule[] = firstThatApplies([
  {
    id: 'removed-member-started',
    cause: 'member-removed',
    messages: [EXIT, REMOVED, START_ABORTED, MEMBER_REMOVED, MEMBER_START, SERVING],
    detect: (facts) =>
      byMember(facts, REMOVED, EXIT).flatMap((errors) => detectRestart(facts, errors)),
  },
  {
    id: 'removed-member-rejected',
    cause: 'member-removed',
    messages: [...REJECTIONS, MEMBER_REMOVED],
    detect: detectRejections,
  },
  {
    id: 'removed-member-no-id',
    cause: 'member-removed',
    messages: [UPDATING, EMPTY_ID, SERVING],
    detect: (facts) =>
      facts.occurrences(UPDATING).length === 0
        ? []
        : byMember(facts, EMPTY_ID).map((errors) => ({
            ...reportErrors(facts, errors, 'member-removed'),
            isCertain: false,
          })),
  },
]);
