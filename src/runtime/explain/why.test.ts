/** Checks explanations against what actually happened in the run. */
import { describe, expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { createExplainContext } from '#runtime/explain/context.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import type { WhyExplanation, WhyFact } from '#protocol/explain/why.ts';

const {
  why: whyOf,
  related: relatedTo,
  requests: requestsOf,
  life: requestLifeOf,
} = explainQueries;
const SECOND = 1_000_000;
const eventOf = (item: FeedItem): Selection => ({ type: 'event', id: item.id, at: item.at });

function factsOf<T extends WhyFact['type']>(
  answer: WhyExplanation,
  type: T,
): readonly Extract<WhyFact, { readonly type: T }>[] {
  return answer.reasons.flatMap(({ fact }) =>
    fact.type === type ? [fact as Extract<WhyFact, { readonly type: T }>] : [],
  ); // The type was just checked.
}

const putLine = (lab: LiveRunFixture, member: string, key: string): string =>
  `etcdctl --endpoints=${lab.slot(member).config.clientUrls[0] ?? ''} put ${key} 1`;

/**
 * Partitions the leader and one follower from the other three members, with a put pending in the
 * minority.
 */
async function minority(): Promise<{
  readonly lab: LiveRunFixture;
  readonly leader: string;
  readonly friend: string;
  readonly others: readonly string[];
  readonly index: number;
  readonly term: number;
}> {
  const lab = new LiveRunFixture(7, { nodes: 5 });
  const leader = await lab.untilLeader();
  await lab.pass(SECOND / 2);
  const names = lab.run.sim.core.slots.map(({ name }) => name).filter((name) => name !== leader);
  const [friend = '', ...others] = names;
  await lab.type(`play partition ${leader},${friend} / ${others.join(',')}`);
  await lab.pass(1000);
  await lab.type(putLine(lab, leader, 'x'));
  await lab.pass(SECOND * 0.3);
  const { lastIndex: index = 0, lastTerm: term = 0 } = lab.slot(leader).status ?? {};
  return { lab, leader, friend, others, index, term };
}

describe('leader explanations', () => {
  it('cite the majority vote and the election timeout that started the campaign', async () => {
    const lab = new LiveRunFixture(7, { nodes: 5 });
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const answer = await whyOf(lab.inquiry, undefined);
    expect(answer.question).toEqual({ type: 'leads', leader, term: 2 });
    expect(factsOf(answer, 'majority')).toMatchObject([
      { voters: { length: 3 }, needed: 3, of: 5 },
    ]);
    expect(answer.reasons[0]?.fact).toEqual({ type: 'first-election' });
    // A timer cannot have run for longer than the run.
    const [timed] = factsOf(answer, 'timed-out');
    expect(timed?.micros).toBeLessThanOrEqual(lab.run.playhead);
    expect(answer.chain.at(-1)?.fact).toMatchObject({
      type: 'happened',
      item: { fact: { type: 'election-timeout' } },
    });
  });

  it('attribute a step-down to a failed quorum check, with a reason for each unreachable voter', async () => {
    const { lab, leader, friend, others } = await minority();
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'stepped-down'));
    const answer = await whyOf(lab.inquiry, eventOf(lab.fact('stepped-down')));
    expect(factsOf(answer, 'quorum-check')).toEqual([
      { type: 'quorum-check', member: leader, active: [friend], needed: 3, of: 5 },
    ]);
    expect(
      factsOf(answer, 'silent')
        .map(({ member, reason }) => `${member} ${reason}`)
        .sort(),
    ).toEqual(others.map((name) => `${name} cut`).sort());
  });
});

describe('added member', () => {
  const ADD = 'etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680';
  /** Runs each command and gives it time to finish. */
  async function typeAll(
    lab: LiveRunFixture,
    lines: readonly string[],
    micros = SECOND / 2,
  ): Promise<void> {
    for (const line of lines) {
      await lab.type(line);
      await lab.pass(micros);
    }
  }

  it('does not count in a quorum check while it is a learner', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(6 * SECOND);
    await typeAll(lab, [
      `${ADD} --learner`,
      'play start etcd-4',
      `play partition ${leader},etcd-4`,
    ]);
    expect(lab.slot('etcd-4').status?.learner).toBe(true);
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'stepped-down'));
    const answer = await whyOf(lab.inquiry, eventOf(lab.fact('stepped-down')));
    expect(factsOf(answer, 'quorum-check')).toEqual([
      { type: 'quorum-check', member: leader, active: [], needed: 2, of: 3 },
    ]);
  });

  it('can be the next to time out, even for a member that does not know about it', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(6 * SECOND);
    const [slow = '', removed = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await typeAll(
      lab,
      [`etcdctl member remove ${lab.slot(removed).status?.id.toString(16) ?? ''}`],
      6 * SECOND,
    );
    await typeAll(lab, [ADD, 'play start etcd-4', `play clock ${slow} --rate 0.2`]);
    await typeAll(lab, [`play restart ${removed}`], SECOND / 100);
    const answer = await whyOf(lab.inquiry, { type: 'member', name: removed });
    expect(factsOf(answer, 'next-timeout')).toMatchObject([{ member: 'etcd-4' }]);
  });
});

