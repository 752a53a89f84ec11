/** The causes and marks for faulty solutions, in runs that each test scripts itself. */
import { describe, expect, it } from 'vitest';
import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import type { Choice } from '#analysis/build-raft/simulator/action.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { assertDefined } from '#base/assert.ts';
import type { Operation } from '#protocol/build-raft/handler.ts';
import { applyEdits, type Edits } from './raft-bugs.ts';
import { failureOf } from './raft-mistakes.ts';
import { SOLUTIONS } from './raft-solutions.ts';

const edited = (base: string, ...edits: Edits): string =>
  applyEdits(
    base,
    assertDefined(
      SOLUTIONS.find(({ name }) => name === base),
      base,
    ).source,
    edits,
  );

/** Each method returns the ID of its last event. */
class Script {
  private readonly simulation: Simulation;

  constructor(simulation: Simulation) {
    this.simulation = simulation;
  }

  perform(choice: Choice): number {
    return assertDefined(this.simulation.perform(choice), JSON.stringify(choice)).id;
  }

  expire(member: string, name = 'election'): number {
    return this.perform({ type: 'timer', member, name });
  }

  /** Delivers an event's message to the first member, its answer to the second, and so on. */
  relay(event: number, ...members: string[]): number {
    return members.reduce(
      (sentBy, member) => this.perform({ type: 'message', member, sentBy, nth: 0 }),
      event,
    );
  }
}

async function reportOf(source: string, size: number, play: (script: Script) => void) {
  const failure = await failureOf(
    { name: 'scripted', source, firstStep: 5, isValid: true, faulty: [] },
    [
      {
        id: 'scripted',
        step: 5,
        sizes: [size],
        seeds: 1,
        play(simulation) {
          play(new Script(simulation));
          return undefined;
        },
      },
    ],
  );
  const { violation, blame } = assertDefined(failure, 'failure');
  return {
    cause: violation.facts.at(-1)?.kind,
    text: explainViolation(violation, ENGLISH_EXPLANATIONS).text,
    member: blame?.member,
    code: blame && source.split('\n')[blame.line - 1],
  };
}

const withOwnTypes = (source: string): string =>
  source.replaceAll("'RequestVoteReply'", "'Ballot'").replaceAll('voteGranted', 'yes');

describe.each([
  ['standard messages', (source: string) => source],
  ['its own messages', withOwnTypes],
])('a solution with %s', (_, restyle) => {
  const answersLater = (term: string, ...edits: Edits): string =>
    restyle(`${edited('lab-plain.ts', ['ctx.persist(); // The vote.', 'return ctx.persistLater(10 * rpc.term + ctx.peers.indexOf(rpc.candidateId));'], ...edits)}
export const manualDisk = true;
export function onPersisted(raft, ctx, tag) {
  ctx.send(ctx.peers[tag % 10], { type: 'RequestVoteReply', term: ${term}, voteGranted: true });
}`);

  function voteInTwoTerms(run: Script): void {
    run.relay(run.expire('s1'), 's3');
    run.expire('s1');
    run.expire('s2');
    run.relay(run.expire('s2'), 's3');
    for (const id of ['s1', 's2']) run.relay(run.perform({ type: 'persisted', member: 's3' }), id);
  }

  it('is marked where a voter puts its new term on an old vote', async () => {
    const { text, code } = await reportOf(
      answersLater('raft.persistent.currentTerm'),
      3,
      voteInTwoTerms,
    );
    expect(text).toContain('s3 sent s1 a vote for term 2 when a disk write from term 1 completed');
    expect(code).toContain('ctx.send(ctx.peers[tag');
  });

  it('is marked on the candidate if the old vote has its own term', async () => {
    const source = answersLater('Math.floor(tag / 10)', [
      "'candidate' || rpc.term !== raft.persistent.currentTerm",
      "'candidate'",
    ]);
    expect(await reportOf(source, 3, voteInTwoTerms)).toMatchObject({
      cause: 'late-vote',
      member: 's1',
    });
  });

  it('is marked on the voter if it does not record its vote', async () => {
    const source = restyle(edited('lab-plain.ts', ['persistent.votedFor = rpc.candidateId;', '']));
    const { code } = await reportOf(source, 3, (run) => {
      for (const id of ['s1', 's2']) run.relay(run.expire(id), 's3', id);
    });
    expect(code).toContain('ctx.send(rpc.candidateId');
  });
});

describe('a victory with two pre-votes and one vote', () => {
  function play(run: Script): void {
    for (const [id, voter] of [
      ['s1', 's3'],
      ['s2', 's4'],
    ] as const) {
      const poll = run.expire(id, 'timeout');
      run.relay(poll, 's5', id);
      run.relay(poll, voter, id, voter, id);
    }
  }

  it('is traced to the tally that kept the pre-votes', async () => {
    const kept = "own.poll = { type, granted: type === 'Vote' ? own.poll.granted : [] };";
    const { text, code } = await reportOf(
      edited('lab-pre-vote.ts', ['own.poll = { type, granted: [] };', kept]),
      5,
      play,
    );
    expect(text).toContain('extra.poll.granted still listed s5');
    expect(code).toContain(kept);
  });

  it('is not traced to an old list that the victory did not depend on', async () => {
    const source = edited(
      'lab-pre-vote.ts',
      ['granted.push(from);', 'granted.push(from);\n(own.seen ??= []).push(from);'],
      ['if (!isQuorum((peer) => granted', "if (type === 'PreVote' && !isQuorum((peer) => granted"],
    );
    expect(await reportOf(source, 5, play)).toMatchObject({ cause: 'elected-by-minority' });
  });
});

describe('a write that is applied twice', () => {
  const put = (value: string): Operation => ({ type: 'put', key: 'x', value });

  /** Completes the operations of one client, then commits copies of those at these positions. */
  const repeat =
    (operations: Operation[], copies: number[]) =>
    (run: Script): void => {
      run.relay(run.expire('s1'), 's2', 's1');
      const commit = (sentBy: number): number =>
        run.relay(run.perform({ type: 'request', member: 's1', sentBy }), 's2', 's1');
      const requests = operations.map((operation) => {
        const request = run.perform({ type: 'invoke', client: 'c1', operation });
        run.perform({ type: 'response', sentBy: commit(request), nth: 0 });
        return request;
      });
      for (const at of copies) commit(assertDefined(requests[at], 'request'));
    };

  it('is traced to the statement that recorded an older request', async () => {
    const rewind = 'sessions[request.clientId].seq = request.seq;';
    const source = edited('lab-plain.ts', [
      'const { seq, value }',
      `${rewind}\nconst { seq, value }`,
    ]);
    const { text, code } = await reportOf(source, 3, repeat([put('a'), put('b')], [0, 1]));
    expect(text).toContain('The older request 1 of the same client is between the two copies');
    expect(code).toContain(rewind);
  });

  const TESTS_RESULT = '!sessions[request.clientId]?.value || request.seq >';

  it.each<[string, string, Operation[]]>([
    ['result-was-empty', TESTS_RESULT, [put('')]],
    ['result-was-empty', TESTS_RESULT, [put('a'), { type: 'get', key: 'y' }]],
    ['first-applied', 'request.seq >=', [put('')]],
  ])('ends with the fact %s for the check %s (case %#)', async (cause, check, operations) => {
    const source = edited('lab-plain.ts', ['isNew = request.seq >', `isNew = ${check}`]);
    expect(await reportOf(source, 3, repeat(operations, [0]))).toMatchObject({ cause });
  });
});
