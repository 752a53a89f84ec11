/**
 * A coverage-guided search over schedules, which aims at no particular bug. It plays many short
 * runs. Messages and disk writes wait until a move selects them, often several terms later.
 */

import { STALLED_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import { aftermath } from '#analysis/build-raft/suite/crossing/aftermath.ts';
import { directed } from '#analysis/build-raft/suite/director/directed.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { byRecency, isLeader } from '#analysis/build-raft/suite/public-state.ts';
import type { Search } from '#analysis/build-raft/suite/raft-test.ts';
import { Coverage } from '#analysis/build-raft/suite/search/coverage.ts';
import { Explorer } from '#analysis/build-raft/suite/search/explorer.ts';
import { setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import { elementAt } from '#base/assert.ts';
import type { Step } from '#protocol/build-raft/run.ts';

const EVENTS_PER_RUN = 400;
/** The odds of the choices in each term of `alternateLeaders`. */
const TERM_ODDS = { stallReturningLeader: 0.7, settle: 0.8, otherMove: 0.3, shareLastEntries: 0.3 };
/** How much longer the search lasts once a run has broken an invariant. */
const SUSPICION_FACTOR = 15;
/** Harm that is hard to reach often needs a minority of two members. */
const SIZES_UNDER_SUSPICION = [3, 5, 5, 5];
/** A situation is rare if it has been tried less than once in this many events. */
const RARITY = 2500;
const LATE_REQUESTS = 3;

type Move = (explorer: Explorer) => void;

/** Each move with the first step that allows it, and its weight. */
const MOVES: readonly (readonly [Step, number, Move])[] = [
  [1, 3, (explorer) => explorer.deliver(explorer.director.simulation.network.held)],
  [1, 2, (explorer) => explorer.deliver(explorer.director.links.past)],
  [1, 1, (explorer) => explorer.director.links.setAside()],
  [1, 2, (explorer) => explorer.fireTimer()],
  [2, 2, (explorer) => explorer.converse()],
  [2, 3, (explorer) => explorer.write()],
  [2, 3, (explorer) => explorer.replicate()],
  [2, 1, (explorer) => explorer.makeProgress()],
  [4, 1, (explorer) => explorer.restart()],
  [4, 4, (explorer) => explorer.completeWrites()],
  [5, 5, (explorer) => explorer.read()],
  [5, 2, (explorer) => explorer.repeatRequest()],
  [5, 2, (explorer) => explorer.converse()],
  [6, 4, (explorer) => explorer.makeProgress()],
  [6, 2, (explorer) => explorer.replicate()],
];

/** Requests arrive again, and all members apply the log. */
function recover({ director, leader: last }: Explorer): void {
  const { clients, dice, members, simulation } = director;
  const leader = last ?? elementAt(members.toSorted(byRecency), 0);
  if (!director.tryToElect(leader, director.except(leader))) return;
  if (simulation.cluster.step >= 5) {
    // Requests of one client interfere with each other, so they are repeated together.
    const [drawn] = dice.shuffle(clients.tickets);
    const late = clients.tickets
      .filter(({ client }) => client === drawn?.client)
      .slice(-LATE_REQUESTS);
    for (const ticket of new Set([...late, ...clients.pending()])) {
      clients.setDeaf(ticket, false);
      clients.deliver(ticket, leader);
    }
  }
  director.writeAlone(leader, 1);
  director.commit(leader);
  if (isLeader(leader)) director.catchUp(leader);
}

/** Each run leaves out some moves and stresses others (swarm testing). */
interface Style {
  readonly moves: readonly Move[];
  /** Some mistakes need many terms, and others a leader that has settled in. */
  readonly isCalm: boolean;
}

function drawStyle({ dice, simulation }: Director): Style {
  const { step } = simulation.cluster;
  const moves = MOVES.filter(([from]) => from <= step).flatMap(([, weight, move]) =>
    Array.from({ length: weight * dice.pick([0, 1, 1, 3]) }, () => move),
  );
  return { moves, isCalm: step >= 2 && dice.chance(0.35) };
}

/** Brings the indexes close to two digits, where comparing them as text goes wrong. */
function fillLogs(director: Director): void {
  const leader = director.member(0);
  director.elect(leader);
  director.writeAlone(leader, 8);
  director.commit(leader);
}

function explore(
  explorer: Explorer,
  { moves, isCalm }: Style,
  rareBelow: number,
): readonly Member[] | undefined {
  const { director } = explorer;
  const { dice, links, members, simulation } = director;
  const { step, events } = simulation.cluster;
  if ((step === 2 || step === 3) && dice.chance(0.3)) fillLogs(director);
  if (step >= 4) setDisks(director, dice.some(members, 0), STALLED_DISK);
  links.hurriesDisks = true;
  links.onDelivered = (packet) => explorer.interrupt(packet, rareBelow);
  const hasTime = (): boolean =>
    moves.length > 0 && events.length < EVENTS_PER_RUN && !links.isExhausted && !director.stall;
  for (let term = isCalm ? 2 : dice.between(3, 5); term > 0 && hasTime(); term--) {
    explorer.changeLeader();
    // A leader knows least at the start of its term, and leaves the most behind at the end.
    if (step >= 5 && dice.chance(0.4)) explorer.read(0.8);
    if (isCalm) explorer.makeProgress();
    for (let left = dice.pick(isCalm ? [8, 16] : [0, 1, 2, 3, 6]); left > 0 && hasTime(); left--) {
      dice.pick(moves)(explorer);
      if (dice.chance(0.5)) director.apply(members);
    }
    if (step >= 2 && dice.chance(term > 1 ? 0.7 : 0.3)) explorer.leaveEntries();
    // An outdated leader would end a run of step 2 without a verdict.
    if (step >= 3 && dice.chance(term === 1 ? 0.5 : 0.1)) explorer.campaignWithOutdatedLog();
  }
  links.onDelivered = undefined;
  const group =
    step >= 2 && (director.stall || dice.chance(0.3))
      ? aftermath(director, () => recover(explorer))
      : undefined;
  // No situation is planned here, so a move that gets nowhere does not count.
  director.hasMissedGoal = false;
  return group;
}

/**
 * Has former leaders return again and again, while the disks change speed. Whatever a member
 * remembers from its last leadership is then out of date.
 */
function alternateLeaders(explorer: Explorer, { moves }: Style): undefined {
  const { director } = explorer;
  const { dice, links, members, simulation } = director;
  const former: Member[] = [];
  links.hurriesDisks = true;
  while (simulation.cluster.events.length < EVENTS_PER_RUN && !links.isExhausted) {
    const returning = former.slice(-2, -1);
    // A leader with the only slow disk gets its followers' replies before its own write completes.
    explorer.changeDisks(
      dice.chance(TERM_ODDS.stallReturningLeader) ? returning : dice.some(members, 0),
    );
    explorer.changeLeader(returning);
    const { leader } = explorer;
    if (leader === undefined || director.stall) break;
    former.push(leader);
    if (dice.chance(TERM_ODDS.settle)) explorer.settle();
    if (moves.length > 0 && dice.chance(TERM_ODDS.otherMove)) dice.pick(moves)(explorer);
    if (dice.chance(TERM_ODDS.shareLastEntries)) explorer.leaveEntries();
    else director.writeAlone(leader, dice.between(0, 4));
  }
  director.hasMissedGoal = false;
}

/**
 * @param events the budget, which is not a time, so that verdicts are the same on every machine
 * @param diskEvents a further budget for `alternateLeaders`, which only the manual disk needs
 */
export const scheduleSearch = (events: number, diskEvents = 0): Search => ({
  sizes: [3, 3, 3, 3, 4, 5, 5, 5],
  search(playRun) {
    const coverage = new Coverage();
    const promising: Style[] = [];
    let style: Style | undefined;
    let spent = 0;
    let isAlternating = false;
    const play = directed((director) => {
      const { dice } = director;
      style = promising.length > 0 && dice.chance(0.7) ? dice.pick(promising) : drawStyle(director);
      const explorer = new Explorer(director, coverage);
      isAlternating ||= spent >= events && promising.length === 0;
      return isAlternating
        ? alternateLeaders(explorer, style)
        : explore(explorer, style, 1 + spent / RARITY);
    });
    for (;;) {
      const run = playRun(play, promising.length > 0 ? SIZES_UNDER_SUSPICION : undefined);
      spent += run.cluster.events.length;
      if (run.isSuspicious && style !== undefined) promising.push(style);
      const usual = run.cluster.manualDisk ? events + diskEvents : events;
      const budget = promising.length > 0 ? SUSPICION_FACTOR * events : usual;
      if (run.cluster.violation !== undefined || spent >= budget) return run;
    }
  },
});
