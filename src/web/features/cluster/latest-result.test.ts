/** Checks which results stay in view, against a real controller. */

import { expect, it, onTestFinished } from 'vitest';
import type { FeedItem } from '#protocol/feed.ts';
import { createController } from '#runtime/controller.ts';
import { asSerializable } from '#base/serializable.ts';
import { restoredFeed } from '#runtime/run/stored-feed.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { assertDefined } from '#base/assert.ts';
import { earlierFailure } from '#web/features/cluster/earlier-failure.ts';
import { categoryOf, latestResult, restingEvent } from '#web/features/cluster/latest-result.ts';
import { currentResponse } from '#web/store/requests/shown-requests.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const SECOND = 1_000_000;
const CURL = `curl -d '{"key":"YQ=="}' http://127.0.0.1:2379/v3/kv`;

async function opened() {
  const tab = new TestTab(new FakeStorage(), {});
  onTestFinished(() => tab.close());
  const controller = createController(tab.environment);
  const { store, actions } = testPlayground({ controller });
  const frame = () => assertDefined(store.getState().frame, 'the frame');
  const pass = async (seconds: number): Promise<void> => {
    const end = frame().now + seconds * SECOND;
    await controller.play();
    expect(await tab.passUntil(() => frame().now >= end, 30 * SECOND)).toBe(true);
  };
  await controller.boot({ fragment: '', scope: '' }, actions.receive);
  await controller.setSpeed({ type: 'fixed', rate: 10 });
  await tab.passUntil(() => store.getState().frame?.headline.type === 'leader', 30 * SECOND);
  await pass(1);
  return {
    store,
    frame,
    run: (line: string, seconds = 1): Promise<void> => {
      actions.say(line);
      return pass(seconds);
    },
    put: (value: string, member?: string, seconds = 1): Promise<void> => {
      actions.request({ method: 'put', key: 'fruit', value }, member);
      return pass(seconds);
    },
  };
}

it.each([0, 2])('leaves a failure in its own partition, %i puts later', async (count) => {
  const { store, frame, run, put } = await opened();
  const follower = frame().members.find(({ role }) => role === 'follower')?.name;
  await run(`play isolate ${follower}`);
  await put('old', follower, 6);
  for (let at = 0; at < count; at++) await put('between');
  await run(`play heal; play isolate ${follower}`);
  await put('new');
  expect(currentResponse(store.getState())?.code).toBe(0);
  expect(earlierFailure(store.getState())).toBeUndefined();

  await put('again', follower, 6);
  await put('newer');
  await run('play heal');
  expect(earlierFailure(store.getState())?.input).toMatchObject({ value: 'again' });
  await run(`play isolate ${follower}`);
  expect(currentResponse(store.getState())).toBeUndefined();
});

/** Returns an event as earlier releases stored it. */
function unclassified(item: FeedItem): FeedItem {
  const fact = { ...item.fact };
  for (const field of ['isWrite', 'isKeyWrite']) Reflect.deleteProperty(fact, field);
  return { ...item, fact };
}

it.each([
  ['etcdctl put a 1', true],
  [`${CURL}/put`, true],
  ['etcdctl get /v3/kv/put', false],
  [`${CURL}/range`, false],
])('captions "%s" as a write: %s', async (line, isWrite) => {
  const { store, frame, run } = await opened();
  const captions = () => {
    const { feed } = store.getState();
    return [feed, restoredFeed({ feed: asSerializable(feed.map(unclassified)) })].map((each) => {
      const narrated = { ...frame(), feed: each };
      const result = latestResult(narrated);
      const resting = restingEvent(narrated, result);
      return {
        showsCommit: result.items[0]?.fact.type === 'committed',
        showsFailure: resting?.type === 'fact' && categoryOf(resting.item) === 'failure',
      };
    });
  };
  const all = (verb: string): string => [1, 2, 3].map((n) => `play ${verb} etcd-${n}`).join('; ');
  await run(line);
  const succeeded = captions();
  await run(`${all('kill')}; ${line}`, 6);
  await run(all('restart'), 6);
  expect(captions().map(({ showsFailure }) => showsFailure)).toEqual([isWrite, isWrite]);
  expect(succeeded.map(({ showsCommit }) => showsCommit)).toEqual([isWrite, isWrite]);
});
