/** Tests the assertions that stop a node before an invalid role transition. */

import { describe, expect, it } from 'vitest';
import { NO_NODE, term } from '#base/brand.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
} from '#etcd/raft/roles.ts';
import { send } from '#etcd/raft/send.ts';
import { TestNode, msgHeartbeat } from '#etcd/raft/testing/build.ts';
import { id } from '#etcd/raft/testing/network.ts';

describe('a node cannot', () => {
  it('return to an earlier term', () => {
    const lone = new TestNode({ log: [1], term: 4 });
    expect(() => becomeFollower(lone.node.state().core, term(3), NO_NODE, 'higher-term')).toThrow(
      'term decreased from 4 to 3',
    );
  });

  it('campaign while it is the leader', () => {
    const { core } = new TestNode({ log: [1] }).lead().node.state();
    expect(() => becomeCandidate(core)).toThrow('leader of term 2 cannot become candidate');
    expect(() => becomePreCandidate(core)).toThrow('leader of term 2 cannot become pre-candidate');
  });

  it('become leader without being a candidate', () => {
    const { core } = new TestNode({ log: [1], term: 2 }).node.state();
    expect(() => becomeLeader(core)).toThrow('follower of term 2 cannot become leader');
  });

  it('lead a configuration that excludes it', () => {
    const lone = new TestNode({ log: [1] });
    lone.node.campaign();
    const change = {
      version: 2,
      transition: 'auto',
      changes: [{ type: 'remove-node', nodeId: id(1) }],
      context: EMPTY_BYTES,
    } as const;
    lone.node.applyConfChange(change);
    expect(() => becomeLeader(lone.node.state().core)).toThrow(
      'node 1 cannot lead a configuration without itself',
    );
  });

  it('send itself a message that does not wait for durability', () => {
    const { core } = new TestNode().node.state();
    expect(() => send(core, msgHeartbeat({ from: 1, to: 1, term: 1 }))).toThrow(
      'MsgHeartbeat from node 1 to itself',
    );
  });
});
