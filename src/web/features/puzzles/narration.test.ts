import { expect, it } from 'vitest';
import type { BrokenRule } from '#base/broken-rule.ts';
import { englishManual } from '#i18n/en/manual.ts';
import { english } from '#i18n/en/page.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { parseMove, parseMoves } from '#protocol/move-text.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import { replayOf, viewOf } from '#runtime/manual/view.ts';
import { manualScene } from '#web/features/manual/drawing/manual-scene.ts';
import { stepText, viewAt } from '#web/features/manual/drawing/step-text.ts';
import { idleLeader } from '#web/features/puzzles/idle-leader.ts';

const words = { page: english, picture: englishPicture, manual: englishManual };

/** Elects S1, and then makes the moves. */
function after(text: string, ...broken: BrokenRule[]) {
  const moves = `timeout S1, deliver-all, ${text}`
    .split(', ')
    .flatMap((move) => parseMove(move) ?? []);
  const replay = replayOf(new ManualCluster({ members: 3, broken }), moves);
  return {
    replay,
    text: stepText(replay, moves.length, words),
    view: viewAt(replay, moves.length),
  };
}

it.each([
  ['write S1, timeout S2, deliver-all', 'No vote from S1, S3: the candidate’s log is behind.'],
  ['timeout S2, timeout S3, deliver vote S2 S3', 'No vote from S3: already voted in this term.'],
  ['write S1, timeout S2, deliver append S1 S2', 'S2 ignores a message from an earlier term.'],
  ['write S1, crash S1', 'The messages that it has sent can still arrive.'],
])('explains the outcome of %s', (moves, sentence) => {
  expect(after(moves).text).toContain(sentence);
});

it('tells an elected leader from one that never stepped down', () => {
  expect(after('timeout S2, deliver-all', 'lead-into-higher-term').text).toContain(
    'S1 keeps leading in term 2, unelected. S2 becomes leader of term 2.',
  );
});

it.each([
  ['voted for S1, S2', 'timeout S1, timeout S2, deliver-all'],
  ['no quorum', 'timeout S1, deliver-all, isolate S1, timeout S2, deliver-all'],
])('fits the warning "%s" into a label on a phone', (text, moves) => {
  const cluster = new ManualCluster({ members: 3, broken: ['vote-twice'] }, parseMoves(moves));
  const view = viewOf(cluster);
  const { members } = manualScene(view, { width: 294, height: 270 }, words).cluster;
  expect(members.flatMap(({ lines }) => lines)).toContainEqual(
    expect.objectContaining({ kind: 'member-faults', text }),
  );
});

it('suggests heartbeats only if they would update a follower', () => {
  const missed = 'isolate S3, write S1, deliver-all';
  expect(idleLeader(after(missed).view)).toBeUndefined();
  expect(idleLeader(after(`${missed}, reconnect S3`).view)).toBe('S1');
  expect(
    idleLeader(after(`${missed}, reconnect S3, heartbeat S1, deliver-all`).view),
  ).toBeUndefined();
});

it('lights the rule that holds back an old entry, even without a no-op', () => {
  const { view } = after(
    'write S1, crash S1, deliver-all, timeout S2, deliver-all',
    'no-empty-entry',
  );
  expect(view.rules).toContainEqual({ rule: 'commit-own-term', member: 'S2' });
});

it('includes the commit index of a follower among all effects, since it can win a puzzle', () => {
  const { replay, text } = after('write S1, deliver-all');
  expect(text).not.toContain('S3’s commit index');
  expect(stepText(replay, replay.steps.length, words, Infinity)).toContain('S3’s commit index');
});
