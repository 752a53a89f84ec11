/**
 * Checks that members, crowns, labels, clients and partition labels never overlap, at every view
 * size that the page uses.
 */
import { describe, expect, it } from 'vitest';
import type { Frame } from '#protocol/frame.ts';
import { chinese } from '#web/i18n/zh-CN/messages.ts';
import { english } from '#web/i18n/en/messages.ts';
import { touchedBy } from '#web/features/cluster/drawing/cut-path.ts';
import {
  crownBox,
  discBox,
  truncateToView,
  LABEL_LINE,
  overlap,
  CLUSTER_VIEW_TYPE,
  textBox,
  touchesDisc,
  type Box,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { fittingScale, minClusterViewHeight } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { sampleMember, sampleMembers } from '#web/shared/testing/samples.ts';

interface Named {
  readonly name: string;
  readonly box: Box;
}

/** Distance from a disc to the outer edge of its ring, in pixels. */
const RING = 9;

/** The toolbar at the top of a narrow view. Must match the stylesheet. */
const PHONE_TOOLS = { left: 8, bottom: 52 } as const;

/**
 * Returns worst-case boxes: every member gets a crown and the status lines of a leader without a
 * quorum.
 */
function boxesOf(
  scene: ClusterViewScene,
  bare: boolean,
  lines: readonly string[],
): readonly Named[] {
  const type = bare ? CLUSTER_VIEW_TYPE.bare : CLUSTER_VIEW_TYPE.page;
  const shown = scene.ring.crowded ? [] : lines;
  return [
    ...scene.members.flatMap(({ member, label, place, crown }) => [
      { name: `${member.name} name`, box: textBox(label, member.name, type.name) },
      ...shown.map((line, at) => ({
        name: `${member.name} line ${at}`,
        box: textBox({ ...label, y: label.y + (at + 1) * LABEL_LINE }, line, type.line),
      })),
      {
        name: `${member.name} crown`,
        box: crownBox({ x: place.x + crown.x, y: place.y + crown.y }),
      },
    ]),
    ...scene.clients.flatMap(({ client, place, label, characters }) => [
      { name: `client ${client.name}`, box: discBox(place, 10) },
      {
        name: `client ${client.name} name`,
        box: textBox(label, 'you', bare ? type.name : type.line),
      },
      ...(client.activity === undefined || characters === 0
        ? []
        : [
            {
              name: `client ${client.name} does`,
              box: textBox(
                { ...label, y: label.y + 17 },
                client.activity.slice(0, characters),
                bare ? type.line : 13,
              ),
            },
          ]),
    ]),
    ...scene.cuts.map(({ label }, at) => ({
      name: `cut ${at}`,
      box: textBox(label, 'split', type.line),
    })),
  ];
}

function clashes(
  scene: ClusterViewScene,
  bare: boolean,
  lines: readonly string[],
): readonly string[] {
  const boxes = boxesOf(scene, bare, lines);
  const ofText = boxes.flatMap((a, at) =>
    boxes.slice(at + 1).flatMap((b) => (overlap(a.box, b.box) ? [`${a.name} / ${b.name}`] : [])),
  );
  const onDiscs = boxes.flatMap(({ name, box }) =>
    scene.members
      .filter(
        ({ member, place, radius }) =>
          !name.startsWith(`${member.name} `) && touchesDisc(box, place, radius + RING),
      )
      .map(({ member }) => `${name} / disc of ${member.name}`),
  );
  const tools = scene.ring.compact && !bare ? PHONE_TOOLS : undefined;
  const underTools = boxes
    .filter(({ box }) => tools !== undefined && box.top < tools.bottom && box.right > tools.left)
    .map(({ name }) => `${name} lies under the tools`);
  const outside = boxes
    .filter(
      ({ box }) =>
        box.left < 0 ||
        box.top < 0 ||
        box.right > scene.ring.width ||
        box.bottom > scene.ring.height,
    )
    .map(({ name }) => `${name} is off the stage`);
  return [...ofText, ...onDiscs, ...underTools, ...outside];
}

/** An activity label too long to fit. */
const LONG = 'watch --prefix --prev-kv /registry/pods';

function sceneOf(
  count: number,
  width: number,
  height: number,
  { bare = false, alone = 0, busy = true } = {},
): ClusterViewScene {
  const members = Array.from({ length: count }, (_, at) => sampleMember(at + 1));
  const names = members.map(({ name }) => name);
  const frame: Pick<Frame, 'members' | 'clients' | 'links' | 'partition'> = {
    members,
    clients: ['you', ...(busy ? ['load'] : [])].map((name) => ({
      name,
      frozen: false,
      activity: busy ? LONG : undefined,
      endpoint: 'etcd-1',
    })),
    links: [],
    partition: alone === 0 ? [] : [names.slice(0, alone), names.slice(alone)],
  };
  return clusterViewScene(frame, width, height, { bare });
}

/**
 * View sizes with and without panels on 1440, 1024 and 390 px screens and on a phone in landscape.
 * `ROOMS` has the sizes on 1440 and 1024 px projectors, before scaling.
 */
const PAGES = [
  [1392, 620],
  [1392, 396],
  [976, 450],
  [925, 406],
  [990, 340],
  [634, 300],
  [634, 254],
  [358, 458],
  [368, 396],
  [338, 396],
  [298, 396],
  [358, 384],
  [358, 358],
  [624, 254],
  [368, 358],
] as const;
const ROOMS = [
  [487, 190],
  [695, 270],
  [487, 225],
  [935, 380],
] as const;

describe.each([
  ['English', english],
  ['Chinese', chinese],
] as const)('labels in %s', (_, messages) => {
  const lines = [messages.roles.leader, messages.stage.noQuorum];

  it.each(
    [1, 2, 3, 4, 5, 6, 7, 9].flatMap((count) =>
      PAGES.map(([width, height]) => [count, width, height] as const),
    ),
  )('do not overlap with %i members at %i × %i', (count, width, height) => {
    expect(clashes(sceneOf(count, width, height), false, lines).join('\n')).toBe('');
  });

  it.each([1, 2, 3])('do not overlap with %i members in the shortest phone layouts', (count) => {
    expect(clashes(sceneOf(count, 624, 208), false, lines).join('\n')).toBe('');
    for (const width of [358, 298])
      expect(
        clashes(sceneOf(count, width, minClusterViewHeight(count, width)), false, lines).join('\n'),
      ).toBe('');
  });

  it.each(
    [1, 3, 5, 7].flatMap((count) =>
      ROOMS.map(([width, height]) => [count, width, height] as const),
    ),
  )('do not overlap with %i members in presentation mode at %i × %i', (count, width, height) => {
    expect(clashes(sceneOf(count, width, height, { bare: true }), true, lines).join('\n')).toBe('');
  });

  // Lessons, panels and the log each take part of the screen, so the view can have any shape.
  it.each([1, 2, 3, 4, 5, 7])(
    'do not overlap with %i members in presentation mode at any size',
    (count) => {
      const found = new Set<string>();
      for (let width = 500; width <= 1900; width += 70)
        for (let height = 240; height <= 1000; height += 40) {
          const scale = fittingScale(count, width, height, 2, { bare: true });
          const [w, h] = [Math.floor(width / scale), Math.floor(height / scale)];
          for (const clash of clashes(sceneOf(count, w, h, { bare: true }), true, lines))
            found.add(`${w} × ${h}: ${clash}`);
        }
      expect([...found].join('\n')).toBe('');
    },
  );
});

it('places names below members when presenting beside a lesson', () => {
  expect.hasAssertions();
  const { members } = sceneOf(5, 327, 317, { bare: true });
  for (const { label, place } of members.slice(1))
    expect([label.x, label.y > place.y]).toEqual([place.x, true]);
});

it('shows client activity when it fits and drops the idle user when space is short', () => {
  for (const [width, height] of [
    [1392, 620],
    [358, 458],
  ] as const)
    expect(sceneOf(3, width, height).clients.map(({ characters }) => characters >= 4)).toEqual([
      true,
      true,
    ]);
  // A lesson on a phone refers to its own clients.
  const clients = ['you', 'quick', 'certain'].map((name) => ({
    name,
    frozen: false,
    activity: undefined,
    endpoint: undefined,
  }));
  const low = clusterViewScene(
    { members: sampleMembers(5), clients, links: [], partition: [] },
    368,
    190,
    { bare: true },
  );
  expect(low.clients.map(({ client }) => client.name)).toEqual(['quick', 'certain']);
});

it("truncates a member's fault label at the edge of the view", () => {
  const faults = 'disk 300 ms · torn write';
  expect(truncateToView(faults, { x: 320, y: 0, anchor: 'start' }, 15, 420)).toBe('disk 300 …');
  expect(truncateToView(faults, { x: 60, y: 0, anchor: 'middle' }, 12, 420)).toBe(
    'disk 300 ms · t…',
  );
  expect(truncateToView(faults, { x: 320, y: 0, anchor: 'end' }, 15, 420)).toBe(faults);
});

it('picks the largest scale that fits the available space', () => {
  expect(fittingScale(3, 1230, 440, 2, { bare: true })).toBe(2);
  expect(fittingScale(3, 1230, 360, 2, { bare: true })).toBe(1.85);
  expect(fittingScale(5, 654, 640, 2, { bare: true })).toBe(2);
  expect(fittingScale(3, 780, 330, 1)).toBe(1);
  expect(fittingScale(5, 620, 200, 1)).toBe(0.75);
});

describe('partition label', () => {
  it.each(
    [3, 5, 7].flatMap((count) =>
      [1, 2].flatMap((alone) =>
        [...PAGES, ...ROOMS].map(([width, height]) => [count, alone, width, height] as const),
      ),
    ),
  )(
    'overlaps nothing with %i members and the first %i cut off at %i × %i',
    (count, alone, width, height) => {
      const bare = ROOMS.some(([w]) => w === width);
      const found = clashes(sceneOf(count, width, height, { bare, alone, busy: false }), bare, [
        english.roles.follower,
      ]);
      expect(found.filter((clash) => clash.includes('cut')).join('\n')).toBe('');
    },
  );
});

/**
 * Tries every partition that cuts off a run of neighbors, and reports the discs and names that its
 * line touches.
 */
function touchedByCuts(count: number, width: number, height: number): readonly string[] {
  const members = Array.from({ length: count }, (_, at) => sampleMember(at + 1));
  const names = members.map(({ name }) => name);
  const runs = names.flatMap((_, first) =>
    Array.from({ length: Math.floor(count / 2) }, (__, more) => [first, more + 1] as const),
  );
  return runs.flatMap(([first, length]) => {
    const side = Array.from({ length }, (_, at) => names[(first + at) % count] ?? '');
    const partition = [side, names.filter((name) => !side.includes(name))];
    const {
      cuts,
      members: shapes,
      ring,
    } = clusterViewScene({ members, clients: [], links: [], partition }, width, height);
    return cuts.flatMap(({ curve }) =>
      touchedBy(curve, shapes, ring.crowded).flatMap(({ name, part }) =>
        part === 'line' ? [] : [`the cut of ${side.join(' and ')} touches the ${part} of ${name}`],
      ),
    );
  });
}

describe('partition line', () => {
  it.each([
    // Nine members fit only on the full page. In less space, the line touches as little as
    // possible.
    ...[2, 3, 4, 5, 6, 7, 8, 9].map((count) => [count, 1392, 620] as const),
    ...[2, 3, 4, 5, 6, 7, 8].flatMap((count) => [
      [count, 1392, 396] as const,
      [count, 925, 406] as const,
      [count, 976, 450] as const,
    ]),
    ...[2, 3, 4, 5, 6, 7].map((count) => [count, 990, 340] as const),
    ...[2, 3, 4, 5].flatMap((count) => [
      [count, 634, 254] as const,
      [count, 358, 458] as const,
      [count, 338, 396] as const,
    ]),
  ])('avoids all discs and names with %i members at %i × %i', (count, width, height) => {
    expect(touchedByCuts(count, width, height).join('\n')).toBe('');
  });

  it('is a single line for any number of adjacent members', () => {
    for (const count of [3, 5, 7, 9]) {
      const { cuts } = sceneOf(count, 1392, 620, {
        alone: 1 + Math.floor((count - 1) / 2),
        busy: false,
      });
      expect(cuts).toHaveLength(1);
    }
  });
});

it('moves a crown outward if it would overlap a neighbor', () => {
  const { members } = sceneOf(7, 487, 225, { bare: true });
  expect(members.some(({ crown }) => crown.x !== 0)).toBe(true);
});

it.each([
  [366, 420],
  [1390, 610],
])('draws all busy clients with long names without overlap at %i × %i', (width, height) => {
  const idle = ['you', 'curl-1', 'curl-2', 'node-1'].map((name) => ({
    name,
    frozen: false,
    activity: undefined,
    endpoint: undefined,
  }));
  const busy = ['grpc-go-1', 'python-requests-1', 'grpc-go-2'].map((name, at) => ({
    name,
    frozen: false,
    activity: ':51234 grpc-go/1.33.3',
    endpoint: `etcd-${at + 1}`,
  }));
  const { clients } = clusterViewScene(
    { members: sampleMembers(3), clients: [...idle, ...busy], links: [], partition: [] },
    width,
    height,
  );
  expect(clients.map(({ client }) => client).slice(-3)).toEqual(busy);
  const boxes = clients.map(({ client, place, label, characters, nameCharacters }) => [
    discBox(place, 10),
    textBox(label, client.name.slice(0, nameCharacters), CLUSTER_VIEW_TYPE.page.line),
    textBox({ ...label, y: label.y + 17 }, client.activity?.slice(0, characters) ?? '', 13),
  ]);
  expect(boxes.flat().filter(({ left, right }) => left < 0 || right > width)).toEqual([]);
  for (const [at, own] of boxes.entries())
    for (const other of boxes.slice(at + 1).flat())
      expect(own.filter((box) => overlap(box, other))).toEqual([]);
});
