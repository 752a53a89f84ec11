/** The input of the rules: the run, and its elections and commits. */

import { isSameEntry, requestKey } from '#analysis/build-raft/rules/entries.ts';
import { elementAt } from '#base/assert.ts';
import type { LogEntry, RaftState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent, Step } from '#protocol/build-raft/run.ts';

/** The run so far, including the event being checked. */
export interface RunSoFar {
  readonly step: Step;
  readonly maxLog?: number | undefined;
  readonly members: readonly {
    readonly id: string;
    readonly state: RaftState;
    readonly timers: ReadonlyMap<string, { readonly setBy: number }>;
  }[];
  readonly events: readonly RunEvent[];
}

export type Response = Extract<RunEvent, { type: 'response' }>;

/** An entry that a call brought under its member's `commitIndex`. */
export interface Commit {
  readonly index: number;
  readonly entry: LogEntry;
  /** The member's `currentTerm` at the end of the call. */
  readonly term: number;
  readonly call: HandlerRan;
}

export const majorityOf = (run: RunSoFar): number => Math.floor(run.members.length / 2) + 1;

export const termAfter = (call: HandlerRan): number => call.after.persistent.currentTerm;

/** Whether the member was leader of one and the same term before and after the call. */
export const staysLeader = ({ before, after }: HandlerRan): boolean =>
  before.volatile.role === 'leader' &&
  after.volatile.role === 'leader' &&
  before.persistent.currentTerm === after.persistent.currentTerm;

export const becomesLeader = (call: HandlerRan): boolean =>
  call.after.volatile.role === 'leader' && !staysLeader(call);

/** Returns the entries that the member's `commitIndex` covers after the call but not before. */
export function commitsOf(call: HandlerRan): readonly Commit[] {
  const { log, currentTerm: term } = call.after.persistent;
  const last = Math.min(call.after.volatile.commitIndex, log.length - 1);
  const commits: Commit[] = [];
  for (let index = call.before.volatile.commitIndex + 1; index <= last; index++)
    commits.push({ index, entry: elementAt(log, index), term, call });
  return commits;
}

/** The elections and commits of all calls before the one being checked. */
export class Milestones {
  /** The call in which each term first had a leader. */
  readonly elections = new Map<number, HandlerRan>();
  /** The first commit of each index, in order. */
  readonly commits = new Map<number, Commit>();
  /** The commit of each index by the member that was in the lowest term. */
  readonly lowestCommits = new Map<number, Commit>();
  /** The first commit of each client request, by {@link requestKey}. */
  readonly requests = new Map<string, Commit>();

  /** Whether this entry has been committed at this index before. */
  isCommitted({ index, entry }: Commit): boolean {
    return isSameEntry(this.commits.get(index)?.entry, entry);
  }

  record(call: HandlerRan, commits: readonly Commit[]): void {
    if (becomesLeader(call) && !this.elections.has(termAfter(call)))
      this.elections.set(termAfter(call), call);
    for (const commit of commits) {
      const { index, term, entry } = commit;
      if (term < (this.lowestCommits.get(index)?.term ?? Infinity))
        this.lowestCommits.set(index, commit);
      if (this.commits.has(index)) continue;
      this.commits.set(index, commit);
      if (entry.command !== null && !this.requests.has(requestKey(entry.command)))
        this.requests.set(requestKey(entry.command), commit);
    }
  }
}

/** A handler call, with everything that the rules need to judge it. */
export interface Observation {
  readonly run: RunSoFar;
  readonly past: Milestones;
  readonly call: HandlerRan;
  readonly commits: readonly Commit[];
  /** The first index that the call added, changed or removed, or else the log's length. */
  readonly changedFrom: number;
}
