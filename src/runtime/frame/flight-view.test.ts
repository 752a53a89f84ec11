import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const WATCHING = `play new --nodes 1 --seed 7
anna: etcdctl get x
play link default > anna --latency 1s
&anna: etcdctl watch x`;

it.each([
  ['get x', ['reply']],
  ['put x fig', ['reply', 'watch-event']],
])('draws the responses to a new watch after "%s" as %j', async (command, kinds) => {
  const page = await new Page(new FakeStorage()).boot();
  const script = `${WATCHING}\nplay run 200ms\netcdctl ${command}\nplay run 200ms`;
  expect(await page.controller.openCopy(script)).toBeUndefined();
  expect(page.frame.messages.map(({ kind }) => kind)).toEqual(kinds);
});
