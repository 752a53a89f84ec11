import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const MINUTE = 60_000_000;

it("updates a candidate's tally when a vote arrives that does not win the election", async () => {
  const page = await new Page(new FakeStorage()).boot();
  for (const line of [
    'play new --nodes 5 --seed 7',
    "play link etcd-1 '<>' etcd-2 --latency 50ms",
    'play kill etcd-3; play kill etcd-4; play kill etcd-5; play timeout etcd-1; sleep 0.15',
  ])
    await page.run(line, MINUTE);
  const granted = page.frame.members[0]?.votes.filter(({ vote }) => vote === 'granted');
  expect(granted?.map(({ name }) => name).toSorted()).toEqual(['etcd-1', 'etcd-2']);
});
