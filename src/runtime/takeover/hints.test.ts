/** Checks that a hint is true exactly if its choice is correct, under every set of rules. */
import { describe, expect, it } from 'vitest';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { ScriptedUser } from '#analysis/checker/testing/scripted-user.ts';
import { term as termOf } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { majorityOf } from '#base/majority.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { Message } from '#etcd/raft/message.ts';
import {
  entriesOf,
  msgApp,
  msgAppResp,
  msgHeartbeat,
  msgReject,
  msgSnap,
  msgVote,
  msgVoteResp,
  snapshotAt,
  TestNode,
  type TestNodeOptions,
} from '#etcd/raft/testing/build.ts';
import { id } from '#etcd/raft/testing/network.ts';
import { englishTakeover } from '#i18n/en/takeover.ts';
import { messages as chineseTakeover } from '#i18n/zh-CN/takeover.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import { decisionPromptOf } from '#runtime/takeover/decision-prompt.ts';
import { hintFactsOf } from '#runtime/testing/hint-facts.ts';
import { HINT_MEANINGS } from '#runtime/testing/hint-meanings.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { deriveDefaultAction } from '#sim/takeover/default-action.ts';
import type { PendingDecision } from '#sim/takeover/pending-decision.ts';
import {
  choicesFor,
  decisionKindOf,
  isSameDecision,
  type MemberRaftState,
} from '#sim/takeover/question.ts';

const NAMES: ActorNames = {
  actorName: String,
  nodeName: String,
  voterCount: () => 0,
  members: 0,
  heartbeatMicros: 0,
};

const RULES = Array.from({ length: 16 }, (_, bits) => ({
  preVote: (bits & 1) > 0,
  checkQuorum: (bits & 2) > 0,
  rejectStaleTerms: (bits & 4) > 0,
  paperElections: (bits & 8) > 0,
}));

type Step = (member: TestNode) => unknown;

const follow: Step = (member) => member.step(msgHeartbeat({ from: 3, term: 3 }));
const expireLease: Step = ({ node }) => {
  node.state().core.electionElapsed = 10;
};
const campaign: Step = ({ node }) => node.campaign();
const flush: Step = (member) => member.flush();
const lead: Step = (member) => member.lead();
const write: Step = ({ node }) => node.propose(utf8('x'));
const preVoted: Step = (member) => member.step(msgVoteResp('MsgPreVoteResp', { from: 3, term: 4 }));
const rejected: Step = (member) => {
  const { role, term } = member.status;
  member.step(
    msgVoteResp(role === 'candidate' ? 'MsgVoteResp' : 'MsgPreVoteResp', { from: 3, term }, true),
  );
};
const stored =
  (from: number, index: number): Step =>
  ({ node }) =>
    node.step(msgAppResp({ from, term: 4 }, index));

/** Ways to prepare node 1, which starts in term 3 with log terms 1, 2, 2. */
const STATES: Readonly<Record<string, readonly [TestNodeOptions, ...Step[]]>> = {
  'no leader': [{}],
  'voted for the sender': [{ vote: 2 }],
  'voted for another': [{ vote: 3 }],
  'active leader': [{}, follow],
  'active leader after voting for the sender': [{ vote: 2 }, follow],
  'silent leader': [{ vote: 3 }, follow, expireLease],
  learner: [{ voters: [2, 3], learners: [1] }, follow],
  campaigning: [{}, campaign, flush],
  'campaigning among five': [{ voters: [1, 2, 3, 4, 5] }, campaign, flush],
  'rejected once': [{}, campaign, flush, preVoted, rejected],
  'rejected once among four': [{ voters: [1, 2, 3, 4] }, campaign, flush, rejected],
  leader: [{}, lead, write, flush],
  'leader with unsynced entries': [{}, lead, write, write],
  'leader of seven': [
    { voters: [1, 2, 3, 4, 5, 6, 7] },
    lead,
    write,
    write,
    write,
    flush,
    stored(3, 5),
    stored(4, 6),
  ],
  transferring: [{}, lead, ({ node }) => node.transferLeader(id(3))],
};

/** Log positions, as term and index, before, at, in conflict with and after the end of the log. */
const POSITIONS = [
  [2, 2],
  [2, 3],
  [3, 3],
  [4, 9],
] as const;

