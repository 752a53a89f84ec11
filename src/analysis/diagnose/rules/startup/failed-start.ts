/** Helpers for the rules about errors that stop a member. */

import { endOf } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { TEMPORARY_DIRECTORY } from '#analysis/logs/messages/identity.ts';
import type { Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import {
  emptyStartOf,
  firstAfter,
  isAfter,
  latest,
  loggedBy,
  SERVING,
  STARTED_ALONE,
  startsOf,
  type Moment,
} from '#analysis/diagnose/facts/starts.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { oldestFirst } from '#analysis/diagnose/rules/recurring.ts';
import { groupBy } from '#base/group-by.ts';
import {
  firstValues,
  quoteKinds,
  type Detection,
  type Episode,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import { assertDefined } from '#base/assert.ts';

/** For errors that only etcd produces, because programs that embed it log them as their own. */
export const ANY_PROGRAM = ['etcd', 'other'] as const;

/** Causes that only a member that has run before can have. */
const OWN_DATA: readonly Cause[] = [
  'wal-damaged',
  'db-damaged',
  'data-lost',
  'member-removed',
  'data-inconsistent',
];

/** Describes the member's next start, if it served clients after all of its errors. */
function laterStart(
  facts: Facts,
  errors: readonly Occurrence[],
  cause: Cause,
): Pick<Detection, 'values' | 'isMinor'> {
  const last = assertDefined(latest(errors), 'an error');
  const serving = firstAfter(loggedBy(facts, last.member, SERVING), last);
  if (serving === undefined) return {};
  const empty = emptyStartOf(facts, last.member)?.line;
  // After a failed first start, a start without data is the recovery.
  const hadData =
    OWN_DATA.includes(cause) ||
    facts.occurrences(SERVING).some((one) => one.member === last.member && isAfter(last, one));
  if (empty !== undefined && isAfter(empty, last) && hadData)
    return { values: { emptyLine: empty.line }, isMinor: true };
  return { values: { restartedAt: clockTime(serving) } };
}

/** Splits a member's errors wherever it started again and served clients. */
function failuresAmong(facts: Facts, errors: readonly Occurrence[]): Episode[] {
  const member = errors[0]?.member;
  const starts = new Set(startsOf(facts, member).map(({ line }) => line));
  const serving = new Set(loggedBy(facts, member, SERVING));
  const firsts: Occurrence[] = [];
  let state: 'failed' | 'starting' | 'recovered' = 'recovered';
  for (const line of oldestFirst([...errors, ...starts, ...serving])) {
    if (starts.has(line)) state = state === 'failed' ? 'starting' : state;
    else if (serving.has(line)) state = state === 'starting' ? 'recovered' : state;
    else {
      if (state === 'recovered') firsts.push(line);
      state = 'failed';
    }
  }
  // A restart may not have removed the cause, so only a rule's proof ends the last one.
  return firsts.map((from) => ({ from }));
}

/** Returns the data directory if an error names a file in it. Excerpts often omit the settings. */
const dataDirIn = (errors: readonly Occurrence[]): string | undefined =>
  errors
    .map(({ text }) => /[ ("=](\/[\w./-]{1,200})\/member\/(?:snap|wal)\b/.exec(text)?.[1])
    .find((path) => path !== undefined && !TEMPORARY_DIRECTORY.test(path));

/** Reports a member's errors, and quotes up to three that differ. */
export function reportErrors(facts: Facts, errors: readonly Occurrence[], cause: Cause): Detection {
  const { values, ...ending } = laterStart(facts, errors, cause);
  const episodes = failuresAmong(facts, errors);
  const from = episodes.length > 1 ? episodes.at(-1)?.from : undefined;
  const current = errors.filter((one) => from === undefined || !isAfter(from, one));
  return {
    member: errors[0]?.member,
    errors,
    episodes,
    ...ending,
    values: { dataDir: dataDirIn(errors), ...firstValues([...current, ...errors]), ...values },
    evidence: quoteKinds(errors),
  };
}

/** Returns the occurrences of the messages in one list for each member that logged any. */
export const byMember = (facts: Facts, ...messages: readonly MessageKind[]): Occurrence[][] => [
  ...groupBy(facts.occurrences(...messages), ({ member }) => member).values(),
];

type Failure = Omit<Rule, 'detect'> & Pick<Detection, 'isCertain' | 'isSymptom'>;

/** Completes a rule that blames the member that logs its messages, and notes a later start. */
export const failure = ({ isCertain = true, isSymptom = false, ...rule }: Failure): Rule => ({
  ...rule,
  messages: [...rule.messages, SERVING, STARTED_ALONE],
  detect: (facts) =>
    byMember(facts, ...rule.messages).map((errors) => ({
      ...reportErrors(facts, errors, rule.cause),
      isCertain,
      isSymptom,
    })),
});

/** Limits a rule to the members that none of the more specific rules reports at the time. */
export const asFallback = (rule: Rule, specific: readonly Rule[]): Rule => ({
  ...rule,
  detect: (facts) => {
    const found = rule.detect(facts);
    if (found.length === 0) return found;
    const reported = specific.flatMap((other) =>
      other.detect(facts).map((one) => ({ member: one.member, end: endOf(other, one, facts) })),
    );
    return found.flatMap((one) => {
      const own = reported.filter(({ member }) => member === one.member);
      const isNew = (line: Moment): boolean =>
        own.every(({ end }) => end !== undefined && isAfter(line, end));
      if (one.evidence.every(isNew)) return one;
      const errors = one.errors?.filter(isNew) ?? [];
      if (errors.length === 0) return [];
      return {
        ...one,
        errors,
        episodes: failuresAmong(facts, errors),
        evidence: quoteKinds(errors),
      };
    });
  },
});

/** Gives each member one finding at most, because one fault often logs several of the messages. */
export const firstThatApplies = (rules: readonly Rule[]): Rule[] =>
  rules.map((rule, index) => asFallback(rule, rules.slice(0, index)));
