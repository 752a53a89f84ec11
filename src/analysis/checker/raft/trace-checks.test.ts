import { describe, expect, it } from 'vitest';
import type { MemberStatus } from '#etcd/server/contract/step.ts';
import { logIndex, NO_EVENT, NO_NODE, nodeId, simTime, term, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { encodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import { TraceWriter } from '#etcd/trace/event.ts';
import { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import { TraceChecks } from '#analysis/checker/raft/trace-checks.ts';

const ids = [1n, 2n, 3n].map(nodeId);
const idOf = (actor: number): NodeId => ids[actor - 1] ?? NO_NODE;

const status = (actor: number, own: Partial<MemberStatus>): MemberStatus => ({
  id: idOf(actor),
  role: 'follower',
  learner: false,
  term: 2,
  vote: NO_NODE,
  lead: NO_NODE,
  commit: 0,
  applied: 0,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  revision: 1,
  compactRevision: -1,
  electionElapsed: 0,
  electionTimeout: 10,
  nextTickAt: simTime(0),
  saving: 0,
  voters: ids,
  ...own,
});

/** A fake cluster whose members' traces the test writes. */
class FakeCluster {
  readonly tracker = new PropertyTracker();
  readonly #checks = new TraceChecks(this.tracker, (actor) => ({
    name: `etcd-${actor}`,
    folder: '',
    restores: 0,
    cluster: 'c',
  }));
  #at = 0;

  /** Runs one member step, given the status it reports and the trace records it writes. */
  step(actor: number, shown: Partial<MemberStatus>, write: (say: FakeTraceWriter) => void): this {
    const out = new TraceWriter(actor, 1);
    write(new FakeTraceWriter(out));
    this.#at += 1000;
    this.#checks.hear(actor, out.take(), this.#at);
    this.#checks.look(actor, status(actor, shown));
    return this;
  }

  get found(): readonly string[] {
    return this.tracker.violations.map(({ property }) => property);
  }
}

class FakeTraceWriter {
  readonly #out: TraceWriter;

  constructor(out: TraceWriter) {
    this.#out = out;
  }

  raft(event: RaftEvent): void {
    this.#out.emit('raft', simTime(0), NO_EVENT, { event: encodeEvent(event) });
  }

  started(last = 0): void {
    const at = logIndex(last);
    this.raft({
      type: 'raft-started',
      peers: ids,
      term: term(1),
      commit: 0,
      applied: 0,
      lastIndex: at,
      lastTerm: term(1),
    });
  }

  recovered(of: number, commit: number, lastIndex: number): void {
    this.#out.emit('recovered', simTime(0), NO_EVENT, {
      snapshotIndex: 0,
      entries: 0,
      lastIndex,
      term: of,
      commit,
    });
    this.started(lastIndex);
  }

  save(op: number, of: number, vote: number, entries: number, lastIndex: number, commit = 0): void {
    this.#out.emit('save-submitted', simTime(0), NO_EVENT, {
      op,
      bytes: 10,
      entries,
      lastIndex,
      term: of,
      vote: idOf(vote),
      commit,
      sync: op > 0,
    });
  }

  saved(op: number): void {
    this.#out.emit('save-completed', simTime(0), NO_EVENT, { op });
  }

  sent(message: string, to: number, of: number, index = 0, reject = false): void {
    const rest = { logTerm: 0, entries: 0, commit: 0, bytes: 10 };
    this.#out.emit('message-sent', simTime(0), NO_EVENT, {
      to: idOf(to),
      message,
      term: of,
      index,
      reject,
      ...rest,
    });
  }

  applied(index: number, of: number, what: string): void {
    this.#out.emit('applied', simTime(0), NO_EVENT, {
      index,
      term: of,
      what,
      key: EMPTY_BYTES,
      revision: 1,
      request: 0n,
    });
  }
}

