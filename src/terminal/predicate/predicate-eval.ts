/** Evaluates conditions against any implementation of {@link PredicateSim}. */

import { elementAt, unreachable } from '#base/assert.ts';
import { NO_NODE, type NodeId } from '#base/brand.ts';
import type {
  ChangeSubject,
  ComparisonOperator,
  Liveness,
  NumberQuantity,
  JobStatus,
  Predicate,
  MemberScope,
} from '#terminal/predicate/predicate.ts';

/** The member status fields that conditions use. A member's own status satisfies this type. */
export interface PredicateStatus {
  readonly id: NodeId;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly learner: boolean;
  readonly term: number;
  /** 0n if it has not voted in its current term. */
  readonly vote: NodeId;
  readonly lead: NodeId;
  readonly commit: number;
  readonly applied: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly revision: number;
  readonly compactRevision: number;
  readonly voters: readonly NodeId[];
  /** The current randomized election timeout, in ticks. */
  readonly electionTimeout: number;
}

export interface PredicateMember {
  readonly name: string;
  /** Whether its process is running, including while frozen. */
  readonly alive: boolean;
  readonly frozen: boolean;
  /** Whether it last stopped because of a power loss. */
  readonly lostPower?: boolean;
  /** Whether it is still reading its data directory. */
  readonly starting?: boolean;
  /** Cluster size as this member knows it, including unstarted members. */
  readonly clusterSize: number;
  /** The running process's status, or the last known one. */
  readonly status: PredicateStatus;
}

/**
 * The queries available to conditions. `member` is an index into `members()`. Queries must not
 * modify the simulator.
 */
export interface PredicateSim {
  /** Returns the members in order, starting with member 1. */
  members(): readonly PredicateMember[];
  /** Returns a key's latest value in a member's store as text, or undefined if it is absent. */
  keyValue(member: number, key: string): string | undefined;
  /** Returns the term of the entry at an index in a member's log, or 0 if there is none. */
  entryTerm(member: number, index: number): number;
  /**
   * Counts in-flight peer messages of a type. `from` and `to` are member indexes, or undefined for
   * any.
   */
  messagesInFlight(
    kind: string,
    from: readonly number[] | undefined,
    to: readonly number[] | undefined,
  ): number;
  /** Returns whether messages can pass both ways between two members. */
  areLinked(member: number, other: number): boolean;
  /** Returns whether latency or loss makes a heartbeat's reply take an election timeout or more. */
  isTooSlow(member: number, other: number): boolean;
  /** Counts the active faults of a member or client, or of the whole simulation. */
  countActiveFaults(node: string | undefined): number;
  /** Returns the active alarms known to a member. */
  alarms(member: number): readonly string[];
  /** Returns the lease IDs in a member's store, as lowercase hex without leading zeros. */
  leases(member: number): readonly string[];
  /**
   * Returns a member's backend size in bytes, current watcher count, or number of observed leader
   * changes.
   */
  measure(member: number, quantity: 'dbsize' | 'watchers' | 'lead-changes'): number;
  /**
   * Returns a named process's status: running, succeeded, definitely failed, or of unknown effect.
   * Returns undefined if there is no such process.
   */
  outcome(process: string): JobStatus | undefined;
  /** Counts the processes with this status, among those still remembered. */
  outcomes(outcome: JobStatus): number;
  /** Returns a key's lease on a member as lowercase hex, or `none`. */
  leaseOf(member: number, key: string): string;
  /** Returns the oldest key under a prefix, or `none`. */
  owner(member: number, prefix: string): string;
  /** Returns a sample from a member's `/metrics`, or 0 if it has none with that name. */
  metric(member: number, name: string): number;
  /** Returns the properties that a check found violated. */
  violations(): readonly string[];
  /**
   * Returns whether a running member was the leader at the previous evaluation and no longer is.
   */
  steppedDown(member: number): boolean;
  /**
   * Returns whether a trace event of this kind occurred in the current step, at the given member or
   * anywhere if undefined.
   */
  happened(kind: string, member: number | undefined): boolean;
  /**
   * Returns whether a member logged a line in the current step, matched by ID or by a message
   * substring.
   */
  logged(member: number, line: number | string): boolean;
  /**
   * Returns whether a statement's value for `subject` differs from the previous evaluation. The
   * first evaluation returns false.
   */
  changed(statement: Predicate, subject: string, value: string): boolean;
}

const live = (m: PredicateMember): boolean => m.alive && !m.frozen;

