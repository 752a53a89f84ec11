/**
 * Checks that members, crowns, labels, buttons, clients and message labels never overlap, at
 * every view size that the page uses.
 */
import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { english, type LocaleMessages } from '#i18n/en/page.ts';
import { touchedBy } from '#web/features/cluster/drawing/cut-path.ts';
import {
  crownBox,
  discBox,
  fontSizes,
  overlap,
  textBox,
  touchesDisc,
  truncate,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { Box, LabelPlace } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { labelMessages, type Playback } from '#web/features/cluster/drawing/message-label.ts';
import { fittingScale, minClusterViewHeight } from '#web/features/cluster/drawing/ring-layout.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { sampleMember, sampleMembers, sampleMessage } from '#web/shared/testing/samples.ts';

interface Named {
  readonly name: string;
  readonly box: Box;
}

/** Distance from a disc to the outer edge of its ring, in pixels. */
const RING = 9;

/** Returns the widest of the boxes that a line has with different texts. */
function widest(at: LabelPlace, texts: readonly string[], size: number): Box {
  const boxes = texts.map((text) => textBox(at, text, size));
  return boxes.reduce((a, b) => (b.right - b.left > a.right - a.left ? b : a));
}

/** Returns worst-case boxes: every member gets a crown, the longest role and a warning. */
function boxesOf(scene: ClusterViewScene, messages: LocaleMessages): readonly Named[] {
  const fonts = fontSizes(scene.ring.largeText);
  const { stage } = messages;
  const roles = [...Object.values(messages.roles), stage.notStarted, stage.learner, stage.sideB];
  const indexSize = scene.ring.largeText || messages === chinese ? fonts.line : 12;
  return [
    ...scene.members.flatMap((shape) => {
      const { name, role, indexes, warnings, button } = shape.label;
      return Object.entries({
        name: textBox(name, shape.member.name, fonts.name),
        role: role && widest(role, roles, fonts.line),
        indexes: indexes && textBox(indexes, stage.indexes(999, 999), indexSize),
        warnings: warnings && textBox(warnings, stage.noQuorum, fonts.line),
        button,
        crown: crownBox(shape),
      }).flatMap(([part, box]) => (box ? [{ name: `${shape.member.name} ${part}`, box }] : []));
    }),
    ...scene.clients.flatMap(({ client, place, label, characters }) => [
      { name: `client ${client.name}`, box: discBox(place, 10) },
      { name: `client ${client.name} name`, box: textBox(label, client.name, fonts.client) },
      ...(client.activity === undefined || characters === 0
        ? []
        : [
            {
              name: `client ${client.name} does`,
              // The activity is monospaced, and `x` has about the same width in both fonts.
              box: textBox({ ...label, y: label.y + 17 }, 'x'.repeat(characters), fonts.line),
            },
          ]),
    ]),
    ...scene.cuts.flatMap(({ label }, at) =>
      label ? [{ name: `cut ${at}`, box: textBox(label, stage.cut, fonts.cut) }] : [],
    ),
  ];
}

function clashes(
  scene: ClusterViewScene,
  messages: LocaleMessages,
  more: readonly Named[] = [],
): readonly string[] {
  const boxes = [...boxesOf(scene, messages), ...more];
  const ofText = boxes.flatMap((a, at) =>
    boxes.slice(at + 1).flatMap((b) => (overlap(a.box, b.box) ? [`${a.name} / ${b.name}`] : [])),
  );
  const onDiscs = boxes.flatMap(({ name, box }) =>
    scene.members
      .filter(
        ({ member, place, radius }) =>
          name !== `${member.name} crown` && touchesDisc(box, place, radius + RING),
      )
      .map(({ member }) => `${name} / disc of ${member.name}`),
  );
  const outside = boxes
    .filter(
      ({ box }) =>
        box.left < 0 ||
        box.top < 0 ||
        box.right > scene.ring.width ||
        box.bottom > scene.ring.height,
    )
    .map(({ name }) => `${name} is outside the view`);
  return [...ofText, ...onDiscs, ...outside];
}

/** An activity label too long to fit. */
const LONG = 'watch --prefix --prev-kv /registry/pods';

function sceneOf(
  count: number,
  width: number,
  height: number,
  { largeText = false, touch = width < 620, alone = 0, busy = true } = {},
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
  return clusterViewScene(frame, width, height, { largeText, touch, cutLabel: english.stage.cut });
}

/**
 * View sizes with and without panels on 1440, 1024 and 390 px screens and on a phone in landscape.
 * `ROOMS` has the sizes on 1440 and 1024 px projectors, before scaling.
 */
const PAGES = sampleEvery(4, [
  [1000, 480],
  [840, 320],
  [840, 240],
  [600, 360],
  [368, 300],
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
] as const);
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
  it.each(
    [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((count) =>
      PAGES.map(([width, height]) => [count, width, height] as const),
    ),
  )('do not overlap with %i members at %i × %i', (count, width, height) => {
    expect(clashes(sceneOf(count, width, height), messages).join('\n')).toBe('');
  });

  it.each([1, 2, 3])('do not overlap with %i members in the shortest phone layouts', (count) => {
    expect(clashes(sceneOf(count, 624, 208), messages).join('\n')).toBe('');
    for (const width of [368, 358, 298])
      expect(
        clashes(sceneOf(count, width, minClusterViewHeight(count, width)), messages).join('\n'),
      ).toBe('');
  });

  it.each(
    [1, 3, 5, 7].flatMap((count) =>
      ROOMS.map(([width, height]) => [count, width, height] as const),
    ),
  )('do not overlap with %i members in presentation mode at %i × %i', (count, width, height) => {
    expect(clashes(sceneOf(count, width, height, { largeText: true }), messages).join('\n')).toBe(
      '',
    );
  });

  // Lessons, panels and the log each take part of the screen, so the view can have any shape.
  it.each(sampleEvery(6, [3, 1, 2, 4, 5, 7]))(
    'do not overlap with %i members in presentation mode at any size',
    (count) => {
      const found = new Set<string>();
      for (let width = 500; width <= 1900; width += 70)
        for (let height = 240; height <= 1000; height += 40) {
          const scale = fittingScale(count, width, height, 2, true);
          const [w, h] = [Math.floor(width / scale), Math.floor(height / scale)];
          for (const clash of clashes(sceneOf(count, w, h, { largeText: true }), messages))
            found.add(`${w} × ${h}: ${clash}`);
        }
      expect([...found].join('\n')).toBe('');
    },
  );
});

