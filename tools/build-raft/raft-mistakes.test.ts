import { expect, it } from 'vitest';
import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { assertDefined } from '#base/assert.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
import { formatFailureFile, parseFailureFile } from '#protocol/build-raft/failure-file.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { applyEdits, BUGS } from './raft-bugs.ts';
import { failureOf, judge, mistakeOf, MISTAKES, type Mistake } from './raft-mistakes.ts';
import { SOLUTIONS } from './raft-solutions.ts';

const knownBug = (name: string): Mistake =>
  mistakeOf(
    assertDefined(
      BUGS.find((one) => one.name === name),
      name,
    ),
  );

async function failureNamed(name: string): Promise<Failure> {
  const mistake = assertDefined(
    MISTAKES.find((one) => one.name === name),
    name,
  );
  return assertDefined(await failureOf(mistake), 'failure');
}

it(
  'points to four in five ordinary mistakes, and never only to innocent lines',
  FULL_RUN_ONLY,
  async () => {
    const { languageService } = await import('./raft-language.ts');
    let found = 0;
    for (const mistake of MISTAKES) {
      const { blame, violation } = await failureNamed(mistake.name);
      const outcomes = [
        languageService.warnings(mistake.source).map(({ line }) => line),
        blame?.lines ?? [violation.problem?.line ?? []].flat(),
      ].map((lines) => judge(mistake, lines));
      expect.soft(outcomes, mistake.name).not.toContain('innocent');
      if (outcomes.includes('found')) found++;
    }
    expect(found / MISTAKES.length).toBeGreaterThanOrEqual(0.8);
  },
);

it('marks a write in a helper with its call and condition, also in a saved failure', async () => {
  const failure = await failureNamed('steps down in the same term');
  expect(failure.blame).toMatchObject({ action: 'set', subject: 'votedFor', value: 'null' });
  expect(failure.blame?.lines).toHaveLength(3);
  expect(parseFailureFile(formatFailureFile({ failure }))).toMatchObject({
    failure: { blame: failure.blame },
  });
});

it('names an ignored term, and marks nothing if no code adopts terms', async () => {
  const { violation, blame } = await failureNamed('never steps down');
  expect(violation.facts.at(-1)?.kind).toBe('term-ignored');
  expect(blame).toBeUndefined();
});

it.each(
  sampleEvery<[string, string, string]>(5, [
    ['step2-announces-last-index-as-commit', 'late-messages', 'misreported-commit'],
    ['step4-disk-vote-not-saved', 'unsaved-vote', 'write-not-started'],
    ['step4-disk-write-covers-later-entries', 'unsaved-entries', 'write-was-earlier'],
    ['step6-compares-with-own-snapshot', 'matching-snapshot', 'installed-old-snapshot'],
    ['step6-length-as-last-index', 'first-snapshots', 'exception'],
    ['step7-refused-vote-resets-timer', 'starvation', 'reset-without-vote'],
  ]),
)('marks the faulty line of %s', async (name, test, kind) => {
  const mistake = { ...knownBug(name), test };
  const { violation, blame } = assertDefined(await failureOf(mistake), 'failure');
  const lines = blame?.lines ?? [];
  expect(violation.facts.map((fact) => fact.kind)).toContain(kind);
  expect(judge(mistake, lines)).toBe('found');
  const marked = mistake.source.split('\n').filter((_, at) => lines.includes(at + 1));
  expect(marked.join()).not.toContain('return raft.persistent.snapshot?.index');
});

it('names an unsaved entry in a solution without matchIndex, and marks its write', async () => {
  const base = SOLUTIONS.find((one) => one.name === 'lab-pre-vote.ts');
  const name = 'unsaved entries';
  const source = applyEdits(name, assertDefined(base, 'the solution').source, [
    ['export const onStart', 'export const manualDisk = true;\nexport const onStart'],
    ['entry);\n        ctx.persist();', 'entry);'],
  ]);
  const failure = await failureOf({ name, source, firstStep: 4, isValid: true, faulty: [] });
  expect(failure?.violation.facts.map(({ kind }) => kind)).toContain('write-not-started');
  expect(source.split('\n')[(failure?.blame?.line ?? 0) - 1]).toContain('hard.log.splice');
});

it('blames the commit, not the reply, if each reply comes too late', FULL_RUN_ONLY, async () => {
  const { violation } = await failureNamed('commit loop stops early');
  expect(violation.facts.at(-1)?.kind).toBe('replicated-not-committed');
});