describe('durability of votes and acknowledgments before sending (figure 2)', () => {
  const begin = (): FakeCluster => new FakeCluster().step(1, { term: 1 }, (say) => say.started());

  it('detects a vote sent before its save completes, but accepts one sent after', () => {
    const vote = { term: 2, vote: idOf(2) };
    const early = begin().step(1, { term: 1 }, (say) => {
      say.save(1, 1, 0, 0, 0);
      say.saved(1);
    });
    early.step(1, vote, (say) => {
      say.save(2, 2, 2, 0, 0);
      say.sent('MsgVoteResp', 2, 2);
    });
    expect(early.found).toEqual(['durable-before-sent']);
    const sound = begin().step(1, vote, (say) => {
      say.save(1, 2, 2, 0, 0);
      say.saved(1);
      say.sent('MsgVoteResp', 2, 2);
      say.sent('MsgVoteResp', 3, 2, 0, true);
    });
    expect(sound.found).toEqual([]);
    expect(sound.step(1, vote, (say) => say.sent('MsgVoteResp', 3, 2)).found).toEqual([
      'durable-before-sent',
    ]);
  });

  it('detects an acknowledgment of entries that are not, or are no longer, on disk', () => {
    const stage = begin().step(1, {}, (say) => {
      say.save(1, 2, 0, 5, 5);
      say.saved(1);
      say.sent('MsgAppResp', 2, 2, 5);
    });
    expect(stage.found).toEqual([]);
    // Entries 4 and 5 are overwritten. Until they are synced, only the first 3 are durable.
    stage.step(1, { term: 3 }, (say) => {
      say.save(2, 3, 0, 2, 5);
      say.sent('MsgAppResp', 3, 2, 3);
    });
    expect(stage.found).toEqual([]);
    expect(stage.step(1, { term: 3 }, (say) => say.sent('MsgAppResp', 3, 2, 4)).found).toEqual([
      'durable-before-sent',
    ]);
  });

  it('detects a leader that counts itself before its own save completes', () => {
    const counted = {
      type: 'commit-advanced',
      previous: 0,
      index: 6,
      reason: 'quorum',
      acks: [idOf(1), idOf(2)],
    } as const;
    const shown = { vote: idOf(1) };
    const stage = begin().step(1, shown, (say) => {
      say.save(1, 2, 1, 5, 5);
      say.saved(1);
      say.save(2, 2, 1, 1, 6);
    });
    expect(
      stage.step(1, shown, (say) => say.raft({ ...counted, acks: [idOf(2), idOf(3)] })).found,
    ).toEqual([]);
    expect(stage.step(1, shown, (say) => say.raft(counted)).found).toEqual(['durable-before-sent']);
  });
});

describe('durable state across a restart', () => {
  const saved = (): FakeCluster =>
    new FakeCluster()
      .step(1, { term: 1 }, (say) => say.started())
      .step(1, { term: 4, vote: idOf(2), commit: 3 }, (say) => {
        say.save(1, 4, 2, 6, 6, 3);
        say.saved(1);
      });

  it.each([
    ['nothing, where all is there', { term: 4, vote: idOf(2), commit: 3 }, [4, 3, 6], []],
    ['a lost vote', { term: 4, vote: NO_NODE, commit: 3 }, [4, 3, 6], ['monotone-vote']],
    ['another vote', { term: 4, vote: idOf(3), commit: 3 }, [4, 3, 6], ['monotone-vote']],
    ['a lower term', { term: 3, vote: NO_NODE, commit: 3 }, [3, 3, 6], ['monotone-term']],
    ['a lower commit index', { term: 4, vote: idOf(2), commit: 2 }, [4, 2, 6], ['monotone-commit']],
    [
      'entries that are gone',
      { term: 4, vote: idOf(2), commit: 3 },
      [4, 3, 5],
      ['durable-before-sent'],
    ],
  ] as const)('finds %s', (_what, shown, [of, commit, last], wanted) => {
    expect(saved().step(1, shown, (say) => say.recovered(of, commit, last)).found).toEqual(wanted);
  });

  it('expects nothing of a member that starts with an empty disk', () => {
    expect(saved().step(1, { term: 1 }, (say) => say.started()).found).toEqual([]);
  });
});

