/** Real Raft cores without a clock. Only moves make anything happen. */

import { SafetyChecker } from '#analysis/checker/raft/safety.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { assert, assertDefined, elementAt, unreachable } from '#base/assert.ts';
import { nodeId, simTime } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Ballot, ManualSetup, Move, Victory } from '#protocol/manual-run.ts';
import { formatMove } from '#protocol/move-text.ts';
import { ManualClients } from '#runtime/manual/clients.ts';
import { encodeWrite, writtenValue } from '#runtime/manual/entries.ts';
import { ManualMember, type Input, type Reaction } from '#runtime/manual/member.ts';
import { memberName } from '#runtime/manual/names.ts';
import { ManualNetwork, type Envelope } from '#runtime/manual/network.ts';
import { isPossible } from '#runtime/manual/possible-moves.ts';

/** Ends a `deliver-all`, because members that lack a rule can answer each other forever. */
const DELIVERIES_MAX = 400;

export interface Commit {
  readonly entry: Entry;
  readonly value: string | undefined;
  /** The term of the leader that committed it. */
  readonly term: number;
}

export class ManualCluster {
  readonly members: readonly ManualMember[];
  readonly network = new ManualNetwork();
  readonly clients = new ManualClients();
  /** An entry repeats if a leader did not know that its predecessor had committed it. */
  readonly commits: Commit[] = [];
  /** These two lists are replaced as they grow, so that views can share them. */
  ballots: readonly Ballot[] = [];
  victories: readonly Victory[] = [];
  /** What members did in the last move, in order. */
  reactions: Reaction[] = [];
  readonly #checker: SafetyChecker;

  constructor(setup: ManualSetup, moves: readonly Move[] = []) {
    const ids = Array.from({ length: setup.members }, (_, at) => nodeId(BigInt(at + 1)));
    this.members = ids.map((id) => new ManualMember(id, ids, setup));
    this.#checker = new SafetyChecker(
      this.members.map(({ name }) => name),
      {
        cells: (actor, from, to) =>
          elementAt(this.members, actor - 1)
            .log.slice(from - 1, to)
            .map(({ index, term, data }) => ({ index, term, digest: crc32c(data) })),
      },
    );
    for (const move of moves) assert(this.play(move), () => `cannot ${formatMove(move)}`);
  }

  get violations(): readonly Violation[] {
    return this.#checker.violations;
  }

  member(name: string): ManualMember {
    return assertDefined(
      this.members.find((each) => each.name === name),
      name,
    );
  }

  /** Changes the rules from now on. */
  setBroken(broken: readonly BrokenRule[]): void {
    for (const member of this.members) member.setBroken(broken);
  }

  /**
   * Makes a move. Returns false, and changes nothing, if it is not possible.
   * @param shouldStop called after each action: a message of a `deliver-all`, or any other move
   */
  play(move: Move, shouldStop?: (reaction: Reaction | undefined) => boolean): boolean {
    if (!isPossible(this, move)) return false;
    this.forgetLastMove();
    for (let left = move.type === 'deliver-all' ? DELIVERIES_MAX : 1; left > 0; left--) {
      const before = this.reactions.length;
      this.#act(move);
      if (shouldStop?.(this.reactions[before]) || this.network.waiting.length === 0) break;
    }
    return true;
  }

  /** Makes the current state a starting position, whose view shows no move. */
  forgetLastMove(): void {
    this.reactions = [];
    this.network.handled = [];
  }

  #act(move: Move): void {
    const { network } = this;
    if (move.type === 'deliver-all') return this.#deliver(elementAt(network.waiting, 0));
    if ('member' in move) return this.#actOn(this.member(move.member), move);
    const envelope = assertDefined(network.find(move.message), 'message');
    if (move.type === 'deliver') this.#deliver(envelope);
    else if (move.type === 'drop') network.take(envelope, 'dropped');
    else network.duplicate(envelope);
  }

  #actOn(member: ManualMember, move: Extract<Move, { member: string }>): void {
    const { network, clients } = this;
    const { name } = member;
    switch (move.type) {
      case 'timeout':
        return this.#run(member, (node) => {
          node.setRandomizedElectionTimeout(1);
          node.tick();
        });
      case 'heartbeat':
        return this.#run(member, (node) => node.tick());
      case 'crash':
        return this.#run(member, () => (member.life = 'dead'));
      case 'restart':
        return this.#run(member, () => member.restart());
      case 'write':
        return this.#run(member, (node) => node.propose(encodeWrite(clients.write(name))));
      case 'read':
        return this.#run(member, (node) => node.readIndex(utf8(clients.read(name))));
      case 'remove': {
        const change = { type: 'remove-node', nodeId: this.member(move.peer).id } as const;
        return this.#run(member, (node) =>
          node.proposeConfChange({ version: 1, change, context: EMPTY_BYTES }),
        );
      }
      case 'cut':
      case 'heal':
        return network[move.type](name, move.peer);
      case 'isolate':
      case 'reconnect':
        for (const peer of this.members)
          if (peer !== member) network[move.type === 'isolate' ? 'cut' : 'heal'](name, peer.name);
        return;
      default:
        unreachable(move, 'move');
    }
  }

  #deliver(envelope: Envelope): void {
    const member = this.member(envelope.to);
    if (member.life !== 'up') return this.network.take(envelope, 'dead');
    this.network.take(envelope);
    this.#run(member, envelope.message);
  }

  #run(member: ManualMember, input: Input): void {
    const reaction = member.react(input);
    this.reactions.push(reaction);
    for (const message of reaction.sent)
      this.network.send(message, elementAt(this.members, Number(message.to) - 1).life === 'up');
    for (const event of reaction.events)
      if (event.type === 'commit-advanced' && event.reason === 'quorum')
        for (const entry of member.log.slice(event.previous, event.index))
          this.commits.push({ entry, value: writtenValue(entry), term: member.term });
    this.#recordElections(reaction);
    this.clients.answer(reaction);
    if (member.life === 'up') this.#check(member);
  }

  #recordElections({ member: { name, node }, events }: Reaction): void {
    for (const event of events) {
      if (event.type === 'became-candidate' || event.type === 'vote-cast') {
        const candidate = event.type === 'vote-cast' ? memberName(event.peer) : name;
        this.ballots = [...this.ballots, { voter: name, term: event.term, candidate }];
      } else if (event.type === 'became-leader') {
        const voters = node.configuration.voters.length;
        this.victories = [...this.victories, { leader: name, term: event.term, voters }];
      }
    }
  }

  #check({ node, incarnation }: ManualMember): void {
    const { id, role, term, log } = node.core;
    this.#checker.observe(simTime(0), Number(id), incarnation, {
      id,
      role: role.type,
      term,
      commit: log.committed,
      applied: log.applied,
      firstIndex: log.firstIndex(),
      lastIndex: log.lastIndex(),
      lastTerm: log.lastId().term,
      revision: 0,
    });
  }
}
