/**
 * Enumerates all Raft states up to given term and entry limits by brute force: every leader, every
 * majority, and every follower accepting any prefix of the leader's log. It shares no code with the
 * search, which is tested against it.
 */

interface Member {
  readonly log: string;
  /** The term that it leads, or 0. */
  readonly leads: number;
  /** The last term that it took part in. It can reach any later one by campaigning. */
  readonly term: number;
}

interface State {
  readonly members: readonly Member[];
  /** The longest committed prefix. */
  readonly committed: string;
}

const lastTerm = (log: string): number => Number(log.at(-1) ?? 0);
const isBehind = (log: string, other: string): boolean =>
  lastTerm(log) < lastTerm(other) ||
  (lastTerm(log) === lastTerm(other) && log.length <= other.length);
const keyOf = ({ members, committed }: State): string =>
  `${members
    .map(({ log, leads, term }) => `${log}/${leads}/${term}`)
    .sort()
    .join(' ')}|${committed}`;

/** Returns the logs that a follower can have after a term. */
function takes(log: string, leader: string): readonly string[] {
  let common = 0;
  while (common < log.length && common < leader.length && log[common] === leader[common]) common++;
  return [
    log,
    ...Array.from({ length: leader.length - common }, (_, i) => leader.slice(0, common + 1 + i)),
  ];
}

function* elections(state: State, term: number, entriesMax: number): Generator<State> {
  const majority = Math.floor(state.members.length / 2) + 1;
  for (const [leader, { log: base }] of state.members.entries()) {
    for (let voters = 0; voters < 2 ** state.members.length; voters++) {
      const ballots = state.members.filter((_, i) => (voters & (1 << i)) !== 0);
      if (
        (voters & (1 << leader)) === 0 ||
        ballots.length !== majority ||
        ballots.some(({ log }) => !isBehind(log, base))
      )
        continue;
      for (let log = base; log.length <= entriesMax; log += term) {
        let ends: readonly (readonly Member[])[] = [[]];
        for (const [i, member] of state.members.entries()) {
          const heard = (voters & (1 << i)) !== 0;
          const after =
            i === leader
              ? [{ log, leads: term, term }]
              : takes(member.log, log).map((one) =>
                  heard || one !== member.log ? { log: one, leads: 0, term } : member,
                );
          ends = ends.flatMap((end) => after.map((one) => [...end, one]));
        }
        for (const members of ends) {
          let { committed } = state;
          for (let length = base.length + 1; length <= log.length; length++)
            if (
              members.filter((one) => one.log.startsWith(log.slice(0, length))).length >= majority
            )
              committed = log.slice(0, length);
          yield { members, committed };
        }
      }
    }
  }
}

/** Returns all distinct reachable states. */
export function allStates(size: number, terms: number, entriesMax: number): readonly State[] {
  const first: State = {
    members: Array.from({ length: size }, () => ({ log: '', leads: 0, term: 0 })),
    committed: '',
  };
  const states = new Map([[keyOf(first), first]]);
  for (let term = 1; term <= terms; term++) {
    const before = [...states.values()];
    for (const state of before)
      for (const next of elections(state, term, entriesMax)) states.set(keyOf(next), next);
  }
  return [...states.values()];
}
