/** The moves that a manual cluster accepts in its current state. */

import { unreachable } from '#base/assert.ts';
import type { Move } from '#protocol/manual-run.ts';
import { MEMBER_MOVES, MESSAGE_MOVES, PAIR_MOVES } from '#protocol/move-text.ts';
import { entryView } from '#runtime/manual/entries.ts';
import type { ManualMember } from '#runtime/manual/member.ts';
import type { ManualNetwork } from '#runtime/manual/network.ts';

interface Position {
  readonly members: readonly ManualMember[];
  readonly network: ManualNetwork;
}

const hasRemoval = ({ log }: ManualMember, peer: string): boolean =>
  log.some((entry) => entry.type !== 'EntryNormal' && entryView(entry).label === `-${peer}`);

export function isPossible({ members, network }: Position, move: Move): boolean {
  if (move.type === 'deliver-all') return network.waiting.length > 0;
  if ('message' in move) return network.find(move.message) !== undefined;
  const member = members.find(({ name }) => name === move.member);
  const peers = members.filter(
    (each) => each !== member && (!('peer' in move) || each.name === move.peer),
  );
  if (member === undefined) return false;
  const isUp = member.life === 'up';
  switch (move.type) {
    case 'timeout':
      return isUp && !member.isLeader && member.node.configuration.voters.includes(member.id);
    case 'heartbeat':
    case 'write':
    case 'read':
      return member.isLeader;
    case 'crash':
      return isUp;
    case 'restart':
      return !isUp;
    case 'cut':
    case 'isolate':
      return peers.some(({ name }) => !network.isCut(member.name, name));
    case 'heal':
    case 'reconnect':
      return peers.some(({ name }) => network.isCut(member.name, name));
    case 'remove':
      return member.isLeader && peers.some(({ name }) => !hasRemoval(member, name));
    default:
      return unreachable(move, 'move');
  }
}

/** Lists the moves on a link once from each end. */
export function possibleMoves(position: Position): readonly Move[] {
  const { members, network } = position;
  const moves: Move[] = [{ type: 'deliver-all' }];
  for (const envelope of network.waiting)
    for (const type of MESSAGE_MOVES) moves.push({ type, message: network.addressOf(envelope) });
  for (const { name: member } of members) {
    for (const type of MEMBER_MOVES) moves.push({ type, member });
    for (const type of PAIR_MOVES)
      for (const { name: peer } of members) moves.push({ type, member, peer });
  }
  return moves.filter((move) => isPossible(position, move));
}