function messagesIn(term: number): readonly Message[] {
  const ends = { from: 2, term };
  return [
    ...POSITIONS.flatMap(([at, index]) => [
      msgVote('MsgVote', ends, at, index),
      msgVote('MsgVote', ends, at, index, true),
      msgVote('MsgPreVote', ends, at, index),
    ]),
    ...POSITIONS.filter(([at]) => at <= term).flatMap(([at, index]) => [
      msgApp(ends, at, index),
      msgApp(ends, at, index, entriesOf(index + 1, [term])),
      msgSnap(ends, snapshotAt(index, at, [1, 2, 3])),
    ]),
    ...[false, true].flatMap((reject) => [
      msgVoteResp('MsgVoteResp', ends, reject),
      msgVoteResp('MsgPreVoteResp', ends, reject),
    ]),
    msgHeartbeat(ends),
    msgReject(ends, 3, 1, 1),
    { type: 'MsgTimeoutNow', from: id(2), to: id(1), term: termOf(term) },
  ];
}

function messagesFor({ status: { term }, logTerms }: TestNode): readonly Message[] {
  const forwarded = { from: id(2), to: id(1), term: termOf(0) };
  return [
    ...[term - 1, term, term + 1].flatMap(messagesIn),
    ...logTerms.map((_, at) => msgAppResp({ from: 2, term }, at + 1)),
    { type: 'MsgProp', ...forwarded, entries: entriesOf(0, [0]) },
    { type: 'MsgReadIndex', ...forwarded, context: utf8('read') },
  ];
}

function standingOf({ node, status, storage, logTerms }: TestNode): MemberRaftState {
  const { role } = node.state().core;
  const peers = [...status.progressById].filter(([peer]) => peer !== node.id);
  return {
    status: {
      ...status,
      voters: status.config.voters,
      lastIndex: logTerms.length,
      lastTerm: logTerms.at(-1),
    },
    raft: {
      stable: storage.lastIndex(),
      votes:
        'votes' in role ? [...role.votes].map(([peer, granted]) => ({ id: peer, granted })) : [],
      progress: peers.map(([peer, { match }]) => ({ id: peer, match })),
    },
  } as unknown as MemberRaftState; // A prompt reads none of the server's fields.
}

/** Delivers each message in each state, and yields those that require a decision. */
function* situationsUnder(config: (typeof RULES)[number]) {
  for (const [state, [options, ...steps]] of Object.entries(STATES)) {
    const prepare = (): TestNode => {
      const member = new TestNode({ log: [1, 2, 2], term: 3, commit: 1, config, ...options });
      for (const step of steps) step(member);
      member.events.length = 0;
      return member;
    };
    const before = prepare();
    const standing = standingOf(before);
    for (const message of messagesFor(before)) {
      const kind = decisionKindOf(message, standing);
      if (kind === undefined) continue;
      const { node, events } = prepare();
      node.step(message);
      const own = deriveDefaultAction(kind, message, standing, events);
      if (own === undefined) continue;
      const choices = choicesFor(kind, message, standing, own.decision);
      const pending = { event: 0, at: 0, kind, message, standing, choices, own, ...config };
      yield {
        state,
        own,
        asked: decisionPromptOf(pending, NAMES),
        facts: hintFactsOf(before, message),
      };
    }
  }
}

// The sample includes the rules of etcd and of the paper.
const SITUATIONS = sampleEvery(3, RULES).flatMap((rules) => [...situationsUnder(rules)]);

it('always offers the correct choice', () => {
  const missing = SITUATIONS.filter(
    ({ asked, own }) => !asked.choices.some((choice) => isSameDecision(choice, own.decision)),
  );
  expect(missing.map(({ state }) => state)).toEqual([]);
});

