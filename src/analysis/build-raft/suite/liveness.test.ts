import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { messages as CHINESE_EXPLANATIONS } from '#i18n/zh-CN/explanations.ts';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { checkLiveness } from '#analysis/build-raft/suite/liveness.ts';
import { isLeader } from '#analysis/build-raft/suite/public-state.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { assertDefined } from '#base/assert.ts';
import type { Step } from '#protocol/build-raft/run.ts';

type Edit = readonly [from: string, to: string];

const FOLDER = new URL('../../../../testdata/build-raft/correct/', import.meta.url);
const TIMEOUT = '150 + 150 * ctx.random()';
const HEARTBEAT = "ctx.setTimer('heartbeat', 50);";
/** Slower timers, so that 30 virtual seconds take few calls. */
const SLOW: Readonly<Record<string, readonly Edit[]>> = {
  'figure-2.js': [
    [TIMEOUT, '1000 + 1000 * ctx.random()'],
    [HEARTBEAT, "ctx.setTimer('heartbeat', 300);"],
  ],
  'example.ts': [
    ['HEARTBEAT_MS = 75', 'HEARTBEAT_MS = 300'],
    ['ELECTION_MS = 300', 'ELECTION_MS = 1000'],
  ],
};

function start(step: Step, edits: readonly Edit[] = [], file = 'figure-2.js'): Simulation {
  let source = readFileSync(new URL(file, FOLDER), 'utf8');
  for (const [from, to] of edits) {
    expect(source).toContain(from);
    source = source.replace(from, to);
  }
  for (const [from, to] of SLOW[file] ?? []) source = source.replace(from, to);
  const simulation = new Simulation(new Cluster(nativeProgram(source), { step, size: 3 }), 1);
  for (const member of simulation.cluster.ids) simulation.perform({ type: 'start', member });
  return simulation;
}

/** Returns the rule and the kinds of the facts, after checking that each has its sentences. */
function check(simulation: Simulation, group = simulation.cluster.ids): string[] {
  checkLiveness(simulation, group);
  const { violation } = simulation.cluster;
  if (violation === undefined) return [];
  for (const catalog of [ENGLISH_EXPLANATIONS, CHINESE_EXPLANATIONS])
    expect(explainViolation(violation, catalog).sentences).toHaveLength(violation.facts.length);
  return [violation.rule, ...violation.facts.map(({ kind }) => kind)];
}

function writeOnce(simulation: Simulation): void {
  const clients = new Clients(simulation);
  clients.submit('c1', { type: 'append', key: 'x', value: 'a' });
  expect(clients.run(10_000, () => !clients.isBusy('c1'))).toBe(true);
}