describe('removed leader', () => {
  it('stops before any quorum check, and no step-down is predicted', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(6 * SECOND);
    const { status, config } = lab.slot(leader);
    await lab.type(
      `etcdctl --endpoints=${config.clientUrls[0] ?? ''} member remove ${status?.id.toString(16) ?? ''}`,
    );
    await lab.until(() => lab.slot(leader).status?.voters.length === 2);
    await lab.type(`play isolate ${leader}`, 'second');
    await lab.pass(1000);
    const answer = await whyOf(lab.inquiry, { type: 'member', name: leader });
    expect(factsOf(answer, 'claims')).toMatchObject([{ member: leader, hears: [] }]);
    expect(factsOf(answer, 'will-step-down')).toEqual([]);
    await lab.until(() => lab.slot(leader).life !== 'up');
    expect(lab.items.filter(({ fact }) => fact.type === 'stepped-down')).toEqual([]);
  });
});

describe('candidate explanations', () => {
  it('cite the last contact with the killed leader', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND);
    await lab.type(`play kill ${leader}`);
    await lab.until(() =>
      lab.items.some(({ fact, at }) => fact.type === 'became-candidate' && at > 2 * SECOND),
    );
    const answer = await whyOf(lab.inquiry, eventOf(lab.fact('became-candidate')));
    expect(factsOf(answer, 'last-heard')[0]?.leader).toBe(leader);
    expect(factsOf(answer, 'silent')).toMatchObject([{ member: leader, reason: 'dead' }]);
    const down = answer.reasons.find(({ fact }) => fact.type === 'silent');
    expect(down?.event).toBe(lab.fact('killed').id);
  });
});

describe('vote explanations', () => {
  it("cite both last entries when a candidate's log is behind", async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [behind = '', ahead = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await lab.type(`play kill ${behind}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, leader, 'k'));
    await lab.pass(SECOND / 2);
    await lab.type(`play kill ${leader}`);
    await lab.type(`play restart ${behind}`);
    await lab.pass(1000);
    // Wait for the old leader's lease to expire, then make the lagging member campaign.
    await lab.pass(1_200_000);
    await lab.type(`play timeout ${behind}`);
    await lab.until(() =>
      lab.items.some(
        ({ fact }) =>
          fact.type === 'vote-refused' && fact.to === behind && fact.reason === 'log-behind',
      ),
    );
    const item = lab.fact('vote-refused', (fact) => fact.reason === 'log-behind');
    const answer = await whyOf(lab.inquiry, eventOf(item));
    const [compared] = factsOf(answer, 'compared-logs');
    expect(compared).toMatchObject({ voter: ahead, candidate: behind, behind: true });
    expect(compared === undefined ? 0 : compared.own.index - compared.theirs.index).toBeGreaterThan(
      0,
    );
  });
});

describe('entry explanations', () => {
  it('list the holders, missing acknowledgments and step-down time for an entry in the minority', async () => {
    const { lab, leader, friend, others, index, term } = await minority();
    const answer = await whyOf(lab.inquiry, { type: 'entry', member: leader, index, term });
    expect(answer.question).toEqual({
      type: 'entry',
      member: leader,
      index,
      term,
      state: 'uncommitted',
    });
    expect(factsOf(answer, 'holders')).toEqual([
      {
        type: 'holders',
        index,
        holders: expect.arrayContaining([leader, friend]) as string[],
        needed: 3,
        of: 5,
      },
    ]); // Asymmetric matchers are untyped.
    expect(
      factsOf(answer, 'missing-ack')
        .map(({ voter, reason }) => `${voter} ${reason}`)
        .sort(),
    ).toEqual(others.map((name) => `${name} cut`).sort());
    const now = lab.run.playhead;
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'stepped-down'));
    expect(factsOf(answer, 'will-step-down')[0]?.micros).toBe(lab.run.played - now);
  });

  it('cite the partition for an entry of an isolated leader that has stepped down', async () => {
    const lab = new LiveRunFixture(7, { nodes: 5 });
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    await lab.type(`play isolate ${leader}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, leader, 'x'));
    await lab.pass(SECOND * 0.3);
    // Isolating a member does not cut off its clients, so the request arrives and waits for a
    // quorum.
    const request = requestsOf(lab.inquiry).find(({ label }) => label === 'put x 1');
    const hanging = await whyOf(lab.inquiry, { type: 'request', id: request?.id ?? 0 });
    expect(factsOf(hanging, 'missing-ack').filter(({ reason }) => reason === 'cut')).toHaveLength(
      4,
    );
    expect(factsOf(hanging, 'message')).toEqual([]);
    const { lastIndex: index = 0, lastTerm: term = 0 } = lab.slot(leader).status ?? {};
    await lab.until(() => lab.leader === undefined);
    const answer = await whyOf(lab.inquiry, { type: 'entry', member: leader, index, term });
    expect(factsOf(answer, 'split')).toEqual([]);
    expect(factsOf(answer, 'minority-side')).toEqual([
      { type: 'minority-side', member: leader, side: [leader], needed: 3, of: 5 },
    ]);
  });

  it('predict that a newer leader will overwrite an entry, then report the conflict', async () => {
    const { lab, leader, index, term } = await minority();
    await lab.until(() => lab.leader !== leader && lab.leader !== undefined);
    await lab.pass(SECOND / 5);
    const answer = await whyOf(lab.inquiry, { type: 'entry', member: leader, index, term });
    expect(factsOf(answer, 'will-be-replaced')).toMatchObject([
      { leader: lab.leader, index, ownTerm: term, theirTerm: term + 1 },
    ]);
    await lab.type('play heal');
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'truncated'));
    await lab.pass(SECOND / 2);
    const gone = await whyOf(lab.inquiry, { type: 'entry', member: leader, index, term });
    expect(gone.question).toMatchObject({
      type: 'entry',
      state: expect.stringMatching(/gone|committed/) as string,
    }); // Asymmetric matchers are untyped.
    const truncated = await whyOf(lab.inquiry, eventOf(lab.fact('truncated')));
    expect(factsOf(truncated, 'conflict')).toMatchObject([
      { index, ownTerm: term, newTerm: term + 1 },
    ]);
  });

  it('list the members whose acknowledgments committed an entry', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    await lab.type(putLine(lab, leader, 'a'));
    await lab.pass(SECOND / 2);
    const index = lab.slot(leader).status?.lastIndex ?? 0;
    const answer = await whyOf(lab.inquiry, { type: 'entry', member: leader, index, term: 2 });
    expect(answer.question).toMatchObject({ state: 'committed' });
    expect(factsOf(answer, 'holders')[0]?.holders).toContain(leader);
    expect(factsOf(answer, 'holders')[0]?.holders.length).toBeGreaterThanOrEqual(2);
  });
});

