import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import type { ManualSetup } from '#protocol/manual-run.ts';
import { parseMoves } from '#protocol/move-text.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';

/** Returns the rules that the last move applied. */
function rulesAfter(moves: string, setup?: Partial<ManualSetup>): string {
  const cluster = new ManualCluster(
    { members: 3, ...setup },
    assertDefined(parseMoves(moves), moves),
  );
  return [...new Set(cluster.reactions.flatMap(({ rules }) => rules))].sort().join(' ');
}

const LEADS = 'timeout S1, deliver-all';
const RIVALS = 'timeout S1, timeout S2, deliver vote S1 S3';
const S3_BEHIND = `isolate S3, ${LEADS}, reconnect S3`;
const COPY = 'deliver append S1 S2, deliver append-reply S2 S1';

it.each([
  ['campaign election-timeout', 'timeout S1'],
  ['campaign retry-election', 'timeout S1, timeout S1'],
  ['grant-vote higher-term persist', RIVALS],
  ['one-vote', `${RIVALS}, deliver vote S2 S3`],
  ['no-op persist replicate take-office win', `${RIVALS}, deliver vote-reply S3 S1`],
  [
    'append-new check-previous persist yield',
    `${RIVALS}, deliver vote-reply S3 S1, deliver append S1 S2`,
  ],
  ['lower-term', 'timeout S1, timeout S2, timeout S2, deliver vote S1 S2'],
  ['higher-term up-to-date', `${S3_BEHIND}, timeout S3, timeout S3, deliver vote S3 S2 2`],
  ['append-command persist replicate', `${LEADS}, write S1`],
  ['apply commit-majority record-match', `${LEADS}, write S1, ${COPY}`],
  ['restart', 'timeout S1, crash S1, restart S1'],
  ['confirm-read', `${LEADS}, read S1, deliver heartbeat S1 S2, deliver heartbeat-reply S2 S1`],
])('reports %s', (rules, moves) => {
  expect(rulesAfter(moves)).toBe(rules);
});

it('reports a leader that declines to commit an entry from an earlier term', () => {
  const reelected = `isolate S3, ${LEADS}, write S1, drop append S1 S2, crash S1, restart S1,
    timeout S1, deliver vote S1 S2, deliver vote-reply S2 S1`;
  const afterRounds = (count: number): string =>
    rulesAfter(reelected + `, ${COPY}`.repeat(count), { maxAppendEntries: 1 });
  expect(afterRounds(1)).toBe('back-up replicate');
  expect(afterRounds(2)).toBe('commit-own-term record-match replicate');
  expect(afterRounds(3)).toBe('apply commit-majority commit-own-term record-match');
});

it('never reports a rule that is switched off', () => {
  expect(rulesAfter(`${LEADS}, write S1`, { broken: ['commit-without-majority'] })).toBe(
    'append-command apply persist replicate',
  );
});

it('reports a higher term for followers when only leaders ignore it', () => {
  const setup = { broken: ['lead-into-higher-term'] } as const;
  expect(rulesAfter(RIVALS, setup)).toBe('grant-vote higher-term persist');
  expect(rulesAfter(`${LEADS}, timeout S2, deliver vote S2 S1`, setup)).toBe('');
});