describe('election-liveness', () => {
  const firstTimeout = (ms: number): Edit => [TIMEOUT, `ctx.id === 's1' ? ${ms} : 60000`];

  it('accepts a leader that is elected just within 30 s, and stops 5 s later', () => {
    const simulation = start(1, [firstTimeout(29_900)]);
    expect(check(simulation)).toEqual([]);
    expect(simulation.now).toBeGreaterThan(34_900);
    expect(simulation.now).toBeLessThan(35_000);
  });

  it('rejects a leader that is elected just after 30 s', () => {
    expect(check(start(1, [firstTimeout(30_000)]))).toContain('election-liveness');
  });

  describe('when no election has a winner before a certain term', () => {
    const unlucky = (step: Step, timeout: number, term: number): Simulation =>
      start(step, [
        [TIMEOUT, `${timeout} + 200 * ctx.random()`],
        [
          '!isUpToDate(state, message)',
          `(message.term > 1 || ${step < 5}) && message.term < ${term} || $&`,
        ],
        [
          'onClientRequest(state, ctx, request) {',
          "$& if (state.persistent.currentTerm === 1) state.volatile.role = 'follower';",
        ],
      ]);
    const firstSentence = ({ cluster }: Simulation): string | undefined =>
      explainViolation(assertDefined(cluster.violation, 'violation'), ENGLISH_EXPLANATIONS)
        .sentences[0]?.text;

    it('allows more time if the elections are slow', () => {
      const simulation = unlucky(1, 1800, 60);
      expect(check(simulation)).toEqual([]);
      expect(simulation.now).toBeGreaterThan(40_000);
    });

    it('also allows more time to a client that is already waiting', () => {
      const simulation = unlucky(5, 1800, 60);
      // The first leader resigns just after the clients have started.
      new Clients(simulation).submit('c1', { type: 'get', key: 'x' });
      expect(check(simulation)).toEqual([]);
      const { events } = simulation.cluster;
      const success = events.find((event) => event.type === 'response' && event.reply.ok);
      expect(success?.at).toBeGreaterThan(35_000);
    });

    it.each([
      [1800, 120],
      [500, 30],
    ])('gives up on timeouts of %i ms after %i s, and says so', (timeout, seconds) => {
      const simulation = unlucky(1, timeout, Infinity);
      expect(check(simulation)).toContain('election-liveness');
      expect(simulation.now).toBe(1000 * seconds);
      expect(firstSentence(simulation)).toContain(`connected for ${seconds} s,`);
    });
  });

  it.each([
    [5100, []],
    [4900, ['election-liveness', 'no-stable-leader', 'leaders-replaced', 'leader-gave-up']],
  ])('judges a leader that resigns after %i ms', (ms, expected) => {
    const simulation = start(1, [
      ["volatile.role = 'leader';", `volatile.role = 'leader'; ctx.setTimer('resign', ${ms});`],
      [
        "if (name === 'heartbeat')",
        "if (name === 'resign') return void (volatile.role = 'follower'); $&",
      ],
    ]);
    expect(check(simulation)).toEqual(expected);
  });

  it.each<[string, Edit, string[]]>([
    [
      'no timer is set',
      ["ctx.setTimer('election'", "ctx.cancelTimer('election'"],
      ['no-campaign', 'no-timer', 'started-without-timer'],
    ],
    [
      'all timeouts are equal',
      [TIMEOUT, '1000'],
      ['elections-without-winner', 'split-vote', 'fixed-timeout'],
    ],
    [
      'all votes are refused',
      ['!isUpToDate(state, message)', 'true'],
      ['elections-without-winner', 'too-few-votes', 'vote-withheld'],
    ],
    [
      'votes are not counted',
      ['if (message.voteGranted)', 'if (false)'],
      ['elections-without-winner', 'majority-without-leader'],
    ],
    [
      'heartbeats stop',
      [HEARTBEAT, ''],
      ['leaders-replaced', 'leader-challenged', 'leader-silent'],
    ],
  ])('explains a group in which %s', (_, edit, kinds) => {
    expect(check(start(1, [edit]))).toEqual(['election-liveness', 'no-stable-leader', ...kinds]);
  });

  it('counts the candidates from before the group became healthy', () => {
    const simulation = start(1, [
      ["if (volatile.role === 'leader') return;", "if (volatile.role !== 'follower') return;"],
    ]);
    for (const member of ['s1', 's2'])
      simulation.perform({ type: 'timer', member, name: 'election' });
    check(simulation);
    const violation = assertDefined(simulation.cluster.violation, 'violation');
    const { text, question } = explainViolation(violation, ENGLISH_EXPLANATIONS);
    expect(text).toContain('In term 1, s1, s2 and s3 were all candidates');
    expect(question).toContain('try again in a new term');
  });

  it.each<[string, Edit[]]>([
    [
      'vote-carried-over',
      [
        ['state.persistent.votedFor = null;', 'state.persistent.votedFor = ctx.id;'],
        [TIMEOUT, "ctx.id === 's1' ? 20000 : 60000"],
      ],
    ],
    [
      'vote-withheld',
      [
        ['persistent.votedFor = message.candidateId;', ''],
        ['if (message.voteGranted)', 'if (false)'],
      ],
    ],
    [
      'no-campaign',
      [
        [
          "if (volatile.role === 'leader') return;",
          "if (persistent.currentTerm > 0) return void (volatile.role = 'follower');",
        ],
      ],
    ],
    ['no-campaign', [["volatile.role = 'candidate';", '']]],
  ])('does not state %s if the run contradicts it', (kind, edits) => {
    const kinds = check(start(1, edits));
    expect(kinds).toContain('election-liveness');
    expect(kinds).not.toContain(kind);
  });

  it('does not list a candidate among its voters if it never voted for itself', () => {
    const simulation = start(1, [
      ['persistent.votedFor = ctx.id;', 'persistent.votedFor = null;'],
      ['{ [ctx.id]: true }', '{}'],
    ]);
    expect(check(simulation, ['s1', 's2']).slice(3)).toEqual([
      'too-few-votes',
      'own-vote-unrecorded',
    ]);
  });

  it('names a standard field that a message lacks', () => {
    const simulation = start(1, [
      ['voteGranted: false', 'granted: false'],
      ['voteGranted: true', 'granted: true'],
    ]);
    expect(check(simulation).slice(-2)).toEqual(['majority-without-leader', 'field-missing']);
    expect(simulation.cluster.violation?.facts.at(-1)?.values).toMatchObject({
      type: 'RequestVoteReply',
      field: 'voteGranted',
      fields: 'granted, term, type',
    });
  });

  it('links to the lesson on elections if no member campaigns', () => {
    const simulation = start(1, [["volatile.role = 'candidate';", 'return;']]);
    expect(check(simulation)).toContain('no-campaign');
    const violation = assertDefined(simulation.cluster.violation, 'violation');
    expect(explainViolation(violation, ENGLISH_EXPLANATIONS).lesson).toBe('terms-and-elections');
  });

  it('names a member whose pre-votes are always refused', () => {
    const simulation = start(
      1,
      [['pre ? this.v.leaderId === null', 'pre ? false']],
      'uncommon-types.ts',
    );
    expect(check(simulation).slice(2)).toEqual(['no-campaign', 'asks-without-campaign']);
  });

  it('blames a candidate whose vote request still describes an empty log', () => {
    const simulation = start(3, [['lastLogTerm: ', 'lastLogTerm: 0 * ']]);
    writeOnce(simulation);
    for (const member of simulation.cluster.ids) simulation.perform({ type: 'crash', member });
    expect(check(simulation).slice(-2)).toEqual(['vote-withheld', 'misreported-log']);
  });

  it('names a member that never learns the term', () => {
    const simulation = start(1, [
      ['resetElectionTimer(ctx) {', "$& if (ctx.id === 's3') return;"],
      ['onMessage(state, ctx, from, message) {', "$& if (ctx.id === 's3') return;"],
    ]);
    expect(check(simulation)).toEqual(['election-liveness', 'no-stable-leader', 'term-not-shared']);
  });
});

