/** Checks that Events, "Why?" and the results say what happened. etcd-3 leads at first. */

import { describe, expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { english } from '#i18n/en/page.ts';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { memberLabel, memberStatus } from '#i18n/member-status.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { messages as chineseTakeover } from '#i18n/zh-CN/takeover.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { keyEvents } from '#web/features/analysis/explain/notable-events.ts';
import { MEMBER_VERBS } from '#web/shared/commands/member-verbs.ts';
import { eventSubject } from '#web/shared/text/event-subject.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { foldActions } from '#web/shared/text/fold-actions.ts';
import { listResponses } from '#web/store/requests/shown-requests.ts';

const SECOND = 1_000_000;
const AT_LEADER = 'etcdctl --endpoints=127.0.0.1:2579';

async function after(...lines: readonly string[]): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  onTestFinished(() => page.tab.close());
  await page.run('play new --nodes 3 --seed 7');
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  for (const line of ['play run 2s', 'etcdctl version', ...lines])
    await page.run(line, 60 * SECOND);
  return page;
}

const itemsOf = ({ feed }: Page): readonly FeedItem[] =>
  keyEvents(foldActions(feed.slice(feed.findLastIndex(({ seq }) => seq === 1))));

const rowsOf = (page: Page, messages = english): readonly string[] =>
  itemsOf(page).map((item) => messages.events.sentence(shortEventText(item, messages)));

const matching = (page: Page, pattern: RegExp): readonly string[] =>
  rowsOf(page).filter((row) => pattern.test(row));

