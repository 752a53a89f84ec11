/** `--force-new-cluster` removes all other members at every start, even those with newer data. */

import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { renewalsOf } from '#analysis/diagnose/facts/repairs.ts';
import { runsOf, type Run } from '#analysis/diagnose/facts/runs.ts';
import { earliest, isAfter, latest, SERVING, startsOf } from '#analysis/diagnose/facts/starts.ts';
import { groupBy } from '#base/group-by.ts';
import { listOf, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { REJECTIONS } from '#analysis/diagnose/rules/startup/removed-member.ts';
import { TEMPORARY_DIRECTORY } from '#analysis/logs/messages/identity.ts';
import type { MessageKind, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { MEMBER_REMOVED, SELF_REMOVED } from '#analysis/logs/messages/server.ts';

/** k3s and RKE2 routinely force a temporary server, on a copy of the data. */
const hasFlag = ({ line, settings }: Run): boolean =>
  (line.values.forced !== undefined || settings?.values['force-new-cluster'] === 'true') &&
  !TEMPORARY_DIRECTORY.test(settings?.values['data-dir'] ?? '');

/** Returns, by member, the lines that show that it still ran after a forced start removed it. */
function expelledBy(facts: Facts, run: Run): (readonly [string, Occurrence[]])[] {
  const ready = earliest(run.logged(SERVING));
  // A restore forgets the removals, and may give the members the same IDs again.
  const restore = startsOf(facts, run.member).findLast(
    ({ isRebuilt, line }) =>
      isRebuilt && line.values.forced === undefined && isAfter(run.line, line),
  );
  const sinceRestore = (message: MessageKind): Occurrence[] =>
    facts.occurrences(message).filter((one) => !restore || isAfter(one, restore.line));
  // A starting member also logs earlier removals again.
  const earlier = sinceRestore(MEMBER_REMOVED).filter((one) => isAfter(run.line, one));
  return run.logged(MEMBER_REMOVED).flatMap((removal) => {
    const id = removal.values.peerId;
    if (id === undefined || (ready !== undefined && isAfter(removal, ready))) return [];
    if (earlier.some(({ values }) => values.peerId === id)) return [];
    const name = nameOfMember(facts.members, id);
    const exits = facts
      .occurrences(SELF_REMOVED)
      .filter((one) => one.member === name && isAfter(one, run.line));
    const signs =
      exits.length > 0 ? exits : sinceRestore(REJECTIONS).filter(({ values }) => values.id === id);
    return signs.length === 0 ? [] : [[name, signs] as const];
  });
}

/** Returns the line that shows the cluster restored, or as many members back as were expelled. */
function repairOf(facts: Facts, run: Run, count: number): Occurrence | undefined {
  const later = renewalsOf(facts).filter(
    ({ start }) => isAfter(start, run.line) && start.values.forced === undefined,
  );
  const members = groupBy(later, ({ member }) => member);
  return members.has(run.member) || members.size >= count
    ? latest(later.map(({ line }) => line))
    : undefined;
}

function examine(facts: Facts, member: string): { expulsion?: Detection; flag?: Detection } {
  const runs = runsOf(facts, member);
  const [last, forced] = [runs.at(-1), runs.filter(hasFlag)];
  if (last === undefined) return {};
  const flag = { member, evidence: quote([last.line]) };
  const expulsions = forced.filter((one) => expelledBy(facts, one).length > 0);
  const run = expulsions.at(-1);
  if (run === undefined) return hasFlag(last) ? { flag: { ...flag, isSymptom: true } } : {};
  const expelled = expelledBy(facts, run);
  const end = repairOf(facts, run, expelled.length);
  // The removals are not over while the next start would repeat them.
  if (end !== undefined && hasFlag(last))
    return { flag: { ...flag, rivals: { why: 'misleading', causes: ['member-removed'] } } };
  return {
    expulsion: {
      member,
      evidence: [...quote([run.line]), ...expelled.flatMap(([, signs]) => quote(signs))],
      values: {
        expelled: listOf(expelled.map(([name]) => name)),
        flagged: hasFlag(last) ? member : undefined,
      },
      episodes: expulsions.map(({ line }) => ({ from: line })),
      mayMissEpisodes: true,
      end,
      rivals: { why: 'misleading', causes: ['member-removed', 'membership-conflict'] },
    },
  };
}

const shared = { messages: [SERVING, REJECTIONS], proof: noProof };

export const FORCED_CLUSTER_RULES: readonly Rule[] = [
  {
    ...shared,
    id: 'forced-new-cluster',
    cause: 'member-removed',
    detect: (facts) => facts.members.flatMap(({ name }) => examine(facts, name).expulsion ?? []),
  },
  {
    ...shared,
    id: 'force-flag-left',
    cause: 'bad-config',
    detect: (facts) => facts.members.flatMap(({ name }) => examine(facts, name).flag ?? []),
  },
];
