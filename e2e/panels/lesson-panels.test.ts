/** Browser tests for the panels and the transcript of guided lessons. */
import { axeViolations } from '../support/accessibility.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';

const START = `play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s`;

const LESSON = `lesson: Panels
play new --nodes 3 --seed 7
${START}
etcdctl put color red
predict: Which entry is the last committed one?
picture: terms, log
click: entry
if: commit = it on etcd-1
highlight: entry 9
ends-on: copies 9
play run 50ms
see: The keys.
picture: keys
highlight: key color, key size
etcdctl put color blue
see: A transaction.
etcdctl txn
< value("color") = "blue"
<
< put color green
<
<
see: The history.
picture: history
highlight: revision 2
etcdctl compact 3
see: The sizes.
picture: sizes
highlight: row etcd-2
see: The disks.
picture: disks
play run 50ms
play kill etcd-3 --power-loss
---
play new --nodes 3 --seed 7 --prevote=false --break vote-twice
play link etcd-1 <> etcd-2 --cut
see: Two leaders.
picture: safety
play timeout etcd-1
play timeout etcd-2
play run 50ms`;

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 664 },
]) {
  test(`the panels follow a lesson at ${viewport.width} px`, async ({ page, playground }) => {
    test.slow();
    await playground.open();
    const lesson = new LessonCard(page);
    await lesson.import(LESSON);
    await lesson.isAt(1);
    await page.setViewportSize(viewport);
    const panel = page.locator('.picture-panel');
    const transcript = page.getByRole('region', { name: 'Commands and output' });
    const shows = async (row: RegExp): Promise<void> => {
      await lesson.isSeen();
      await expect(panel.getByRole('row', { name: row })).toBeInViewport();
      expect(await axeViolations(page)).toEqual([]);
    };

    await panel.getByRole('button', { name: 'Choose entry 9' }).press('Enter');
    await shows(/^etcd-3$/);
    await expect(panel.getByRole('cell', { name: 'bootstrap, 1 to 8' })).toHaveCount(3);
    const name = 'index 9, term 2, color=red, committed, applied';
    await expect(panel.getByRole('cell', { name })).toHaveCount(3);
    await expect(panel).toContainText('9: correct');
    await expect(panel).toContainText('Entry 9 (term 2) is on 3 of 3 members, a majority');

    await lesson.advanceTo(2);
    await shows(/^color blue 2 3 2$/);
    await shows(/^size does not exist$/);

    await lesson.advanceTo(3);
    await shows(/^color green 2 4 3$/);
    await expect(transcript).toContainText(/If.*"blue".*Then.*put color green.*SUCCESS/s);
    await expect(transcript).not.toContainText('put color blue');
    await transcript.getByRole('button', { name: 'Show 1 earlier command' }).click();
    await expect(transcript).toContainText('put color blue');
    await lesson.button('Back').click();
    await lesson.isAt(2);
    await shows(/^color blue 2 3 2$/);
    await expect(transcript).not.toContainText('green');
    await lesson.advanceTo(3);

    await lesson.advanceTo(4);
    await shows(/^2 compacted/);
    await shows(/^4 put color green$/);
    await lesson.advanceTo(5);
    await lesson.isSeen();
    const size = page.locator('.objects-drawing [data-highlight]');
    await expect(size).toHaveText(/^etcd-2file \d+ kB, \d+ kB in use$/);
    await expect(size).toBeInViewport();
    expect(await axeViolations(page)).toEqual([]);
    await lesson.advanceTo(6);
    await shows(/^etcd-3 down empty \(down\) term 2 vote etcd-1 last index 12$/);
    await lesson.advanceTo(7);
    await shows(/^violated Election Safety.*Violated: etcd-1 and etcd-2 led the same term/);
  });
}

test('a highlighted cell of the log answers a question about its entry', async ({ page }) => {
  await new LessonCard(page).open('log-matching', 2);
  const cell = page.locator('.panel-log [data-mark=cell][data-highlight]').first();
  await expect(cell).toBeVisible();
  await expect(page.locator('[data-phase=asking]')).toBeVisible();
  const box = await cell.boundingBox();
  if (box === null) throw new Error('the cell has no box');
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect(page.locator('.panel-column [data-verdict=correct]')).toBeVisible();
});

test('the playground shows a lock while it is held @ci', async ({ page, playground }) => {
  await playground.openCluster(7);
  const strip = page.getByRole('list', { name: 'Objects in etcd' });
  await expect(strip).toBeHidden();
  await playground.type('etcdctl lock job');
  await expect(strip).toHaveText(/^job · holder: \S+$/);
  await page.keyboard.press('Control+c');
  await expect(page.getByText(/^job · holder/)).toBeHidden();
});
