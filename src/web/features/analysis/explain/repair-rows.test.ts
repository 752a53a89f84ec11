/** Asks "Why?" about the row that a repair adds to Events. etcd-3 leads at first. */

import { describe, expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { mergeReasons } from '#i18n/merge-reasons.ts';
import { messages as chineseWhy } from '#i18n/zh-CN/why.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import { remainingMembers } from '#protocol/member-roles.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { isAboutOutage } from '#web/features/cluster/caption-subject.ts';
import { eventSubject } from '#web/shared/text/event-subject.ts';
import { foldActions, isActionResult } from '#web/shared/text/fold-actions.ts';
import { presetLines } from '#web/store/presets.ts';

const MINUTE = 60_000_000;

async function start(nodes = 3): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  onTestFinished(() => page.tab.close());
  await page.run(`play new --nodes ${nodes} --seed 7`);
  await page.run('play run 2s');
  return page;
}

const run = (page: Page, line: string) =>
  page.run(line.replaceAll(/sleep ([\d.]+)/g, 'play run $1s'), 10 * MINUTE);

const repairEverything = (page: Page) =>
  run(page, `${presetLines('calm', remainingMembers(page.frame)).join('; ')}; sleep 0.02`);

const rowsOf = ({ feed }: Page) =>
  foldActions(
    feed.slice(
      Math.max(
        0,
        feed.findLastIndex(({ seq }) => seq === 1),
      ),
    ),
  ).filter(({ fact }) => isActionResult(fact));

const lastRow = (page: Page) => assertDefined(rowsOf(page).at(-1), 'a row');

const ask = (page: Page, row = lastRow(page)): Promise<WhyExplanation> =>
  page.controller.why(eventSubject(row));

const linesOf = ({ question, reasons }: WhyExplanation, messages = englishWhy) => [
  messages.question(question),
  ...mergeReasons(reasons, question.type === 'repair').map(({ fact, merged, isPast }) =>
    merged ? messages.merged(merged, isPast) : messages.reason(fact, undefined, isPast).text,
  ),
];

const both = (answer: WhyExplanation) => [...linesOf(answer), ...linesOf(answer, chineseWhy)];

it.each([
  ['play isolate leader', 'play heal'],
  ['play kill leader', 'play restart etcd-3'],
  ['play freeze leader', 'play thaw etcd-3'],
  ['play disk etcd-1 --latency 200ms', 'play disk etcd-1 --latency 1ms'],
  ["play link etcd-1 '>' etcd-2 --cut", "play link etcd-1 '>' etcd-2 --cut=false"],
])('asks what the repair of "%s" ended, if an election followed', async (fault, repair) => {
  const page = await start();
  await run(page, `${fault}; sleep 5; ${repair}; sleep 0.02`);
  const row = lastRow(page);
  await run(page, 'sleep 3; play kill leader; sleep 4');
  expect(both(await ask(page, row))).toMatchSnapshot();
});

it.each([
  'play kill etcd-1; sleep 1; play kill etcd-2',
  "play disk leader --latency 3s; play link etcd-1 '>' etcd-3 --latency 50ms",
  'play kill leader; sleep 4; play isolate etcd-1; sleep 0.2',
  "play clock etcd-1 --jump 5s; play link all '<>' all --loss 1%; play clock etcd-1 --jump 2s",
  "play link all '<>' all --loss 1%; play link all '<>' all --latency 20ms",
  "play link etcd-1 '>' etcd-2 --latency 50ms --loss 9%; play link etcd-1 '>' etcd-2 --loss 0%",
  'play disk etcd-2 --latency 200ms; play wipe etcd-1',
  'play wipe etcd-2; play kill etcd-1; sleep 5',
  'play kill etcd-1; play clock etcd-3 --rate 1.1; play kill etcd-2',
  'play isolate etcd-1; play clock etcd-2 --rate 1.1; play isolate etcd-2',
  "play link leader '<>' all --cut; sleep 5",
])('names every fault when everything is repaired after "%s"', async (faults) => {
  const page = await start();
  await run(page, `${faults}; sleep 0.02`);
  await repairEverything(page);
  const row = lastRow(page);
  const answer = await ask(page, row);
  expect(both(answer)).toMatchSnapshot();
  const reloaded = await ask(await page.reload(), row);
  expect(reloaded.question).toEqual(answer.question);
  expect(reloaded.reasons[0]?.event).toBe(answer.reasons[0]?.event);
});

it.each([
  "play link etcd-1 '>' etcd-2 --latency 50ms",
  'play disk etcd-1 --corrupt',
  'play disk etcd-1 --latency 1ms; play disk etcd-1 --latency 2ms',
  'play restart etcd-3 --etcd 3.6',
])('does not call "%s" a repair', async (line) => {
  const page = await start();
  await run(page, `${line}; sleep 4`);
  expect((await ask(page)).question.type).toBe('event');
});