describe('request explanations', () => {
  it('cite missing acknowledgments in a minority, then the timeout or error', async () => {
    const { lab, leader } = await minority();
    const [put] = requestsOf(lab.inquiry);
    const hanging = await whyOf(lab.inquiry, { type: 'request', id: put?.id ?? 0 });
    expect(hanging.question).toEqual({
      type: 'request',
      label: 'put x 1',
      member: leader,
      state: 'waiting',
    });
    expect(factsOf(hanging, 'missing-ack')).toHaveLength(3);
    await lab.pass(6 * SECOND);
    const late = await whyOf(lab.inquiry, { type: 'request', id: put?.id ?? 0 });
    expect(late.question).toMatchObject({
      state: expect.stringMatching(/given-up|failed/) as string,
    }); // Asymmetric matchers are untyped.
    expect(factsOf(late, 'deadline').length + factsOf(late, 'error').length).toBeGreaterThan(0);
  });

  it('cite the split for a forwarded request when no side has a majority', async () => {
    const lab = new LiveRunFixture(7);
    expect(await lab.untilLeader()).toBe('etcd-3');
    await lab.pass(SECOND / 2);
    await lab.type(`play partition etcd-1 / etcd-2 / etcd-3; ${putLine(lab, 'etcd-1', 'x')}`);
    await lab.pass(4 * SECOND);
    const put = { type: 'request', id: requestsOf(lab.inquiry)[0]?.id ?? 0 } as const;
    expect(factsOf(await whyOf(lab.inquiry, put), 'split')).toHaveLength(1);
  });

  it('cite the minority side for a request to an isolated leader, even after the partition heals', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    await lab.type(`play isolate ${leader}`);
    await lab.pass(6 * SECOND);
    await lab.type(putLine(lab, leader, 'x'));
    await lab.pass(SECOND / 10);
    const put = { type: 'request', id: requestsOf(lab.inquiry)[0]?.id ?? 0 } as const;
    const hanging = await whyOf(lab.inquiry, put);
    // The other side has two members and a leader.
    expect(factsOf(hanging, 'split')).toEqual([]);
    expect(factsOf(hanging, 'minority-side')).toEqual([
      { type: 'minority-side', member: leader, side: [leader], needed: 2, of: 3 },
    ]);
    expect(factsOf(hanging, 'leads-elsewhere')).toMatchObject([{ leader: lab.leader }]);
    expect(hanging.reasons.map(({ of }) => of)).not.toContain(lab.run.playhead);

    await lab.until(
      () =>
        lab.items.some(({ fact }) => fact.type === 'answered' && fact.label === 'put x 1') ||
        lab.run.played > 20 * SECOND,
    );
    await lab.pass(SECOND);
    const ended = (await whyOf(lab.inquiry, put)).reasons.filter(({ of }) => of !== undefined);
    await lab.type('play heal');
    await lab.pass(3 * SECOND);
    const later = await whyOf(lab.inquiry, put);
    expect(later.question).toMatchObject({
      state: expect.stringMatching(/given-up|failed/) as string,
    }); // Asymmetric matchers are untyped.
    expect(factsOf(later, 'minority-side')).toHaveLength(1);
    expect(later.reasons.filter(({ of }) => of !== undefined)).toEqual(
      ended.map((reason) => ({ ...reason, isPast: true })),
    );
    for (const { of } of ended) expect(of).toBeLessThan(lab.run.playhead - 3 * SECOND);
  });

  it('do not wait for a commit notification from a leader that has lost its commit index', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const follower = lab.run.sim.core.slots.find(({ name }) => name !== leader)?.name ?? '';
    const index = (lab.slot(leader).status?.lastIndex ?? 0) + 1;
    await lab.type(putLine(lab, follower, 'a'));
    await lab.until(() => lab.slot(leader).status?.commit === index);
    await lab.type(`play isolate ${leader}`, 'second');
    await lab.pass(1000);
    const put = { type: 'request', id: requestsOf(lab.inquiry)[0]?.id ?? 0 } as const;
    expect(factsOf(await whyOf(lab.inquiry, put), 'commit-unknown')).toEqual([
      { type: 'commit-unknown', member: follower, leader, commit: index },
    ]);
    await lab.type(`play kill ${leader} --power-loss`, 'second');
    await lab.type(`play restart ${leader}`, 'second');
    await lab.pass(SECOND / 10);
    expect(lab.slot(leader).status?.commit).toBeLessThan(index);
    const answer = await whyOf(lab.inquiry, put);
    expect(answer.reasons.map(({ fact }) => fact)).toMatchObject([
      { type: 'obstacle', obstacle: { type: 'leader-unreachable', member: follower, leader } },
      { type: 'waits-to-apply', member: follower, index, applied: index - 1 },
    ]);
  });

  it('cite a frozen endpoint', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const follower = lab.run.sim.core.slots.find(({ name }) => name !== leader)?.name ?? '';
    await lab.type(`play freeze ${follower}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, follower, 'a'));
    await lab.pass(SECOND / 10);
    const [put] = requestsOf(lab.inquiry);
    const answer = await whyOf(lab.inquiry, { type: 'request', id: put?.id ?? 0 });
    expect(factsOf(answer, 'obstacle')).toMatchObject([
      { obstacle: { type: 'frozen', member: follower }, hasEnded: false },
    ]);
  });

  it('cite the missing leader and the remaining voters', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [first = '', second = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await lab.type(`play kill ${leader}`);
    await lab.type(`play kill ${first}`);
    await lab.pass(3 * SECOND);
    await lab.type(putLine(lab, second, 'a'));
    await lab.pass(SECOND / 10);
    const [put] = requestsOf(lab.inquiry);
    const answer = await whyOf(lab.inquiry, { type: 'request', id: put?.id ?? 0 });
    expect(factsOf(answer, 'waits-for-leader')).toEqual([
      { type: 'waits-for-leader', member: second },
    ]);
    expect(factsOf(answer, 'alive')[0]).toMatchObject({ up: [second], needed: 2, of: 3 });
  });

  it("cite a running member that has not published itself, as does the member's own explanation", async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [first = '', second = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    for (const name of [leader, first, second]) await lab.type(`play kill ${name}`);
    await lab.type(`play restart ${second}`);
    await lab.pass(SECOND);
    await lab.type(putLine(lab, second, 'a'));
    await lab.pass(SECOND / 10);
    const [put] = requestsOf(lab.inquiry);
    const asked = await whyOf(lab.inquiry, { type: 'request', id: put?.id ?? 0 });
    expect(factsOf(asked, 'not-serving')).toMatchObject([{ member: second, waitsFor: 'leader' }]);
    expect(factsOf(asked, 'alive')[0]).toMatchObject({ up: [second], needed: 2 });
    const member = await whyOf(lab.inquiry, { type: 'member', name: second });
    expect(factsOf(member, 'not-serving')).toHaveLength(1);
    await lab.type(`play restart ${first}`);
    await lab.untilLeader();
    await lab.pass(SECOND);
    expect(
      factsOf(await whyOf(lab.inquiry, { type: 'member', name: second }), 'not-serving'),
    ).toEqual([]);
  });

  it('cite the pending read index when the leader cannot reach a quorum', async () => {
    const { lab, leader } = await minority();
    await lab.type(
      `etcdctl --endpoints=${lab.slot(leader).config.clientUrls[0] ?? ''} get x`,
      'second',
    );
    await lab.pass(SECOND / 10);
    const read = requestsOf(lab.inquiry).find(({ label }) => label.startsWith('get'));
    const answer = await whyOf(lab.inquiry, { type: 'request', id: read?.id ?? 0 });
    expect(factsOf(answer, 'waits-for-read-index')).toEqual([
      { type: 'waits-for-read-index', member: leader, leader },
    ]);
  });

  it('list the lifecycle stages in order from call to response', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const follower = lab.run.sim.core.slots.find(({ name }) => name !== leader)?.name ?? '';
    await lab.type(putLine(lab, follower, 'a'));
    await lab.pass(SECOND / 2);
    const [put] = requestsOf(lab.inquiry);
    const life = requestLifeOf(lab.inquiry, put?.id ?? 0);
    expect(life).toMatchObject({
      label: 'put a 1',
      member: follower,
      outcome: 'done',
      revision: 2,
    });
    const kinds = life?.stages.map(({ kind }) => kind) ?? [];
    const order = [
      'call',
      'forward',
      'append',
      'replicate',
      'acknowledge',
      'commit',
      'tell',
      'answer',
    ] as const;
    expect(order.map((kind) => kinds.indexOf(kind))).toEqual(
      order.map((kind) => kinds.indexOf(kind)).sort((a, b) => a - b),
    );
    for (const kind of order) expect(kinds).toContain(kind);
    expect(life?.stages.filter(({ kind }) => kind === 'save')).toHaveLength(3);
    for (const stage of life?.stages ?? [])
      expect(stage.to ?? stage.from).toBeGreaterThanOrEqual(stage.from);
    const decisive = life?.stages.filter((stage) => stage.decisive) ?? [];
    expect(decisive.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining([
        'call',
        'forward',
        'append',
        'save',
        'acknowledge',
        'commit',
        'answer',
      ]),
    );
    expect(decisive.filter(({ kind }) => kind === 'acknowledge')).toHaveLength(1);
  });
});

describe('message explanations', () => {
  it('cite the partition that dropped a message', async () => {
    const { lab, leader, others } = await minority();
    const lost = lab.fact('message-lost', (fact) => fact.from === leader);
    const answer = await whyOf(lab.inquiry, eventOf(lost));
    expect(answer.reasons).toHaveLength(1);
    expect(factsOf(answer, 'happened').some(({ item }) => item.fact.type === 'partitioned')).toBe(
      true,
    );
    const link = await whyOf(lab.inquiry, { type: 'link', from: leader, to: others[0] ?? '' });
    expect(link.question).toMatchObject({ type: 'link', state: 'cut' });
  });
});

describe('call to a dead member', () => {
  it('is no longer reported as in flight once it is lost', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.type(`play kill ${leader}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, leader, 'a'));
    await lab.until(() => requestsOf(lab.inquiry).length > 0);
    const call = { type: 'message', id: requestsOf(lab.inquiry)[0]?.id ?? 0 } as const;
    expect((await whyOf(lab.inquiry, call)).question).toMatchObject({
      type: 'message',
      to: leader,
      state: 'travels',
    });
    await lab.pass(SECOND / 2);
    const later = await whyOf(lab.inquiry, call);
    expect(later.question).toMatchObject({ type: 'request', label: 'put a 1' });
    expect(factsOf(later, 'obstacle')).toMatchObject([
      { obstacle: { type: 'down', member: leader, cause: 'stopped' } },
    ]);
  });
});