/** Returns a live leader that a quorum of its voters follows in its term, if any. */
export function findQuorumLeader(members: readonly PredicateMember[]): PredicateMember | undefined {
  return members.find((leader) => {
    const { id, term, role, voters } = leader.status;
    if (!live(leader) || role !== 'leader') return false;
    const followers = members.filter(
      (m) =>
        live(m) && voters.includes(m.status.id) && m.status.term === term && m.status.lead === id,
    );
    return followers.length * 2 > voters.length;
  });
}

/**
 * Resolves a reference to ascending member indexes. A reference is a name, a number starting at 1,
 * `leader`, `followers` (running non-leaders) or `all`.
 */
export function resolveNodes(members: readonly PredicateMember[], node: string): readonly number[] {
  const indices = [...members.keys()];
  const leader = findQuorumLeader(members);
  if (node === 'all' || node === 'any' || node === 'majority') return indices;
  if (node === 'leader') return leader === undefined ? [] : [members.indexOf(leader)];
  if (node === 'followers')
    return indices.filter((i) => members[i] !== leader && members[i]?.alive === true);
  const byName = members.findIndex((m) => m.name === node);
  if (byName >= 0) return [byName];
  const number = /^\d+$/.test(node) ? Number(node) : 0;
  return number >= 1 && number <= members.length ? [number - 1] : [];
}

function compare(a: number, comparison: ComparisonOperator, b: number): boolean {
  switch (comparison) {
    case '=':
      return a === b;
    case '!=':
      return a !== b;
    case '<':
      return a < b;
    case '<=':
      return a <= b;
    case '>':
      return a > b;
    case '>=':
      return a >= b;
  }
}

/**
 * Returns whether a test holds in a scope. It never holds if the scope has no live members.
 * @param isLive selects the members that count as live
 */
function holds(
  sim: PredicateSim,
  scope: MemberScope,
  test: (member: PredicateMember, index: number) => boolean,
  isLive: (member: PredicateMember, index: number) => boolean = live,
): boolean {
  const members = sim.members();
  const chosen = scope.type === 'node' ? resolveNodes(members, scope.node) : [...members.keys()];
  const living = chosen.flatMap((index) => {
    const member = members[index];
    return member !== undefined && isLive(member, index) ? [{ member, index }] : [];
  });
  const passing = living
    .filter(({ member, index }) => test(member, index))
    .map(({ member }) => member);
  switch (scope.type) {
    case 'any':
      return passing.length > 0;
    case 'majority':
      return isMajority(members, passing);
    case 'all':
    case 'node':
      // Nothing holds for a named member that is dead. For `followers`, it must hold for all of
      // them.
      return living.length > 0 && passing.length === living.length;
  }
}

/**
 * Returns whether `some` is a quorum of the leader's voters or, without a leader, a majority of all
 * members.
 */
function isMajority(
  members: readonly PredicateMember[],
  some: readonly PredicateMember[],
): boolean {
  const voters = findQuorumLeader(members)?.status.voters;
  if (voters === undefined) return some.length * 2 > members.length;
  return some.filter(({ status }) => voters.includes(status.id)).length * 2 > voters.length;
}

function quantity(
  sim: PredicateSim,
  member: PredicateMember,
  index: number,
  name: NumberQuantity,
): number {
  const s = member.status;
  switch (name) {
    case 'term':
      return s.term;
    case 'commit':
      return s.commit;
    case 'applied':
      return s.applied;
    case 'first':
      return s.firstIndex;
    case 'last':
      return s.lastIndex;
    case 'revision':
      return s.revision;
    case 'compact':
      return s.compactRevision;
    case 'members':
      return member.clusterSize;
    case 'voters':
      return s.voters.length;
    case 'timeout':
      return s.electionTimeout;
    case 'reachable':
      return sim.members().filter((m, i) => live(m) && (i === index || sim.areLinked(index, i)))
        .length;
    case 'responsive':
      return sim
        .members()
        .filter(
          (m, i) =>
            live(m) && (i === index || (sim.areLinked(index, i) && !sim.isTooSlow(index, i))),
        ).length;
    case 'candidates':
      return sim
        .members()
        .filter((m) => live(m) && m.status.role === 'candidate' && m.status.term === s.term).length;
    case 'leases':
      return sim.leases(index).length;
    case 'dbsize':
    case 'watchers':
    case 'lead-changes':
      return sim.measure(index, name);
  }
}

