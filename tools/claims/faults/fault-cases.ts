/** Generates cases from the page's fault menus, so that a new fault is covered automatically. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { english } from '#i18n/en/page.ts';
import type { Frame } from '#protocol/frame.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { menuContent } from '#web/features/menus/menu-content.ts';
import type { MenuTarget } from '#web/store/state.ts';
import { FaultPage, type Cluster } from './fault-page.ts';

const METHODS = ['put', 'get', 'del', 'watch'] as const;
const CLUSTERS = (['etcd', 'paper'] as const).flatMap((preset) =>
  [3, 5].map((nodes): Cluster => ({ preset, nodes })),
);

export interface FaultCase {
  readonly name: string;
  readonly cluster: Cluster;
  /** The commands of the menu items to click, in order. */
  readonly clicks: readonly string[];
  readonly method: (typeof METHODS)[number];
  /** The member that gets the request, both before and after the repair. */
  readonly member: string;
  readonly isTyped: boolean;
  /** Whether the request is sent before the cluster has reacted to the fault. */
  readonly isEarly: boolean;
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

async function casesOf(cluster: Cluster): Promise<readonly FaultCase[]> {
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
  return [...new Map(faults.map((clicks) => [clicks.join('; '), clicks]))].flatMap(
    ([fault, clicks]) => {
      const named: readonly string[] = fault.match(/etcd-\d/g) ?? [leader];
      // A bad link to the leader affects the follower.
      const affected = elementAt(named, /link etcd/.test(fault) && named[0] === leader ? 1 : 0);
      const healthy =
        [leader, ...followers].find((name) => !named.includes(name)) ??
        elementAt(named, named.length - 1);
      return METHODS.flatMap((method) =>
        [affected, healthy].map((member) => {
          const name = `${cluster.preset}/${cluster.nodes}, ${fault}, ${method} at ${member}`;
          const random = createPrng(1, name);
          const [isTyped, isEarly] = [random.nextBelow(4) === 0, random.nextBelow(2) === 0];
          const manner = `${isTyped ? 'typed' : 'clicked'} ${isEarly ? 'at once' : 'later'}`;
          return { name: `${name}, ${manner}`, cluster, clicks, method, member, isTyped, isEarly };
        }),
      );
    },
  );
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