describe('member explanations', () => {
  it('say why a member is behind', async () => {
    const { lab, others } = await minority();
    const answer = await whyOf(lab.inquiry, { type: 'member', name: others[0] ?? '' });
    expect(answer.question).toMatchObject({ type: 'member', state: 'behind' });
    expect(factsOf(answer, 'behind')[0]).toMatchObject({ by: 1 });
    expect(factsOf(answer, 'missing-ack')[0]).toMatchObject({ reason: 'cut' });
  });

  it('attribute missing entries to downtime instead of network loss', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const follower = lab.run.sim.core.slots.find(({ name }) => name !== leader)?.name ?? '';
    await lab.type(`play kill ${follower}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, leader, 'a'));
    await lab.pass(SECOND / 2);
    await lab.type(`play restart ${follower}`);
    await lab.until(
      () => lab.slot(follower).life === 'up' && (lab.slot(follower).status?.lead ?? 0n) !== 0n,
    );
    const answer = await whyOf(lab.inquiry, { type: 'member', name: follower });
    expect(factsOf(answer, 'missing-ack')).toMatchObject([{ voter: follower, reason: 'missed' }]);
  });

  it('attribute a rejected append from a new leader to missing entries', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [follower = '', next = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await lab.type(`play kill ${follower}`);
    await lab.pass(1000);
    await lab.type(putLine(lab, leader, 'a'));
    await lab.pass(SECOND / 2);
    await lab.type(`play kill ${leader}`);
    await lab.type(`play restart ${follower}`);
    await lab.until(() => lab.leader === next);
    await lab.pass(SECOND / 5);
    const refused = lab.fact('append-refused');
    expect(refused.fact).toMatchObject({ from: follower, missing: true });
    const answer = await whyOf(lab.inquiry, eventOf(refused));
    expect(factsOf(answer, 'log-mismatch')).toMatchObject([{ follower, leader: next, ownTerm: 0 }]);
    expect(factsOf(answer, 'backs-up')).toMatchObject([{ follower, leader: next }]);
  });

  it('cite a snapshot instead of a retry when the new leader has compacted the missing entries', async () => {
    const lab = new LiveRunFixture(7, { snapshotCount: 4, snapshotCatchUpEntries: 1 });
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [follower = '', next = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await lab.type(`play kill ${follower}`);
    for (let n = 0; n < 10; n++) {
      await lab.pass(SECOND / 10);
      await lab.type(putLine(lab, leader, `k${n}`));
    }
    await lab.pass(SECOND / 2);
    await lab.type(`play kill ${leader}`);
    await lab.type(`play restart ${follower}`);
    await lab.until(() => lab.leader === next);
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'snapshot-sent'));
    const answer = await whyOf(lab.inquiry, eventOf(lab.fact('append-refused')));
    expect(factsOf(answer, 'backs-up')).toEqual([]);
    expect(factsOf(answer, 'needs-snapshot')).toMatchObject([{ member: follower }]);
  });

  it('cite the rejection that made a stale leader step down', async () => {
    const lab = new LiveRunFixture(7, {
      nodes: 3,
      preVote: false,
      checkQuorum: false,
      rejectStaleTerms: true,
    });
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    const [rival = '', witness = ''] = lab.run.sim.core.slots
      .map(({ name }) => name)
      .filter((name) => name !== leader);
    await lab.type(`play link ${leader} <> ${rival} --cut`);
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'stepped-down'));
    const [refused, steppedDown] = [lab.fact('leader-refused'), lab.fact('stepped-down')];
    expect(refused).toMatchObject({ member: witness, fact: { to: leader, kind: 'MsgHeartbeat' } });
    expect(steppedDown.fact).toMatchObject({ reason: 'rejected', byMember: witness });
    const answer = await whyOf(lab.inquiry, eventOf(steppedDown));
    expect(factsOf(answer, 'happened')).toMatchObject([
      { item: { member: rival, fact: { type: 'became-leader' } } },
      { item: refused },
    ]);
    expect(factsOf(answer, 'newer-term')).toMatchObject([{ from: witness, kind: 'append-nack' }]);
    expect(factsOf(await whyOf(lab.inquiry, eventOf(refused)), 'older-term')).toMatchObject([
      { from: leader },
    ]);
  });

  it('cite the single message from which a member learned the leader and term', async () => {
    const { lab, leader, friend } = await minority();
    await lab.until(() => lab.leader !== leader && lab.leader !== undefined);
    await lab.pass(SECOND / 5);
    const healed = lab.run.playhead;
    await lab.type('play heal', 'second');
    await lab.pass(SECOND);
    const { reasons, chain } = await whyOf(lab.inquiry, { type: 'member', name: friend });
    const follows = reasons.find(({ fact }) => fact.type === 'follows');
    expect(follows?.fact).toEqual({ type: 'follows', member: friend, leader: lab.leader, term: 3 });
    expect(follows?.at).toBeGreaterThan(healed);
    expect(chain[0]?.fact).toMatchObject({ type: 'message', from: lab.leader, to: friend });
  });

  it('count a member that was added but never started as a stopped voter', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(6 * SECOND);
    await lab.type('etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:42380');
    await lab.pass(SECOND);
    await lab.type(`play kill ${leader}`);
    await lab.pass(SECOND / 10);
    const [alive] = factsOf(await whyOf(lab.inquiry, undefined), 'alive');
    expect(alive).toMatchObject({ needed: 3, of: 4 });
    expect(alive?.down).toHaveLength(2);
  });

  it('trace a dead member back to the kill command', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.type(`play kill ${leader}`);
    await lab.pass(SECOND / 10);
    const answer = await whyOf(lab.inquiry, { type: 'member', name: leader });
    expect(answer.question).toMatchObject({ type: 'member', state: 'dead' });
    expect(answer.chain.at(-1)?.fact).toMatchObject({
      type: 'happened',
      item: { fact: { type: 'command', line: `play kill ${leader}` } },
    });
  });
});

describe('watch explanations', () => {
  it('time the final response correctly when a watch is canceled for lack of a leader', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    await lab.type(`etcdctl --endpoints=${lab.slot(leader).config.clientUrls[0] ?? ''} watch a`);
    await lab.pass(SECOND / 2);
    const opened = lab.inquiry.index.lastTrace(lab.inquiry.end, ['call-opened'])?.known.id ?? 0;
    await lab.type(`play isolate ${leader}`, 'second');
    await lab.pass(8 * SECOND);
    const answer = requestLifeOf(lab.inquiry, opened)?.stages.find(({ kind }) => kind === 'answer');
    expect(answer?.to).toBeGreaterThan(answer?.from ?? Infinity);
  });

  it('cite the requested revision and the compaction that canceled a watch', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    for (const key of ['a', 'b', 'c']) {
      await lab.type(putLine(lab, leader, key));
      await lab.pass(SECOND / 4);
    }
    await lab.type(`etcdctl --endpoints=${lab.slot(leader).config.clientUrls[0] ?? ''} compact 3`);
    await lab.pass(SECOND / 2);
    await lab.type(
      `etcdctl --endpoints=${lab.slot(leader).config.clientUrls[0] ?? ''} watch a --rev=1`,
    );
    await lab.pass(SECOND / 2);
    const answer = await whyOf(lab.inquiry, eventOf(lab.fact('watch-cancelled')));
    expect(factsOf(answer, 'watch-from')).toMatchObject([{ revision: 1 }]);
    expect(factsOf(answer, 'compacted')).toMatchObject([{ member: leader, revision: 3 }]);
  });
});

describe('selecting a reason', () => {
  it('yields an explanation even if its event has no feed item', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND);
    await lab.type(`play kill ${leader}`);
    await lab.until(() => lab.leader !== undefined && lab.leader !== leader);
    const reasons = [
      ...(await whyOf(lab.inquiry, undefined)).reasons,
      ...(await whyOf(lab.inquiry, eventOf(lab.fact('became-candidate')))).reasons,
    ];
    const behind = async (type: WhyFact['type']): Promise<WhyExplanation['question']> => {
      const { event: id = 0, at = 0 } = reasons.find(({ fact }) => fact.type === type) ?? {};
      return (await whyOf(lab.inquiry, { type: 'event', id, at })).question;
    };
    expect(await behind('majority')).toMatchObject({
      type: 'event',
      item: { fact: { type: 'became-leader' } },
    });
    const arrival = reasons.find(({ fact }) => fact.type === 'last-heard')?.event ?? 0;
    expect((await whyOf(lab.inquiry, { type: 'message', id: arrival })).question).toMatchObject({
      type: 'message',
      state: 'arrived',
    });
    expect(await behind('last-heard')).toEqual({
      type: 'message',
      kind: 'heartbeat',
      from: leader,
      to: lab.leader,
      state: 'arrived',
    });
  });
});

describe('event from before a reload', () => {
  it('is explained even if a checkpoint was taken at that instant', async () => {
    const lab = new LiveRunFixture(7);
    await lab.until(() => lab.leader !== undefined);
    lab.past.add({ at: lab.run.played, ...(await lab.run.checkpoint()) });
    await lab.pass(2 * SECOND);
    const nothing = new TraceWindow(lab.run.actorNames);
    const context = createExplainContext(lab.run, nothing, (at, since) => lab.recall(at, since));
    const leader = { type: 'member', name: lab.leader ?? '' } as const;
    for (const selection of [leader, eventOf(lab.fact('became-leader'))])
      expect(factsOf(await whyOf(context, selection), 'majority')).toMatchObject([{ of: 3 }]);
  });

  it('is explained by replaying its time', async () => {
    const lab = new LiveRunFixture(7);
    await lab.untilLeader();
    await lab.pass(2 * SECOND);
    const won = lab.fact('became-leader');
    const nothing = new TraceWindow(lab.run.actorNames);
    const answer = await whyOf(
      createExplainContext(lab.run, nothing, (at) => lab.recall(at)),
      eventOf(won),
    );
    expect(answer.question).toMatchObject({ type: 'event', item: { id: won.id } });
    expect(factsOf(answer, 'majority')).toMatchObject([{ needed: 2, of: 3 }]);
  });
});

describe('message from before a reload', () => {
  it('is reported as in flight at that time, not now', async () => {
    const lab = new LiveRunFixture(7);
    await lab.untilLeader();
    await lab.pass(2 * SECOND);
    const sent = lab.fact('replicated');
    const context = createExplainContext(lab.run, new TraceWindow(lab.run.actorNames), (at) =>
      lab.recall(at),
    );
    expect((await whyOf(context, eventOf(sent))).reasons).toMatchObject([
      { fact: { type: 'message', state: 'travels' }, of: sent.at },
    ]);
  });
});

describe('two leaders in one term', () => {
  it('are each explained by their own votes', async () => {
    const align = { at: 0, command: { type: 'timers', nodes: ['all'], mode: 'align' } } as const;
    const lab = new LiveRunFixture(1, { nodes: 5, preVote: false, broken: ['vote-twice'] }, [
      align,
    ]);
    const leaders = () => lab.run.sim.core.slots.filter(({ status }) => status?.role === 'leader');
    while (leaders().length < 2) await lab.pass(1000);
    expect(new Set(leaders().map(({ status }) => status?.term)).size).toBe(1);
    for (const { name } of leaders()) {
      const answer = await whyOf(lab.inquiry, { type: 'member', name });
      expect(new Set(factsOf(answer, 'majority').map(({ member }) => member))).toEqual(
        new Set([name]),
      );
    }
  });
});

describe('leader elected before the retained trace', () => {
  it('is still explained, as are its followers and its term', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(2 * SECOND);
    const term = lab.slot(leader).status?.term ?? 0;
    const context = createExplainContext(lab.run, new TraceWindow(lab.run.actorNames), (at) =>
      lab.recall(at),
    );
    const selections: readonly (Selection | undefined)[] = [
      undefined,
      { type: 'member', name: leader },
      { type: 'term', term },
    ];
    for (const selection of selections) {
      const answer = await whyOf(context, selection);
      expect(factsOf(answer, 'majority')).toMatchObject([{ needed: 2, of: 3 }]);
      expect(answer.chain.at(-1)?.fact).toMatchObject({
        type: 'happened',
        item: { fact: { type: 'election-timeout' } },
      });
    }
    const follower = lab.run.sim.core.slots.find(({ name }) => name !== leader)?.name ?? '';
    const answer = await whyOf(context, { type: 'member', name: follower });
    expect(factsOf(answer, 'follows')).toEqual([
      { type: 'follows', member: follower, leader, term },
    ]);
    expect(factsOf(answer, 'happened')).toMatchObject([
      { item: { fact: { type: 'became-leader' } } },
    ]);
  });
});

describe('related events', () => {
  it('link a put to its request and to its entry on every member', async () => {
    const lab = new LiveRunFixture(7);
    const leader = await lab.untilLeader();
    await lab.pass(SECOND / 2);
    await lab.type(putLine(lab, leader, 'a'));
    await lab.pass(SECOND / 2);
    const appended = lab.fact('appended');
    const { causes, effects, entries, instants } = relatedTo(lab.inquiry, eventOf(appended));
    expect(causes).toContain(lab.fact('request').id);
    expect(effects).toEqual(
      expect.arrayContaining(
        lab.items
          .filter(({ fact }) => fact.type === 'applied' && fact.label === 'put a 1')
          .map(({ id }) => id),
      ),
    );
    const { lastIndex: index = 0, lastTerm: term = 0 } = lab.slot(leader).status ?? {};
    const names = lab.run.sim.core.slots.map(({ name }) => name);
    expect(entries).toHaveLength(names.length);
    expect(entries).toEqual(
      expect.arrayContaining(
        names.map((member) => ({
          member,
          index,
          term,
          side: member === leader ? 'cause' : 'effect',
        })),
      ),
    );
    expect(instants).toContainEqual({ at: appended.at, side: 'cause' });
    expect(
      instants.filter(({ side }) => side === 'effect').every(({ at }) => at >= appended.at),
    ).toBe(true);
  });
});

describe('lease explanations', () => {
  it("give the remaining time in simulation time when the leader's clock runs fast", async () => {
    const lab = new LiveRunFixture(7, { nodes: 3 });
    const leader = await lab.untilLeader();
    await lab.type(`play clock ${leader} --rate 2`);
    await lab.pass(3 * SECOND);
    await lab.type('etcdctl lease grant 60');
    await lab.pass(SECOND);
    const found = await lab.inquiry.run.ask(lab.slot(leader).actor, { type: 'leases' });
    const id = found?.leases[0]?.id.toString(16) ?? '';
    const [state] = factsOf(await whyOf(lab.inquiry, { type: 'lease', id }), 'lease-state');
    // 60 s on the leader's clock take 30 s, and one of them has passed.
    expect((state?.leftMicros ?? 0) / SECOND).toBeCloseTo(29, 0);
  });
});
