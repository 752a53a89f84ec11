/** Describes a move and its effects, by comparing the views before and after it. */

import { assertDefined, elementAt } from '#base/assert.ts';
import type { MemberView } from '#protocol/frame.ts';
import {
  choicesOf,
  victoryOf,
  type ManualReplay,
  type ManualRequest,
  type ManualStep,
  type ManualView,
} from '#protocol/manual-run.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import {
  isSameAddress,
  messageName,
  type ManualWords,
} from '#web/features/manual/drawing/message-text.ts';

/** More effects than this would not fit above the picture. */
const EFFECTS_MAX = 2;

/** Returns the view after a number of moves. */
export const viewAt = ({ start, steps }: ManualReplay, count: number): ManualView =>
  count === 0 ? start : elementAt(steps, count - 1).after;

export const requestText = ({ type, value }: ManualRequest): string =>
  type === 'write' ? `put x ${value}` : 'get x';

export function resultText(
  { type, value, outcome, isStale }: ManualRequest,
  { manual: { outcomes, stale } }: ManualWords,
): string {
  if (type === 'write' || outcome !== 'ok') return outcomes[outcome];
  const found = value ?? outcomes.empty;
  return isStale ? stale(found) : found;
}

function moveText(before: ManualView, { move, after }: ManualStep, words: ManualWords): string {
  const { moves } = words.manual;
  if ('message' in move) {
    const message = assertDefined(
      before.messages.find(({ address }) => isSameAddress(address, move.message)),
      'the message of a move',
    );
    const isLost = after.handled.some(({ id, lost }) => id === message.id && lost !== undefined);
    return moves[isLost ? 'drop' : move.type](
      messageName(message, words),
      message.from,
      message.to,
    );
  }
  if ('peer' in move) return moves[move.type](move.member, move.peer);
  if (move.type === 'deliver-all')
    return moves.all(after.handled.filter(({ lost }) => lost === undefined).length);
  if (move.type === 'heartbeat' && after.membership?.voterCounts[move.member] === 1)
    return moves.alone(move.member);
  if (move.type !== 'write' && move.type !== 'read') return moves[move.type](move.member);
  const request = assertDefined(after.requests.at(-1), 'the request of a move');
  return moves.request(request.client, requestText(request), move.member);
}

