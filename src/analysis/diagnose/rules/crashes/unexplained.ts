/** Makes sure that some finding quotes every fatal error, panic and kill. */

import { endOf } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { isAfter, SERVING, STARTED_ALONE } from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_FAILURES, type Candidate } from '#analysis/diagnose/rank-findings.ts';
import {
  FATAL_MESSAGES,
  fatalLinesOfEtcd,
  fatalLinesOfOthers,
  killsOfEtcd,
} from '#analysis/diagnose/rules/crashes/fatal-lines.ts';
import { isNear, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import { groupBy } from '#base/group-by.ts';
import {
  asFreeForm,
  kindOf,
  placeOf,
  quote,
  quoteKinds,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { reportErrors } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';

/** A finding quotes this many different messages, and counts the rest. */
const KINDS_MAX = 20;

function withAllKinds(lines: readonly Occurrence[], found: Omit<Detection, 'evidence'>): Detection {
  const all = quoteKinds(lines, Infinity);
  const omitted =
    all.splice(KINDS_MAX / 2, Math.max(0, all.length - KINDS_MAX)).length || undefined;
  return { ...found, evidence: asFreeForm(all), values: { ...found.values, omitted } };
}

const perMember = (facts: Facts, lines: readonly Occurrence[]): Detection[] =>
  [...groupBy(lines, ({ member }) => member).values()].map((own) =>
    withAllKinds(own, reportErrors(facts, own, 'crashed')),
  );

const messages = [FATAL_MESSAGES, SERVING, STARTED_ALONE];

/** These rules see only the lines that no other finding accounts for. */
export const UNEXPLAINED_RULES: readonly Rule[] = [
  {
    id: 'crash-fatal',
    cause: 'crashed',
    messages,
    detect: (facts) => perMember(facts, fatalLinesOfEtcd(facts)),
  },
  {
    id: 'crash-killed',
    cause: 'crashed',
    messages,
    detect: (facts) => perMember(facts, killsOfEtcd(facts)),
  },
  {
    id: 'crash-of-program',
    cause: 'program-crashed',
    messages,
    detect: (facts) => {
      const lines = fatalLinesOfOthers(facts);
      return lines.length === 0
        ? []
        : [withAllKinds(lines, { member: undefined, isSymptom: true })];
    },
  },
];

/** One crash often takes several lines, such as an error, a fatal entry and systemd's verdict. */
function isPartOf(
  line: Occurrence,
  { rule, member, evidence, errors, isSymptom }: Candidate,
): boolean {
  if (evidence.some((one) => kindOf(one) === kindOf(line))) return true;
  if (errors?.some(({ origin }) => origin === line.origin) === true) return true;
  if (!MEMBER_FAILURES.includes(rule.cause) || isSymptom === true || member !== line.member)
    return false;
  return errors?.some((one) => one.file === line.file && isNear(one, line, SECOND)) === true;
}

/** Adds each fatal line to the finding that it belongs to, or else to a new one. */
export function withFatalLines(found: readonly Candidate[], facts: Facts): Candidate[] {
  const all = [...fatalLinesOfEtcd(facts), ...killsOfEtcd(facts), ...fatalLinesOfOthers(facts)];
  const lines = [...new Map(all.map((one) => [one.origin, one])).values()];
  const quoted = new Set(found.flatMap(({ evidence }) => evidence.map(placeOf)));
  const logged = lines.filter(({ text }) => !text.startsWith('panic: '));
  // A logger's panic repeats the message that it has just logged, without the error.
  const echoes = new Set(
    logged.map(({ member, text }) => `${member} panic: ${text.split(': ')[0]}`),
  );
  const settled = new Set(lines.map(({ origin }) => origin));
  const result = [...found];
  for (const similar of groupBy(lines, (one) => `${one.member} ${kindOf(one)}`).values()) {
    const own = similar.filter(({ member, text }) => !echoes.has(`${member} ${text}`));
    const [first] = own;
    if (first === undefined || similar.some((one) => quoted.has(placeOf(one)))) continue;
    const index = result.findIndex(
      (one) =>
        one.evidence.length < KINDS_MAX &&
        isPartOf(first, one) &&
        own.every((line) => one.end === undefined || !isAfter(line, one.end)),
    );
    const owner = result[index];
    if (owner === undefined) for (const { origin } of own) settled.delete(origin);
    else result[index] = { ...owner, evidence: [...owner.evidence, ...asFreeForm(quote(own))] };
  }
  const rest: Facts = {
    ...facts,
    occurrences: (...kinds) =>
      facts.occurrences(...kinds).filter(({ origin }) => !settled.has(origin)),
  };
  return [
    ...result,
    ...UNEXPLAINED_RULES.flatMap((rule) =>
      rule.detect(rest).map((one) => ({ rule, ...one, end: endOf(rule, one, facts) })),
    ),
  ];
}