it.each([
  [
    'commit-sent-unchecked',
    'lab-pre-vote.ts',
    'random-elections',
    ['Math.min(soft.commitIndex, own.progress[peer].match)', 'soft.commitIndex'],
  ],
  [
    'kept-from-old-term',
    'lab-async.ts',
    'conflicting-logs',
    ['  volatile.extra.verifiedIndex = 0;\n', ''],
  ],
] as const)('finds the cause %s in the traces, and marks it', async (name, base, test, edit) => {
  const original = assertDefined(
    SOLUTIONS.find((one) => one.name === base),
    base,
  ).source;
  const source = applyEdits(name, original, [edit]);
  const mistake = mistakeOf({ name, step: 1, test, original, source });
  const { violation, blame } = assertDefined(await failureOf(mistake), 'failure');
  expect(violation.facts.at(-1)?.kind).toBe(name);
  expect(judge(mistake, blame?.lines ?? [])).toBe('found');
});

/** Explains the failure of an edited lab-plain.ts, and returns the code that it marks. */
async function reportOf(test: string, ...edits: [string, string][]) {
  const base = SOLUTIONS.find(({ name }) => name === 'lab-plain.ts');
  const source = applyEdits(test, assertDefined(base, 'the solution').source, edits);
  const failure = await failureOf({
    name: test,
    test,
    source,
    firstStep: 1,
    isValid: true,
    faulty: [],
  });
  const { violation, blame } = assertDefined(failure, 'failure');
  const code = blame && source.split('\n')[blame.line - 1];
  return {
    ...explainViolation(violation, ENGLISH_EXPLANATIONS),
    code,
    cause: violation.facts.at(-1)?.kind,
  };
}

it('marks the removal of an entry, not the sender of a message without entries', async () => {
  const resign = "ctx.cancelTimer('heartbeat');";
  const rollBack = 'persistent.log.length = volatile.commitIndex + 1;';
  const { text, code } = await reportOf('partial-replication', [resign, `${resign}\n${rollBack}`]);
  expect(text).toContain('which carried no entries');
  expect(code).toBe(rollBack);
});

it('leads with the empty request behind a flood of messages, and marks its send', async () => {
  const { rule, leadsWithCause, sentences, question, code } = await reportOf(
    'first-writes',
    [
      'entries: entriesAfter(raft, prevLogIndex)',
      'entries: raft.persistent.log.slice(prevLogIndex + 1, 1)',
    ],
    ['message.\n  nextIndex[peer] = lastIndex(raft) + 1;', 'message.'],
    [
      'if (rpc.matchIndex <= matchIndex[from]) return;',
      'if (rpc.matchIndex < matchIndex[from]) return;',
    ],
  );
  expect([rule, leadsWithCause]).toEqual(['resource-limit', true]);
  expect(sentences[0]?.text).toContain('no entries, although entry 1 is due');
  expect(question).not.toContain('nextIndex');
  expect(code).toContain('ctx.send(peer');
});

it('traces the cited calls of an endless exchange before the time for tracing runs out', async () => {
  const mistake = { ...knownBug('step2-storm-next-index-stays'), maxTraces: 3 };
  const { violation, blame } = assertDefined(await failureOf(mistake), 'failure');
  expect(violation.facts[0]?.kind).toBe('endless-exchange');
  expect(judge(mistake, blame?.lines ?? [])).toBe('found');
});

it('does not blame an ignored term on a condition that checks no term', async () => {
  const { cause, code } = await reportOf(
    'first-election',
    ['if (rpc.term > raft.persistent.currentTerm) stepDown(raft, ctx, rpc.term);', ''],
    ['ctx.send(rpc.candidateId, {', 'answer(raft, ctx, rpc.candidateId, {'],
    [
      'function becomeLeader',
      `function answer(raft, ctx, to, message) {
      if (ctx.peers.length === 0) startElection(raft, ctx);
      ctx.send(to, message);
    }
    function becomeLeader`,
    ],
  );
  expect(cause).toBe('term-ignored');
  expect(code).toBeUndefined();
});

it('does not mark the follower’s reply if the leader has no code to back up', async () => {
  const { violation, blame } = assertDefined(
    await failureOf({ ...knownBug('step2-never-backs-up'), test: 'conflicting-logs' }),
    'failure',
  );
  expect(violation.facts.at(-1)?.kind).toBe('next-index-stuck');
  expect(blame).toBeUndefined();
});
