/**
 * Every state that random Raft runs with faults reach must be reachable, and a state that breaks a
 * rule must be rejected for that rule.
 */
import { describe, expect, it } from 'vitest';

import { logIndex } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import { memberLine } from '#analysis/reachability/format.ts';
import {
  unknownMember,
  type StateSketch,
  type SketchMember,
} from '#analysis/reachability/state-sketch.ts';
import { checkReachability } from '#analysis/reachability/check.ts';
import { Network } from '#etcd/raft/testing/network.ts';

const SEEDS = 40;
const STEPS = 700;
const [TERMS, ENTRIES] = [10, 12];

/** Performs one random action. */
function act(network: Network, members: number, prng: Prng): void {
  const number = 1 + prng.nextBelow(members);
  const peer = network.peer(number);
  const dice = prng.nextBelow(100);
  if (peer.isDown) {
    if (dice < 10) peer.isDown = false;
  } else if (dice < 40) {
    const message = network.queue.shift();
    if (message !== undefined) network.deliver(message);
  } else if (dice < 76) {
    if (peer.node.hasReady()) network.handleReady(peer);
  } else if (dice < 84) peer.node.propose(utf8('x'));
  else if (dice < 88) peer.node.campaign();
  else if (dice < 90) peer.node.tick();
  else if (dice < 93) network.isolate(number);
  else if (dice < 97) network.heal();
  else if (dice < 98) {
    // Only its disk survives. Sometimes it restarts immediately.
    network.restart(number);
    peer.isDown = prng.nextBelow(4) > 0;
  } else network.queue.splice(prng.nextBelow(network.queue.length + 1), 1);
}

/** Sketches the cluster, omitting the first entry, which all members start with. */
function drawingOf(network: Network): StateSketch {
  return [...network.peers.values()].map(({ id: name, node, isDown }): SketchMember => {
    const { core } = node.state();
    const log = Array.from(
      { length: core.log.lastIndex() - 1 },
      (_, i) => core.log.termOrZero(logIndex(core.log.firstIndex() + i)) - 1,
    );
    return {
      name: `m${name}`,
      leads: core.role.type === 'leader' && !isDown ? core.term - 1 : undefined,
      term: core.role.type === 'leader' && !isDown ? undefined : core.term - 1,
      isDead: isDown,
      log,
      committed: core.log.committed - 1,
    };
  });
}

const isDrawable = (drawing: StateSketch): boolean =>
  drawing.every(
    ({ log = [], leads = 0 }) =>
      log.length <= ENTRIES && leads <= TERMS && (log.at(-1) ?? 0) <= TERMS,
  );

/** Returns the distinct states that random runs reach. */
function statesOfRuns(members: number): readonly StateSketch[] {
  const seen = new Map<string, StateSketch>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const network = new Network(
      Array.from({ length: members }, (_, i) => i + 1),
      { seed },
    );
    network.afterStep = () => {}; // The network's own checks are tested separately.
    const prng = createPrng(seed, 'possible');
    for (let step = 0; step < STEPS; step++) {
      act(network, members, prng);
      if (step % 50 !== 0) continue;
      const drawing = drawingOf(network);
      if (!isDrawable(drawing)) break;
      seen.set(drawing.map(memberLine).join('\n'), drawing);
    }
  }
  return [...seen.values()];
}

const RUNS = new Map([3, 5, 7].map((members) => [members, statesOfRuns(members)]));

describe('states from random runs', () => {
  it.each([3, 5, 7])(
    'are reachable with %i members, including terms and dead members',
    (members) => {
      const drawings = RUNS.get(members) ?? [];
      expect(
        drawings.filter((drawing) => drawing.some(({ isDead }) => isDead)).length,
      ).toBeGreaterThan(20);
      const verdicts = { possible: 0, 'not-found': 0 };
      for (const drawing of drawings) {
        const answer = checkReachability(drawing);
        if (answer.type === 'impossible')
          throw new Error(`${answer.breach.rule}\n${drawing.map(memberLine).join('\n')}`);
        verdicts[answer.type]++;
      }
      expect(drawings.length).toBeGreaterThan(60);
      expect(verdicts['not-found'], 'given up').toBe(0);
    },
  );
});

/**
 * Mutations that each break one rule, or return undefined if they do not apply. Text after a comma
 * distinguishes variants of a rule.
 */
