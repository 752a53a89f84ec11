/** Tests the cluster view's geometry with rounded SVG snapshots and layout invariants. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { MemberView, MessageView } from '#protocol/frame.ts';
import type { Point } from '#web/shared/drawing/point.ts';
import { crosses } from '#web/features/cluster/drawing/cut-path.ts';
import { cutCurves } from '#web/features/cluster/drawing/cut-line.ts';
import {
  MemberDrawing,
  timerArc,
  timerLeft,
} from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { BundleDrawing, MessageDrawing } from '#web/features/cluster/drawing/MessageDrawing.tsx';
import { BUNDLE_FROM, placeMessages } from '#web/features/cluster/drawing/message-place.ts';
import { layOutRing } from '#web/features/cluster/drawing/ring-layout.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { crownAbove } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  sampleMember as member,
  sampleMembers as members,
  sampleMessage as message,
} from '#web/shared/testing/samples.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

const sceneOf = (count: number, width = 1000, height = 600) =>
  clusterViewScene(
    { members: members(count), clients: [], links: [], partition: [] },
    width,
    height,
  );
const ringOf = (count: number, width = 1000, height = 600) =>
  layOutRing(
    members(count).map(({ name }) => name),
    width,
    height,
  );
const bothWays = (
  from: string,
  to: string,
  setting: { readonly cut: boolean; readonly note: string },
) => [
  { from, to, ...setting },
  { from: to, to: from, ...setting },
];
const draw = (changed: Partial<MemberView>, now?: number): string =>
  renderToStaticMarkup(
    <MemberDrawing
      shape={{
        member: member(1, changed),
        radius: 40,
        crown: crownAbove(40),
      }}
      termWord="term"
      now={now}
    />,
  );

describe('ring', () => {
  it('places the first member at the top and continues clockwise', () => {
    expect(ringOf(3).slots.map(({ place }) => place)).toMatchInlineSnapshot(`
      [
        {
          "x": 500,
          "y": 105,
        },
        {
          "x": 793,
          "y": 513,
        },
        {
          "x": 207,
          "y": 513,
        },
      ]
    `);
    expect(ringOf(1).slots).toHaveLength(1);
    expect(ringOf(0).slots).toEqual([]);
  });

  it.each(
    [1, 3, 5, 7].flatMap((count) =>
      [
        [1392, 650],
        [925, 406],
        [990, 260],
        [358, 460],
        [700, 300],
      ].map(([width, height]) => [count, width ?? 0, height ?? 0] as const),
    ),
  )('keeps %i members in bounds and apart at %i × %i', (count, width, height) => {
    const { slots } = ringOf(count, width, height);
    slots.forEach(({ place: a, radius }, at) => {
      expect(a.x).toBeGreaterThanOrEqual(radius);
      expect(a.x).toBeLessThanOrEqual(width - radius);
      expect(a.y).toBeGreaterThanOrEqual(radius);
      expect(a.y).toBeLessThanOrEqual(height - radius);
      for (const { place: b } of slots.slice(at + 1))
        expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * radius);
    });
  });

  it('links every pair of members and marks severed links', () => {
    const scene = clusterViewScene(
      {
        members: members(5),
        clients: [],
        links: bothWays('etcd-1', 'etcd-3', { cut: true, note: '' }),
        partition: [],
      },
      1000,
      600,
    );
    expect(scene.links).toHaveLength(10);
    expect(scene.links.filter((link) => link.severed).map((link) => [link.from, link.to])).toEqual([
      ['etcd-1', 'etcd-3'],
    ]);
  });

  it('links a client to its endpoint by name or URL', () => {
    const client = (endpoint: string | undefined) => ({
      name: 'you',
      frozen: false,
      activity: 'put a b',
      endpoint,
    });
    const linked = (endpoint: string | undefined): boolean =>
      clusterViewScene(
        { members: members(3), clients: [client(endpoint)], links: [], partition: [] },
        1000,
        600,
      ).clients[0]?.link !== undefined;
    expect(
      ['etcd-2', '127.0.0.1:2479', 'http://localhost:2479', undefined, '127.0.0.1:9'].map(linked),
    ).toEqual([true, true, true, false, false]);
  });

  it('severs exactly the links that cross a partition', () => {
    const partition = [
      ['etcd-1', 'etcd-2'],
      ['etcd-3', 'etcd-4', 'etcd-5'],
    ];
    const scene = clusterViewScene(
      { members: members(5), clients: [], links: [], partition },
      1000,
      600,
    );
    expect(scene.links.filter((link) => link.severed)).toHaveLength(6);
  });
});

describe('partition', () => {
  const ring = ringOf(5);
  const names = members(5).map((each) => each.name);

  it('is one line when each side is contiguous', () => {
    expect(
      cutCurves(ring, names, [
        ['etcd-1', 'etcd-2'],
        ['etcd-3', 'etcd-4', 'etcd-5'],
      ]),
    ).toMatchInlineSnapshot(`
      [
        {
          "control": {
            "x": 514.3,
            "y": 316,
          },
          "from": {
            "x": 256.6,
            "y": 82.4,
          },
          "to": {
            "x": 893.8,
            "y": 425.3,
          },
        },
      ]
    `);
  });

  it.each(['1,4/2,3,5', '1,3/2/4,5', '2/4/1,3,5', '1,3/2,4', '1,2,5/3,4,6,7'])(
    'is one shade per side, and no line, for %s',
    (text) => {
      const partition = text.split('/').map((side) => side.split(',').map((n) => `etcd-${n}`));
      const frame = {
        members: members(partition.flat().length),
        clients: [],
        links: [],
        partition,
      };
      const scene = clusterViewScene(frame, 1000, 600);
      const nameAt = ({ x, y }: Point) =>
        scene.members.find(({ place }) => place.x === x && place.y === y)?.member.name;
      expect(scene.cuts).toEqual([]);
      expect(scene.shades.map(({ discs }) => discs.map(nameAt))).toEqual(partition);
    },
  );

  it.each([3, 4, 5, 6, 7])('crosses no working link if the sides of %i are neighbors', (count) => {
    const all = members(count).map(({ name }) => name);
    for (const [width, height] of [
      [900, 420],
      [358, 380],
    ] as const)
      for (const first of all.keys())
        for (let size = 1; size <= count / 2; size++) {
          const turned = [...all.slice(first), ...all.slice(0, first)];
          const partition = [turned.slice(0, size), turned.slice(size)];
          const frame = { members: members(count), clients: [], links: [], partition };
          const { cuts, shades, links } = clusterViewScene(frame, width, height);
          const crossed = links.filter(
            ({ a, b, severed }) => !severed && cuts.some(({ curve }) => crosses(curve, a, b)),
          );
          expect([cuts.length, shades, crossed], `${partition.join(' / ')} at ${width}`).toEqual([
            1,
            [],
            [],
          ]);
        }
  });

  it('has no line with fewer than two sides', () => {
    expect(cutCurves(ring, names, [])).toEqual([]);
    expect(cutCurves(ring, names, [names])).toEqual([]);
  });
});

describe('message', () => {
  const scene = sceneOf(3);
  const at = (now: number, changed: Partial<MessageView> = {}, still = false) =>
    placeMessages(scene, { messages: [message(changed)], crowd: [] }, now, { still }).shapes;

  it('moves with virtual time, keeping to the right of its path', () => {
    const [start] = at(1000);
    const [middle] = at(3000);
    const [end] = at(5000);
    expect(at(999)).toEqual([]);
    expect(at(5001)).toEqual([]);
    expect([start?.place, middle?.place, end?.place]).toMatchInlineSnapshot(`
      [
        {
          "x": 526.9,
          "y": 151,
        },
        {
          "x": 642.4,
          "y": 311.9,
        },
        {
          "x": 758,
          "y": 472.9,
        },
      ]
    `);
  });

  it('is crossed out at the point where it was lost', () => {
    const lost = { at: 0.5, reason: 'cut' } as const;
    expect(at(2000, { lost })[0]?.lost).toBe(false);
    const later = at(3500, { lost })[0];
    expect(later?.lost).toBe(true);
    expect(later?.place).toEqual(at(4900, { lost })[0]?.place);
    expect(
      renderToStaticMarkup(
        <svg>{later !== undefined && <MessageDrawing shape={later} label="x" />}</svg>,
      ),
    ).toContain('msg-cross');
  });

  it('stays at the midpoint with reduced motion', () => {
    expect(at(1200, {}, true)[0]?.place).toEqual(at(4800, {}, true)[0]?.place);
  });

  it('is not drawn if an endpoint is missing', () => {
    expect(at(2000, { to: 'nobody' })).toEqual([]);
  });

  it('shows up to three entry boxes and a count of the rest', () => {
    const [shape] = at(2000, { entries: 5 });
    const svg = renderToStaticMarkup(
      <svg>{shape !== undefined && <MessageDrawing shape={shape} label="append" />}</svg>,
    );
    expect(svg.match(/<rect/g)).toHaveLength(3);
    expect(svg).toContain('+2');
  });

  it('is bundled by direction and kind under heavy traffic, unless it was lost', () => {
    const puts = Array.from({ length: BUNDLE_FROM + 10 }, (_, id) => message({ id }));
    const lost = message({ id: 9998, lost: { at: 0, reason: 'loss' } });
    const other = message({ id: 9999, from: 'etcd-2', to: 'etcd-3', kind: 'vote' });
    const crowd = [{ from: 'etcd-1', to: 'etcd-2', kind: 'append' as const, count: 100 }];
    const { shapes, bundles } = placeMessages(
      scene,
      { messages: [...puts, lost, other], crowd },
      2000,
      { still: false },
    );
    expect(bundles.map(({ from, to, form, count }) => [from, to, form, count])).toEqual([
      ['etcd-1', 'etcd-2', 'append', BUNDLE_FROM + 110],
    ]);
    expect(shapes.map((shape) => shape.message.id)).toEqual([9998, 9999]);
    expect(
      renderToStaticMarkup(
        <svg>
          {bundles.map((bundle) => (
            <BundleDrawing key={bundle.key} bundle={bundle} label="x" />
          ))}
        </svg>,
      ),
    ).toContain('×');
  });
});

describe('member', () => {
  it('has a solid ring and a crown as leader', () => {
    expect(draw({ role: 'leader' })).toMatchInlineSnapshot(
      `"<g class="member term-2 life-up role-leader"><circle class="ring ring-leader" r="47"></circle><circle class="disc" r="40"></circle><text class="term-word" y="-8">term</text><text class="term-number" y="15">2</text><g transform="translate(0 -51)"><path class="crown" d="M-10 0V-13L-5 -6.5L0 -15L5 -6.5L10 -13V0Z"></path></g></g>"`,
    );
  });

  it('has a dashed ring and a hollow crown as a leader without a quorum', () => {
    const svg = draw({ role: 'leader', leadsWithoutQuorum: true });
    expect(svg).toContain('stroke-dasharray');
    expect(svg).toContain('crown-hollow');
  });

  it('shows its remaining election timer as a follower', () => {
    expect(timerLeft({ timer: { startedAt: 0, firesAt: 1000, ticks: 10 } }, 250)).toBe(0.75);
    expect(timerLeft({ timer: { startedAt: 0, firesAt: 1000, ticks: 10 } }, 2000)).toBe(0);
    expect(timerLeft({ timer: undefined }, 0)).toBeUndefined();
    expect(timerArc(40, 0.5)).toMatchInlineSnapshot(
      `"M0,-48.5A48.5,48.5,0,1,1,0,48.5L0,45.5A45.5,45.5,0,1,0,0,-45.5Z"`,
    );
    expect(draw({ timer: { startedAt: 0, firesAt: 1000, ticks: 10 } }, 250)).toContain(
      'class="timer"',
    );
  });

  it('shows votes by shape as a candidate', () => {
    const svg = draw({
      role: 'candidate',
      votes: [
        { name: 'a', vote: 'granted' },
        { name: 'b', vote: 'refused' },
        { name: 'c', vote: 'pending' },
      ],
    });
    expect(svg).toContain('vote-granted');
    expect(svg).toContain('vote-refused');
    expect(svg).toContain('vote-pending');
    expect(svg).toContain('ring-candidate');
  });

  it('keeps its last term while it is down, and has none before it starts', () => {
    expect(draw({ life: 'dead', term: 7 })).toContain('>7</text>');
    expect(draw({ life: 'dead', term: 0 })).not.toContain('<text');
  });

  it('has distinct marks when frozen, dead or crashed', () => {
    expect(draw({ life: 'frozen' })).toContain('class="hatch"');
    expect(draw({ life: 'dead', role: 'leader' })).toContain('term-0 life-dead');
    expect(draw({ life: 'dead', role: 'leader' })).not.toContain('class="ring');
    expect(draw({ life: 'dead', role: 'leader' })).not.toContain('crown');
    expect(draw({ life: 'crashed' })).toContain('crashed-mark');
  });
});

describe('terms', () => {
  it('cycle through colors, except for term 0', () => {
    expect([0, 1, 2, 6, 9, 10].map(termClass)).toEqual([
      'term-0',
      'term-1',
      'term-2',
      'term-6',
      'term-1',
      'term-2',
    ]);
  });
});
