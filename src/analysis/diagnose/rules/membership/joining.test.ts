/** Checks members that were added, and that never started or could not join. */

import { describe, expect, it } from 'vitest';

import { diagnoseText, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, mapFiles, recordedRepair } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

function adviceFor(files: Files) {
  const all = diagnoseText(files).findings.map((one) => describeFinding(one, englishAdvice));
  return {
    text: all
      .flatMap(({ title, what }) => [title, ...what].flat().map(({ text }) => text))
      .join(' '),
    procedures: all.map(({ procedures }) => procedures.map(({ id }) => id)),
  };
}

it.each([
  [
    'a log without a quorum',
    adviceInput('member-never-started.log'),
    'e8bdea22829923aa was added at 23:31:18 UTC and has never started',
    ['rebuild-from-member', 'restore-backup'],
  ],
  [
    'logs with a quorum',
    recordedRepair('remove-unstarted-3.5').before,
    'and has never started',
    ['remove-unstarted-member'],
  ],
  [
    'a member list',
    adviceInput('member-never-started-list.txt'),
    '112f7c24727336ae was added and has never started',
    ['remove-unstarted-member'],
  ],
])('recognizes a member that never started in %s', (_, files, title, offered) => {
  const { text, procedures } = adviceFor(files);
  expect(text).toContain(title);
  expect(procedures).toEqual([offered]);
});

it.each([
  ['one addition', [2], 'member-unstarted'],
  ['the initial members', [2, 3], 'peer-refused'],
])('reads an excerpt that begins with %s', (_, peers, rule) => {
  const added = peers.map((n) =>
    zap(1, 'added member', { 'added-peer-id': `${n}a2b3c4d5e6f7a8b` }),
  );
  const failures = [5, 10].map((second) =>
    zap(second, 'prober detected unhealthy status', {
      'remote-peer-id': '2a2b3c4d5e6f7a8b',
      error: 'dial tcp 10.0.0.2:2380: connect: connection refused',
    }),
  );
  expect(rulesOf(...added, ...failures)).toEqual([rule]);
});

describe('a peer URL that differs from the member list', () => {
  const learner = adviceInput('learner-wrong-peer-url.log');
  const voter = mapFiles(learner, (text) => text.replaceAll('IsLearner:true', 'IsLearner:false'));

  it.each([
    ['a learner', learner, ['readd-learner']],
    ['a voting member', voter, ['update-peer-url', 'readd-learner']],
  ])('is shown beside the listed one for %s', (_, files, offered) => {
    const { text, procedures } = adviceFor(files);
    expect(text).toMatch(/lists http:\S+:23439\..* have http:\S+:23434 instead/);
    expect(procedures).toEqual([offered]);
  });
});
