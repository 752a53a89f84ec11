/**
 * Checks Raft's safety properties after every step, using each member's status and the log entries
 * that changed since the last check. Each log position has a chained digest of everything up to it,
 * so comparing one position compares two whole prefixes and the work is proportional to the
 * changes. State Machine Safety compares what members committed and applied at each index.
 */

import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type { NodeId, SimTime } from '#base/brand.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';

type CheckedStatus = Pick<
  MemberStatus,
  | 'id'
  | 'role'
  | 'term'
  | 'commit'
  | 'applied'
  | 'firstIndex'
  | 'lastIndex'
  | 'lastTerm'
  | 'revision'
>;

/** A log entry. `digest` is a 32-bit hash of its content. */
export interface LogCellProbe {
  readonly index: number;
  readonly term: number;
  readonly digest: number;
}

/** Read access to members' logs. */
export interface SafetyProbe {
  /** Returns the available entries from `from` to `to` inclusive, in ascending order. */
  cells(actor: number, from: number, to: number): readonly LogCellProbe[];
}

interface LogPosition {
  readonly term: number;
  /**
   * Digest of all entries up to and including this one, or undefined if earlier ones are unknown.
   */
  readonly chain: number | undefined;
}

interface TrackedMember {
  readonly name: string;
  incarnation: number;
  status: CheckedStatus | undefined;
  /** Log entries by index. */
  readonly log: Map<number, LogPosition>;
  lastIndex: number;
}

const watched = (name: string): TrackedMember => ({
  name,
  incarnation: 0,
  status: undefined,
  log: new Map(),
  lastIndex: 0,
});

/** A committed entry and the first member to commit it. */
interface Committed extends LogPosition {
  readonly by: string;
  /** That member's term. It can exceed the entry's, and only later leaders must have the entry. */
  readonly inTerm: number;
}

/** The digest of a log prefix and the first member to report it. */
interface Chain {
  readonly chain: number;
  readonly by: string;
}

/** Limit on stored violations, so that a broken run cannot exhaust memory. */
const VIOLATIONS_MAX = 100;

const mix = (chain: number, term: number, digest: number): number => {
  let h = Math.imul(chain ^ term, 0x9e3779b1) ^ digest;
  h = Math.imul(h ^ (h >>> 15), 0x85ebca6b);
  return (h ^ (h >>> 13)) >>> 0;
};

/** The safety checks for one run. */
export class SafetyChecker {
  readonly #probe: SafetyProbe;
  readonly #members: TrackedMember[];
  /** Leader by term. */
  readonly #leaders = new Map<number, { readonly name: string; readonly id: NodeId }>();
  /**
   * Digests by term and index. Two logs with an entry at the same index and term must be identical
   * up to it.
   */
  readonly #chains = new Map<number, Map<number, Chain>>();
  readonly #committed = new Map<number, Committed>();
  #commitMax = 0;
  /** Whether an index and a term still identify a log up to there. */
  #doLogsMatch = true;
  /** The revision after each applied index. */
  readonly #revisions = new Map<number, { readonly revision: number; readonly by: string }>();
  readonly violations: Violation[] = [];

  /** @param names member names, in member number order */
  constructor(names: readonly string[], probe: SafetyProbe) {
    this.#probe = probe;
    this.#members = names.map(watched);
  }

  /** The highest index that any member has committed. */
  get commitMax(): number {
    return this.#commitMax;
  }