it('places names below members when presenting beside a lesson', () => {
  expect.hasAssertions();
  const { members } = sceneOf(5, 327, 317, { largeText: true });
  for (const { label, place } of members.slice(1))
    expect([label.name.anchor, label.box.top > place.y]).toEqual(['middle', true]);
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
  const shown = (count: number, width: number): readonly string[] =>
    clusterViewScene(
      { members: sampleMembers(count), clients, links: [], partition: [] },
      width,
      190,
      { largeText: true },
    ).clients.map(({ client }) => client.name);
  expect(shown(5, 368)).toEqual(['you', 'quick', 'certain']);
  expect(shown(7, 368)).toEqual(['quick']);
});

it("truncates a member's faults to the width of its label", () => {
  const faults = 'disk 300 ms · torn write';
  expect(truncate(faults, 13, 78)).toBe('disk 300 …');
  expect(truncate(faults, 13, 200)).toBe(faults);
});

const isComplete = ({ members }: ClusterViewScene): boolean =>
  members.every(({ label }) => label.role && label.indexes && label.warnings && label.button);

describe('member label', () => {
  it.each(sampleEvery(4, [1, 2, 3, 4, 5, 6, 7, 8, 9, 12]))(
    'is complete with %i members at 1280 × 720 and larger',
    (count) => {
      const found: string[] = [];
      for (const touch of [false, true])
        for (const width of [840, 1000, 1480])
          for (let height = minClusterViewHeight(count, width); height < 700; height += 13) {
            const scene = sceneOf(count, width, height, { touch });
            const problems = [...clashes(scene, english)];
            if (!isComplete(scene)) problems.push('incomplete');
            if (scene.clients.length < 2) problems.push('a client is missing');
            found.push(...problems.map((problem) => `${width} × ${height}: ${problem}`));
          }
      expect(found.join('\n')).toBe('');
    },
  );

  it('needs at most 240 px for nine members', () => {
    expect(minClusterViewHeight(9, 840)).toBeLessThanOrEqual(240);
  });

  it.each([358, 368, 392])('is complete with three members on a phone, %i px wide', (width) => {
    const height = minClusterViewHeight(3, width);
    const scene = sceneOf(3, width, height);
    expect(height).toBeLessThanOrEqual(240);
    expect(isComplete(scene)).toBe(true);
    const sizes = scene.members.map(
      ({ label: { button } }) =>
        button && Math.min(button.right - button.left, button.bottom - button.top),
    );
    expect(sizes).toEqual([44, 44, 44]);
  });

  it('fits the longer names of a second cluster', () => {
    const copies = [1, 2, 3].map((at) => sampleMember(3 + at, { name: `mirror-${at}` }));
    const members = [...sampleMembers(3), ...copies];
    const scene = clusterViewScene({ members, clients: [], links: [], partition: [] }, 840, 260);
    expect([isComplete(scene), clashes(scene, english)]).toEqual([true, []]);
  });

  it.each(ROOMS)('has a role but no button in presentation mode at %i × %i', (width, height) => {
    for (const { label } of sceneOf(3, width, height, { largeText: true }).members)
      expect([label.role !== undefined, label.button]).toEqual([true, undefined]);
  });

  it('stays in place when roles, indexes and partitions change', () => {
    const before = sceneOf(3, 840, 320);
    const changed = { role: 'pre-candidate', lastIndex: 12_345, commit: 12_340 } as const;
    const members = [1, 2, 3].map((at) => sampleMember(at, changed));
    const partition = [['etcd-3'], ['etcd-1', 'etcd-2']];
    const after = clusterViewScene({ members, clients: [], links: [], partition }, 840, 320);
    expect(after.members.map(({ label }) => label)).toEqual(
      before.members.map(({ label }) => label),
    );
  });
});

