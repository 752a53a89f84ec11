/** Checks that nothing in a cluster drawing overlaps, at the view sizes that the page uses. */
import { cross, polygonArea, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { TallyView } from '#protocol/frame.ts';
import { english } from '#i18n/en/page.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { detours } from '#web/features/cluster/drawing/client-layout.ts';
import {
  USUAL_DETAILS,
  type ClusterData,
  type DrawnClient,
  type SceneOptions,
} from '#web/features/cluster/drawing/cluster-data.ts';
import {
  boxAt,
  contains,
  crownBox,
  discBox,
  heightOf,
  overlap,
  touchesDisc,
  truncate,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  clusterViewScene,
  lineBox,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { placeMeters } from '#web/features/cluster/drawing/flight/tally-layout.ts';
import { planGlide, sceneDuring } from '#web/features/cluster/drawing/glide.ts';
import { RING_WIDTH } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  fittingScale,
  labelSideOf,
  minClusterViewHeight,
} from '#web/features/cluster/drawing/ring-layout.ts';
import { sampleMember, sampleMembers } from '#web/shared/testing/samples.ts';

/** Lists the overlaps if every member had a crown. */
function clashes({ members, regions, clients, notes, width, height }: ClusterViewScene): string[] {
  const parts = [
    ...[...members, ...regions].flatMap(({ lines }) =>
      lines.map((line) => ({ name: line.text, box: lineBox(line) })),
    ),
    ...members.flatMap(({ label }) =>
      label.button ? [{ name: 'button', box: label.button }] : [],
    ),
    ...members.map((shape) => ({ name: `crown ${shape.member.name}`, box: crownBox(shape) })),
    ...notes.map(({ text, box }) => ({ name: text, box })),
    ...clients,
  ];
  const areas = regions.length > 0 ? regions.map(({ box }) => box) : [boxAt(0, 0, width, height)];
  const discs = members.map(({ member, place, radius }) => ({
    name: member.name,
    box: discBox(place, radius),
  }));
  return [
    ...parts.flatMap(({ name, box }, at) => [
      ...parts
        .slice(at + 1)
        .filter((other) => overlap(box, other.box))
        .map((other) => `${name} / ${other.name}`),
      ...members
        .filter(
          ({ member, place, radius }) =>
            name !== `crown ${member.name}` && touchesDisc(box, place, radius + RING_WIDTH),
        )
        .map(({ member }) => `${name} / disc ${member.name}`),
    ]),
    ...members.flatMap((a, at) =>
      members
        .slice(at + 1)
        .filter(
          (b) =>
            Math.hypot(a.place.x - b.place.x, a.place.y - b.place.y) <
            a.radius + b.radius + 2 * RING_WIDTH,
        )
        .map(() => `disc ${a.member.name}`),
    ),
    ...[...parts, ...discs]
      .filter(({ box }) => !areas.some((area) => contains(area, box)))
      .map(({ name }) => `${name} is outside`),
  ];
}

const busy = (number: number): DrawnClient => ({
  name: `client-${number}`,
  title: `python-requests-${number}`,
  state: number === 1 ? 'failed' : 'pending',
  request: 'watch --prefix --prev-kv /registry/pods',
  result: 'context deadline exceeded',
  member: `etcd-${number}`,
});

/** Lays out members that have the longest role and long indexes. */
function sceneOf(
  count: number,
  width: number,
  height: number,
  options: Partial<SceneOptions> = {},
  data: Partial<ClusterData> = {},
): ClusterViewScene {
  const members = range(count).map((at) =>
    sampleMember(at + 1, { role: 'pre-candidate', lastIndex: 999, commit: 999 }),
  );
  return clusterViewScene(
    { members, clients: [], links: [], partition: [], ...data },
    {
      width,
      height,
      messages: english,
      details: [...USUAL_DETAILS, 'buttons'],
      touch: width < 620,
      ...options,
    },
  );
}

const NAMES = sampleMembers(9).map(({ name }) => name);
const everyMember = <T>(value: T) => Object.fromEntries(NAMES.map((name) => [name, value]));
const LESSON = { details: ['roles', 'terms'] } as const;
const values = everyMember({ key: 'x', text: 'mango', isSet: true });
const notes = everyMember([{ kind: 'note', text: 'voted for etcd-1' }] as const);
/** Deals the members out to the sides, so that neighbors are separated. */
const dealt = (count: number, sides: number): string[][] =>
  range(sides).map((side) => NAMES.slice(0, count).filter((_, at) => at % sides === side));

describe.each([
  ['a desktop', 1392, 620, {}, {}],
  ['a laptop', 840, 240, {}, {}],
  ['a tablet', 634, 300, {}, {}],
  ['a phone', 368, 300, {}, {}],
  ['a small phone', 298, 396, {}, {}],
  ['a small projector', 487, 190, { size: 'large' }, {}],
  ['a large projector', 935, 380, { size: 'large' }, {}],
  ['a lesson', 778, 290, LESSON, { values, notes }],
  ['a lesson on a phone', 376, 230, LESSON, { values, notes }],
  ['a card', 420, 240, { size: 'thumbnail' }, { clients: [] }],
] as const)('in %s', (_, width, height, options, extra) => {
  it.each(sampleEvery(3, [5, 1, 2, 3, 4, 6, 9, 7, 8]))(
    'nothing overlaps among %i members',
    (count) => {
      for (const sides of [1, 2, 3].filter((each) => each <= count))
        for (const messages of [english, chinese]) {
          const links = [{ from: 'etcd-1', to: 'etcd-3', cut: false, note: '40ms' }];
          const data = {
            clients: [busy(1), busy(2)],
            links,
            partition: dealt(count, sides),
            ...extra,
          };
          const scene = sceneOf(count, width, height, { ...options, messages }, data);
          expect(clashes(scene), `${sides} sides`).toEqual([]);
          expect(scene.clients).toHaveLength(data.clients.length);
        }
    },
  );
});

it.each([
  [9, 368, 300, 9],
  [30, 840, 400, 1],
  [3, 1, 0, 2],
])('finds room for %i members at %i × %i on %i sides', (count, width, height, sides) => {
  expect(clashes(sceneOf(count, width, height, {}, { partition: dealt(count, sides) }))).toEqual(
    [],
  );
});

it("puts members and their clients inside their side's region", () => {
  const { regions, members, clients } = sceneOf(
    5,
    840,
    320,
    {},
    { partition: dealt(5, 2), clients: [busy(1), busy(2)] },
  );
  const inside = regions.map(({ box }) => [
    ...members
      .filter(({ place, radius }) => contains(box, discBox(place, radius)))
      .map(({ member }) => member.name),
    ...clients.filter((client) => contains(box, client.box)).map(({ name }) => name),
  ]);
  expect(inside).toEqual([
    ['etcd-2', 'etcd-4', 'client-2'],
    ['etcd-1', 'etcd-3', 'etcd-5', 'client-1'],
  ]);
});

it.each([
  [497, 285],
  [497, 365],
  [497, 518],
  [655, 214],
])('keeps the sides and a pair in order from left to right at %i × %i', (width, height) => {
  const { regions, members } = sceneOf(
    5,
    width,
    height,
    { details: ['roles', 'terms'] },
    { partition: dealt(5, 2) },
  );
  expect(new Set(regions.map(({ box }) => box.top)).size).toBe(1);
  const fromLeft = members
    .toSorted((a, b) => a.place.x - b.place.x)
    .map(({ member }) => member.name);
  expect(fromLeft.slice(0, 2)).toEqual(['etcd-2', 'etcd-4']);
});

const isComplete = ({ members }: ClusterViewScene): boolean =>
  members.every(({ lines, label }) => lines.length === 3 && label.button);
const placesOf = ({ members }: ClusterViewScene) => members.map(({ place }) => place);

describe('member label', () => {
  it.each(range(1, 10))('is complete with %i members at 1280 × 720 and larger', (count) => {
    const least = minClusterViewHeight(count, 840);
    expect(least).toBeLessThanOrEqual(208);
    const clients = [{ name: 'you', title: 'you', state: 'idle' }] as const;
    for (const height of [least, least + 30, 400]) {
      const scene = sceneOf(count, 840, height, {}, { clients });
      expect([height, isComplete(scene), scene.clients.length]).toEqual([height, true, 1]);
    }
  });

  it.each([358, 368, 392])('is complete with three members on a phone, %i px wide', (width) => {
    const scene = sceneOf(3, width, minClusterViewHeight(3, width), {}, { clients: [busy(1)] });
    expect(isComplete(scene)).toBe(true);
    expect(scene.members.map(({ label }) => label.button && heightOf(label.button))).toEqual([
      44, 44, 44,
    ]);
  });

  it('fits the longer names of a second cluster', () => {
    const copies = [1, 2, 3].map((at) => sampleMember(3 + at, { name: `mirror-${at}` }));
    const scene = sceneOf(6, 840, 260, {}, { members: [...sampleMembers(3), ...copies] });
    expect([isComplete(scene), clashes(scene)]).toEqual([true, []]);
  });

  it('has a role but no button on the smallest projector', () => {
    const { members, scale } = sceneOf(3, 487, 190, { size: 'large' });
    for (const { lines, label } of members)
      expect([scale, lines[1]?.kind, label.button]).toEqual([1, 'member-role', undefined]);
  });

  it('stays readable with five members above a log on a phone', () => {
    const { scale, look } = sceneOf(5, 376, 230, LESSON, { values, clients: [busy(1)] });
    expect(scale * look.fonts.line).toBeGreaterThan(10.5);
  });

  it('has room for a whole vote in its narrowest form', () => {
    const { members } = sceneOf(5, 376, 200, LESSON, { notes, partition: dealt(5, 2) });
    expect(members[0]?.lines.at(-1)?.text).toBe('voted for etcd-1');
  });

  it("has room for a real member's long status", () => {
    const { members } = sceneOf(3, 440, 340, LESSON, { statuses: everyMember('does not respond') });
    expect(members[0]?.lines.at(-1)?.text).toBe('does not respond');
  });

  it("truncates a member's faults", () => {
    expect(truncate('disk 300 ms · torn write', 13, 78)).toBe('disk 300 …');
  });
});

it.each([1, 3, 5])(
  'keeps %i members in place when their states change and a client appears',
  (count) => {
    const members = range(count).map((at) =>
      sampleMember(
        at + 1,
        at === 0 ? { role: 'leader', leadsWithoutQuorum: true } : { life: 'dead' },
      ),
    );
    for (const [width, height, options] of [
      [840, 320, {}],
      [938, 560, LESSON],
      [376, 270, LESSON],
    ] as const)
      expect(
        placesOf(sceneOf(count, width, height, options, { members, clients: [busy(1)] })),
      ).toEqual(placesOf(sceneOf(count, width, height, options)));
  },
);

it('picks the largest scale that fits the available space', () => {
  expect(fittingScale(3, 1230, 440, 2, true)).toBe(2);
  expect(fittingScale(3, 1230, 360, 2, true)).toBe(1.85);
  expect(fittingScale(5, 654, 640, 2, true)).toBe(2);
  expect(fittingScale(3, 780, 330, 1)).toBe(1);
  expect(fittingScale(9, 620, 200, 1)).toBe(0.95);
});

it.each([
  ['above a member that is below it', 10, [{ x: 100, y: -38 }]],
  ['below a member that is above it', -10, [{ x: 100, y: 38 }]],
  ['straight past a member that is clear of it', 60, []],
])("routes a client's link %s", (_, y, via) => {
  expect(detours({ x: 0, y: 0 }, { x: 200, y: 0 }, [{ place: { x: 100, y }, radius: 30 }])).toEqual(
    via,
  );
});

it.each([190, 220, 260])(
  'keeps three members clockwise in a projected view %i px high',
  (height) => {
    const { members } = sceneOf(3, 560, height, { size: 'large' }, { clients: [1, 2].map(busy) });
    expect(polygonArea(members.map(({ place }) => [place.x, place.y]))).toBeLessThan(0);
  },
);

const isolated = (count: number, name: string): string[][] => [
  [name],
  NAMES.slice(0, count).filter((each) => each !== name),
];

const tallyOf = (member: string): TallyView => ({
  member,
  subject: 'vote',
  term: 2,
  voters: 3,
  quorum: 2,
  counted: 1,
  uncounted: 0,
  refused: 0,
});

it.each([
  [3, 302, 290, 1],
  [3, 342, 290, 2],
  [3, 372, 290, 2],
  [3, 386, 192, 1],
  [3, 338, 206, 1],
  [5, 342, 390, 2],
  [5, 372, 390, 2],
])(
  'keeps the indexes of %i members in a partition on a phone, at %i × %i with up to %i clients',
  (count, width, height, most) => {
    const names = NAMES.slice(0, count);
    const callers = [[], [busy(1)], [busy(2)], [busy(1), busy(2)]].filter(
      ({ length }) => length <= most,
    );
    for (const [name, clients, messages] of cross(names, callers, [english, chinese])) {
      const data = { partition: isolated(count, name), clients };
      const scene = sceneOf(count, width, height, { messages, keepsIndexes: true }, data);
      const indexes = scene.members.map(({ lines }) =>
        lines
          .flatMap(({ kind, text, size }) =>
            kind === 'member-indexes' && size * scene.scale >= 13 ? text : [],
          )
          .join(' · '),
      );
      const title = `${name} is isolated, clients call [${clients.map(({ member }) => member).join()}]`;
      expect(indexes, title).toEqual(names.map(() => messages.stage.indexes(999, 999)));
      expect([clashes(scene), scene.clients.length], title).toEqual([[], clients.length]);
      // An upright phone also has room for a tally on each side.
      const tallies = data.partition.flatMap((side) => side.slice(0, 1).map(tallyOf));
      if (height >= 290) expect(placeMeters(scene, tallies).meters, title).toHaveLength(2);
    }
  },
);

describe('when a partition forms or heals', () => {
  it.each([
    [3, 840, 300],
    [5, 840, 300],
    [9, 840, 300],
    [3, 368, 290],
    [5, 368, 390],
    [9, 368, 390],
  ])('%i members pass each other in a view of %i × %i', (count, width, height) => {
    const whole = sceneOf(count, width, height);
    const partitions = [dealt(count, 2), ...NAMES.slice(0, count).map((n) => isolated(count, n))];
    for (const partition of sampleEvery(3, partitions)) {
      const split = sceneOf(count, width, height, {}, { partition });
      for (const [from, to] of [[whole, split] as const, [split, whole] as const]) {
        const glide = planGlide(from, to);
        const gaps = range(0, 1, 1 / 30).flatMap((share) => {
          const { members } = sceneDuring(glide, to, share);
          return members.flatMap((a, at) =>
            members
              .slice(at + 1)
              .map(
                (b) =>
                  Math.hypot(a.place.x - b.place.x, a.place.y - b.place.y) - a.radius - b.radius,
              ),
          );
        });
        expect.soft(Math.min(...gaps), partition.join(' / ')).toBeGreaterThan(0);
        expect(sceneDuring(glide, to, 1).members).toMatchObject(
          to.members.map(({ place, radius }) => ({ place, radius, hidesLabel: false })),
        );
      }
    }
  });

  it.each([0, 1, 2])('member %i keeps the side of its label and button when it is alone', (at) => {
    const sideIn = (partition: string[][]) =>
      sceneOf(3, 1000, 380, {}, { partition }).members.map(labelSideOf)[at];
    expect(sideIn(isolated(3, `etcd-${at + 1}`))).toEqual(sideIn([]));
  });
});
