/**
 * Plays a puzzle on a second cluster, and records what each Raft core receives, sends and stores.
 * It uses neither the cores' events nor the code behind the picture.
 */

import { assert, assertDefined } from '#base/assert.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { ManualRequest, Move } from '#protocol/manual-run.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import { writtenValue } from '#runtime/manual/entries.ts';
import type { Input, ManualMember, Reaction } from '#runtime/manual/member.ts';
import type { Puzzle } from '#runtime/puzzles/puzzle-run.ts';

export interface Stored {
  readonly index: number;
  readonly term: number;
  readonly value: string | undefined;
  /** Equal only for entries with the same index, term and content. */
  readonly key: string;
}

export interface State {
  readonly name: string;
  readonly life: string;
  readonly role: string;
  readonly leads: boolean;
  readonly term: number;
  readonly vote: string;
  readonly commit: number;
  readonly voters: readonly string[];
  readonly log: readonly Stored[];
}

/** One input to one core. */
export interface Action {
  readonly before: State;
  readonly after: State;
  readonly received: Message | undefined;
  readonly sent: readonly Message[];
}

export interface Call {
  readonly type: ManualRequest['type'];
  readonly member: string;
  readonly start: number;
  end: number;
  value: string | undefined;
  outcome: ManualRequest['outcome'];
  isStale: boolean;
}

export const nameOf = (id: bigint): string => `S${id}`;
export const isMajority = (count: number, of: number): boolean => 2 * count > of;
export const holds = ({ log }: State, entry: Stored): boolean =>
  log[entry.index - 1]?.key === entry.key;
export const appliedValue = ({ log, commit }: State): string | undefined =>
  log.slice(0, commit).findLast(({ value }) => value !== undefined)?.value;

const decoded = new WeakMap<Entry, Stored>();

function stored(entry: Entry): Stored {
  const { index, term, data } = entry;
  const known = decoded.get(entry) ?? {
    index,
    term,
    value: writtenValue(entry),
    key: `${index} ${term} ${data.join()}`,
  };
  decoded.set(entry, known);
  return known;
}

const stateOf = ({ name, life, log, node: { core } }: ManualMember): State => ({
  name,
  life,
  role: core.role.type,
  leads: life === 'up' && core.role.type === 'leader',
  term: core.term,
  vote: nameOf(core.vote),
  commit: core.log.committed,
  voters: core.config.voters.map(nameOf),
  log: log.map(stored),
});

/** Tries every order of the calls. A write without an OK may take effect late, or never. */
function hasOrder(calls: readonly Call[], value?: string): boolean {
  if (calls.every(({ outcome }) => outcome !== 'ok')) return true;
  const ready = calls.filter((call) => calls.every(({ end }) => end >= call.start));
  const without = (call: Call): readonly Call[] => calls.filter((each) => each !== call);
  const read = ready.find((call) => call.type === 'read' && call.value === value);
  if (read !== undefined) return hasOrder(without(read), value);
  // Values are unique, so a read of this one cannot come after another write.
  if (calls.some((call) => call.type === 'read' && call.value === value)) return false;
  return ready.some((call) => call.type === 'write' && hasOrder(without(call), call.value));
}

export class Witness {
  readonly cluster: ManualCluster;
  readonly actions: Action[] = [];
  readonly calls: Call[] = [];
  members: readonly State[];
  /** The position before the last move. */
  previous: { members: readonly State[]; actions: number; waiting: number; answered: Call[] };
  /** Called after each action. */
  onAction = (): void => {};
  readonly #ballots = new Map<string, readonly string[]>();

  constructor(puzzle: Puzzle, isRuleRestored: boolean) {
    this.cluster = new ManualCluster(puzzle.cluster);
    this.members = this.cluster.members.map(stateOf);
    this.previous = this.#position();
    for (const member of this.cluster.members) {
      const react = member.react.bind(member);
      member.react = (input) => this.#record(member, input, react(input));
    }
    for (const move of puzzle.setup) assert(this.play(move), 'the setup must be playable');
    if (puzzle.missing !== undefined && !isRuleRestored)
      this.cluster.setBroken([...(puzzle.cluster.broken ?? []), puzzle.missing.rule.name]);
  }

