/** Clicks Repair everything after combinations of the menus' faults, and reads its row. */

import { expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { english } from '#i18n/en/page.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { foldActions, isActionResult } from '#web/shared/text/fold-actions.ts';
import { repairLines } from '#web/store/presets.ts';
import { menuFaults } from './fault-cases.ts';
import { FaultPage } from './fault-page.ts';

const CLUSTER = { preset: 'etcd', nodes: 5 } as const;
const ALIGN = 'play timers align';
const { distinct } = await menuFaults(CLUSTER);
const combinations = distinct.flatMap((first, at) => [
  first,
  [ALIGN, ...first],
  [ALIGN, 'play freeze etcd-5', ...first],
  // Each fault meets a different one, and the cases stay few.
  [...first, ...assertDefined(distinct[(at * 7 + 3) % distinct.length], 'a fault')],
]);

/** What the row and its explanation say about each kind of change that a repair makes. */
const WORDS: Readonly<Record<string, readonly [string, (member: string) => RegExp]>> = {
  healed: ['network faults|network is healed', () => /link|partitioned/],
  thawed: ['freezes|thawed', (member) => new RegExp(`${member}.* frozen`)],
  'timer-set': ['aligned timers', () => /timers of .* expire together/],
  'disk-changed': ['disk faults', (member) => new RegExp(`${member}’s disk`)],
  'clock-changed': ['clock faults', (member) => new RegExp(`${member}’s clock`)],
  'crash-armed': ['crash points', (member) => new RegExp(`${member} was set to`)],
  started: ['restarted', (member) => new RegExp(member)],
};

it.each(
  [
    [ALIGN, 'play freeze etcd-2', 'play disk etcd-3 --latency 400ms'],
    ...sampleEvery(13, combinations),
  ].map((clicks) => [clicks]),
)('names all that the repair of %j ended', async (clicks) => {
  const page = await FaultPage.open(CLUSTER);
  onTestFinished(() => page.close());
  for (const line of clicks) {
    page.actions.say(line);
    await page.play(50_000);
  }
  const { seq: before } = assertDefined(page.feed.at(-1), 'an event');
  page.actions.say(...repairLines(page.frame, page.feed));
  await page.play(5_000);
  const changes = page.feed.filter(({ seq, fact }) => seq > before && isActionResult(fact));
  const [row, ...others] = foldActions(page.feed).filter(
    ({ seq, fact }) => seq > before && isActionResult(fact),
  );
  expect(others).toEqual([]);
  if (row === undefined) return expect(changes).toEqual([]);
  const sentence = shortEventText(row, english);
  const { reasons } = await page.why(row);
  const why = reasons.map(({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text);
  for (const { fact, member = '' } of changes) {
    const [inRow, inWhy] = WORDS[fact.type] ?? [];
    if (inRow === undefined || inWhy === undefined) continue;
    // A disk that cannot be repaired matters more than the rest.
    expect(sentence).toMatch(new RegExp(`${inRow}|cannot fix`));
    expect(why.join('\n')).toMatch(inWhy(member));
  }
});
