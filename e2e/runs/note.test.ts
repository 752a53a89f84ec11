/** Tests the note that travels with a shared run. */
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { caughtUp } from '../support/random-journey.ts';

const NOTE = 'PreVote is off. <b>Watch</b> the **term** at https://example.org';

test('shows the sender’s note as plain text until the recipient dismisses it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.getByRole('button', { name: 'Share' }).click();
  const field = page.getByRole('textbox', { name: 'Link', exact: true });
  const bare = await field.inputValue();
  await expect(page.getByRole('dialog')).toContainText(/file open at [\d.]+ s/);
  await page.getByLabel('Note for the recipient').pressSequentially(NOTE);
  await expect(field).toHaveValue(/view\.note=PreVote.*example\.org/);
  await expect(page.getByRole('textbox', { name: 'Embed' })).toHaveValue(/view\.note=PreVote/);
  const link = await field.inputValue();
  expect(link.replace(/&view\.note=[^&]*/, '')).toBe(bare);

  await page.getByRole('button', { name: 'Export for slides' }).click();
  const caption = page.getByLabel('Text above the picture');
  await expect(caption).toHaveValue(NOTE);
  await caption.fill('Edited');
  await expect(page.getByRole('img', { name: 'Preview' })).toHaveAttribute('src', /Edited/);

  const recipient = await page.context().newPage();
  await recipient.goto(link);
  const note = recipient.locator('.sender-note');
  await expect(note).toContainText(`Sender’s note: ${NOTE}`);
  await expect(note.getByRole('link')).toHaveCount(0);
  await recipient.reload();
  await expect(note).toBeVisible();
  // The history entry records a dismissal only once the link has reached its moment.
  await caughtUp(new Playground(recipient));
  await note.getByRole('button', { name: 'Dismiss the note' }).click();
  await expect(note).toBeHidden();
  await recipient.reload();
  await expect(recipient.locator('.headline').first()).toBeVisible();
  await expect(note).toBeHidden();
});

test('carries a note in the link to an example', async ({ page }) => {
  await page.goto('./?lesson=leader-killed');
  await expect(page.getByRole('button', { name: 'Open in the playground' })).toBeVisible();
  const share = page.getByRole('button', { name: 'Share' });
  const typed = page.getByLabel('Note for the recipient');
  await share.click();
  await typed.fill(NOTE);
  await expect(page.getByRole('textbox', { name: 'Embed' })).toHaveValue(/&embed#note=PreVote/);
  const link = await page.getByRole('textbox', { name: 'Link to this step' }).inputValue();
  await page.reload();
  await expect(page.getByRole('button', { name: 'Open in the playground' })).toBeVisible();
  await share.click();
  await expect(typed).toHaveValue(NOTE);

  const recipient = await page.context().newPage();
  await recipient.goto(link);
  const note = recipient.locator('.sender-note');
  await expect(recipient.locator('.notice')).toHaveText([`Sender’s note: ${NOTE}×`]);
  await recipient.reload();
  await note.getByRole('button', { name: 'Dismiss the note' }).click();
  await expect(note).toBeHidden();
  await expect(recipient).not.toHaveURL(/note=/);
});

const longNoteLink = (): string =>
  pausedLink(newRunSpec(7, defaultRunOptions()), 2_000_000, {
    note: `${NOTE} `.repeat(5).slice(0, 280),
  });

test('shows the note beside a notice', async ({ playground, page }) => {
  await playground.open(longNoteLink());
  await caughtUp(playground);
  await playground.bookmark();
  await expect(page).not.toHaveURL(/#run=/);
  await page.reload();
  await expect(page.getByText('Your run was restored')).toBeVisible();
  await expect(page.locator('.sender-note')).toBeVisible();
});

for (const [name, query, width, height] of [
  ['a phone', '', 390, 720],
  ['the smallest embed', '?embed', 480, 320],
] as const)
  test(`shows all 280 characters in ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./${query}#${longNoteLink()}`);
    await expect(page.locator('.sender-note q')).toBeInViewport({ ratio: 1 });
  });