  /** The actions of the last move. */
  get recent(): readonly Action[] {
    return this.actions.slice(this.previous.actions);
  }

  member(name: string, members = this.members): State {
    return assertDefined(
      members.find((each) => each.name === name),
      name,
    );
  }

  play(move: Move, shouldStop = (): boolean => false): boolean {
    this.previous = this.#position();
    if (move.type === 'write' || move.type === 'read') {
      if (!this.member(move.member).leads) return false;
      const times = { start: this.actions.length, end: Infinity };
      this.calls.push({ ...move, ...times, value: undefined, outcome: 'pending', isStale: false });
    }
    return this.cluster.play(move, shouldStop);
  }

  /** Returns the candidates that a member has voted for in a term, in order. */
  ballots(name: string, term: number): readonly string[] {
    return this.#ballots.get(`${name} ${term}`) ?? [];
  }

  /** Returns the answers that reached a candidate. Undefined if it never ran for that term. */
  election(name: string, term: number) {
    const own = this.#actionsOf(name);
    const start = own.find(
      ({ before, after, received }) => !received && before.term < term && after.term === term,
    );
    if (start === undefined) return undefined;
    const { voters } = start.after;
    const answers = new Map([[name, true]]);
    for (const { before, received } of own) {
      if (received?.type !== 'MsgVoteResp' || before.role !== 'candidate') continue;
      const from = nameOf(received.from);
      if (before.term === term && received.term === term && !answers.has(from))
        answers.set(from, !received.reject);
    }
    const granted = voters.filter((voter) => answers.get(voter) === true);
    const refused = voters.filter((voter) => answers.get(voter) === false);
    return { voters, granted, refused, isWon: isMajority(granted.length, voters.length) };
  }

  /** Returns a leader's actions since it took office. */
  inOffice(name: string): readonly Action[] {
    const own = this.#actionsOf(name);
    return own.slice(own.findLastIndex(({ before }) => !before.leads) + 1);
  }

  #actionsOf(name: string): readonly Action[] {
    return this.actions.filter(({ after }) => after.name === name);
  }

  #position(): Witness['previous'] {
    return {
      members: this.members,
      actions: this.actions.length,
      waiting: this.cluster.network.waiting.length,
      answered: this.calls.filter(({ outcome }) => outcome !== 'pending'),
    };
  }

  #record(member: ManualMember, input: Input, reaction: Reaction): Reaction {
    const [before, after] = [this.member(member.name), stateOf(member)];
    const now = this.actions.length;
    const received = typeof input === 'function' ? undefined : input;
    this.actions.push({ before, after, received, sent: reaction.sent });
    if (!received && before.term < after.term) this.#cast(after, after.name);
    for (const sent of reaction.sent)
      if (sent.type === 'MsgVoteResp' && !sent.reject) this.#cast(after, nameOf(sent.to));
    this.members = this.members.map((each) => (each === before ? after : each));
    // A core answers reads in the order of their arrival.
    let reads = reaction.readers.length;
    for (const call of this.calls) {
      if (call.outcome !== 'pending' || call.member !== member.name) continue;
      if (call.type === 'write' && call.start === now) call.value = after.log.at(-1)?.value;
      const isDone =
        call.type === 'read'
          ? reads-- > 0
          : after.log.slice(0, after.commit).some(({ value }) => value === call.value);
      if (isDone) this.#complete(call, after, now);
      else if (!after.leads) call.outcome = 'error';
    }
    this.onAction();
    return reaction;
  }

  #cast({ name, term }: State, candidate: string): void {
    this.#ballots.set(`${name} ${term}`, [...new Set([...this.ballots(name, term), candidate])]);
  }

  #complete(call: Call, state: State, now: number): void {
    call.outcome = 'ok';
    call.end = now;
    if (call.type === 'write') return;
    call.value = appliedValue(state);
    const reads = this.calls.filter((c) => c.type === 'read' && c.outcome === 'ok' && !c.isStale);
    const writes = this.calls.filter(
      (c) => c.type === 'write' && (c.outcome === 'ok' || reads.some((r) => r.value === c.value)),
    );
    call.isStale = !hasOrder([...reads, ...writes]);
  }
}