  /**
   * Checks a member after a step.
   * @param name used for members added after the start
   */
  observe(
    at: SimTime,
    actor: number,
    incarnation: number,
    status: CheckedStatus,
    name = `member ${actor}`,
  ): void {
    const member = (this.#members[actor - 1] ??= watched(name));
    const before = member.incarnation === incarnation ? member.status : undefined;
    if (before !== undefined && isUnchanged(before, status)) return;
    if (before === undefined) {
      member.log.clear();
      member.lastIndex = 0;
    }
    member.incarnation = incarnation;
    member.status = status;
    if (before !== undefined) this.#checkMonotone(at, member, before, status);
    if (
      before === undefined ||
      !this.#doLogsMatch ||
      before.lastIndex !== status.lastIndex ||
      before.lastTerm !== status.lastTerm ||
      before.firstIndex !== status.firstIndex
    )
      this.#readLog(at, actor, member, status, before?.commit ?? 0);
    this.#checkCommit(at, member, before?.commit ?? 0, status);
    this.#checkApplied(at, member, status);
    if (status.role === 'leader') this.#checkLeader(at, member, before, status);
  }

  #report(
    property: Property,
    at: SimTime,
    members: readonly string[],
    index: number,
    detail: string,
  ): void {
    if (this.violations.length < VIOLATIONS_MAX)
      this.violations.push({ property, members, index, at, detail });
  }

