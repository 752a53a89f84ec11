/** Merges the reports of one problem, so that it is never both resolved and open. */

import { follows } from '#analysis/diagnose/endings.ts';
import { isAfter } from '#analysis/diagnose/facts/starts.ts';
import {
  outlasts,
  rankFindings,
  withInheritedEnds,
  type Candidate,
  type RankedCandidate,
} from '#analysis/diagnose/rank-findings.ts';
import { combinedEpisodes } from '#analysis/diagnose/recurrence.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import { groupBy } from '#base/group-by.ts';

/** Causes that concern the whole cluster, however many members report them. */
const CLUSTER_WIDE: ReadonlySet<Cause> = new Set([
  'no-quorum',
  'separate-clusters',
  'quota-full',
  'data-inconsistent',
]);
/** Causes whose rules describe different problems, each with its own fix. */
const VARIED: ReadonlySet<Cause> = new Set(['bad-config', 'tls', 'auth']);
/** A merged finding quotes at most this many lines. */
const EVIDENCE_MAX = 6;

const isSameSubject = ({ rule: { cause }, member }: Candidate, b: Candidate): boolean =>
  cause === b.rule.cause && (member === b.member || CLUSTER_WIDE.has(cause));

function isSameProblem(a: Candidate, b: Candidate): boolean {
  const { cause } = a.rule;
  if (VARIED.has(cause)) return false;
  // Each fatal conflict has its own repair.
  if (cause === 'membership-conflict' && a.errors !== undefined && b.errors !== undefined)
    return false;
  return isSameSubject(a, b);
}

const doubtOf = ({ isCertain, isMinor = false, isFragmentary = false }: Candidate): number =>
  4 * Number(isMinor) + 2 * Number(isFragmentary) + Number(isCertain === false);

/** Returns whether both findings have ended, and one has a sign after the end of the other. */
const endsLater = (one: Candidate, { end }: Candidate): boolean =>
  one.end !== undefined && end !== undefined && isAfter(one.end, end) && !follows(one)(end);

/** Returns whether a member has the same error again, even if its cause has several kinds. */
const isRelapse = (one: Candidate, over: Candidate): boolean =>
  one.rule === over.rule && one.member === over.member && outlasts(one, over);

/** Adds the evidence and the episodes of a different report of the same problem. */
function absorb<T extends Candidate>(kept: T, one: Candidate, limit = EVIDENCE_MAX): T {
  const added = one.evidence.filter(
    ({ file, line }) => !kept.evidence.some((own) => own.file === file && own.line === line),
  );
  const room = Math.max(0, limit - kept.evidence.length);
  return {
    ...kept,
    replaces: [kept, one].flatMap(({ replaces = [] }) => replaces),
    evidence: [...kept.evidence, ...added.slice(0, room)],
    episodes: combinedEpisodes(kept, one),
    signs: kept.signs && [...kept.signs, ...(one.signs ?? [])],
  };
}

/** Keeps the most certain and specific report of each problem, with the others' evidence. */
export function mergeDuplicates(candidates: readonly Candidate[]): Candidate[] {
  const merged: Candidate[] = [];
  for (const one of candidates.toSorted((a, b) => doubtOf(a) - doubtOf(b))) {
    const index = merged.findIndex(
      (other) => isSameProblem(one, other) && (one.end === undefined) === (other.end === undefined),
    );
    const kept = merged[index];
    if (kept === undefined) {
      merged.push(one);
      continue;
    }
    merged[index] = {
      ...absorb(kept, one),
      ...(endsLater(one, kept) && { end: one.end, until: one.until }),
      isClientOnly: kept.isClientOnly === true && one.isClientOnly === true,
      restsOnWarnings: kept.restsOnWarnings && (one.restsOnWarnings || one.isCertain === false),
    };
  }
  return merged;
}

/** Maps each report that describes an episode of another one to that other report. */
function hostsOf(all: readonly Candidate[]): Map<Candidate, Candidate> {
  // Status output has no time, so it may as well be older than a problem that has ended.
  const open = all.filter(({ end, rule }) => end === undefined && rule.messages.length > 0);
  const ended = all
    .filter(({ end }) => end !== undefined)
    .toSorted((a, b) => Number(endsLater(b, a)) - Number(endsLater(a, b)));
  const hosts = new Map<Candidate, Candidate>();
  for (const [at, over] of ended.entries()) {
    const later = [...open, ...ended.slice(0, at).filter((one) => endsLater(one, over))].filter(
      (one) => !hosts.has(one) && (isSameProblem(one, over) || isRelapse(one, over)),
    );
    // A weaker report without a later sign is about the episode that has ended.
    const isEcho = (one: Candidate): boolean =>
      !one.end &&
      doubtOf(one) > doubtOf(over) &&
      !outlasts(one, over) &&
      ![...hosts.values()].includes(one);
    const host = later.find((one) => !isEcho(one));
    if (host !== undefined) hosts.set(over, host);
    else for (const one of later) hosts.set(one, over);
  }
  return hosts;
}

export interface MergedCandidate extends RankedCandidate {
  /** Other problems of its cause and member that are over, and are not episodes of this one. */
  readonly past: readonly Candidate[];
}

/** Ranks the findings. One that has ended becomes part of a later one about the same subject. */
export function rankWithRelapses(found: readonly Candidate[]): MergedCandidate[] {
  const all = withInheritedEnds(found);
  const hosts = hostsOf(all);
  const withEpisodes = <T extends Candidate>(own: T): T =>
    [...hosts]
      .filter(([, host]) => host.evidence === own.evidence)
      // Every fatal line stays quoted.
      .reduce((kept, [one]) => absorb(kept, one, one.errors && Infinity), own);
  const kept = all.filter((one) => !hosts.has(one));
  const past = kept.filter(
    (over) => over.end && kept.some((one) => !one.end && isSameSubject(one, over)),
  );
  // Ranking comes first, because old evidence would hide the cause of the latest episode.
  const ranked = rankFindings(kept.filter((one) => !past.includes(one)));
  const pastOf = groupBy(past, (over) => ranked.find((one) => isSameSubject(one, over)));
  return ranked.map((one) => ({
    ...withEpisodes(one),
    past: (pastOf.get(one) ?? []).map(withEpisodes),
  }));
}
