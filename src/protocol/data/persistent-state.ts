/** The state that Raft must keep across a crash (Raft paper, figure 2). */

export interface PersistentState {
  readonly term: number;
  /** The member that it voted for in this term. */
  readonly vote: string | undefined;
  readonly lastIndex: number;
}

export interface MemberPersistence {
  readonly name: string;
  /** Undefined while the member is down. */
  readonly memory: PersistentState | undefined;
  /** The state that would survive a power loss. Undefined if the disk has no readable WAL. */
  readonly disk: PersistentState | undefined;
}
