/** Tracks a member's durable state from its trace. A save counts once its fsync completes. */

import { NO_NODE, type NodeId } from '#base/brand.ts';

/** An in-progress WAL write. */
export interface PendingWalWrite {
  /** 0 if the write does not wait for an fsync. */
  readonly op: number;
  readonly bytes: number;
  readonly entries: number;
  /** Index of the last log entry after this write. */
  readonly last: number;
  readonly term: number;
  readonly vote: NodeId;
  readonly commit: number;
}

export interface SavedDurable extends Pick<
  DurableState,
  'term' | 'vote' | 'commit' | 'to' | 'isKnown'
> {
  readonly pending: readonly PendingWalWrite[];
}

/** The durable state of one member process. Unknown until the trace reveals it. */
export class DurableState {
  term = 0;
  /** Undefined if unknown. */
  vote: NodeId | undefined = NO_NODE;
  commit = 0;
  /** The log is durable up to this index. */
  to = 0;
  isKnown = false;
  #pending: PendingWalWrite[] = [];

  save(): SavedDurable {
    const { term, vote, commit, to, isKnown } = this;
    return { term, vote, commit, to, isKnown, pending: this.#pending };
  }

  static load({ term, vote, commit, to, isKnown, pending }: SavedDurable): DurableState {
    const durable = new DurableState();
    durable.found(term, vote, commit, to);
    durable.isKnown = isKnown;
    durable.#pending = [...pending];
    return durable;
  }

  /** Sets the state that a process started with. */
  found(term: number, vote: NodeId | undefined, commit: number, to: number): void {
    this.term = term;
    this.vote = vote;
    this.commit = commit;
    this.to = to;
    this.isKnown = true;
  }

  /** Fills in an unknown durable vote from the member's reported vote. */
  know(term: number, vote: NodeId): void {
    if (term === this.term) this.vote = vote;
  }

  submitted(save: PendingWalWrite): void {
    if (save.op === 0) return;
    // The overwritten entries on disk no longer match the log.
    if (save.entries > 0) this.to = Math.min(this.to, save.last - save.entries);
    this.#pending.push(save);
  }

  /** Completes a save. An fsync makes all earlier writes durable too. */
  completed(op: number): void {
    const done = this.#pending.filter((save) => save.op <= op);
    if (done.length === 0) return;
    this.#pending = this.#pending.filter((save) => save.op > op);
    this.isKnown = true;
    for (const { term, vote, commit, last } of done) {
      this.term = term;
      this.vote = vote;
      this.commit = commit;
      this.to = last;
    }
    for (const { entries, last } of this.#pending)
      if (entries > 0) this.to = Math.min(this.to, last - entries);
  }
}
