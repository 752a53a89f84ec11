/** Applies the rules, and orders the findings from root cause to consequences. */

import { endOf } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { isAfter, loggedBy } from '#analysis/diagnose/facts/starts.ts';
import {
  mergeDuplicates,
  rankWithRelapses,
  type MergedCandidate,
} from '#analysis/diagnose/merge-findings.ts';
import {
  isDownRule,
  isSamePeriod,
  outlasts,
  outweighs,
  mayAccountFor,
  type Candidate,
} from '#analysis/diagnose/rank-findings.ts';
import { recurrenceValues } from '#analysis/diagnose/recurrence.ts';
import { clientFiles, detectSetup, logSources } from '#analysis/diagnose/repair/detect-setup.ts';
import { judgeHistory } from '#analysis/diagnose/repair/judge-history.ts';
import { proveTargets } from '#analysis/diagnose/repair/prove-targets.ts';
import { UNEXPLAINED_RULES, withFatalLines } from '#analysis/diagnose/rules/crashes/unexplained.ts';
import { faultTolerance } from '#analysis/diagnose/rules/peers/fault-tolerance.ts';
import { quorumDoubtOf } from '#analysis/diagnose/rules/peers/quorum-doubt.ts';
import { clockTime, isNear, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { kindOf, placeOf, quote, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { REPAIR_BLOCKED } from '#analysis/diagnose/rules/storage/wal.ts';
import type {
  Evidence,
  Finding,
  PastProblem,
  Replaced,
  Values,
} from '#analysis/findings/diagnosis.ts';
import type { Setup } from '#analysis/findings/setup.ts';
import { SERVER_SETTINGS } from '#analysis/logs/messages/identity.ts';

const list = (items: readonly string[]): string | undefined =>
  items.length === 0 ? undefined : items.join(',');

/** The values that every finding's sentences and harmless commands can use. */
function commonValues(
  name: string | undefined,
  { members, platformSigns }: Facts,
  setup: Setup,
): Values {
  const member = findMember(members, name);
  const others = members.filter((one) => one !== member);
  return {
    ...clientFiles(member === undefined ? members : [member, ...others], setup),
    ...logSources(setup, platformSigns.units),
    onlyMember: setup.isOnlyMember ? name : undefined,
    memberId: member?.id,
    dataDir: member?.flags['data-dir'],
    version: member?.version,
    peerUrls: list(member?.peerUrls ?? []),
    endpoint: member?.clientUrls[0],
    otherEndpoints: list(others.flatMap(({ clientUrls }) => clientUrls.slice(0, 1))),
    endpoints: list(members.flatMap(({ clientUrls }) => clientUrls.slice(0, 1))),
  };
}

/** Returns whether each of a finding's errors only reports the other's failure. */
function isDueTo(one: Candidate, other: Candidate, facts: Facts): boolean {
  const reasons = other.errors ?? other.evidence;
  const kinds = [...new Set(reasons.map(kindOf))];
  const starts = loggedBy(facts, one.member, SERVER_SETTINGS);
  const signs = [
    ...(one.isCertain === false ? reasons : []),
    ...loggedBy(facts, one.member, REPAIR_BLOCKED),
  ];
  const isSameCrash = (error: Evidence, reason: Evidence): boolean =>
    isNear(error, reason, SECOND) &&
    starts.every((start) => isAfter(error, start) === isAfter(reason, start));
  return (one.errors ?? one.evidence).every(
    (error) =>
      // A logger's panic repeats its message without the reason.
      kinds.some((kind) => kind.startsWith(kindOf(error))) ||
      signs.some((sign) => isSameCrash(error, sign)),
  );
}

/** Returns whether `by` replaces `one` for the given reason. */
function isReplaced(one: Candidate, by: Candidate, why: Replaced['why'], facts: Facts): boolean {
  const [own, rival] = why === 'misleading' ? [by, one] : [one, by];
  const { causes = [], except } = [own.rivals, own.rule.rivals].find((it) => it?.why === why) ?? {};
  if (by.rule === one.rule || !causes.includes(rival.rule.cause) || except?.(rival)) return false;
  if (why === 'misleading') return !outlasts(one, by) && isSamePeriod(one, by);
  if (by.rivals?.why === 'misleading' && by.rivals.except?.(one)) return false;
  if (!mayAccountFor(by, one) || !outweighs(by, one)) return false;
  if (why === 'same-period') return isSamePeriod(one, by);
  return by.member === one.member && (why === 'same-member' || isDueTo(one, by, facts));
}

/** Removes each replaced finding, and records it in those that take its place. */
function replace(all: readonly Candidate[], reasons: Replaced['why'][], facts: Facts): Candidate[] {
  const whyOf = (one: Candidate, by: Candidate) =>
    reasons.find((why) => isReplaced(one, by, why, facts));
  const isGuess = (one: Candidate, by: Candidate): boolean =>
    whyOf(one, by) === one.rivals?.why && one.rivals?.isGuess?.(by) === true;
  return all.flatMap((kept) => {
    const rivals = all.filter((by) => whyOf(kept, by) !== undefined);
    if (rivals.some((by) => !isGuess(kept, by))) return [];
    let { errors, replaces = [] } = kept;
    const chain = new Set([kept]);
    for (const by of chain)
      for (const one of all) {
        const why = chain.has(one) || isGuess(one, by) ? undefined : whyOf(one, by);
        if (why === undefined) continue;
        chain.add(one);
        replaces = [...replaces, { cause: one.rule.cause, member: one.member, why }];
        if (why === 'misleading' && one.errors) errors = [...(errors ?? []), ...one.errors];
      }
    return {
      ...kept,
      ...(errors && { errors }),
      ...(rivals.length > 0 && { isCertain: false }),
      replaces,
    };
  });
}

/** Returns the findings of the first last resort that has any, unless there are better ones. */
function lastResort(found: readonly Candidate[], resorts: readonly Candidate[]): Candidate[] {
  if (found.some((one) => one.isSymptom !== true && !resorts.some((own) => outlasts(own, one))))
    return [];
  const { rule } = resorts[0] ?? {};
  const isKnown = found.some((one) =>
    [rule?.cause, 'client-cannot-connect', 'defrag-failed'].includes(one.rule.cause),
  );
  return isKnown ? [] : resorts.filter((one) => one.rule === rule);
}

function findProblems(rules: readonly Rule[], facts: Facts): Candidate[] {
  const detected = rules
    .filter((rule) => !UNEXPLAINED_RULES.includes(rule))
    .flatMap((rule) =>
      rule.detect(facts).map((found) => ({ rule, ...found, end: endOf(rule, found, facts) })),
    );
  const all = detected.filter(({ rule }) => rule.isLastResort !== true);
  // A misleading finding must go before it can replace another.
  const sound = replace(all, ['misleading'], facts);
  const kept = mergeDuplicates(replace(sound, ['same-member', 'same-crash', 'same-period'], facts));
  const found = withFatalLines(kept, facts);
  const added = lastResort(
    found.filter(({ rule }) => rule.cause !== 'member-down'),
    detected.filter(({ rule }) => rule.isLastResort === true),
  );
  return added.length === 0 ? found : withFatalLines([...kept, ...added], facts);
}

/** Returns a finding's own values. The time of its end replaces the notes about later starts. */
function ownValues(found: Candidate, facts: Facts): Values {
  const { values, end } = found;
  const ending = end && {
    overAt: clockTime(end),
    overLine: end.time === undefined ? end.line : undefined,
    restartedAt: undefined,
    emptyLine: undefined,
  };
  return Object.fromEntries(
    Object.entries({ ...values, ...recurrenceValues(found, facts), ...ending }).filter(
      ([, value]) => value !== undefined,
    ),
  );
}

const quotedLines = ({ evidence, end }: Candidate): readonly Evidence[] =>
  end === undefined || evidence.some((one) => placeOf(one) === placeOf(end))
    ? evidence
    : [...evidence, ...quote([{ ...end, count: 1 }])];

/** Quotes the lines of past problems last, unless the open finding rests on them too. */
function evidenceWithPast({ past, ...own }: MergedCandidate): readonly Evidence[] {
  const lines = quotedLines(own);
  const places = new Set(lines.map(placeOf));
  const added = past.flatMap(quotedLines).filter((one) => !places.has(placeOf(one)));
  const distinct = new Map(added.map((one) => [placeOf(one), { ...one, isPast: true }]));
  return [...lines, ...distinct.values()];
}

export function applyRules(rules: readonly Rule[], facts: Facts): Finding[] {
  const ranked = rankWithRelapses(findProblems(rules, facts));
  const current = ranked.filter(({ end }) => end === undefined);
  const setup = detectSetup(facts, current);
  const behind = current.filter(({ rule }) => rule.id === 'db-behind-snapshot');
  const valuesOf = (found: Candidate): Values => ({
    ...commonValues(found.member, facts, setup),
    ...ownValues(found, facts),
  });
  const pastProblem = (over: Candidate): PastProblem => ({
    rule: over.rule.id,
    member: over.member,
    values: valuesOf(over),
  });
  return ranked.map((found) => {
    const { rule, member, role, past, end, isCertain = true } = found;
    const quorumDoubt = quorumDoubtOf(found, facts);
    return {
      rule: rule.id,
      cause: rule.cause,
      member,
      role,
      replaces: found.replaces,
      isCertain: isCertain && found.isMemberUncertain !== true && quorumDoubt === undefined,
      ...(quorumDoubt && { quorumDoubt }),
      values: {
        ...valuesOf(found),
        ...(isDownRule(rule.id) && faultTolerance(facts, current)),
      },
      ...(end !== undefined && { isOver: true }),
      ...(past.length > 0 && {
        past: past.map(pastProblem),
        isUndated: rule.messages.length === 0,
      }),
      ...(found.hasPeerLogs === true && { hasPeerLogs: true }),
      ...(found.isClientOnly === true && { isClientOnly: true }),
      ...(behind.some((one) => one !== found && one.member === member) && { isAlsoBehind: true }),
      targets: proveTargets(found, current, facts, setup),
      setup: { ...setup, history: judgeHistory(found, current, facts) },
      evidence: evidenceWithPast(found),
    };
  });
}
