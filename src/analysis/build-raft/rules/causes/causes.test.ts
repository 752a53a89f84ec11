import { describe, expect, it } from 'vitest';
import {
  noOp,
  put,
  ScriptedCluster,
  send,
  type Script,
} from '#analysis/build-raft/testing/scripted-cluster.ts';
import type { LogEntry, RaftMessage } from '#protocol/build-raft/handler.ts';

const [A, B] = [put(1, 'a'), put(2, 'b')];

const causesOf = ({ cluster }: ScriptedCluster) =>
  cluster.violation?.facts.slice(1).map(({ kind }) => kind);

function ledByS1(): ScriptedCluster {
  const run = new ScriptedCluster(5);
  run.elect('s1', 1, ['s2']);
  return run;
}

describe('a commit on a minority', () => {
  const COUNTED = { matchIndex: { s2: 1 } };

  it('is traced to a reply that confirmed nothing', () => {
    const run = ledByS1();
    const reply = run.call('s2', { effects: [send('s1')] });
    run.deliver('s1', reply, { log: [A], ...COUNTED, commitIndex: 1 });
    expect(causesOf(run)).toEqual(['counted-wrongly']);
  });

  it('is traced to a reply from an earlier term', () => {
    const run = ledByS1();
    const reply = run.call('s2', { effects: [send('s1')] });
    run.elect('s1', 2, ['s3']);
    run.deliver('s1', reply, { log: [B], ...COUNTED, commitIndex: 1 });
    expect(causesOf(run)).toEqual(['counted-old-reply']);
  });

  it('is traced to a matchIndex from an earlier term', () => {
    const run = ledByS1();
    const event = run.call('s1', COUNTED);
    run.elect('s1', 2, ['s3']);
    run.call('s1', { log: [B], commitIndex: 1 });
    expect(causesOf(run)).toEqual(['counted-in-old-term']);
    expect(run.explanation.goTo?.event).toBe(event);
  });

  it('is traced to a follower that kept a conflicting entry', () => {
    const run = ledByS1();
    run.call('s2', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const append = { type: 'AppendEntries', prevLogIndex: 0, entries: [B] };
    const sent = run.call('s1', { log: [B], effects: [send('s2', append)] });
    const success = send('s1', { type: 'AppendEntriesReply', success: true });
    run.deliver('s1', run.deliver('s2', sent, { term: 2, effects: [success] }), {
      ...COUNTED,
      commitIndex: 1,
    });
    expect(causesOf(run)).toEqual(['kept-conflict']);
  });

  it('is not traced to an earlier term if the matchIndex has changed since', () => {
    const run = ledByS1();
    run.call('s1', COUNTED);
    run.elect('s1', 2, ['s3']);
    run.call('s1', { log: [B, noOp(2)], matchIndex: { s2: 2 }, commitIndex: 1 });
    expect(causesOf(run)).toEqual(['counted-unconfirmed']);
  });

  it('is not traced to a kept entry if the follower had none', () => {
    const run = ledByS1();
    const append = { type: 'AppendEntries', prevLogIndex: 0, entries: [A] };
    const sent = run.call('s1', { log: [A], effects: [send('s2', append)] });
    const effects = [send('s1', { type: 'AppendEntriesReply', success: true })];
    run.deliver('s1', run.deliver('s2', sent, { log: [B], effects }), {
      ...COUNTED,
      commitIndex: 1,
    });
    expect(causesOf(run)).toEqual(['stored-elsewhere']);
  });

  it('is not traced to a reply for an entry that the follower lost only later', () => {
    const run = ledByS1();
    const sent = run.call('s1', { log: [A], effects: [send('s2')] });
    run.deliver('s1', run.deliver('s2', sent, { log: [A], effects: [send('s1')] }), COUNTED);
    run.call('s2', { log: [] });
    run.call('s1', { commitIndex: 1 });
    expect(causesOf(run)).toEqual([]);
  });

  /** Has s1 count the reply of s2 to a heartbeat whose previous entry s2 lacks. */
  function causesAfter(reply: object) {
    const run = ledByS1();
    run.call('s2', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const heartbeat = { type: 'AppendEntries', prevLogIndex: 1, prevLogTerm: 2, entries: [] };
    const sent = run.call('s1', { log: [B], effects: [send('s2', heartbeat)] });
    const effects = [send('s1', { type: 'Reply', term: 2, ...reply })];
    run.deliver('s1', run.deliver('s2', sent, { term: 2, effects }), {
      ...COUNTED,
      commitIndex: 1,
    });
    return causesOf(run);
  }

  it.each([
    { success: true, matchIndex: 1 },
    { success: true, args: { lastIndex: 1 } },
    { success: true },
    { ok: true, nextIndex: 2, isProbe: false },
    { reject: false },
    { type: 'AppendAck' },
    { result: { status: 'accepted' } },
    { range: [0, 1] },
  ])('is traced to a follower that skipped the consistency check and replied %j', (reply) => {
    expect(causesAfter(reply)).toEqual(['counted-wrongly', 'previous-unmatched']);
  });

  it.each([
    { ok: false, hint: { lastIndex: 1 } },
    { reject: true },
    { type: 'AppendNack' },
    { result: { status: 'mismatch', lastIndex: 1 } },
    { stored: null },
  ])('is not blamed on a follower that rejected the request with %j', (reply) => {
    expect(causesAfter(reply)).toEqual(['counted-wrongly']);
  });
});

it('points to a message of any type that won an election without a recorded vote', () => {
  const run = new ScriptedCluster(5);
  run.call('s1', { term: 1, role: 'leader', votedFor: 's1' });
  run.call('s3', { term: 1, role: 'candidate', votedFor: 's3' });
  const grant = run.call('s2', { term: 1, effects: [send('s3', { type: 'grant' })] });
  run.deliver('s3', grant, { role: 'leader' });
  expect(run.explanation.text).toContain(
    's3 won on a grant message from s2, which sent it in term 1 with its votedFor set to null.',
  );
});

describe('a call with several transitions', () => {
  it('may campaign and win', () => {
    const run = new ScriptedCluster(5);
    run.call('s1', { term: 1, role: 'candidate', votedFor: 's1' });
    const vote = send('s1', { type: 'RequestVoteReply', voteGranted: true });
    run.deliver('s1', run.call('s2', { term: 1, votedFor: 's1', effects: [vote] }), {
      role: 'follower',
    });
    run.elect('s3', 2, ['s2']);
    run.call('s1', { term: 2, role: 'leader', votedFor: 's1' });
    expect(causesOf(run)).toEqual(['elected-alone', 'earlier-vote']);
  });

  it('does not campaign by learning of a term', () => {
    const run = ledByS1();
    run.elect('s3', 2, ['s2']);
    run.deliver('s1', run.call('s3', { effects: [send('s1')] }), { term: 2 });
    expect(causesOf(run)).toEqual(['kept-leading']);
  });

  it('may commit as a leader and then resign', () => {
    const run = ledByS1();
    const reply = run.call('s2', { effects: [send('s1')] });
    run.call('s1', { log: [A] });
    run.deliver('s1', reply, { matchIndex: { s2: 1 }, commitIndex: 1, role: 'follower' });
    expect(causesOf(run)).toEqual(['counted-wrongly']);
  });

  it('may send entries as a leader and then resign', () => {
    const run = ledByS1();
    const sent = run.call('s1', { log: [A], role: 'follower', effects: [send('s2')] });
    run.deliver('s2', sent, { log: [B], commitIndex: 1 });
    expect(causesOf(run)).toEqual(['stored-elsewhere']);
  });
});

it('blames a follower that obeys a deposed leader, not the voters', () => {
  const run = ledByS1();
  run.elect('s3', 2, ['s2']);
  run.commit([A], 's1', 's2');
  expect(run.rule).toBe('leader-completeness');
  expect(causesOf(run)).toEqual(['obeyed-old-term', 'votes-were-fair']);
});

it('notices a reply for an entry that was overwritten', () => {
  const run = ledByS1();
  const command = run.invoke('c1', { type: 'put', key: 'x', value: 'a' });
  run.call('s1', { log: [{ term: 1, command }] });
  run.call('s1', { term: 2, role: 'follower', log: [noOp(2)] });
  run.receive(run.reply('s1', command, { ok: true, value: 'a' }));
  expect(causesOf(run)).toEqual(['replied-after-overwrite']);
});

it.each([
  ['read-from-old-leader', 's1', {}],
  ['read-from-old-leader', 's1', { term: 3, role: 'follower' as const }],
  ['read-before-catching-up', 's3', {}],
  ['read-before-applying', 's3', { commitIndex: 1 }],
  ['read-despite-applying', 's3', { commitIndex: 1, lastApplied: 1, apply: [1] }],
])('explains a stale read as %s', (kind, reader, script) => {
  const run = ledByS1();
  run.elect('s2', 2, ['s3']);
  const command = run.invoke('c1', { type: 'put', key: 'x', value: 'a' });
  run.commit([{ term: 2, command }], 's2', 's3');
  run.receive(run.reply('s2', command, { ok: true, value: 'a' }));
  run.elect('s3', 3, ['s2']);
  const read = run.invoke('c2', { type: 'get', key: 'x' });
  const event = run.reply(reader, read, { ok: true, value: '' }, script);
  run.receive(event);
  expect(causesOf(run)).toEqual(['missed-write', kind]);
  expect(run.explanation.goTo).toEqual({ event, label: 'Go to the reply' });
});

it.each([
  ['leader', false],
  ['follower', true],
] as const)('links an exception to an entry that a %s never saved: %s', (role, isLinked) => {
  const run = new ScriptedCluster(4, 3, true);
  run.call('s1', { term: 1, role, log: [A], effects: [send('s2')] });
  run.restart('s1');
  run.call('s1', { throws: 'TypeError' });
  expect(causesOf(run)?.includes('write-not-started')).toBe(isLinked);
});

it('finds a repeated vote in a message of any type', () => {
  const run = new ScriptedCluster(5, 5);
  run.elect('s1', 1, ['s4', 's5']);
  run.call('s3', { term: 1, role: 'candidate', votedFor: 's3' });
  const grant = run.call('s2', { term: 1, votedFor: 's3', effects: [send('s3', { type: 'Yes' })] });
  run.deliver('s3', grant);
  run.deliver('s3', grant, { role: 'leader' });
  expect(causesOf(run)).toEqual(['elected-by-minority', 'repeated-vote']);
});

it('does not take the votes of one member in two terms for a repeated vote', () => {
  const run = new ScriptedCluster(5, 5);
  run.elect('s1', 2, ['s4', 's5']);
  run.call('s3', { term: 2, role: 'candidate', votedFor: 's3' });
  const grant = { votedFor: 's3', effects: [send('s3', { type: 'Yes' })] };
  run.deliver('s3', run.call('s2', { term: 1, ...grant }));
  run.deliver('s3', run.call('s2', { term: 2, ...grant }), { role: 'leader' });
  expect(causesOf(run)).toEqual(['elected-by-minority', 'late-vote']);
});

describe('a follower with a conflicting entry', () => {
  const append = (prevLogIndex: number, prevLogTerm: number) => ({
    type: 'AppendEntries',
    prevLogIndex,
    prevLogTerm,
    entries: [],
  });

  function receive(message: RaftMessage, script: Script) {
    const run = new ScriptedCluster(5);
    run.elect('s2', 1, ['s3']);
    run.call('s2', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const sent = run.call('s1', { log: [B], effects: [send('s2', message)] });
    return { run, received: run.deliver('s2', sent, { term: 2, role: 'follower', ...script }) };
  }

  it.each([
    ['commit-sent-unchecked', { type: 'Ping', upTo: 1 }],
    ['committed-past-message', append(0, 0)],
    ['previous-unmatched', append(1, 2)],
    ['snapshot-assumed', { type: 'State', state: { index: 1, term: 2, store: {}, extra: {} } }],
  ])('commits it because of %s', (kind, message) => {
    const { run } = receive(message, { commitIndex: 1 });
    expect(causesOf(run)).toEqual(['committed-unmatched', kind]);
  });

  it('does not take a message with null entries for a bare heartbeat', () => {
    const { run } = receive({ type: 'Append', entries: null, upTo: 1 }, { commitIndex: 1 });
    expect(causesOf(run)).toEqual(['committed-unmatched']);
  });

  it('is not called unconfirmed if the leader handles its reply on a later tick', () => {
    const reply = send('s1', { type: 'AppendEntriesReply', success: true, matchIndex: 1 });
    const { run, received } = receive(append(0, 0), { effects: [reply] });
    run.deliver('s1', received);
    run.call('s1', { matchIndex: { s2: 1 }, commitIndex: 1 });
    expect(causesOf(run)).not.toContain('counted-unconfirmed');
  });

  it.each([
    ['acknowledged-past-message', 1],
    ['counted-past-reply', 0],
  ])('is counted because of %s', (kind, matchIndex) => {
    const reply = send('s1', { type: 'AppendEntriesReply', success: true, matchIndex });
    const { run, received } = receive(append(0, 0), { effects: [reply] });
    run.deliver('s1', received, { matchIndex: { s2: 1 }, commitIndex: 1 });
    expect(causesOf(run)).toEqual(['counted-wrongly', kind]);
  });
});

it('notices a commit that the leader’s own matchIndex does not justify', () => {
  const run = ledByS1();
  run.call('s1', { log: [A], matchIndex: { s2: 0, s3: 0 }, commitIndex: 1 });
  expect(causesOf(run)).toEqual(['counted-too-few', 'match-indexes']);
});

describe('a read of a value that recurs', () => {
  const GET = { type: 'get', key: 'x' } as const;

  function afterPuts(...values: string[]) {
    const run = ledByS1();
    const log: LogEntry[] = [];
    for (const value of values) {
      const command = run.invoke('c1', { type: 'put', key: 'x', value });
      log.push({ term: 1, command });
      run.commit(log, 's1', 's2');
      run.receive(run.reply('s1', command, { ok: true, value }));
    }
    return { run, log };
  }

  it('missed only the writes after its last occurrence', () => {
    const { run } = afterPuts('a', '', 'b');
    run.receive(run.reply('s3', run.invoke('c2', GET), { ok: true, value: '' }));
    expect(run.explanation.text).toContain('missed the write (put x="b") at index 3');
  });

  it('is not called stale if the value was committed after the read', () => {
    const { run, log } = afterPuts('a');
    const command = run.invoke('c1', { type: 'put', key: 'x', value: '' });
    run.receive(run.reply('s1', run.invoke('c2', GET), { ok: true, value: '' }));
    const second = run.reply('s1', run.invoke('c2', GET), { ok: true, value: 'a' });
    run.commit([...log, { term: 1, command }], 's1', 's2');
    run.receive(second);
    expect(run.cluster.violation?.facts.map(({ kind }) => kind)).toEqual(['wrong-result']);
  });
});