const labelTexts = (inFlight: readonly MessageView[], playback: Playback): readonly string[] =>
  labelMessages(sceneOf(3, 840, 320), inFlight, playback, english, { still: false }).map(
    ({ text }) => text,
  );

describe('message label', () => {
  const append = sampleMessage({ entries: 1, fields: [['index', '13']] });
  const heartbeat = sampleMessage({ id: 2, kind: 'heartbeat', to: 'etcd-3', entries: 0 });
  const slow = { rate: 0.001 };

  it('names the message and its entries', () => {
    expect(labelTexts([append], slow)).toEqual(['AppendEntries · entry 14']);
    expect(labelTexts([{ ...append, entries: 3 }], slow)).toEqual([
      'AppendEntries · entries 14–16',
    ]);
    expect(labelTexts([{ ...append, kind: 'vote' }], slow)).toEqual(['RequestVote']);
  });

  it('is shown for a heartbeat only while time is paused', () => {
    expect(labelTexts([heartbeat], slow)).toEqual([]);
    expect(labelTexts([heartbeat], { pausedAt: 3000 })).toEqual(['Heartbeat']);
  });

  it('is omitted if messages are too fast or too many to read', () => {
    expect(labelTexts([append], { rate: 1 })).toEqual([]);
    expect(
      labelTexts(
        Array.from({ length: 7 }, (_, id) => ({ ...append, id })),
        slow,
      ),
    ).toEqual([]);
  });

  it.each([3, 5, 9])('overlaps nothing with %i members', (count) => {
    const inFlight = sampleMembers(Math.min(count, 4))
      .slice(1)
      .flatMap(({ name }, at) => [
        { ...append, id: at, to: name },
        { ...append, id: 10 + at, kind: 'append-ack' as const, from: name, to: 'etcd-1' },
      ]);
    let shown = 0;
    for (const [width, height] of PAGES)
      for (const playback of [slow, { pausedAt: 1500 }, { pausedAt: 3000 }]) {
        const scene = sceneOf(count, width, height, { alone: 1 });
        const labels = labelMessages(scene, inFlight, playback, english, { still: false });
        const boxes = labels.map(({ id, box }) => ({ name: `message ${id}`, box }));
        expect(clashes(scene, english, boxes).join('\n')).toBe('');
        shown += labels.length;
      }
    expect(shown).toBeGreaterThan(3 * PAGES.length);
  });
});

it('picks the largest scale that fits the available space', () => {
  expect(fittingScale(3, 1230, 440, 2, true)).toBe(2);
  expect(fittingScale(3, 1230, 360, 2, true)).toBe(1.85);
  expect(fittingScale(5, 654, 640, 2, true)).toBe(2);
  expect(fittingScale(3, 780, 330, 1)).toBe(1);
  expect(fittingScale(9, 620, 200, 1)).toBe(0.8);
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
      const largeText = ROOMS.some(([w]) => w === width);
      const scene = sceneOf(count, width, height, { largeText, alone, busy: false });
      expect(scene.cuts.map(({ label }) => label !== undefined)).toEqual([true]);
      expect(clashes(scene, english).join('\n')).toBe('');
    },
  );

  it.each(PAGES)('does not overlap the label of another partition at %i × %i', (width, height) => {
    const members = sampleMembers(5);
    const partition = members.map(({ name }) => [name]);
    const frame = { members, clients: [], links: [], partition };
    const scene = clusterViewScene(frame, width, height, { cutLabel: english.stage.cut });
    expect(scene.cuts.filter(({ label }) => label !== undefined).length).toBeGreaterThan(1);
    expect(clashes(scene, english).join('\n')).toBe('');
  });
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
    const { cuts, ring } = clusterViewScene(
      { members, clients: [], links: [], partition },
      width,
      height,
    );
    return cuts.flatMap(({ curve }) =>
      touchedBy(curve, ring).flatMap((part, at) =>
        part === undefined || part === 'line'
          ? []
          : [`the cut of ${side.join(' and ')} touches the ${part} of ${names[at]}`],
      ),
    );
  });
}

describe('partition line', () => {
  it.each(
    sampleEvery(4, [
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
    ]),
  )('avoids all discs and names with %i members at %i × %i', (count, width, height) => {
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
  const { members } = sceneOf(7, 487, 225, { largeText: true });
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
    textBox(label, client.name.slice(0, nameCharacters), fontSizes(false).client),
    textBox({ ...label, y: label.y + 17 }, client.activity?.slice(0, characters) ?? '', 13),
  ]);
  expect(boxes.flat().filter(({ left, right }) => left < 0 || right > width)).toEqual([]);
  for (const [at, own] of boxes.entries())
    for (const other of boxes.slice(at + 1).flat())
      expect(own.filter((box) => overlap(box, other))).toEqual([]);
});
