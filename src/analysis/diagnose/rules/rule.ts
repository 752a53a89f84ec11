/** The shape of a rule, and helpers for the common kinds. */

import { groupBy } from '#base/group-by.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { latest } from '#analysis/diagnose/facts/starts.ts';
import { compareNames } from '#analysis/logs/members/attribution.ts';
import type { Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { Evidence, Replaced, Values } from '#analysis/findings/diagnosis.ts';

/** The findings that can replace one or, if they are `misleading`, that it replaces. */
export interface Rivals {
  readonly why: Replaced['why'];
  readonly causes: readonly Cause[];
  readonly except?: ((other: Detection) => boolean) | undefined;
  /** Selects the rivals that only might explain the finding, which then stays as uncertain. */
  readonly isGuess?: (other: Detection) => boolean;
}

/** Returns a test for findings about clients, or about the fatal errors of these members. */
export const bystanders = (members: readonly (string | undefined)[]) => (other: Detection) =>
  other.isClientOnly === true || (other.errors !== undefined && members.includes(other.member));

/** Returns whether a finding is a fatal error that any member could have logged. */
export const isUnidentifiedFailure = ({ members }: Facts, { member, errors }: Detection): boolean =>
  errors !== undefined && findMember(members, member)?.id === undefined;

/** Returns a test for findings that a member other than these is still unreachable. */
export const unreachableBesides =
  (members: readonly (string | undefined)[]) =>
  ({ member, values, end }: Detection) =>
    values?.['silentMember'] !== undefined && end === undefined && !members.includes(member);

/** One occurrence of a problem. A side is missing if the logs do not show it. */
export interface Episode {
  readonly from?: Evidence | undefined;
  readonly to?: Evidence | undefined;
}

export interface Detection {
  readonly member: string | undefined;
  readonly evidence: readonly Evidence[];
  /**
   * For sentences and harmless commands, never for procedures. The member's ID, data directory and
   * addresses are added automatically.
   */
  readonly values?: Values;
  /** The default is true. */
  readonly isCertain?: boolean;
  /** Whether the problem is certain, but a different member may have it. */
  readonly isMemberUncertain?: boolean;
  /** Whether all its evidence is about clients, which never justifies a procedure. */
  readonly isClientOnly?: boolean;
  /** Whether the input has the peers' logs that its doubt would ask for. */
  readonly hasPeerLogs?: boolean;
  /** Whether a lost quorum follows only from logs without info lines. */
  readonly restsOnWarnings?: boolean | undefined;
  /** The errors that it accounts for. Only these can prove that a member must be replaced. */
  readonly errors?: readonly Occurrence[];
  /** The line that shows that the problem is over. If it is missing, the rule's `proof` applies. */
  readonly end?: Occurrence | undefined;
  /**
   * Each time that the problem occurred, oldest first. If there are several, the text says how many
   * and when the last one was, and `end` and `until` must be those of the last one.
   */
  readonly episodes?: readonly Episode[] | undefined;
  /** Whether there may be more, because only some of very many starts are examined. */
  readonly mayMissEpisodes?: boolean;
  /**
   * All lines of an error that repeats while the problem lasts. A gap between them does not show
   * that it had ended, so the text counts their bursts, and not episodes.
   */
  readonly signs?: readonly Occurrence[] | undefined;
  /** Whether it affects so little that it should follow the other certain findings. */
  readonly isMinor?: boolean;
  /** Whether it rests on fragments alone, so that any other report of the problem says more. */
  readonly isFragmentary?: boolean;
  /** Whether it accounts for no other finding, and follows all those that could. */
  readonly isSymptom?: boolean;
  /** The time of its last sign, in Unix milliseconds, if the quoted lines do not show it. */
  readonly until?: number | undefined;
  readonly rivals?: Rivals;
}

/** Returns the lines that would show that a problem is over, if they came after its last sign. */
export type Proof = (facts: Facts, found: Detection) => readonly Occurrence[];

export interface Rule {
  /** Unique. Selects the steps in `findings/advice`. */
  readonly id: string;
  readonly cause: Cause;
  /** The messages that `detect` asks for. Only these are collected from the logs. */
  readonly messages: readonly MessageKind[];
  readonly detect: (facts: Facts) => readonly Detection[];
  readonly rivals?: Rivals;
  /** The default depends on the cause (`endings.ts`). */
  readonly proof?: Proof;
  /** Whether it says so little that it only applies if nothing else explains a failure. */
  readonly isLastResort?: boolean;
}

export const listOf = (names: Iterable<string>): string =>
  [...new Set(names)].toSorted(compareNames).join(', ');

export const countOf = (occurrences: readonly Evidence[]): number =>
  occurrences.reduce((sum, { count }) => sum + count, 0);

/** Quotes one of several similar lines, by default the first. */
export function quote(
  similar: readonly Evidence[],
  chosen: Evidence | undefined = similar[0],
): Evidence[] {
  if (chosen === undefined) return [];
  const { file, line, time, text, isFreeForm, isZoneUnknown } = chosen;
  const last = latest(similar.map((one) => one.last ?? one)) ?? chosen;
  return [
    {
      file,
      line,
      time,
      text,
      count: countOf(similar),
      ...(last !== chosen && { last: { file: last.file, line: last.line, time: last.time } }),
      ...(isFreeForm === true && { isFreeForm }),
      ...(isZoneUnknown === true && { isZoneUnknown }),
    },
  ];
}

export const placeOf = ({ file, line }: Evidence): string => `${file} ${line}`;

/** Returns the same text for the repetitions of a message. */
export const kindOf = ({ text }: Evidence): string =>
  text.replace(/^panic: /, '').replaceAll(/0x[\da-f]+|\d+/g, '');

/** Quotes the first line of each different message. */
export function quoteKinds(all: readonly Evidence[], limit = 3): Evidence[] {
  const lines = [...new Map(all.map((one) => [placeOf(one), one])).values()];
  return [...groupBy(lines, kindOf).values()].slice(0, limit).flatMap((similar) => quote(similar));
}

export const asFreeForm = (evidence: readonly Evidence[]): Evidence[] =>
  evidence.map((one) => ({ ...one, isFreeForm: true }));

/** Marks a rule whose lines may contain any text, such as those of other programs. */
export const quotingFreeForm = (rule: Rule): Rule => ({
  ...rule,
  detect: (facts) =>
    rule.detect(facts).map((one) => ({ ...one, evidence: asFreeForm(one.evidence) })),
});

/** Returns the first known value of each name. */
export function firstValues(occurrences: readonly Occurrence[]): Values {
  const values: Record<string, string | undefined> = {};
  for (const occurrence of occurrences)
    for (const [name, value] of Object.entries(occurrence.values)) values[name] ??= value;
  return values;
}
