/** Formats reachability results for the terminal and CLI. */

import {
  lastTermOf,
  type StateSketch,
  type SketchMember,
} from '#analysis/reachability/state-sketch.ts';
import type { RuleViolation, SketchLocation } from '#analysis/reachability/rules.ts';

/** Formats a member in sketch syntax. */
export function memberLine({
  name,
  leads,
  term: own,
  isDead,
  log,
  committed,
}: SketchMember): string {
  const entries = log?.map(
    (term, i) => `${term === 0 ? '_' : term}${i + 1 === committed ? '*' : ''}`,
  ) ?? ['?'];
  const said = `${leads === undefined ? '' : ` leader ${leads}`}${own === undefined ? '' : ` term ${own}`}${isDead ? ' dead' : ''}`;
  return `${name}${said}:${entries.map((entry) => ` ${entry}`).join('')}`;
}

/** Returns the members whose own term is lower, so they cannot have voted in this one. */
export const withoutVote = (drawing: StateSketch, term: number): readonly string[] =>
  drawing.filter((member) => lastTermOf(member) < term).map(({ name }) => name);

function neverThere(drawing: StateSketch, term: number): string {
  const names = withoutVote(drawing, term);
  return names.length === 0 ? '' : ` ${names.join(', ')} never reached that term.`;
}

/** Describes which entry or vote violates the rule. */
export function formatRuleViolation(drawing: StateSketch, breach: RuleViolation): string {
  const { rule, entry, term, other } = breach;
  const nameOf = (place: SketchLocation | undefined): string =>
    drawing[place?.member ?? 0]?.name ?? '';
  const name = nameOf(breach);
  const before = (place: SketchLocation | undefined): string =>
    drawing[place?.member ?? 0]?.log?.slice(0, Math.max(0, (place?.entry ?? 0) - 1)).join(' ') ||
    'nothing';
  switch (rule) {
    case 'no-holes':
      return `Entry ${entry} of ${name} is missing, and others follow it: a member accepts an entry only after the one before it.`;
    case 'terms-never-fall':
      return `Entry ${entry} of ${name} is from term ${term} and follows one from a later term: terms never decrease within a log.`;
    case 'one-past':
      return (
        `Entry ${entry} of ${name} and entry ${other?.entry} of ${nameOf(other)} are from term ${term}, so one leader wrote them into one log; ` +
        `but before the entries of that term ${name} has ${before(breach)} and ${nameOf(other)} has ${before(other)}.`
      );
    case 'one-leader':
      return `${name} and ${nameOf(other)} both lead term ${term}: a member votes once per term, so only one can get a majority.`;
    case 'own-term':
      if (entry === 0)
        return `${name} leads term ${drawing[breach.member]?.leads}, so that is its own term, not ${term}.`;
      return drawing[breach.member]?.leads === undefined
        ? `Entry ${entry} of ${name} is from term ${term}: a member that has it has reached that term, and its own term never decreases.`
        : `Entry ${entry} of ${name} is from term ${term}: a member that has it has reached that term, and no longer leads an earlier one.`;
    case 'leader-runs':
      return `${name} is dead but leads term ${term}: only a running member can lead. If it died as leader, draw it as dead and in term ${term}.`;
    case 'leader-has-its-term':
      return `Entry ${entry} of ${name} is from term ${term}, and ${nameOf(other)}, the leader of that term, lacks it: only the leader writes new entries.`;
    case 'committed-stays':
      return other === undefined
        ? `Entry ${entry} of ${name} cannot be committed: a majority and every later leader would have had it, and no such run leads to these logs.`
        : `Entry ${entry} of ${name} is marked committed, and so is a different entry ${other.entry} of ${nameOf(other)}.`;
    case 'majority-elects':
      return entry === 0
        ? `${name} cannot lead term ${term}: no majority can have voted for its log.${neverThere(drawing, term)}`
        : `Entry ${entry} of ${name} is from term ${term}, which cannot have had a leader: no majority can have voted for a log that ends before it, with ${before(breach)}.${neverThere(drawing, term)}`;
  }
}