const BREAKS: Readonly<Record<string, (drawing: StateSketch) => StateSketch | undefined>> = {
  'no-holes': (drawing) =>
    changed(
      drawing,
      ({ log }) => log !== undefined && log.length > 2,
      (log) => log.with(1, 0),
    ),
  'terms-never-fall': (drawing) =>
    changed(
      drawing,
      ({ log }) => (log?.at(-1) ?? 0) > 1,
      (log) => [...log, (log.at(-1) ?? 0) - 1],
    ),
  'one-past': (drawing) => {
    const place = drawing.findIndex(
      ({ log }, i) =>
        new Set(log).size > 1 &&
        drawing.some((other, j) => i !== j && other.log?.includes(log?.at(-1) ?? 0)),
    );
    const member = drawing[place];
    return member?.log === undefined
      ? undefined
      : drawing.with(place, {
          ...member,
          leads: undefined,
          committed: 0,
          log: [member.log[0] ?? 0, ...member.log],
        });
  },
  'one-leader': (drawing) => {
    const leader = drawing.findIndex(({ leads }) => leads !== undefined);
    const other = leader === 0 ? 1 : 0;
    const [one, two] = [drawing[leader], drawing[other]];
    return one === undefined || two === undefined
      ? undefined
      : drawing.with(other, { ...two, leads: one.leads });
  },
  'own-term': (drawing) => {
    const place = drawing.findIndex(
      ({ log, leads }) => leads === undefined && (log?.at(-1) ?? 0) > 1,
    );
    const member = drawing[place];
    const unled = Array.from({ length: TERMS }, (_, i) => i + 1).find(
      (term) => term < (member?.log?.at(-1) ?? 0) && drawing.every(({ leads }) => leads !== term),
    );
    return member === undefined || unled === undefined
      ? undefined
      : drawing.with(place, { ...member, leads: unled });
  },
  'own-term, of a member that does not lead': (drawing) => {
    const place = drawing.findIndex(
      ({ log, leads }) => leads === undefined && (log?.at(-1) ?? 0) > 0,
    );
    const member = drawing[place];
    return member === undefined
      ? undefined
      : drawing.with(place, { ...member, term: (member.log?.at(-1) ?? 0) - 1 });
  },
  'own-term, of a leader': (drawing) => {
    const place = drawing.findIndex(({ leads }) => leads !== undefined);
    const member = drawing[place];
    return member === undefined
      ? undefined
      : drawing.with(place, { ...member, term: (member.leads ?? 0) + 1 });
  },
  'leader-runs': (drawing) => {
    const place = drawing.findIndex(({ leads }) => leads !== undefined);
    const member = drawing[place];
    return member === undefined ? undefined : drawing.with(place, { ...member, isDead: true });
  },
  // The term's leader needed votes from a majority, whose own terms must be at least as high.
  'majority-elects': (drawing) => {
    const last = Math.max(...drawing.map(({ log }) => log?.at(-1) ?? 0));
    const place = drawing.findIndex(({ log }) => log?.at(-1) === last);
    const others = drawing.filter((_, i) => i !== place);
    if (
      last < 2 ||
      others.some(({ log, leads }) => leads !== undefined || (log?.at(-1) ?? 0) >= last)
    )
      return undefined;
    return drawing.map((member, i) => (i === place ? member : { ...member, term: last - 1 }));
  },
};

/** Changes the log of the first matching member. */
function changed(
  drawing: StateSketch,
  holds: (member: SketchMember) => boolean,
  change: (log: readonly number[]) => readonly number[],
): StateSketch | undefined {
  const place = drawing.findIndex(holds);
  const member = drawing[place];
  return member?.log === undefined
    ? undefined
    : drawing.with(place, { ...member, log: change(member.log) });
}

describe('a state that breaks one rule is rejected for that rule', () => {
  it.each(Object.entries(BREAKS))('%s', (name, breakIt) => {
    const [rule] = name.split(',');
    let broken = 0;
    for (const drawing of RUNS.get(3) ?? []) {
      const wrong = breakIt(drawing);
      if (wrong === undefined) continue;
      const answer = checkReachability(wrong);
      expect(
        answer.type === 'impossible' ? answer.breach.rule : answer.type,
        wrong.map(memberLine).join('\n'),
      ).toBe(rule);
      if (++broken === 40) break;
    }
    expect(broken).toBeGreaterThan(10);
  });

  it('committed-stays', () => {
    const drawing: StateSketch = [[1, 2], [1, 3], [1]].map((log, i) => ({
      ...unknownMember(`m${i}`),
      log,
      committed: i < 2 ? 2 : 0,
    }));
    expect(checkReachability(drawing)).toMatchObject({
      type: 'impossible',
      breach: { rule: 'committed-stays' },
    });
  });
});
