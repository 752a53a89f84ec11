/** Tests the note that travels with a shared run. */
import { expect, Playground, test } from '../support/playground.ts';
import { caughtUp } from '../support/random-journey.ts';

const NOTE = 'PreVote is off. <b>Watch</b> the **term** at https://example.org';

test('shows the sender’s note as plain text until the recipient dismisses it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByLabel('Note for the recipient').pressSequentially(NOTE);
  const field = page.getByRole('textbox', { name: 'Link', exact: true });
  await expect(field).toHaveValue(/view\.note=PreVote.*example\.org/);
  await expect(page.getByRole('textbox', { name: 'Embed' })).toHaveValue(/view\.note=PreVote/);
  const link = await field.inputValue();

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