describe.each([
  ['English', englishTakeover, 0],
  ['Chinese', chineseTakeover, 1],
] as const)('a hint in %s', (_, messages, column) => {
  const meanings = new Map(HINT_MEANINGS.map((row) => [row[column], row[2]]));
  const shown = SITUATIONS.flatMap((situation) =>
    situation.asked.choices.map((choice) => {
      const text = messages.because(situation.asked, choice);
      return { situation, choice, text, wording: text.replaceAll(/\d+/g, '#') };
    }),
  );

  it('has a predicate, and every predicate is used', () => {
    expect(new Set(shown.map(({ wording }) => wording))).toEqual(new Set(meanings.keys()));
  });

  it('is true exactly if its choice is correct', () => {
    const wrong = shown.flatMap(({ situation: { state, asked, own, facts }, choice, wording }) => {
      const isTrue = meanings.get(wording)?.(facts, choice.index ?? 0);
      return isTrue === isSameDecision(choice, own.decision)
        ? []
        : [`${state}, ${asked.kind}, ${own.reason}: "${wording}" is ${isTrue}`];
    });
    expect([...new Set(wrong)]).toEqual([]);
  });

  it('counts the copies on disk, and never calls too few a quorum', () => {
    for (const {
      situation: { facts },
      choice,
      text,
    } of shown.filter(({ wording }) => wording.includes('#'))) {
      const [copies, quorum] = [facts.holders(choice.index ?? 0), majorityOf(facts.voters)];
      expect(text.match(/\d+/g)?.map(Number)).toEqual([copies, facts.voters]);
      expect(/on a quorum|多数派已保存/.test(text)).toBe(copies >= quorum);
    }
  });
});

it.each([
  [
    'itself',
    '1',
    [
      'I have not voted in its term, and its log is not behind mine.',
      'I have already voted in its term, or my log is more up-to-date.',
      '我在它的任期还没投过票，而且它的日志不比我的旧。',
      '我在它的任期已经投过票，或者我的日志比它的新。',
    ],
  ],
  [
    'the sender',
    '2',
    [
      'I already voted for it, and its log is not behind mine.',
      'I voted for a different candidate, or my log is more up-to-date.',
      '我已经把票投给了它，而且它的日志不比我的旧。',
      '我投的是另一个候选者，或者我的日志比它的新。',
    ],
  ],
])('words the vote hints for a member that voted for %s in the same term', (_, vote, sentences) => {
  const shown = SITUATIONS.filter(
    ({ asked: { kind, term, self } }) =>
      (kind === 'vote' || kind === 'pre-vote') && term === self.term && self.vote === vote,
  ).flatMap(({ asked }) =>
    [englishTakeover, chineseTakeover].flatMap(({ because }) => [
      because(asked, { does: 'grant' }),
      because(asked, { does: 'refuse' }),
    ]),
  );
  expect([...new Set(shown)]).toEqual(sentences);
});

describe('in a running cluster', () => {
  it.each([
    {
      name: 'a stale term is a reason to reject a vote in paper mode',
      member: 'etcd-4',
      script: `play new --paper --seed 212
play until "leader" --within 20s
play kill etcd-1 etcd-2 etcd-3
play run 5s
play kill etcd-5; play restart etcd-2; play timeout etcd-2`,
      own: { decision: { does: 'refuse' }, reason: 'lower-term' },
      hints: {
        refuse: 'Its term is stale, or my log is more up-to-date.',
        ignore: 'Only a granted vote needs a response.',
      },
    },
    {
      name: 'rejections are no reason to step down in paper mode',
      member: 'etcd-3',
      script: `play new --paper --nodes 3 --seed 7
play timeout etcd-1
play run 500ms
play kill etcd-3
at etcd-1: etcdctl put a 1
play restart etcd-3; play timeout etcd-3`,
      own: { decision: { does: 'wait' }, reason: 'awaits-timeout' },
      hints: {
        wait: 'I can try again when my timer runs out.',
        'step-down': 'Its term is higher than mine.',
      },
    },
    {
      name: 'an active leader is a reason to ignore a pre-vote in etcd mode',
      member: 'etcd-2',
      script: `play new --nodes 3 --seed 7
play timeout etcd-1
play run 500ms
play timeout etcd-3`,
      own: { decision: { does: 'ignore' }, reason: 'in-lease' },
      hints: { ignore: 'The leader was active a moment ago (CheckQuorum).' },
    },
  ])('$name', ({ member, script, own, hints }) => {
    const pending: PendingDecision[] = [];
    const { look } = new ScriptedUser((question) => void pending.push(question), member);
    const text = `${script}\nplay run 200ms\n`;
    runCheckedScenario(
      { text, broken: [], disruption: false, atEnd: 'nothing', person: look },
      createEtcdHost(),
    );
    const prompts = pending.map((question) => {
      const asked = decisionPromptOf(question, NAMES);
      const texts = asked.choices.map(
        (choice) => [choice.does, englishTakeover.because(asked, choice)] as const,
      );
      return { own: question.own, hints: Object.fromEntries(texts) };
    });
    expect(prompts.find((each) => each.own.reason === own.reason)).toMatchObject({ own, hints });
  });
});