describe('request-liveness', () => {
  it.each<[string, Edit, string[]]>([
    [
      'the leader drops requests',
      ['state.persistent.log.push({', 'void ({'],
      ['request-stalled', 'request-not-appended'],
    ],
    [
      'onClientRequest is not exported',
      ['export function onClientRequest', 'function onClientRequest'],
      ['request-stalled', 'request-ignored'],
    ],
    [
      'leaderCommit is misspelled',
      ['leaderCommit: volatile', 'commit: volatile'],
      ['write-not-applied', 'commit-not-learned', 'field-missing'],
    ],
    [
      'no entries are sent',
      ['persistent.log.slice(next)', '[]'],
      ['request-stalled', 'follower-behind', 'entries-not-sent'],
    ],
    [
      'nothing is committed',
      ['volatile.commitIndex = n;', ';'],
      ['request-stalled', 'replicated-not-committed'],
    ],
    [
      'the leader ignores replies',
      [
        'onMessage(state, ctx, from, message) {',
        "$& if (message.type === 'AppendEntriesReply') return;",
      ],
      ['request-stalled', 'replicated-not-committed', 'copy-not-recorded'],
    ],
    [
      'nothing is applied',
      ['while (state', 'while (false && state'],
      ['request-stalled', 'committed-not-applied'],
    ],
    [
      'no reply is sent',
      ['ctx.reply(request, { ok: true, value })', ''],
      ['request-stalled', 'applied-not-answered'],
    ],
    [
      'followers never commit',
      ['leaderCommit: volatile.commitIndex', 'leaderCommit: 0'],
      ['write-not-applied', 'commit-not-learned'],
    ],
    [
      'one follower gets no entries',
      ['persistent.log.slice(next)', 'peer === ctx.peers[0] ? [] : $&'],
      ['write-not-applied', 'follower-behind', 'entries-not-sent'],
    ],
  ])('explains a group in which %s', (_, edit, kinds) => {
    expect(check(start(2, [edit]))).toEqual(['request-liveness', ...kinds]);
  });

  it('sends no request in step 1', () => {
    const simulation = start(1);
    expect(check(simulation)).toEqual([]);
    expect(simulation.cluster.events.filter(({ type }) => type === 'invoke')).toEqual([]);
  });

  it.each<[string, Edit]>([
    ['read-unanswered', ['reads.length > 0 &&', 'false &&']],
    ['read-before-commit', ['if (lastEntry(raft).term < persistent.currentTerm)', 'if (false)']],
  ])('reports %s without a new write that could unblock the read', (kind, edit) => {
    const simulation = start(5, [edit], 'example.ts');
    writeOnce(simulation);
    for (const member of simulation.cluster.ids) simulation.perform({ type: 'crash', member });
    expect(check(simulation)).toEqual(['request-liveness', 'request-stalled', kind]);
  });

  it('lets a repeated write of an earlier term wait for a new write', () => {
    const isInLog =
      'state.persistent.log.some(({ command: c }) => c?.clientId === request.clientId && c.seq === request.seq)';
    const simulation = start(5, [
      ['state.persistent.log.push({', `if (!${isInLog}) $&`],
      // A read in the log would commit the write. Until then, the empty value is correct.
      [
        'onClientRequest(state, ctx, request) {',
        "$& if (request.operation.type === 'get') return ctx.reply(request, { ok: true, value: '' });",
      ],
    ]);
    const { cluster } = simulation;
    simulation.run(10_000, () => cluster.members.some(isLeader));
    const leader = assertDefined(cluster.members.find(isLeader), 'leader');
    new Clients(simulation).submit('c1', { type: 'put', key: 'x', value: '1' }, leader.id);
    simulation.run(1000, () =>
      cluster.members.every(({ state }) => state.persistent.log.length > 1),
    );
    for (const member of cluster.ids) simulation.perform({ type: 'crash', member });
    expect(cluster.pendingRequest('c1')).toBeDefined();
    expect(check(simulation)).toEqual([]);
    expect(cluster.pendingRequest('c1')).toBeUndefined();
  });

  it('reads the keys in step 5, which exposes a lost write', () => {
    const simulation = start(5, [['ctx.read(request.operation.key)', "''"]], 'example.ts');
    writeOnce(simulation);
    expect(check(simulation)).toContain('linearizability');
  });
});

