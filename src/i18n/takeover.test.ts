/** Checks that both languages cover every takeover prompt, choice and consequence. */
import { describe, expect, it } from 'vitest';

import type {
  ManualAction,
  DecisionName,
  Guarantee,
  DefaultDecisionReason,
  ManualPromptKind,
} from '#base/manual-action.ts';
import type { DecisionPrompt, VerdictView } from '#protocol/takeover.ts';
import { messages as chineseTakeover } from '#i18n/zh-CN/takeover.ts';
import { englishTakeover } from '#i18n/en/takeover.ts';

/** Choices for each prompt kind. A missing kind is a compile error. */
const CHOICES: Readonly<Record<ManualPromptKind, readonly DecisionName[]>> = {
  vote: ['grant', 'refuse', 'ignore'],
  'pre-vote': ['grant', 'refuse', 'ignore'],
  votes: ['lead', 'wait', 'step-down'],
  append: ['append', 'refuse', 'acknowledge', 'ignore'],
  'old-leader': ['append', 'refuse', 'acknowledge', 'ignore'],
  'other-leader': ['step-down', 'lead', 'ignore'],
  commit: ['commit'],
  refused: ['resend', 'count', 'ignore'],
  snapshot: ['append', 'acknowledge', 'ignore'],
  read: ['answer', 'ask', 'ignore'],
  proposal: ['append', 'commit', 'ignore'],
  'timeout-now': ['campaign', 'ignore'],
};
const REASONS: Readonly<Record<DefaultDecisionReason, true>> = {
  free: true,
  again: true,
  'voted-for-other': true,
  'follows-a-leader': true,
  'log-not-up-to-date': true,
  'lower-term': true,
  'in-lease': true,
  fits: true,
  conflict: true,
  'has-it-all': true,
  'no-match': true,
  gap: true,
  'old-term': true,
  'higher-term': true,
  elected: true,
  majority: true,
  'no-majority': true,
  'awaits-timeout': true,
  lost: true,
  'older-term': true,
  'goes-back': true,
  behind: true,
  'may-be-deposed': true,
  'first-commit': true,
  'leader-appends': true,
  'handing-over': true,
  'asked-by-leader': true,
  'cannot-lead': true,
};
const RISKS: readonly (Guarantee | undefined)[] = [
  'election-safety',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'linearizability',
  undefined,
];

const asked = (
  kind: ManualPromptKind,
  entries: DecisionPrompt['entries'] = [],
): DecisionPrompt => ({
  event: 1,
  kind,
  from: 'etcd-1',
  term: 3,
  place: { index: 8, term: 2 },
  entries,
  self: {
    term: 2,
    vote: undefined,
    lead: 'etcd-2',
    last: { index: 9, term: 2 },
    commit: 8,
    stable: 9,
  },
  others: [
    { name: 'etcd-1', index: 9 },
    { name: 'etcd-2', index: 8 },
  ],
  votes: ['etcd-1', 'etcd-3'],
  majority: 2,
  choices: [],
  rule: undefined,
});

const decision = (does: DecisionName): ManualAction =>
  does === 'commit' ? { does, index: 9 } : { does };

describe.each([
  ['English', englishTakeover, /^[A-Z“\d]|^etcd/],
  ['Chinese', chineseTakeover, /[\u4e00-\u9fff]/],
] as const)('takeover messages in %s', (_, messages, isSaid) => {
  it.each(Object.entries(CHOICES))('%s', (name, choices) => {
    const kind = name as ManualPromptKind; // a key of `CHOICES`
    for (const question of [asked(kind), asked(kind, [{ index: 9, term: 3 }])]) {
      expect(messages.question(question)).toMatch(isSaid);
      for (const own of choices.map(decision)) {
        expect(messages.choice(question, own)).toMatch(isSaid);
        expect(messages.because(question, own)).toMatch(isSaid);
        for (const risk of RISKS) {
          const verdict: VerdictView = {
            asked: question,
            chosen: own,
            isRight: false,
            own,
            reason: 'fits',
            risk,
          };
          for (const text of [
            messages.consequence(verdict),
            messages.wrong(verdict),
            messages.late(verdict),
          ])
            expect(text).toMatch(isSaid);
        }
      }
    }
  });

  it('explains every reason', () => {
    for (const reason of Object.keys(REASONS) as DefaultDecisionReason[]) {
      const verdict: VerdictView = {
        asked: asked('vote'),
        chosen: undefined,
        isRight: false,
        own: { does: 'grant' },
        reason,
        risk: undefined,
      };
      expect(messages.reason(verdict)).toMatch(isSaid);
    }
  });
});

it('gives the reason for following another member that fits its term', () => {
  const reasonIn = (rule: DecisionPrompt['rule']): string =>
    englishTakeover.because({ ...asked('other-leader'), rule }, { does: 'step-down' });
  expect(reasonIn(undefined)).toBe('Its term is higher than mine.');
  expect(reasonIn('same-term-leader')).toBe('It has already won this term.');
});

it('labels the vote with the term of the member, not of the request', () => {
  expect(englishTakeover.self(asked('vote'))).toContainEqual(['Vote in term 2', 'not cast']);
});