describe('within one process', () => {
  it("the term and commit index never decrease, and a term's vote never changes", () => {
    const stage = (): FakeCluster =>
      new FakeCluster().step(1, { term: 3, vote: idOf(1), commit: 5 }, (say) => say.started());
    const next = (shown: Partial<MemberStatus>) =>
      stage().step(1, shown, (say) => say.saved(9)).found;
    expect(next({ term: 3, vote: idOf(1), commit: 6 })).toEqual([]);
    expect(next({ term: 4, vote: NO_NODE, commit: 6 })).toEqual([]);
    expect(next({ term: 3, vote: idOf(2), commit: 5 })).toEqual(['monotone-vote']);
    expect(next({ term: 2, vote: NO_NODE, commit: 5 })).toEqual(['monotone-term']);
    expect(next({ term: 3, vote: idOf(1), commit: 4 })).toEqual(['monotone-commit']);
  });

  it('reports members by name, or by ID if they have not been seen yet', () => {
    const stage = new FakeCluster()
      .step(2, { term: 3 }, (say) => say.started())
      .step(1, { term: 3, vote: idOf(2) }, (say) => say.started());
    stage.step(1, { term: 3, vote: idOf(3) }, (say) => say.saved(9));
    expect(stage.tracker.violations.map(({ detail }) => detail)).toEqual([
      `in term 3 it voted for etcd-2, then for ${idOf(3).toString(16)}`,
    ]);
  });
});

describe('leaders', () => {
  const elected = (say: FakeTraceWriter, of: number): void =>
    say.raft({ type: 'became-leader', term: term(of) });

  it('are unique per term (election safety, §5.2)', () => {
    const stage = new FakeCluster()
      .step(1, {}, (say) => elected(say, 2))
      .step(2, { term: 3 }, (say) => elected(say, 3));
    expect(stage.found).toEqual([]);
    expect(stage.step(3, {}, (say) => elected(say, 2)).found).toEqual(['election-safety']);
  });

  it('only append to their logs (leader append-only, §5.3)', () => {
    const appended = {
      type: 'entries-appended',
      first: 5,
      last: 6,
      term: term(2),
      proposed: true,
    } as const;
    const stage = new FakeCluster().step(1, {}, (say) => {
      elected(say, 2);
      say.raft(appended);
    });
    expect(stage.found).toEqual([]);
    stage.step(1, { term: 3 }, (say) => {
      say.raft({ type: 'became-follower', term: term(3), lead: idOf(2), reason: 'higher-term' });
      say.raft({ type: 'unstable-truncated', index: 5 });
    });
    expect(stage.found).toEqual([]);
    for (const event of [
      { type: 'unstable-truncated', index: 5 } as const,
      { ...appended, proposed: false },
    ]) {
      const broken = new FakeCluster().step(1, {}, (say) => {
        elected(say, 2);
        say.raft(event);
      });
      expect(broken.found).toEqual(['leader-append-only']);
    }
  });

  it('have every entry committed in earlier terms (leader completeness, §5.4)', () => {
    const stage = new FakeCluster()
      .step(2, { lastIndex: 8 }, (say) => say.started(8))
      .step(3, { lastIndex: 9 }, (say) => say.started(9))
      .step(1, {}, (say) => say.applied(9, 2, 'put'));
    expect(stage.step(3, { term: 3, lastIndex: 10 }, (say) => elected(say, 3)).found).toEqual([]);
    expect(stage.step(2, { term: 4, lastIndex: 9 }, (say) => elected(say, 4)).found).toEqual([
      'leader-completeness',
    ]);
  });

  it('must have an entry that an earlier term committed, even if they win late', () => {
    const stage = new FakeCluster()
      .step(2, { term: 3, lastIndex: 8 }, (say) => say.started(8))
      .step(3, { term: 2 }, (say) => say.applied(9, 2, 'put'))
      .step(1, { term: 4, lastIndex: 10 }, (say) => elected(say, 4));
    expect(stage.step(2, { term: 3, lastIndex: 9 }, (say) => elected(say, 3)).found).toEqual([
      'leader-completeness',
    ]);
  });

  it('may lack an old entry that a later term committed while their votes were delayed', () => {
    const stage = new FakeCluster()
      .step(2, { term: 3, lastIndex: 8 }, (say) => say.started(8))
      .step(1, { term: 4, lastIndex: 10 }, (say) => elected(say, 4))
      .step(3, { term: 4 }, (say) => say.applied(9, 2, 'put'));
    expect(stage.step(2, { term: 3, lastIndex: 9 }, (say) => elected(say, 3)).found).toEqual([]);
  });
});

it('members apply the same entry at each index (state-machine safety, §5.4.3)', () => {
  const stage = new FakeCluster()
    .step(1, {}, (say) => say.applied(7, 2, 'put'))
    .step(2, {}, (say) => say.applied(7, 2, 'put'));
  expect(stage.found).toEqual([]);
  expect(stage.step(3, {}, (say) => say.applied(7, 2, 'delete')).found).toEqual([
    'state-machine-safety',
  ]);
});