/** Returns the effects of a move, most important first. */
function effectsOf(
  before: ManualView,
  { move, after }: ManualStep,
  words: ManualWords,
  isComplete: boolean,
): readonly string[] {
  const { effects } = words.manual;
  const changes = (
    describe: (now: MemberView, old: MemberView) => string | false,
  ): readonly string[] =>
    after.members.flatMap(
      (now, at) => (now.life === 'up' && describe(now, elementAt(before.members, at))) || [],
    );
  const becomes = (role: MemberView['role'], describe: typeof effects.leads): readonly string[] =>
    changes(
      (now, old) =>
        now.role === role &&
        (old.role !== role || old.term !== now.term) &&
        describe(now.name, now.term),
    );
  const sent = [...after.handled, ...after.messages].filter(
    ({ id }) => move.type !== 'duplicate' && before.messages.every((old) => old.id !== id),
  );
  const isAll = move.type === 'deliver-all';
  const lost = after.handled.filter(
    (each) => each.lost !== undefined && (!('message' in move) || sent.includes(each)),
  );
  const isElected = becomes('leader', (name) => name).length > 0;
  const applying = (wanted: RaftRule): readonly string[] => [
    ...new Set(after.rules.filter(({ rule }) => rule === wanted).map(({ member }) => member)),
  ];
  // A member that was never elected in its term refuses candidates without having voted.
  const hasVoted = (name: string): boolean =>
    sent.some(
      ({ kind, from, term }) =>
        kind === 'vote-refusal' && from === name && choicesOf(after, name, term).length > 0,
    );
  const repeated = after.ballots
    .slice(before.ballots.length)
    .filter(
      ({ voter, term }) =>
        choicesOf(after, voter, term).length > Math.max(1, choicesOf(before, voter, term).length),
    );
  const repeatersIn = (wanted: number): readonly string[] =>
    [...new Set(repeated.filter(({ term }) => term === wanted).map(({ voter }) => voter))].sort();
  const hasWon = (name: string): boolean =>
    after.victories.slice(before.victories.length).some(({ leader }) => leader === name);
  // They explain a failed attack, so they come before the other effects of an election.
  const refusing = (describe: typeof effects.logBehind, names: readonly string[]) =>
    isElected || names.length === 0 ? [] : [describe(words.manual.list(names))];
  const refusals = [
    ...refusing(effects.logBehind, applying('up-to-date')),
    ...refusing(effects.alreadyVoted, applying('one-vote').filter(hasVoted)),
  ];
  const hasSent = move.type === 'crash' && after.messages.some(({ from }) => from === move.member);
  return [
    ...after.members
      .filter(
        ({ life }, at) =>
          life === 'crashed' && move.type !== 'crash' && before.members[at]?.life === 'up',
      )
      .map(({ name }) => effects.panics(name)),
    ...becomes('leader', (name, term) =>
      (victoryOf(after, name, term) ? effects.leads : effects.keepsLeading)(name, term),
    ),
    ...repeated.map(({ term }) => effects.votesAgain(words.manual.list(repeatersIn(term)), term)),
    ...refusals,
    ...after.requests
      .filter(({ outcome }, at) => outcome !== (before.requests[at]?.outcome ?? 'pending'))
      .map((request) => effects.answer(request.client, resultText(request, words))),
    ...changes(({ name, log }, old) => {
      const gone = old.log.cells.find(
        ({ index, term }) =>
          index >= (log.cells[0]?.index ?? 0) &&
          !log.cells.some((cell) => cell.index === index && cell.term === term),
      );
      return gone !== undefined && effects.loses(name, gone.index);
    }),
    ...becomes('candidate', effects.campaigns),
    ...changes(
      (now, old) =>
        old.life === 'up' &&
        old.role !== 'follower' &&
        now.role === 'follower' &&
        (old.role === 'leader' || hasWon(now.name) ? effects.follows : effects.givesUp)(now.name),
    ),
    ...(isElected ? [] : sent).flatMap(({ kind, from, to }) => {
      if (kind === 'vote-grant') return effects.votes(from, to);
      return (kind === 'vote-refusal' && refusals.length === 0) ||
        (kind === 'append-nack' && !isAll)
        ? effects.refuses(from)
        : [];
    }),
    ...changes(
      (now, old) =>
        now.commit > old.commit &&
        (isComplete || !isAll || now.role === 'leader') &&
        effects.commits(now.name, now.commit),
    ),
    ...changes(
      (now, old) =>
        !isElected && now.lastIndex > old.lastIndex && effects.stores(now.name, now.lastIndex),
    ),
    ...changes(
      (now, old) =>
        now.term <= old.term &&
        old.vote !== undefined &&
        now.vote === undefined &&
        effects.forgets(now.name),
    ),
    ...changes(
      (now, old) =>
        !isElected &&
        now.term !== old.term &&
        now.vote === undefined &&
        effects.term(now.name, now.term),
    ),
    ...applying('lower-term').map(effects.ignores),
    ...(hasSent ? [effects.inFlight] : []),
    ...(lost.length > 0 ? [effects.lost(lost.length)] : []),
  ];
}

/** @param number the move's number, from 1 */
export function stepText(
  replay: ManualReplay,
  number: number,
  words: ManualWords,
  effectsMax = EFFECTS_MAX,
): string {
  const [before, step] = [viewAt(replay, number - 1), elementAt(replay.steps, number - 1)];
  const effects = [...new Set(effectsOf(before, step, words, effectsMax === Infinity))].slice(
    0,
    effectsMax,
  );
  return words.manual.sentences([moveText(before, step, words), ...effects]);
}
