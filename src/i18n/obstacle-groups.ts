/** Groups obstacles that differ only in their members, so that one clause can name them all. */

import { groupBy } from '#base/group-by.ts';
import { sortedNames } from '#base/sorted-names.ts';
import type { Obstacle } from '#protocol/request-record.ts';

export interface ObstacleGroup {
  readonly obstacle: Obstacle;
  readonly count: number;
  /** The affected members, or the ends of the affected links. */
  readonly members: readonly string[];
  /** Set if the group has every link from one list of members to another. */
  readonly ends?: readonly [from: readonly string[], to: readonly string[]];
}

export function groupObstacles(obstacles: readonly Obstacle[]): readonly ObstacleGroup[] {
  const groups = groupBy(obstacles, (each) =>
    JSON.stringify({ ...each, member: '', from: '', to: '' }),
  );
  return [...groups.values()].map((group) => {
    const links = group.filter((each) => 'from' in each);
    const ends = [
      sortedNames(links.map(({ from }) => from)),
      sortedNames(links.map(({ to }) => to)),
    ] as const;
    const own = group.flatMap((each) => ('member' in each ? each.member : []));
    return {
      obstacle: group[0],
      count: group.length,
      members: sortedNames([...own, ...ends.flat()]),
      ...(ends[0].length * ends[1].length === group.length && { ends }),
    };
  });
}