/** @param node `none` matches a member that has not voted in its term. */
function isVoteFor(
  members: readonly PredicateMember[],
  { status }: PredicateMember,
  node: string,
): boolean {
  if (node === 'none') return status.vote === NO_NODE;
  return resolveNodes(members, node).some((i) => members[i]?.status.id === status.vote);
}

const LIVENESS: Readonly<Record<Liveness, (member: PredicateMember) => boolean>> = {
  alive: ({ alive }) => alive,
  dead: ({ alive }) => !alive,
  frozen: ({ frozen }) => frozen,
  'powered-off': ({ alive, lostPower }) => !alive && lostPower === true,
};

function liveness(sim: PredicateSim, what: Liveness, node: string): boolean {
  const members = sim.members();
  const chosen = resolveNodes(members, node);
  return chosen.length > 0 && chosen.every((i) => LIVENESS[what](elementAt(members, i)));
}

/** Returns whether a predicate tracks changes and so must be evaluated every time. */
function tracksChanges(p: Predicate): boolean {
  switch (p.type) {
    case 'and':
    case 'or':
      return tracksChanges(p.left) || tracksChanges(p.right);
    case 'not':
      return tracksChanges(p.operand);
    default:
      return p.type === 'changes';
  }
}

/** Returns whether part of a condition holds only during the step in which an event occurs. */
export function hasMomentaryPart(p: Predicate): boolean {
  switch (p.type) {
    case 'and':
    case 'or':
      return hasMomentaryPart(p.left) || hasMomentaryPart(p.right);
    case 'not':
      return hasMomentaryPart(p.operand);
    default:
      return (
        p.type === 'changes' || p.type === 'steps-down' || p.type === 'event' || p.type === 'log'
      );
  }
}

/** Returns the value that `changes` compares, as text. */
function valueOf(
  sim: PredicateSim,
  of: Exclude<ChangeSubject, { type: 'leader' | 'leaders' | 'outcomes' }>,
  member: PredicateMember,
  i: number,
): string {
  switch (of.type) {
    case 'role':
      return member.status.learner ? 'learner' : member.status.role;
    case 'vote':
      return `${member.status.vote}`;
    case 'number':
      return `${quantity(sim, member, i, of.quantity)}`;
    case 'key': {
      const value = sim.keyValue(i, of.key);
      return value === undefined ? '' : `=${value}`;
    }
    case 'lease-of':
      return sim.leaseOf(i, of.key);
    case 'owner':
      return sim.owner(i, of.key);
    case 'metric':
      return `${sim.metric(i, of.key)}`;
    case 'alarm':
      return [...sim.alarms(i)].sort().join();
  }
}

function changes(p: Extract<Predicate, { readonly type: 'changes' }>, sim: PredicateSim): boolean {
  const { of, scope } = p;
  switch (of.type) {
    case 'leader': {
      // A period without a leader does not count as a change.
      const name = findQuorumLeader(sim.members())?.name;
      return name !== undefined && sim.changed(p, '', name);
    }
    case 'leaders':
      return sim.changed(p, '', `${leadersOf(sim)}`);
    case 'outcomes':
      return sim.changed(p, '', `${sim.outcomes(of.outcome)}`);
    default: {
      // Evaluate every member so that all their values are recorded.
      return holds(
        sim,
        scope,
        (member, i) =>
          member.starting !== true && sim.changed(p, member.name, valueOf(sim, of, member, i)),
      );
    }
  }
}

const leadersOf = (sim: PredicateSim): number =>
  sim.members().filter((m) => live(m) && m.status.role === 'leader').length;

/**
 * Returns whether a condition currently holds.
 * @param isNegated whether it is inside an odd number of `not`s
 */
export function evaluate(p: Predicate, sim: PredicateSim, isNegated = false): boolean {
  switch (p.type) {
    case 'and': {
      const left = evaluate(p.left, sim, isNegated);
      return (left || tracksChanges(p.right)) && evaluate(p.right, sim, isNegated) && left;
    }
    case 'or': {
      const left = evaluate(p.left, sim, isNegated);
      return (left && !tracksChanges(p.right)) || evaluate(p.right, sim, isNegated) || left;
    }
    case 'not':
      return !evaluate(p.operand, sim, !isNegated);
    default:
      return evaluateStatement(p, sim, isNegated);
  }
}

