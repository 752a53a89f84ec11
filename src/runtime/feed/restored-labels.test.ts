import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { SHELL } from '#runtime/terminal/shell.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { replayStored } from '#runtime/time-travel/replay/replica.ts';
import { ETCD_KIND } from '#sim/hosts/etcd-members.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';

const SECOND = 1_000_000;
const ENVIRONMENT = {
  now: () => 0,
  after: () => () => undefined,
  programs: LOAD_PROGRAMS,
  shell: () => SHELL,
  memberKind: ETCD_KIND,
};
/** etcd-3 leads. */
const [LEADER, FOLLOWER] = ['127.0.0.1:2579', '127.0.0.1:2379'];
const curl = (path: string, body: string) => `curl ${FOLLOWER}/v3/${path} -d '${body}'`;

/** A command that has exited leaves no label, so a late member names its entry by the key. */
const labeled = (items: readonly FeedItem[], after: number) =>
  items
    .filter(({ at, fact }) => at > after && 'label' in fact && fact.type !== 'applied')
    .map(({ fact }) => fact);
/** The page ignores `isKeyWrite` if the command may still fail. */
const responsesIn = (facts: readonly FeedEvent[]) =>
  facts.flatMap((fact) =>
    fact.type === 'answered' ? { ...fact, isKeyWrite: fact.mayStillFail ?? fact.isKeyWrite } : [],
  );

/** Runs a command, with a checkpoint after each step of its first 30 ms. */
async function checkpointsOf(line: string) {
  const lab = new LiveRunFixture(7);
  await lab.untilLeader();
  await lab.pass(SECOND);
  await lab.type(line);
  const checkpoints: StoredCheckpoint[] = [];
  for (const end = lab.run.playhead + 30_000; lab.run.played < end;) {
    const { played } = lab.run;
    await lab.until(() => lab.run.played > played);
    checkpoints.push({ at: lab.run.played, ...(await lab.run.checkpoint()) });
  }
  await lab.pass(0.2 * SECOND);
  const present = { now: lab.run.played, played: lab.run.played, paused: true };
  const stored = {
    spec: lab.run.sim.spec(),
    present,
    checkpoint: undefined,
    newest: undefined,
    origin: undefined,
    branches: undefined,
    takeOver: undefined,
  };
  const replayed = async (base: StoredCheckpoint) => {
    const run = await replayStored(ENVIRONMENT, stored, base);
    return labeled(run.feed.take(), base.at);
  };
  return { items: lab.items, checkpoints, replayed };
}

describe('a replay from any step of a request', () => {
  it.each([
    `etcdctl --endpoints=${LEADER} put fruit fig`,
    `etcdctl --endpoints=${FOLLOWER} put fruit fig`,
    `etcdctl --endpoints=127.0.0.1:1,${FOLLOWER} put fruit fig`,
    'etcdctl get fruit',
    'etcdctl get fruit --consistency=s',
    'etcdctl put a 1; etcdctl del a',
    String.raw`printf '\nput a 1\n\n\n' | etcdctl txn`,
    String.raw`printf '\nget a\n\n\n' | etcdctl txn`,
    'etcdctl lease grant 60',
    'etcdctl endpoint health --cluster',
    curl('kv/put', '{"key":"YQ==","value":"MQ=="}'),
    curl('lease/grant', '{"TTL":60}'),
  ])('reports the same events for %s', async (line) => {
    const { items, checkpoints, replayed } = await checkpointsOf(line);
    expect(items.some(({ fact }) => fact.type === 'answered' && fact.label !== '')).toBe(true);
    for (const base of checkpoints)
      expect(await replayed(base), `from ${base.at}`).toEqual(labeled(items, base.at));
  });

  it.each(['put fruit fig', 'get fruit', 'lock door'])(
    'reports the same responses to %s if the checkpoint has no saved requests',
    async (request) => {
      const { items, checkpoints, replayed } = await checkpointsOf(`etcdctl ${request}`);
      for (const base of checkpoints) {
        const { requests: _, ...view } = fromSerializable<Record<string, Serializable>>(base.view);
        const facts = await replayed({ ...base, view: asSerializable(view) });
        expect(responsesIn(facts)).toEqual(responsesIn(labeled(items, base.at)));
      }
    },
  );
});

// Checkpoints are 3 s apart, so a slow put contains one at a different stage in each case.
it.each([0, 1, 2])(
  'names a slow put sent after %d s, following an undo, a rewind, a link and a reload',
  async (seconds) => {
    const page = await new Page(new FakeStorage()).boot();
    await page.until(() => page.leader !== undefined, 30 * SECOND);
    await page.run(`etcdctl version; play link you '>' all --latency 3s`);
    await page.tab.passExactly(seconds * SECOND);
    await page.run('etcdctl put fruit fig', 600 * SECOND);
    const { at } = assertDefined(
      page.feed.findLast(({ fact }) => fact.type === 'answered'),
      'response',
    );
    await page.run('etcdctl put fruit kiwi', 600 * SECOND);
    const responses = ({ feed }: Page) =>
      feed.splice(0).flatMap(({ fact }) => (fact.type === 'answered' ? fact.label : []));
    responses(page);
    await page.controller.undo();
    expect(responses(page)).toEqual(['put fruit fig']);
    const { fragment } = await page.controller.share();
    await page.controller.seek(at);
    expect(responses(page)).toEqual(['put fruit fig']);
    expect(responses(await page.reload())).toEqual(['put fruit fig']);
    const linked = await new Page(new FakeStorage()).boot(fragment);
    await linked.until(
      () => linked.feed.some(({ fact }) => fact.type === 'answered'),
      600 * SECOND,
    );
    expect(responses(linked)).toEqual(['put fruit fig']);
  },
);
