/** Tests the cluster view's geometry with rounded SVG snapshots and layout invariants. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { MemberView, MessageView } from '#protocol/frame.ts';
import {
  BundleDrawing,
  MessageDrawing,
} from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { BUNDLE_FROM, placeMessages } from '#web/features/cluster/drawing/flight/message-place.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  sampleMember as member,
  sampleMembers as members,
  sampleMessage as message,
} from '#web/shared/testing/samples.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { english } from '#i18n/en/page.ts';
import {
  drawnClients,
  type ClusterData,
  type SceneOptions,
} from '#web/features/cluster/drawing/cluster-data.ts';
import { timerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { MemberSample } from '#web/features/cluster/drawing/MemberSample.tsx';

const sceneOf = (
  count: number,
  data: Partial<ClusterData> = {},
  options: Partial<SceneOptions> = {},
) =>
  clusterViewScene(
    { members: members(count), clients: [], links: [], partition: [], ...data },
    { width: 1000, height: 600, messages: english, ...options },
  );
const draw = (changed: Partial<MemberView>, now?: number): string =>
  renderToStaticMarkup(
    <MemberSample member={member(1, changed)} radius={40} messages={english} now={now} />,
  );
const sides = (text: string): string[][] =>
  text.split('/').map((side) => [...side].map((number) => `etcd-${number}`));
const cut = (from: number, to: number) => ({
  from: `etcd-${from}`,
  to: `etcd-${to}`,
  cut: true,
  note: '',
});
const titles = (...given: Parameters<typeof sceneOf>): string =>
  sceneOf(...given)
    .regions.map(({ lines }) => lines.map(({ text }) => text).join(' · '))
    .join(' | ');
const FIVE = {
  voters: sides('12345').flat(),
  learners: [],
  quorum: 3,
  unstarted: [],
  removed: [],
  voterCounts: {},
};

describe('ring', () => {
  it('draws no link between members of separate clusters', () => {
    const clusterIds = { 'etcd-1': 'a', 'etcd-2': 'b', 'etcd-3': 'a' };
    expect(sceneOf(3, { membership: { ...FIVE, clusterIds } }).links).toMatchObject([
      { from: 'etcd-1', to: 'etcd-3' },
    ]);
  });

  it('does not shorten the name that sets the width of all names', () => {
    const ids = ['0123456789abcdef'];
    const scene = sceneOf(3, { membership: { ...FIVE, learners: ids, unstarted: ids } });
    expect(scene.members[3]?.lines[0]?.text).toBe('new learner');
  });

  it.each([320, 600, 1000])('never replaces a role with a badge at a width of %i', (width) => {
    const all = members(5).with(0, member(1, { role: 'leader', badge: 'restarted' }));
    const scene = sceneOf(5, { members: all }, { width, height: 0.6 * width + 100 });
    const texts = scene.members[0]?.lines.map(({ text }) => text);
    expect(texts).toContain('leader');
  });

  it('shows neither the term nor the indexes of a wiped member', () => {
    const scene = sceneOf(1, { members: [member(1, { life: 'dead', badge: 'wiped' })] });
    expect(scene.members[0]?.text).toMatchObject({
      badge: 'disk wiped',
      term: undefined,
      indexes: undefined,
    });
  });

  it('places the first member at the top and continues clockwise', () => {
    const places = sceneOf(3).members.map(({ place }) => [
      Math.sign(place.x - 500),
      Math.sign(place.y - 300),
    ]);
    expect(places).toEqual([
      [0, -1],
      [1, 1],
      [-1, 1],
    ]);
    expect(sceneOf(0).members).toEqual([]);
  });

  it('links every pair of members and marks the directions that are cut', () => {
    const { links } = sceneOf(3, { links: [cut(1, 3), cut(3, 1), cut(3, 2)] });
    expect(links.map(({ severed, oneWay }) => oneWay ?? severed)).toEqual([false, true, 'back']);
  });

  it.each([
    ['etcd-2', 2],
    ['127.0.0.1:2479', 2],
    ['http://localhost:2479', 2],
    [undefined, 0],
    ['127.0.0.1:9', 0],
  ])('gives a client of %s a link with %i points', (endpoint, points) => {
    const client = { name: 'you', frozen: false, activity: 'put a b', endpoint };
    const clients = drawnClients({ members: members(3), clients: [client] }, english);
    expect(sceneOf(3, { clients }).clients[0]?.link).toHaveLength(points);
  });

  it('dims the members that are not highlighted', () => {
    const svg = renderToStaticMarkup(
      <ClusterDrawing scene={sceneOf(3)} highlights={[{ kind: 'term', name: 'etcd-2' }]} />,
    );
    expect(svg.match(/(?<=dimmed" data-member=")[^"]+/g)).toEqual(['etcd-1', 'etcd-3']);
  });

  it("looks the same to a member whatever the others' states and the network are", () => {
    const others = [
      member(2, { role: 'leader', term: 9, saving: true }),
      member(3, { life: 'dead' }),
    ];
    const [calm, troubled] = [
      {},
      {
        members: [member(1), ...others],
        clients: [
          {
            name: 'a',
            title: 'a',
            request: 'get x',
            member: 'etcd-2',
            state: 'idle',
            result: 'fig',
          } as const,
        ],
        partition: sides('1/23'),
        links: [cut(2, 3)],
      },
    ].map((data) =>
      renderToStaticMarkup(<ClusterDrawing scene={sceneOf(3, { ...data, seenBy: 'etcd-1' })} />),
    );
    expect(troubled).toBe(calm);
  });
});

describe('partition', () => {
  it.each([
    [5, '235/14', 'Minority · 2 of 5 · cannot commit | Majority · 3 of 5', 6],
    [4, '13/24', 'No majority · 2 of 4 · cannot commit | No majority · 2 of 4 · cannot commit', 4],
    [5, '2/4/135', `${'Minority · 1 of 5 · cannot commit | '.repeat(2)}Majority · 3 of 5`, 7],
    // A member that is on neither side reaches both.
    [5, '12/34', '2 of 5 | 2 of 5', 4],
    [3, '123', '', 0],
  ])('of %i members into %s has the regions %j', (count, text, expected, across) => {
    const data = { partition: sides(text) };
    expect(titles(count, data)).toBe(expected);
    expect(sceneOf(count, data).links.filter(({ isAcross }) => isAcross)).toHaveLength(across);
  });

  it.each([
    [{ life: 'dead' }, 'No majority · 2 of 5 running · cannot commit'],
    [{ life: 'frozen' }, 'No majority · 2 of 5 running · cannot commit'],
    [{ learner: true }, 'No majority · 2 of 4 · cannot commit'],
  ] as const)('does not count a member with %j', (changed, title) => {
    const data = { members: [...members(4), member(5, changed)], partition: sides('12/345') };
    expect(titles(5, data).split(' | ')[1]).toBe(title);
  });

  it('makes no claim about a side that has another configuration', () => {
    const membership = { ...FIVE, voterCounts: { 'etcd-1': 3, 'etcd-3': 5 } };
    expect(titles(5, { membership, partition: sides('12/345') })).toBe(
      'Different configuration | Majority · 3 of 5',
    );
  });

  it('can withhold that a side cannot commit', () => {
    expect(titles(3, { partition: sides('1/23') }, { hidesVerdict: true })).toBe(
      'Minority · 1 of 3 | Majority · 2 of 3',
    );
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
          "x": 524,
          "y": 153.6,
        },
        {
          "x": 626,
          "y": 287,
        },
        {
          "x": 728.1,
          "y": 420.5,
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
    expect(draw({ role: 'leader' })).toMatch(/ring-leader" r="45">.*class="crown"/);
  });

  it('has a dashed ring and a hollow crown as a leader without a quorum', () => {
    const svg = draw({ role: 'leader', leadsWithoutQuorum: true });
    expect(svg).toContain('stroke-dasharray');
    expect(svg).toContain('crown-hollow');
  });

  it('shows its remaining election timer as a follower', () => {
    const timer = { startedAt: 0, firesAt: 1000, ticks: 10 };
    expect(draw({ timer }, 250)).toContain(timerArc(40, 0.75));
    expect(draw({ timer }, 2000)).toContain(timerArc(40, 0));
    expect(timerArc(40, 0.5)).toMatchInlineSnapshot(`"M0 -45A45 45 0 0 1 0 45"`);
  });

  it('has a dashed ring as a candidate', () => {
    expect(draw({ role: 'candidate' })).toContain('ring-candidate');
  });

  it('keeps its last term while it is down, and has none before it starts', () => {
    expect(draw({ life: 'dead', term: 7 })).toContain('>7</text>');
    expect(draw({ life: 'dead', term: 0 })).not.toContain('<text');
  });

  it('has distinct marks when frozen, dead or crashed', () => {
    expect(draw({ life: 'frozen' })).toContain('class="hatch"');
    expect(draw({ life: 'dead', role: 'leader' })).toContain('term-0 life-dead');
    expect(draw({ life: 'dead', role: 'leader' })).not.toContain('ring-leader');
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
