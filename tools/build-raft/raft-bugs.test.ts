import { describe, expect, it } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { DISK_TESTS } from '#analysis/build-raft/suite/disk-tests.ts';
import { runTest } from '#analysis/build-raft/suite/raft-test.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { seedOf } from '#analysis/build-raft/suite/variants.ts';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { BUGS, detect, editedExample, loadStyles } from './raft-bugs.ts';

const DEFAULT_BASE_SEED = 1;
const STYLES = await loadStyles();

describe('the Build Raft tests', () => {
  // raft-efficiency.test.ts checks the bugs that name their cause.
  const bugs = BUGS.filter(({ cause, isSlow }) => cause === undefined && !isSlow);

  it.each(sampleEvery(20, bugs))('catch $name with the default seed', ({ program, step, test }) => {
    const tests = TESTS.filter((one) => one.step === step && one.id === (test ?? one.id));
    expect(detect(program, DEFAULT_BASE_SEED, tests).isCaught).toBe(true);
  });

  it.each([
    ['step1-keeps-old-votes', ['elected-alone', 'earlier-vote']],
    ['step1-follower-wins', ['elected-alone', 'won-as-follower']],
    ['step5-follower-read-before-no-op', ['missed-write', 'read-after-waiting']],
    ...sampleEvery<[string, string[]]>(8, [
      ['step6-starts-without-restoring', ['started-unrestored']],
      ['step6-discards-matching-suffix', ['dropped-after-snapshot', 'committed-by']],
      ['step6-keeps-conflicting-suffix', ['kept-after-snapshot']],
      ['step6-compaction-drops-suffix', ['log-cut-wrongly']],
      ['step6-appends-inside-snapshot', ['stored-elsewhere', 'entries-inside-snapshot']],
      ['step6-next-index-stays', ['follower-behind', 'snapshot-not-recorded']],
      [
        'step6-candidate-sends-length',
        ['elections-without-winner', 'too-few-votes', 'vote-withheld', 'misreported-log'],
      ],
    ]),
  ])('explain the cause of %s', (name, causes) => {
    const { program, step } = assertDefined(
      BUGS.find((bug) => bug.name === name),
      name,
    );
    const tests = TESTS.filter((test) => test.step === step);
    const check = checkSolution(program, { step: 7, baseSeed: DEFAULT_BASE_SEED }, tests);
    let next = check.next();
    while (next.done !== true) next = check.next();
    expect(next.value.failure?.violation.facts.slice(1).map(({ kind }) => kind)).toEqual(causes);
  });

  it.each(
    sampleEvery(5, [
      ['vote-not-saved', 'write-not-started'],
      ['leader-counts-memory', 'own-copy-unsaved'],
      ['heartbeat-acknowledges-memory', 'answered-during-write'],
      ['acknowledges-replaced-write', 'write-was-replaced'],
      ['write-covers-later-entries', 'write-was-earlier'],
    ]),
  )('shrink and explain the disk bug %s', (name, cause) => {
    const { program } = assertDefined(
      BUGS.find((bug) => bug.name === `step4-disk-${name}`),
      'bug',
    );
    const check = checkSolution(program, { step: 4, baseSeed: DEFAULT_BASE_SEED }, DISK_TESTS);
    let next = check.next();
    while (next.done !== true) next = check.next();
    const { violation, run } = assertDefined(next.value.failure, 'failure');
    expect(violation.facts.map(({ kind }) => kind)).toContain(cause);
    expect(run.events.length).toBeLessThan(40);
  });

  it.each([
    ['step2-commits-past-batch', 'committed-unmatched'],
    ['step3-sends-current-term-as-last', 'misreported-log'],
    ['step4-disk-marks-current-state-saved', 'write-predates-change'],
    ['step6-crossed-probe-inside-snapshot-rejected', 'endless-exchange'],
  ])('report %s with the fact %s before shrinking', (name, kind) => {
    const bug = assertDefined(
      BUGS.find((one) => one.name === name),
      name,
    );
    const test = assertDefined(
      TESTS.find(({ id }) => id === bug.test),
      'test',
    );
    let kinds: string[] | undefined;
    for (let round = 0; round < test.seeds && kinds === undefined; round++) {
      const { cluster } = runTest(bug.program, test, seedOf(DEFAULT_BASE_SEED, test, round));
      kinds = cluster.violation?.facts.map((fact) => fact.kind);
    }
    expect(kinds).toContain(kind);
  });

  it.each([
    [
      'sessions-ahead',
      'lab-outbox.js',
      'retry-after-snapshot',
      'extra: { ...x.clients }',
      'extra: x.clients',
    ],
    [
      'sessions-not-restored',
      'lab-outbox.js',
      'retry-after-snapshot',
      'x.clients = { ...p.snapshot.extra };',
      '',
    ],
    ['repeat-unanswered', 'lab-outbox.js', 'lost-reply', 'known?.seq === request.seq', 'false'],
    ['constant-backup', 'lab-ticks.js', 'repair-messages', 'link.stride *= 2;', ''],
    [
      'postponed-by',
      'lab-ticks.js',
      'starvation',
      'if (this.isLeader) this.postponeElection',
      'this.postponeElection',
    ],
    [
      'leader-remembered',
      'lab-pre-vote.ts',
      'random-elections',
      "ctx.setTimer('contact', ELECTION_MS);",
      '',
    ],
    [
      'timer-outlived-leader',
      'lab-async.ts',
      'deposed-leaders',
      "ctx.cancelTimer('broadcast');",
      '',
    ],
  ])('state the fact %s for a mistake in %s', (kind, base, id, before, after) => {
    const program = editedExample(kind, [[before, after]], base);
    const test = assertDefined(
      TESTS.find((one) => one.id === id),
      id,
    );
    let kinds: string[] | undefined;
    for (let round = 0; round < test.seeds && kinds === undefined; round++) {
      const { cluster } = runTest(program, test, seedOf(DEFAULT_BASE_SEED, test, round));
      kinds = cluster.violation?.facts.map((fact) => fact.kind);
    }
    expect(kinds).toContain(kind);
  });

  it('name a forgotten term as the reason for a matchIndex that is too high', () => {
    const { program } = assertDefined(
      BUGS.find(({ name }) => name === 'step4-crossed-term-not-saved'),
      'bug',
    );
    const tests = DISK_TESTS.filter(({ id }) => id === 'slow-disks');
    const check = checkSolution(program, { step: 4, baseSeed: DEFAULT_BASE_SEED }, tests);
    let next = check.next();
    while (next.done !== true) next = check.next();
    expect(next.value.failure?.violation.facts.slice(-3).map(({ kind }) => kind)).toEqual([
      'answered-in-unsaved-term',
      'write-not-started',
      'vote-lost',
    ]);
  });

  it.each(sampleEvery(4, STYLES))(
    'pass the style $name, so that it is not the bug',
    ({ name, edits }) => {
      const program = editedExample(name, edits);
      for (const test of TESTS.filter(({ step, seeds }) => step <= 5 && seeds >= 10))
        expect(
          runTest(program, test, DEFAULT_BASE_SEED).cluster.violation,
          test.id,
        ).toBeUndefined();
    },
  );

  it('reach the goals of every scenario with the example solution', () => {
    const program = editedExample('example', []);
    const lab = editedExample('lab', [], 'lab-plain.ts');
    const missed = TESTS.filter(
      (test) =>
        test.step <= 6 &&
        runTest(test.step === 6 ? lab : program, test, DEFAULT_BASE_SEED).hasMissedGoal,
    );
    expect(missed.map(({ id }) => id)).toEqual([]);
  });
});