it.each([
  'play kill all',
  'play kill leader; play kill etcd-1; play disk etcd-2 --latency 20ms',
  'play partition etcd-1 / etcd-2 / etcd-3',
])('lets the caption ask about the row, and not the outage, after "%s"', async (faults) => {
  const page = await start();
  await run(page, `${faults}; sleep 5`);
  const state = () => ({ frame: page.frame, timeline: page.timeline ?? [] });
  expect(isAboutOutage(lastRow(page), state())).toBe(true);
  await run(page, `${presetLines('calm', remainingMembers(page.frame)).join('; ')}; sleep 0.001`);
  expect(page.frame.headline.type).toBe('no-leader');
  expect(isAboutOutage(lastRow(page), state())).toBe(false);
  expect(linesOf(await ask(page))[0]).toBe('What did this repair end?');
});

it('explains a failed start as a crash if it has its own row', async () => {
  const page = await start();
  await run(page, 'play wipe etcd-1; play kill etcd-2; sleep 0.2; play restart all; sleep 0.02');
  const crash = rowsOf(page).findLast(({ fact }) => fact.type === 'crashed');
  expect(linesOf(await ask(page, crash))[0]).toBe('Why did etcd-1 crash?');
});

it("does not explain one member's upgrade with the fault of another", async () => {
  const page = await start();
  await run(page, 'play kill etcd-1; sleep 1; play restart all --etcd 3.6; sleep 4');
  expect(linesOf(await ask(page)).slice(1)).toEqual([
    'You ran the command play restart all --etcd 3.6',
    'etcd-3 was killed.',
  ]);
});

it.each([
  'play kill all; sleep 4; play restart etcd-1',
  'play wipe etcd-1 etcd-2; sleep 5; play heal --all; play restart etcd-1; play restart etcd-2',
  'play restart leader --etcd 3.6',
])('lets the caption ask about the outage that remains after "%s"', async (line) => {
  const page = await start();
  await run(page, `${line}; sleep 0.02`);
  expect(isAboutOutage(lastRow(page), { frame: page.frame, timeline: page.timeline ?? [] })).toBe(
    true,
  );
});

describe('Repair everything', () => {
  /** Each kind's command, and the words that name it. `@` is a follower, and `#` the leader. */
  const KINDS = [
    ['play kill @', '@ was killed'],
    ['play kill @ --power-loss', '@ lost power'],
    ['play kill @ --term', '@ was killed'],
    ['play crash @', '@ crashed'],
    ['play kill @ --at raftBeforeApplySnap', '@ was set to be killed'],
    ['play freeze @', '@ was frozen'],
    ['play isolate @', 'partitioned.*@'],
    ["play link @ '>' # --cut", 'link from @ to # was cut'],
    ["play link @ '>' # --latency 50ms", 'link from @ to # had a latency of 50 ms'],
    ["play link @ '>' # --loss 5%", 'link from @ to # dropped 5%'],
    ["play link @ '>' # --duplicate 5%", 'link from @ to # duplicated 5%'],
    ["play link @ '>' # --reorder 5%", 'link from @ to # reordered 5%'],
    ["play link @ '>' # --bandwidth 1MB", 'link from @ to # was limited'],
    ['play disk @ --latency 200ms', '@’s disk took 200 ms to fsync'],
    ['play disk @ --backend-latency 200ms', '@’s disk took 200 ms to commit'],
    ['play disk @ --full', '@’s disk was full'],
    ['play disk @ --fail-fsync', '@’s disk failed every fsync'],
    ['play disk @ --tear 0', '@’s disk would keep 0 bytes'],
    ['play clock @ --rate 1.2', '@’s clock ran at 1.2×'],
    ['play clock @ --jump 5s', '@’s clock jumped ahead'],
  ] as const;
  const pairs = KINDS.flatMap((first) => KINDS.map((second) => [...first, ...second] as const));

  it.each(sampleEvery(29, pairs))(
    'names "%s" (%s) before "%s"',
    async (one, oneText, other, otherText) => {
      const page = await start(5);
      const leader = assertDefined(page.leader, 'a leader');
      const [a = '', b = ''] = page.frame.members
        .map(({ name }) => name)
        .filter((name) => name !== leader);
      const on = (text: string, member: string) =>
        text.replaceAll('@', member).replaceAll('#', leader);
      // The same kinds come first on the opposite members, and are repaired.
      await run(page, `${on(other, a)}; ${on(one, b)}; sleep 0.3`);
      await repairEverything(page);
      await run(page, 'sleep 1');
      const began = page.frame.now;
      await run(page, `${on(one, a)}; sleep 0.2; ${on(other, b)}; sleep 0.2`);
      await repairEverything(page);
      const { question, reasons } = await ask(page);
      expect(question).toMatchObject({ type: 'repair', started: undefined });
      expect(reasons.filter(({ at }) => at !== undefined && at < began)).toEqual([]);
      const text = reasons.map(
        ({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text,
      );
      const [first, second] = [on(oneText, a), on(otherText, b)].map((words) =>
        text.findIndex((line) => new RegExp(words).test(line)),
      );
      expect(first, text.join('\n')).toBeGreaterThanOrEqual(0);
      expect(second, text.join('\n')).toBeGreaterThanOrEqual(first ?? 0);
    },
  );
});