describe('a healthy group', () => {
  it('is restarted, reconnected and isolated from the other members', () => {
    const simulation = start(4);
    const { cluster, network } = simulation;
    for (const from of cluster.ids)
      for (const to of cluster.ids) network.setLink(from, to, { maxDelayMs: 4000, duplication: 1 });
    simulation.run(3000);
    simulation.setClockRate('s1', 0);
    simulation.perform({ type: 'crash', member: 's2' });
    const before = cluster.events.length;

    expect(check(simulation, ['s1', 's2'])).toEqual([]);
    const calls = cluster.events.slice(before).filter((event) => event.type === 'handler');
    expect(new Set(calls.map(({ member }) => member))).toEqual(new Set(['s1', 's2']));
    const delays = calls
      .filter(({ event }) => event.type === 'message')
      .map(({ at, cause }) => at - (calls.find(({ id }) => id === cause)?.at ?? -Infinity));
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(1);
    expect(Math.max(...delays)).toBeLessThanOrEqual(10);
  });

  it('finishes the pending requests of a replayed cluster', () => {
    const original = start(5);
    const clients = new Clients(original);
    clients.submit('c1', { type: 'append', key: 'x', value: 'a' });
    clients.submit('c2', { type: 'get', key: 'x' });
    clients.run(200);
    const replayed = new Cluster(original.cluster.program, original.cluster.options);
    for (const action of original.cluster.actions) replayed.perform(action);

    expect(check(new Simulation(replayed, 2))).toEqual([]);
    expect(['c1', 'c2'].map((client) => replayed.pendingRequest(client))).toEqual([
      undefined,
      undefined,
    ]);
    expect(replayed.members.map(({ store }) => store['x'])).toEqual(['a', 'a', 'a']);
  });
});
