/** Helpers that the rules for status output share. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { groupBy } from '#base/group-by.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Evidence, KnownMember } from '#analysis/findings/diagnosis.ts';

export type StatusRule = Omit<Rule, 'messages'>;

export interface Subject {
  readonly id?: string | undefined;
  readonly endpoint?: string | undefined;
}

const address = (url: string): string => url.replace(/^\w+:\/\//, '');

export function findMember(facts: Facts, { id, endpoint }: Subject): KnownMember | undefined {
  if (id !== undefined) return facts.members.find((member) => member.id === id);
  return facts.members.find(({ clientUrls }) =>
    clientUrls.some((url) => endpoint !== undefined && address(url) === address(endpoint)),
  );
}

export const nameOf = (facts: Facts, subject: Subject): string | undefined =>
  findMember(facts, subject)?.name ??
  subject.id ??
  (subject.endpoint === undefined ? undefined : address(subject.endpoint));

/** Quotes up to five different lines. */
export const quoteRows = (rows: readonly { readonly evidence: Evidence }[]): Evidence[] =>
  [...new Map(rows.map(({ evidence }) => [evidence.text, evidence])).values()].slice(0, 5);

/** Keeps the last detection for each member, since a session may repeat a command. */
export const latestPerMember = (detections: readonly Detection[]): Detection[] =>
  [...groupBy(detections, ({ member }) => member).values()].flatMap((all) => all.slice(-1));