  #checkMonotone(
    at: SimTime,
    member: TrackedMember,
    before: CheckedStatus,
    now: CheckedStatus,
  ): void {
    if (now.term < before.term)
      this.#report(
        'monotone-term',
        at,
        [member.name],
        0,
        `term decreased from ${before.term} to ${now.term}`,
      );
    if (now.commit < before.commit)
      this.#report(
        'monotone-commit',
        at,
        [member.name],
        now.commit,
        `commit index decreased from ${before.commit} to ${now.commit}`,
      );
    if (now.applied < before.applied)
      this.#report(
        'monotone-commit',
        at,
        [member.name],
        now.applied,
        `applied index decreased from ${before.applied} to ${now.applied}`,
      );
    if (now.revision < before.revision)
      this.#report(
        'monotone-commit',
        at,
        [member.name],
        now.applied,
        `revision decreased from ${before.revision} to ${now.revision}`,
      );
  }

  /**
   * Reads the changed tail of a log and checks Log Matching on it. Once that is violated, any entry
   * after `committed` may have changed.
   */
  #readLog(
    at: SimTime,
    actor: number,
    member: TrackedMember,
    status: CheckedStatus,
    committed: number,
  ): void {
    const trusted = this.#doLogsMatch ? member.lastIndex : Math.min(member.lastIndex, committed);
    let from = status.lastIndex;
    const first = status.firstIndex;
    const known = Math.min(member.lastIndex, status.lastIndex);
    const cells = new Map<number, LogCellProbe>();
    // Walk back in doubling chunks to the last unchanged entry.
    for (let size = Math.max(1, status.lastIndex - known + 1); from >= first; size *= 2) {
      const low = Math.max(first, from - size + 1);
      for (const cell of this.#probe.cells(actor, low, from)) cells.set(cell.index, cell);
      const anchor = cells.get(low);
      from = low - 1;
      if (anchor !== undefined && low <= trusted && member.log.get(low)?.term === anchor.term)
        break;
    }
    for (let index = status.lastIndex + 1; index <= member.lastIndex; index++)
      member.log.delete(index);
    for (let index = from + 1; index <= status.lastIndex; index++) {
      const cell = cells.get(index);
      if (cell === undefined) continue;
      const previous = index === 1 ? 0 : this.#chainBefore(member, index, first);
      const chain = previous === undefined ? undefined : mix(previous, cell.term, cell.digest);
      const isNew = member.log.get(index)?.chain !== chain;
      member.log.set(index, { term: cell.term, chain });
      if (chain !== undefined && isNew) this.#checkMatching(at, member, index, cell.term, chain);
    }
    member.lastIndex = status.lastIndex;
  }

  /**
   * Returns the digest before `index`. Entries before the first index are committed, and a snapshot
   * may have replaced the member's own.
   */
  #chainBefore(member: TrackedMember, index: number, first: number): number | undefined {
    const own = index - 1 < first ? undefined : member.log.get(index - 1)?.chain;
    return own ?? this.#committed.get(index - 1)?.chain;
  }

  #checkMatching(
    at: SimTime,
    member: TrackedMember,
    index: number,
    term: number,
    chain: number,
  ): void {
    let chains = this.#chains.get(term);
    if (chains === undefined) this.#chains.set(term, (chains = new Map<number, Chain>()));
    const known = chains.get(index);
    if (known === undefined) chains.set(index, { chain, by: member.name });
    else if (known.chain !== chain) {
      this.#doLogsMatch = false;
      this.#report(
        'log-matching',
        at,
        [known.by, member.name],
        index,
        `both had an entry of term ${term} at this index, but their logs up to it differed`,
      );
    }
  }

  #checkCommit(at: SimTime, member: TrackedMember, before: number, status: CheckedStatus): void {
    for (let index = Math.max(before + 1, status.firstIndex); index <= status.commit; index++) {
      const place = member.log.get(index);
      const known = this.#committed.get(index);
      if (place === undefined) {
        this.#report(
          'state-machine-safety',
          at,
          [member.name],
          index,
          `committed past the end of its log (last index ${status.lastIndex})`,
        );
      } else if (known === undefined) {
        this.#committed.set(index, {
          term: place.term,
          chain: place.chain,
          by: member.name,
          inTerm: status.term,
        });
        this.#commitMax = Math.max(this.#commitMax, index);
      } else if (
        known.term !== place.term ||
        (known.chain !== undefined && place.chain !== undefined && known.chain !== place.chain)
      ) {
        this.#report(
          'state-machine-safety',
          at,
          [known.by, member.name],
          index,
          `one committed an entry of term ${known.term}, the other of term ${place.term}`,
        );
      }
    }
  }

  /** Checks that members that applied the same entries have the same revision. */
  #checkApplied(at: SimTime, member: TrackedMember, status: CheckedStatus): void {
    if (status.applied > status.commit)
      this.#report(
        'state-machine-safety',
        at,
        [member.name],
        status.applied,
        `applied ${status.applied}, committed only ${status.commit}`,
      );
    const known = this.#revisions.get(status.applied);
    if (known === undefined)
      this.#revisions.set(status.applied, { revision: status.revision, by: member.name });
    else if (known.revision !== status.revision)
      this.#report(
        'state-machine-safety',
        at,
        [known.by, member.name],
        status.applied,
        `revision ${known.revision} vs. ${status.revision} after the same entries`,
      );
  }

  #checkLeader(
    at: SimTime,
    member: TrackedMember,
    before: CheckedStatus | undefined,
    status: CheckedStatus,
  ): void {
    if (before?.role === 'leader' && before.term === status.term) return;
    const other = this.#leaders.get(status.term);
    if (other === undefined) this.#leaders.set(status.term, { name: member.name, id: status.id });
    // A machine may host several members over time, so compare IDs too.
    else if (other.name !== member.name || other.id !== status.id)
      this.#report(
        'election-safety',
        at,
        [other.name, member.name],
        0,
        `both led in term ${status.term}`,
      );
    this.#checkComplete(at, member, status);
  }

  /** Checks that a leader has every entry committed in an earlier term. */
  #checkComplete(at: SimTime, member: TrackedMember, status: CheckedStatus): void {
    for (let index = this.#commitMax; index >= status.firstIndex; index--) {
      const committed = this.#committed.get(index);
      if (committed === undefined || committed.inTerm >= status.term) continue;
      const place = member.log.get(index);
      if (
        place === undefined ||
        place.term !== committed.term ||
        (place.chain !== undefined &&
          committed.chain !== undefined &&
          place.chain !== committed.chain)
      ) {
        const had =
          place === undefined ? `ended at ${status.lastIndex}` : `had one of term ${place.term}`;
        this.#report(
          'leader-completeness',
          at,
          [member.name, committed.by],
          index,
          `the leader of term ${status.term} lacked a committed entry of term ${committed.term}: at that time, its log ${had}`,
        );
      }
      return; // Digests are chained, so the newest entry covers all earlier ones.
    }
  }
}

const isUnchanged = (a: CheckedStatus, b: CheckedStatus): boolean =>
  a.term === b.term &&
  a.role === b.role &&
  a.commit === b.commit &&
  a.applied === b.applied &&
  a.lastIndex === b.lastIndex &&
  a.lastTerm === b.lastTerm &&
  a.firstIndex === b.firstIndex &&
  a.revision === b.revision;
