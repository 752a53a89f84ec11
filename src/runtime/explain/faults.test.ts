/** Checks that the explanations of members, links and requests name the fault. etcd-3 leads. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import { createExplainContext } from '#runtime/explain/context.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { RunOptions } from '#sim/run/options.ts';

const { why } = explainQueries;
const SECOND = 1_000_000;

/** Injects a fault, and then sends a request to the leader. */
async function runWith(
  fault: string,
  request: string,
  seconds: number,
  options: Partial<RunOptions> = {},
): Promise<LiveRunFixture> {
  const lab = new LiveRunFixture(7, options);
  expect(await lab.untilLeader()).toBe('etcd-3');
  await lab.pass(SECOND / 2);
  await lab.type(
    `${fault}; etcdctl --endpoints=${lab.slot('etcd-3').config.clientUrls.join()} ${request}`,
  );
  await lab.pass(seconds * SECOND);
  return lab;
}

const kindsOf = ({ reasons }: WhyExplanation): string =>
  reasons.map(({ fact }) => (fact.type === 'happened' ? fact.item.fact.type : fact.type)).join(' ');

describe('a member', () => {
  it.each([
    ['play kill etcd-1; play wipe etcd-1', 'wiped'],
    ['play kill etcd-1; play wipe etcd-1; play restart etcd-1', 'wiped'],
    ['play disk etcd-1 --corrupt; play kill etcd-1', 'corrupt'],
    ['play disk etcd-1 --full', 'full'],
    ['play disk etcd-1 --fail-fsync', 'fsync'],
  ])('has an unusable disk after %s', async (fault, problem) => {
    const lab = await runWith(fault, 'put k v', 0.1);
    const { reasons } = await why(lab.inquiry, { type: 'member', name: 'etcd-1' });
    expect(reasons.at(-1)?.fact).toEqual({ type: 'disk-unusable', member: 'etcd-1', problem });
  });

  it.each([
    [false, 'no-quorum-check claims'],
    [true, 'timed-out no-ballot no-ballot stepped-down'],
  ])('is explained as an isolated leader with CheckQuorum %s', async (checkQuorum, kinds) => {
    const lab = await runWith('play isolate etcd-3', 'get k', 4, { checkQuorum });
    expect(kindsOf(await why(lab.inquiry, { type: 'member', name: 'etcd-3' }))).toBe(kinds);
  });

  it('has the same advice in the event of its failed start', async () => {
    const lab = await runWith('play wipe etcd-1; play restart etcd-1', 'get k', 0.1);
    const { id, at } = lab.fact('crashed');
    expect(kindsOf(await why(lab.inquiry, { type: 'event', id, at }))).toBe('crash disk-unusable');
  });

  it('is not behind if only its acknowledgment is lost', async () => {
    const lab = await runWith("play link etcd-1 '>' etcd-3 --cut", 'put k v', 0.1);
    const { question } = await why(lab.inquiry, { type: 'member', name: 'etcd-1' });
    expect(question).toMatchObject({ state: 'unacknowledged' });
  });
});

describe('a link', () => {
  it.each(['etcd-1', 'you'])('to %s is cut, whichever end is named first', async (to) => {
    const lab = await runWith(`etcdctl get k; play link etcd-3 '>' ${to} --cut`, 'get k', 0.1);
    const answer = await why(lab.inquiry, { type: 'link', from: to, to: 'etcd-3' });
    expect(answer.question).toEqual({ type: 'link', from: 'etcd-3', to, state: 'cut' });
    expect(kindsOf(answer)).toBe('blocked');
  });

  it('has the settings of all commands', async () => {
    const link = "play link etcd-1 '<>' etcd-2";
    const lab = await runWith(`${link} --loss 50%; ${link} --reorder 10%`, 'get k', 0.1);
    const { reasons } = await why(lab.inquiry, { type: 'link', from: 'etcd-1', to: 'etcd-2' });
    expect(reasons).toMatchObject([{ fact: { setting: 'loss=0.5 reorder=0.1' } }]);
  });
});

/** Explains the last call after a repair, with the trace and after the trace has been dropped. */
async function explainLastCall(
  lab: LiveRunFixture,
): Promise<readonly [WhyExplanation, WhyExplanation]> {
  const { index, end } = lab.inquiry;
  const { id } = assertDefined(index.lastTrace(end, ['call-opened']), 'call').known;
  const { at } = assertDefined(index.lastTrace(end, ['process-exited']), 'exit').known;
  await lab.type('play heal --all');
  await lab.pass(SECOND / 2);
  const later = createExplainContext(lab.run, new TraceWindow(lab.run.actorNames), (time, since) =>
    lab.recall(time, since),
  );
  return [
    await why(lab.inquiry, { type: 'event', id, at }),
    await why(later, { type: 'event', id, at }),
  ];
}

