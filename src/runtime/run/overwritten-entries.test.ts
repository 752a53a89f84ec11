import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const EXAMPLE = `lesson: Overwrite
play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
play partition etcd-1 / etcd-2,etcd-3
&lost at etcd-1: etcdctl put x pear
play until "leader = etcd-2 or leader = etcd-3" --within 20s
see: The partition heals.
play heal
play run 1s
understand: The write is gone.
see: Time passes.
play run 10ms
`;
const LOST = ['etcd-1 9 2 x=pear'];

function overwritten({ frame }: Page): readonly string[] {
  return frame.members.flatMap(({ name, log }) =>
    (log.overwritten ?? []).map(({ index, term, label }) => `${name} ${index} ${term} ${label}`),
  );
}

async function expectShown(page: Page, entries: readonly string[]): Promise<void> {
  await page.tab.passExactly(200_000);
  expect(overwritten(page)).toEqual(entries);
}

it("shows an overwritten entry in an example's summary, but not in the next step", async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('', EXAMPLE, 1);
  await expectShown(page, LOST);
  await page.controller.openLesson('', EXAMPLE, 2);
  await expectShown(page, []);
});

it('keeps an overwritten entry across rewinding and reloading, until the next command', async () => {
  const first = await new Page(new FakeStorage()).boot();
  await first.controller.openLesson('', EXAMPLE, 1);
  await first.controller.keepLessonCluster();
  await expectShown(first, LOST);
  const page = await first.reload();
  await expectShown(page, LOST);
  const { now } = page.frame;
  await page.controller.seek(1000);
  await expectShown(page, []);
  await page.controller.seek(now - 1000);
  await expectShown(page, LOST);
  await page.controller.execute('main', 'play kill etcd-2');
  await page.controller.play();
  await expectShown(page, []);
});
