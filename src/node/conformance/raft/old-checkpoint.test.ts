import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { restoreState } from '#etcd/raft/codec/checkpoint.ts';
import { msgAppResp } from '#etcd/raft/testing/build.ts';
import { id } from '#etcd/raft/testing/network.ts';

/** The leader of five nodes, with the reads `a` and `b`. In `pending`, node 2 acknowledged `b`. */
const SAVED = JSON.parse(readFileSync('testdata/raft/checkpoints-16.json', 'utf8'));

function restore(name: string) {
  const bytes = new Uint8Array(Buffer.from(SAVED[name], 'base64'));
  const { node } = restoreState(bytes, { id: id(1), electionTicks: 10, heartbeatTicks: 1 });
  const { term } = node.basicStatus();
  return {
    node,
    respond: (from: number, context: Uint8Array) =>
      node.step({ type: 'MsgHeartbeatResp', from: id(from), to: id(1), term, context }),
    served: () => node.peekReady().readStates.map(({ context }) => fromUtf8(context)),
  };
}

const SECOND_READ = Uint8Array.of(2, 0, 0, 0, 0, 0, 0, 0);

describe('a leader saved by engine 16', () => {
  it('confirms its pending reads with new heartbeats, and not with those in flight', () => {
    const { node, respond, served } = restore('pending');
    for (const from of [3, 4]) respond(from, utf8('b'));
    for (const from of [3, 4]) respond(from, utf8('8 bytes!'));
    expect(served()).toEqual([]);
    node.tick();
    expect(node.peekReady().messages.at(-1)).toMatchObject({ context: SECOND_READ });
    for (const from of [3, 4]) respond(from, SECOND_READ);
    expect(served()).toEqual(['a', 'b']);
  });

  it('starts its postponed reads after its first commit', () => {
    const { node, respond, served } = restore('postponed');
    for (const from of [2, 3]) node.step(msgAppResp({ from, term: 2 }, 2));
    for (const from of [2, 3]) respond(from, SECOND_READ);
    expect(served()).toEqual(['a', 'b']);
  });
});