describe('a request', () => {
  it.each([
    [
      'put k v',
      'play isolate etcd-3',
      'minority-side appended stepped-down other-leader will-be-replaced deadline',
    ],
    ['get k', 'play kill etcd-3', 'obstacle not-connected'],
    ['del k', 'play freeze etcd-3', 'obstacle deadline'],
    ['put k v', 'play disk etcd-3 --full', 'obstacle crashed connection-broke'],
    ['put k v', 'play disk etcd-3 --latency 500ms', 'slow-disk holders acknowledged'],
    ['put k v', 'play disk etcd-1 --latency 500ms', 'holders acknowledged'],
    ['watch k', 'play isolate etcd-3', 'minority-side stream-needs-leader leads-elsewhere error'],
    ['watch k --rev 1', 'etcdctl put k v; etcdctl compact 2', 'compacted applied watch-from'],
  ])('such as %s after %s keeps its explanation', async (request, fault, kinds) => {
    const answers = await explainLastCall(await runWith(fault, request, 6));
    expect(answers.map(kindsOf)).toEqual([kinds, kinds]);
  });

  it.each([
    [
      'read-stale',
      'play isolate etcd-3; sleep 3; at etcd-1: etcdctl put k v',
      'get k --consistency=s',
      'minority-side local-read',
    ],
    [
      'read-stale',
      'play link etcd-3 > etcd-1 --cut; sleep 3; at etcd-3: etcdctl put k v',
      'version; at etcd-1: etcdctl get k --consistency=s',
      'blocked local-read',
    ],
    ['request-resumed', 'play kill etcd-3', 'watch k', 'killed no-timeout started'],
    [
      'write-settled',
      'play isolate etcd-3; sleep 3',
      'put k v',
      'minority-side waits-for-leader leads-elsewhere',
    ],
    [
      'write-settled',
      'play kill etcd-1; play kill etcd-2; sleep 3',
      'put k v',
      'alive waits-for-leader killed killed',
    ],
  ] as const)('is explained from its record after %s', async (type, fault, request, kinds) => {
    const lab = new LiveRunFixture(7);
    await lab.untilLeader();
    await lab.type(`sleep 1; ${fault}; at etcd-3: etcdctl ${request} --command-timeout=1s`);
    await lab.pass(6 * SECOND);
    await lab.type('play heal; play restart all', 'other');
    await lab.pass(2 * SECOND);
    const { id, at } = lab.fact(type);
    const answer = await why(lab.inquiry, { type: 'event', id, at });
    expect(kindsOf(answer)).toBe(kinds);
    // The record only repeats the caption, but its moment keeps a link.
    expect(answer.chain[0]).toMatchObject({ event: id, at });
  });

  it.each([
    ['play kill etcd-3; play kill etcd-2', 'alive'],
    ['play isolate etcd-1', 'minority-side'],
  ])('starts with the missing quorum if it was forwarded just after %s', async (fault, cause) => {
    const lab = new LiveRunFixture(7);
    await lab.untilLeader();
    await lab.type(`sleep 1; ${fault}; at etcd-1: etcdctl put k v`);
    await lab.pass(7 * SECOND);
    const answer = await why(lab.inquiry, { type: 'client', name: 'you' });
    expect(kindsOf(answer)).toMatch(new RegExp(`^${cause} forwarded-to`));
  });

  it('keeps its name when another request breaks its connection', async () => {
    const lab = await runWith('play disk etcd-3 --full', 'watch k', 0.1);
    await lab.type('etcdctl put k v', 'other');
    await lab.pass(SECOND / 2);
    const { question } = await why(lab.inquiry, { type: 'client', name: 'you' });
    expect(question).toMatchObject({ label: 'watch k', state: 'failed' });
  });

  it('is explained by its member if it is a watch that started long ago', async () => {
    const lab = await runWith('play heal', 'watch k', 30);
    await lab.type('play isolate etcd-3', 'other');
    await lab.pass(6 * SECOND);
    const [, later] = await explainLastCall(lab);
    expect(kindsOf(later)).toContain('stepped-down');
  });
});

describe('a committed write', () => {
  it.each([
    ['play freeze etcd-1', ['frozen']],
    ['play kill etcd-1', ['dead']],
    ['play isolate etcd-1', ['cut']],
    ['play heal', []],
  ])('names the fault that keeps it from a member after %s', async (fault, expected) => {
    const lab = await runWith(fault, 'put k v', 0.5);
    const { commit: index, term } = assertDefined(lab.slot('etcd-3').status, 'a status');
    const { reasons } = await why(lab.inquiry, { type: 'entry', member: 'etcd-3', index, term });
    expect(reasons.flatMap(({ fact }) => (fact.type === 'missing-ack' ? fact.reason : []))).toEqual(
      expected,
    );
  });

  it('gives the read index of a get instead of restating its success', async () => {
    const lab = await runWith('true', 'get k', 1);
    expect(kindsOf(await why(lab.inquiry, { type: 'client', name: 'you' }))).toBe('got-read-index');
  });

  it.each([
    ['etcd-3', /^committed-after-heal holders/],
    ['etcd-1', /^holders/],
  ])('starts with the repair only if it waited for it, with %s isolated', async (member, kinds) => {
    const lab = await runWith(`play isolate ${member}; sleep 4`, 'put k v', 5);
    await lab.type('play heal', 'other');
    await lab.pass(2 * SECOND);
    expect(kindsOf(await why(lab.inquiry, { type: 'client', name: 'you' }))).toMatch(kinds);
  });
});
