import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const LESSON = `lesson: Order
play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
do: Kill a follower, then write.
picture: value a
goal: dead etcd-3 and key "a" = "1" on leader
hint: Start with etcd-3.
action: Write
  run: etcdctl put a 1
  idea: That was too early.
action: Kill etcd-3
  run: play kill etcd-3
action: Kill etcd-1
  run: play kill etcd-1
  idea: That was the leader.
play kill etcd-3
etcdctl put a 1
understand: Why did that work?
sample-answer: Two of three are a quorum.
note: Use three or five members.
snippet: | quorum = n/2 + 1`;

it("lists a guided lesson's actions in button order, with their place in the solution", async () => {
  const page = await new Page(new FakeStorage()).boot();
  const sheet = await page.controller.lessonSheet('', LESSON);
  expect(sheet?.steps).toMatchObject([
    {
      way: [],
      hint: { en: 'Start with etcd-3.' },
      actions: [
        { label: { en: 'Write' }, order: 2, idea: { en: 'That was too early.' } },
        { label: { en: 'Kill etcd-3' }, order: 1, idea: undefined },
        { label: { en: 'Kill etcd-1' }, order: undefined, idea: { en: 'That was the leader.' } },
      ],
    },
    {
      guided: {
        sampleAnswer: { en: 'Two of three are a quorum.' },
        notes: [{ en: 'Use three or five members.' }],
        snippet: { text: { en: 'quorum = n/2 + 1' } },
      },
    },
  ]);
});