function evaluateStatement(
  p: Exclude<Predicate, { readonly type: 'and' | 'or' | 'not' }>,
  sim: PredicateSim,
  isNegated: boolean,
): boolean {
  // The unknown state of a starting member must never be the reason that a condition holds.
  const stateHolds = (scope: MemberScope, test: Parameters<typeof holds>[2]): boolean =>
    holds(sim, scope, (m, i) => (m.starting === true ? isNegated : test(m, i)));
  switch (p.type) {
    case 'has-leader':
      return findQuorumLeader(sim.members()) !== undefined;
    case 'leader-is': {
      const members = sim.members();
      const leader = findQuorumLeader(members);
      if (leader === undefined) return false;
      return resolveNodes(members, p.node).includes(members.indexOf(leader)) === p.equal;
    }
    case 'leaders':
      return compare(leadersOf(sim), p.comparison, p.value);
    case 'liveness':
      return liveness(sim, p.what, p.node);
    case 'number':
      return stateHolds(p.scope, (m, i) =>
        compare(quantity(sim, m, i, p.quantity), p.comparison, p.value),
      );
    case 'role':
      return stateHolds(
        p.scope,
        (m) =>
          (p.role === 'learner'
            ? m.status.learner
            : !m.status.learner && m.status.role === p.role) === p.equal,
      );
    case 'vote':
      return stateHolds(p.scope, (m) => isVoteFor(sim.members(), m, p.node) === p.equal);
    case 'key':
      return stateHolds(p.scope, (_, i) => {
        const value = sim.keyValue(i, p.key);
        return (p.value === undefined ? value !== undefined : value === p.value) === p.equal;
      });
    case 'entry':
      return stateHolds(p.scope, (_, i) =>
        compare(sim.entryTerm(i, p.index), p.comparison, p.value),
      );
    case 'messages': {
      const ends = (node: string | undefined): readonly number[] | undefined =>
        node === undefined ? undefined : resolveNodes(sim.members(), node);
      return compare(sim.messagesInFlight(p.kind, ends(p.from), ends(p.to)), p.comparison, p.value);
    }
    case 'faults':
      return compare(sim.countActiveFaults(p.node), p.comparison, p.value);
    case 'alarm':
      return stateHolds(p.scope, (_, i) =>
        p.alarm === 'any' ? sim.alarms(i).length > 0 : sim.alarms(i).includes(p.alarm),
      );
    case 'lease':
      return stateHolds(p.scope, (_, i) => sim.leases(i).includes(p.id));
    case 'lease-of':
      return stateHolds(p.scope, (_, i) => (sim.leaseOf(i, p.key) === p.lease) === p.equal);
    case 'owner':
      return stateHolds(p.scope, (_, i) => (sim.owner(i, p.prefix) === p.key) === p.equal);
    case 'metric':
      return stateHolds(p.scope, (_, i) => compare(sim.metric(i, p.name), p.comparison, p.value));
    case 'outcome': {
      if (p.process === 'any') return sim.outcomes(p.outcome) > 0 === p.equal;
      const outcome = sim.outcome(p.process);
      return outcome !== undefined && (outcome === p.outcome) === p.equal;
    }
    case 'outcomes':
      return compare(sim.outcomes(p.outcome), p.comparison, p.value);
    case 'violated':
      return p.property === undefined
        ? sim.violations().length > 0
        : sim.violations().includes(p.property);
    case 'steps-down':
      return holds(sim, p.scope, (_, i) => sim.steppedDown(i));
    case 'event':
      return happened(sim, p.kind, p.scope);
    case 'log': {
      // A member has already exited by the end of the step in which it logs a fatal error.
      const logged = (_: PredicateMember, i: number): boolean => sim.logged(i, p.line);
      return holds(sim, p.scope, logged, (member, i) => live(member) || logged(member, i));
    }
    case 'changes':
      return changes(p, sim);
    default:
      return unreachable(p, 'predicate');
  }
}

/**
 * Checks for an event in a scope. Includes members that are not live, such as one that crashed in
 * this step.
 */
function happened(sim: PredicateSim, kind: string, scope: MemberScope): boolean {
  if (scope.type === 'any') return sim.happened(kind, undefined);
  const members = sim.members();
  const chosen = scope.type === 'node' ? resolveNodes(members, scope.node) : [...members.keys()];
  const passing = chosen.filter((i) => sim.happened(kind, i)).length;
  return scope.type === 'majority'
    ? passing * 2 > chosen.length
    : chosen.length > 0 && passing === chosen.length;
}
