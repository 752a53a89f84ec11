/** Generates cases from the page's fault menus, so that a new fault is covered automatically. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import { english } from '#i18n/en/page.ts';
import type { Frame } from '#protocol/frame.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { menuContent } from '#web/features/menus/menu-content.ts';
import type { MenuTarget } from '#web/store/state.ts';
import { FaultPage, type Cluster } from './fault-page.ts';

const METHODS = ['put', 'get', 'serializable get', 'del', 'watch'] as const;
export type Method = (typeof METHODS)[number];
const PAUSES = [0, 3, 10] as const;
const PAIRS_PER_CLUSTER = 100;
/** Most faults are harmless to a request, so each pair has at least one of these. */
const DISRUPTIVE = /^play (kill (?!.*--at)|freeze|isolate|partition)|--cut$|50%|[04]00ms/;
const CLUSTERS = (['etcd', 'paper'] as const).flatMap((preset) =>
  [3, 5].map((nodes): Cluster => ({ preset, nodes })),
);

export interface FaultCase {
  readonly name: string;
  readonly cluster: Cluster;
  /** The commands of the menu items to click, in order. */
  readonly clicks: readonly string[];
  /** Whether the clicks inject two unrelated faults. */
  readonly isPair: boolean;
  readonly method: Method;
  /** The member that gets the request, both before and after the repair. */
  readonly member: string;
  /** A member that the faults spare, if there is one. */
  readonly healthy: string;
  readonly isTyped: boolean;
  /** Simulated time between the fault and the request. */
  readonly pauseSeconds: number;
}

const pick = <T>(list: readonly T[], random: Prng): T =>
  elementAt(list, random.nextBelow(list.length));

function named(given: Omit<FaultCase, 'name' | 'isTyped'>): FaultCase {
  const { cluster, clicks, isPair, method, member, pauseSeconds } = given;
  const fault = `${isPair ? 'pair ' : ''}${clicks.join('; ')}`;
  const request = `${method} at ${member} after ${pauseSeconds}s`;
  const name = `${cluster.preset}/${cluster.nodes}, ${fault}, ${request}`;
  const isTyped = createPrng(1, name).nextBelow(4) === 0;
  return { ...given, name: `${name}, ${isTyped ? 'typed' : 'clicked'}`, isTyped };
}

/** Returns the commands of a menu and its submenus, with one link for all of a member's links. */
function linesOf(target: MenuTarget, frame: Frame): readonly string[] {
  const entries = menuContent(target, frame, english)?.groups.flat() ?? [];
  return entries.slice(0, target.type === 'links' ? 1 : undefined).flatMap((entry) => {
    if ('line' in entry) return entry.line;
    return 'menu' in entry && entry.menu.type !== 'member' ? linesOf(entry.menu, frame) : [];
  });
}

/** Returns the clicks for each item of a member's menu, including those that need a fault first. */
async function memberFaults(cluster: Cluster, name: string): Promise<readonly string[][]> {
  const page = await FaultPage.open(cluster);
  const faults = new Map<string, string[]>();
  for (const first of [[], [`play freeze ${name}`], [`play kill ${name}`]]) {
    page.actions.say(...first);
    await page.play(1000);
    for (const line of linesOf({ type: 'member', name }, page.frame))
      if (!faults.has(line)) faults.set(line, [...first, line]);
  }
  await page.close();
  return [...faults.values()];
}

/** Returns the clicks for every fault that the menus offer on a leader or a follower. */
export async function menuFaults(cluster: Cluster) {
  const page = await FaultPage.open(cluster);
  const { frame } = page;
  await page.close();
  const names = frame.members.map(({ name }) => name);
  const leader = assertDefined(shownLeaderOf(frame.members), 'the leader').name;
  const followers = names.filter((name) => name !== leader);
  const faults = [
    ...linesOf({ type: 'partitions' }, frame).map((line) => [line]),
    ...linesOf({ type: 'faults' }, frame).map((line) => [line]),
    ...(await memberFaults(cluster, leader)),
    // The leader's menu already has the link between the two.
    ...(await memberFaults(cluster, elementAt(followers, 0))).filter(
      ([line]) => line?.startsWith('play link') !== true,
    ),
  ];
  const distinct = [...new Map(faults.map((clicks) => [clicks.join('; '), clicks])).values()];
  return { leader, followers, distinct };
}

async function casesOf(cluster: Cluster): Promise<readonly FaultCase[]> {
  const { leader, followers, distinct } = await menuFaults(cluster);
  const membersOf = (clicks: readonly string[]) => {
    const fault = clicks.join('; ');
    const targets: readonly string[] = fault.match(/etcd-\d/g) ?? [leader];
    // A bad link to the leader affects the follower.
    const affected = elementAt(targets, /link etcd/.test(fault) && targets[0] === leader ? 1 : 0);
    const healthy =
      [leader, ...followers].find((name) => !targets.includes(name)) ??
      elementAt(targets, targets.length - 1);
    return { affected, healthy };
  };
  const random = createPrng(1, `${cluster.preset}/${cluster.nodes}`);
  const singles = distinct.flatMap((clicks) => {
    const { affected, healthy } = membersOf(clicks);
    return METHODS.flatMap((method) =>
      (method === 'serializable get' ? [affected] : [affected, healthy]).flatMap((member) =>
        (method === 'put' ? PAUSES : [pick(PAUSES, random)]).map((pauseSeconds) =>
          named({ cluster, clicks, isPair: false, method, member, healthy, pauseSeconds }),
        ),
      ),
    );
  });
  const disruptive = distinct.filter((clicks) => DISRUPTIVE.test(clicks.at(-1) ?? ''));
  const pairs = Array.from({ length: PAIRS_PER_CLUSTER }, () => {
    const first = pick(disruptive, random);
    const others = pick([disruptive, distinct], random).filter((each) => each !== first);
    const clicks = [...first, ...pick(others, random)];
    return named({
      cluster,
      clicks,
      isPair: true,
      method: pick(['put', pick(METHODS, random)], random),
      member: pick([leader, ...followers].slice(0, 3), random),
      healthy: membersOf(clicks).healthy,
      pauseSeconds: pick(PAUSES, random),
    });
  });
  return [...singles, ...pairs];
}

/** Returns every case in a seeded random order, so that any prefix is a sample. */
export async function faultCases(): Promise<readonly FaultCase[]> {
  const cases: FaultCase[] = [];
  for (const cluster of CLUSTERS) cases.push(...(await casesOf(cluster)));
  return cases
    .map((each) => ({ each, rank: createPrng(2, each.name).nextBelow(1e9) }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ each }) => each);
}