async function why(page: Page, pattern: RegExp): Promise<readonly string[]> {
  const item = itemsOf(page).findLast((each) => pattern.test(shortEventText(each, english)));
  const { question, reasons } = await page.controller.why(eventSubject(assertDefined(item, 'row')));
  return [
    englishWhy.question(question),
    ...reasons.map(({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text),
  ];
}

describe('a success', () => {
  it.each([
    `${AT_LEADER} put a 1`,
    `${AT_LEADER} get a`,
    `${AT_LEADER} del a`,
    `${AT_LEADER} lease grant 60`,
    `curl -m 2 127.0.0.1:2579/v3/kv/put -d '{"key":"YQ=="}'`,
  ])('is not reported if the response to %s is lost', async (line) => {
    const page = await after("play link leader '>' you --cut", line);
    expect(matching(page, /succeeded/)).toEqual([]);
    expect(matching(page, /timed out/)).not.toEqual([]);
  });

  it('is reported when a slow response arrives, also in a replay', async () => {
    const page = await after("play link leader '>' you --latency 4s", `${AT_LEADER} put a 1`);
    const [sent, answered] = ['request', 'answered'].map((type) =>
      assertDefined(page.feed.findLast(({ fact }) => fact.type === type)?.at, type),
    );
    expect(answered).toBeGreaterThan((sent ?? 0) + 4 * SECOND);
    page.feed.splice(0);
    await page.controller.seek(answered ?? 0);
    expect(page.feed.filter(({ fact }) => fact.type === 'answered')).toMatchObject([
      { at: answered },
    ]);
  });

  it('is not reported as stale data if the response is lost', async () => {
    const page = await after(
      `etcdctl put a 1; play link etcd-3 '>' etcd-1 --cut; ${AT_LEADER} put a 2`,
      "play link etcd-1 '>' you --cut; etcdctl get a --consistency=s",
    );
    expect(matching(page, /stale/)).toEqual([]);
  });
});

it('lists the result that arrived last, until the next request', async () => {
  const page = await after("play link you '>' etcd-1 --latency 1s");
  const listed = () =>
    listResponses(page.frame.requests?.list ?? []).current.map(({ input }) => input.key);
  await page.controller.execute('request-1', 'etcdctl put slow 1');
  await page.controller.execute('request-2', `${AT_LEADER} put fast 1`);
  await page.run('play run 2s');
  expect(listed()).toEqual(['slow', 'fast']);
  await page.controller.execute('request-1', `${AT_LEADER} get next`);
  await page.run('play run 100ms');
  expect(listed()).toEqual(['next']);
});

it.each([
  [["all '<>' all --loss 10% --latency 5ms..60ms", "etcd-3 '>' etcd-1 --cut"]],
  [["etcd-1 '<>' all --latency 20ms", "all '>' etcd-2 --loss 1%", "etcd-3 '>' all --reorder 1%"]],
])('explains a repair with one reason for each of %j', async (links) => {
  const page = await after(...links.map((link) => `play link ${link}`), 'play heal --all');
  const subjectOf = (text: string): string => text.replace(/ (?:is|was|ha[sd]|drop|reorder).*/, '');
  const rows = matching(page, /link/).map(subjectOf);
  expect(rows).toHaveLength(links.length);
  const reasons = await why(page, /healed|cleared/);
  expect(reasons.filter((text) => text.includes('link')).map(subjectOf)).toEqual(rows);
});

it.each([
  ['pre-vote', []],
  ['vote', ['play new --nodes 3 --seed 7 --prevote=false', 'play run 3s']],
])('says that a %s request was ignored during a lease', async (kind, setup) => {
  const page = await after(...setup);
  const other = page.leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  await page.run(`play timeout ${other}; play run 20ms`);
  const row = new RegExp(`ignored ${other}’s ${kind} request: it heard from etcd-\\d recently`);
  expect(matching(page, row)).toHaveLength(1);
  expect(rowsOf(page, chinese).join()).toContain(`忽略了 ${other} 的`);
  expect((await why(page, row)).join()).toMatch(/^Why did etcd-\d ignore .*Members ignore/);
});

describe('a lease', () => {
  const GRANT = "ID=$(etcdctl lease grant 3 | cut -d' ' -f2); etcdctl put svc up --lease=$ID";

  it.each([
    'play run 6s',
    'play kill leader; play run 12s',
    'play run 6s; play kill all; play restart all; play run 4s',
    'play disk all --latency 300ms; play run 9s',
  ])('has one event for its expiry during "%s"', async (line) => {
    const page = await after(GRANT, line);
    expect(matching(page, /lease of|lease expired/)).toEqual([
      'The lease of svc expired, so its keys were deleted.',
    ]);
    expect(rowsOf(page, chinese)).toContain('svc 的租约已过期，它的键已被删除。');
  });

  it('has that event under heavy traffic', async () => {
    const page = await after(GRANT, 'play run 2s; play traffic --rate 500 --for 2s; play run 2s');
    const expiries = page.feed.filter(({ fact }) => fact.type === 'lease-expired');
    expect(expiries).toHaveLength(1);
  });

  it('explains its expiry', async () => {
    const page = await after(GRANT, 'play run 6s');
    expect((await why(page, /expired/)).join()).toMatch(/^Why did this lease expire.*no renewal/);
  });

  it('does not expire if it is revoked', async () => {
    const page = await after(GRANT, 'etcdctl lease revoke $ID; play restart all; play run 6s');
    expect(matching(page, /expired/)).toEqual([]);
  });
});

it('asks about a pre-vote, and then about an election, in a takeover', async () => {
  const page = await after('play kill leader; play run 900ms');
  await page.controller.takeOver('etcd-1');
  await page.controller.execute('main', 'play timeout etcd-1; play run 5s');
  const questions = [];
  for (let prompts = 0; prompts < 10 && questions.length < 2; prompts++) {
    await page.until(() => page.takeover?.asked !== undefined && !page.frame.playing, 60 * SECOND);
    const asked = assertDefined(page.takeover?.asked, 'prompt');
    if (asked.kind === 'votes')
      questions.push(`${englishTakeover.question(asked)} ${chineseTakeover.question(asked)}`);
    await page.controller.decide(asked.event, undefined);
  }
  expect(questions[0]).toMatch(/^You started a pre-vote.*你发起了预投票/);
  expect(questions[1]).toMatch(/^You started an election.*你发起了选举/);
});

it.each(['play run 6s', 'play run 6s; play kill etcd-1'])(
  'calls a member removed, and offers no restart, after "%s"',
  async (line) => {
    const page = await after(line);
    await page.run(`${AT_LEADER} member remove ${page.frame.members[0]?.id}; play run 3s`);
    const member = assertDefined(page.frame.members[0], 'etcd-1');
    expect(memberLabel(member, english)).toBe('etcd-1, removed');
    expect(memberStatus(member, chinese)).toBe('已移除');
    expect(MEMBER_VERBS.restart.can(member, false)).toBe(false);
  },
);

it.each([
  ['play freeze you', 'Your client was frozen: its process is suspended.'],
  ['play freeze you; play thaw you', 'Your client was thawed: its process resumed.'],
  ['play clock you --rate 2', 'Your client’s clock runs at 2× speed.'],
  [
    'play partition you / etcd-1,etcd-2,etcd-3',
    'The network is partitioned: your client is cut off from the rest.',
  ],
  ["play link leader '>' you --cut", 'The link from etcd-3 to you is cut.'],
])('words "%s" correctly', async (line, row) => {
  const page = await after(line, 'play run 1ms');
  expect(rowsOf(page).at(-1)).toBe(row);
  expect(rowsOf(page, chinese).at(-1)).toMatch(/^[^y]*你的客户端[^y ]+/);
});
