import { cross, least, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { english } from '#i18n/en/page.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import type { MessageView, TallyView } from '#protocol/frame.ts';
import { emptyTally } from '#protocol/tally.ts';
import { sampleMember, sampleMembers, sampleMessage } from '#web/shared/testing/samples.ts';
import {
  boxAt,
  contains,
  grow,
  nearestIn,
  overlap,
  touchesDisc,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { clusterViewScene, lineBox } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  angleOf,
  arrowReach,
  bodyBox,
  labelMessages,
} from '#web/features/cluster/drawing/flight/message-label.ts';
import { recentLosses, withFailure } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import { placeMessages } from '#web/features/cluster/drawing/flight/message-place.ts';
import { isOnlyMoved } from '#web/features/cluster/drawing/flight/move-messages.ts';
import { placeMeters } from '#web/features/cluster/drawing/flight/tally-layout.ts';
import { meterLines, tallyText } from '#web/features/cluster/drawing/flight/tally-text.ts';

const entry = { index: 2, term: 1, kind: 'normal', label: 'x=pear' } as const;
const append = sampleMessage({ entries: 1, carried: [entry] });
const votes = { ...emptyTally(sampleMember(1), 'vote', 5), counted: 2 };
const copies: TallyView = { ...votes, subject: 'entry', entry };
const SLOW = 0.001;

function layOut(
  messages: readonly MessageView[],
  rate?: number,
  { count = 3, width = 860, now = 3000 } = {},
) {
  const data = { members: sampleMembers(count), clients: [], links: [], partition: [] };
  const scene = clusterViewScene(data, { width, height: 400, messages: english });
  const { meters, space } = placeMeters(scene, [copies]);
  const { shapes } = placeMessages(scene, { messages, crowd: [] }, now, { still: false });
  const options = { words: english, rate, hasTerms: true, isCompact: scene.isCompact };
  return { scene, meters, labeled: labelMessages(shapes, space, options) };
}
const texts = (...given: Parameters<typeof layOut>): readonly string[] =>
  layOut(...given).labeled.flatMap(({ label }) => label?.text ?? []);

describe('a message', () => {
  it('shows its name, its first entry and the number of further ones', () => {
    expect(layOut([{ ...append, entries: 3 }], SLOW).labeled).toMatchObject([
      { chip: { term: 1, label: 'x=pear +2' }, label: { text: 'AppendEntries' } },
    ]);
  });

  it('moves without a render only while it looks the same', () => {
    const lost = sampleMessage({ kind: 'vote', lost: { reason: 'cut', at: 0.5 } });
    const at = (message: MessageView, share: number, rate = SLOW) =>
      layOut([message], rate, { now: append.sentAt + share * (append.arrivesAt - append.sentAt) })
        .labeled;
    expect(at(append, 0.5)).not.toEqual(at(append, 0.55));
    expect(isOnlyMoved(at(append, 0.5), at(append, 0.55))).toBe(true);
    expect(isOnlyMoved(at(append, 0.5), at(append, 0.55, 1))).toBe(false);
    expect(isOnlyMoved(at(append, 0.5), at(append, 1.1))).toBe(false);
    expect(isOnlyMoved(at(append, -0.1), at(append, 0.5))).toBe(false);
    expect(isOnlyMoved(at(lost, 0.45, 1), at(lost, 0.55, 1))).toBe(false);
  });

  it('has a neutral chip until a leader appends its entry', () => {
    const forward = sampleMessage({ kind: 'forward', carried: [{ ...entry, term: 0 }] });
    expect(layOut([forward]).labeled[0]?.chip).toMatchObject({ term: undefined, label: 'x=pear' });
  });

  it('is named as a heartbeat only while time is paused', () => {
    const heartbeat = sampleMessage({ kind: 'heartbeat', entries: 0 });
    expect(texts([heartbeat], SLOW)).toEqual([]);
    expect(texts([heartbeat])).toEqual(['Heartbeat']);
  });

  it('has no name if messages are too fast or too many to read', () => {
    expect(texts([append], 1)).toEqual([]);
    expect(
      texts(
        Array.from({ length: 25 }, () => append),
        SLOW,
      ),
    ).toEqual([]);
  });

  it('is lost at the edge of its own side of a partition', () => {
    const members = sampleMembers(5);
    const others = members.slice(1).map(({ name }) => name);
    const data = { members, clients: [], links: [], partition: [['etcd-1'], others] };
    const scene = clusterViewScene(data, { width: 860, height: 400, messages: english });
    const messages = others.map((to) => sampleMessage({ to, lost: { at: 0.5, reason: 'cut' } }));
    const { shapes } = placeMessages(scene, { messages, crowd: [] }, 3000, { still: false });
    const edge = scene.regions[0]?.box.right ?? 0;
    expect(shapes.filter(({ place }) => Math.abs(place.x - edge) <= 5)).toHaveLength(4);
  });

  it('stays on its side of a partition when it makes room for a text', () => {
    const data = {
      members: sampleMembers(3),
      clients: [],
      links: [],
      partition: [['etcd-1'], ['etcd-2', 'etcd-3']],
    };
    const scene = clusterViewScene(data, { width: 372, height: 290, messages: english });
    const messages = ['etcd-2', 'etcd-3'].map((to) =>
      sampleMessage({ ...append, to, lost: { at: 0.5, reason: 'cut' } }),
    );
    const { shapes } = placeMessages(scene, { messages, crowd: [] }, 2900, { still: false });
    const options = { words: english, rate: undefined, hasTerms: true, isCompact: true };
    const sides = labelMessages(shapes, scene.space, options).map((shape) =>
      scene.regions.findIndex(({ box }) => contains(grow(box, 5), bodyBox(shape))),
    );
    expect(sides).toEqual([0, 0]);
  });

  it('leaves one mark per link when lost, until the network heals', () => {
    const lost: FeedEvent = {
      type: 'message-lost',
      from: 'a',
      to: 'b',
      kind: 'MsgApp',
      reason: 'cut',
    };
    const item = { seq: 1, id: 1, cause: 0, at: 0, member: 'a', term: 1, fact: lost };
    expect(recentLosses([item, item])).toEqual([lost]);
    const request: FeedEvent = { type: 'request', client: 'you', label: '' };
    const later = { ...item, at: 9_000_000, fact: request };
    expect(recentLosses([item, later])).toEqual([lost]);
    expect(recentLosses([{ ...item, fact: { ...lost, reason: 'dropped' } }, later])).toEqual([]);
    const healed = { ...item, fact: { type: 'healed' } } as const;
    const split = { ...item, fact: { type: 'partitioned', sides: [['a'], ['b']] } } as const;
    expect(recentLosses([item, healed])).toEqual([]);
    expect(recentLosses([split, healed, item])).toEqual([]);
    expect(recentLosses([healed, split, item])).toEqual([lost]);
    const missed = { ...item, fact: { ...lost, reason: 'dead' } } as const;
    const ack = { ...item, fact: { type: 'acknowledged', index: 9, from: 'b' } } as const;
    expect(recentLosses([missed, ack])).toEqual([]);
    expect(recentLosses([ack, missed])).toEqual([missed.fact]);
  });
});

it.each([3, 5, 9])('shows a write and its meter without overlaps among %i members', (count) => {
  const messages = sampleMembers(count)
    .slice(1)
    .map(({ name }, id) => sampleMessage({ ...append, id, to: name }));
  for (const width of [358, 860])
    for (const now of [1000, 1500, 3000, 4500]) {
      const { scene, meters, labeled } = layOut(messages, undefined, { count, width, now });
      const chips = labeled.filter(({ chip }) => chip !== undefined).map(bodyBox);
      expect(
        scene.members.filter(({ place, radius }) =>
          chips.some((box) => touchesDisc(box, place, radius)),
        ),
      ).toEqual([]);
      const own = [
        ...chips,
        ...meters.map(({ box }) => box),
        ...labeled.flatMap(({ label }) => label?.box ?? []),
      ];
      const all = [...own, ...scene.space.boxes];
      expect(
        own.filter((box) => all.some((other) => other !== box && overlap(box, other))),
      ).toEqual([]);
      expect([meters.length, labeled.some(({ chip }) => chip?.label !== undefined)]).toEqual([
        1,
        true,
      ]);
    }
});

it.each([
  [true, 'pear: committed'],
  [false, 'pear: committed, but failed'],
])('words a committed entry whose response has ok=%s as "%s"', (ok, text) => {
  const facts: readonly FeedEvent[] = [
    { type: 'applied', index: 2, label: 'put', revision: 1 },
    { type: 'answered', client: 'you', label: 'put', ok, error: '', revision: 1 },
  ];
  const feed = facts.map((fact, seq) => ({
    seq,
    id: seq,
    cause: 0,
    at: 0,
    member: 'a',
    term: entry.term,
    fact,
  }));
  expect(tallyText(withFailure({ ...copies, outcome: 'reached' }, feed), english)).toBe(text);
});

it('does not call a member elected if the user made it the leader', () => {
  const { entry: _, ...counts } = copies;
  const tally: TallyView = { ...counts, subject: 'vote', outcome: 'reached' };
  const { member, term } = tally;
  const fact: FeedEvent = { type: 'became-leader', votes: 1, voters: 3 };
  const item = { seq: 1, id: 1, cause: 0, at: 0, member, term, fact };
  expect(withFailure(tally, [item])).toBe(tally);
  expect(withFailure(tally, [{ ...item, isChosen: true }]).outcome).toBe('unelected');
});

it.each<[string, TallyView]>([
  ['2 votes, 3 needed', votes],
  ['elected with 3 of 5', { ...votes, counted: 3, outcome: 'reached' }],
  ['pear: 2 copies, 3 needed', copies],
  ['a=1: 2 copies, 3 needed', { ...copies, entry: { ...entry, label: 'a=1' } }],
  ['pear: 2 confirmed, 3 needed', { ...copies, uncounted: 3 }],
  ['pear: 3 copies, old term', { ...copies, counted: 3, outcome: 'earlier-term' }],
])('words a tally as "%s"', (text, tally) => {
  expect(tallyText(tally, english)).toBe(text);
});

it.each([5, 7, 9])('names the owner of a meter that is nearer another of %i members', (count) => {
  for (const width of [358, 600, 860]) {
    const { scene } = layOut([], undefined, { count, width });
    for (const { member } of scene.members) {
      const { meters } = placeMeters(scene, [{ ...votes, member: member.name }]);
      const apparentOwners = meters.map(({ box, isNamed }) => {
        const nearest = least(scene.members, ({ place }) => {
          const { x, y } = nearestIn(box, place);
          return Math.hypot(x - place.x, y - place.y);
        });
        return isNamed ? member.name : nearest?.member.name;
      });
      expect(apparentOwners.filter((name) => name !== member.name)).toEqual([]);
    }
  }
});

it('keeps an unnamed meter from reading as part of another member’s label', () => {
  const misread = [3, 5, 7, 9].flatMap((count) =>
    [360, 500, 640, 800, 860].flatMap((width) => {
      const { scene } = layOut([], undefined, { count, width });
      return scene.members.flatMap((own) => {
        const labels = scene.members.flatMap((each) => (each === own ? [] : each.lines));
        return placeMeters(scene, [{ ...votes, member: own.member.name }]).meters.filter(
          ({ box, isNamed }) =>
            !isNamed && labels.some((line) => overlap(box, grow(lineBox(line), 10, 0))),
        );
      });
    }),
  );
  expect(misread).toEqual([]);
});

describe('beside a client whose put is waiting', () => {
  const you = {
    name: 'you',
    title: 'you',
    state: 'pending',
    request: 'put config v2',
    result: 'waiting…',
    member: 'etcd-1',
  } as const;
  const scenes = cross([3, 5], range(320, 961, 40), [220, 300, 400]).flatMap(
    ([count, width, height]) =>
      [{}, { size: 'large' } as const].map((size) =>
        clusterViewScene(
          { members: sampleMembers(count), clients: [you], links: [], partition: [] },
          { width, height, messages: english, ...size },
        ),
      ),
  );

  it.each([
    ['call', 'you', 'etcd-1'],
    ['reply', 'etcd-1', 'you'],
    ['watch-event', 'etcd-1', 'you'],
    ['append', 'etcd-1', 'etcd-2'],
  ] as const)('the arrow of a %s points from %s to %s at every size', (kind, from, to) => {
    const carried = kind === 'reply' ? [] : [{ ...entry, label: 'config=v2' }];
    const messages = [sampleMessage({ kind, from, to, carried })];
    const wrong = cross(scenes, [append.sentAt, append.arrivesAt]).filter(([scene, now]) => {
      const placeOf = (name: string) =>
        (scene.members.find(({ member }) => member.name === name) ?? scene.clients[0])?.place;
      const [start, end] = [placeOf(from), placeOf(to)];
      if (start === undefined || end === undefined) return false;
      const { shapes } = placeMessages(scene, { messages, crowd: [] }, now, { still: false });
      const options = {
        words: english,
        rate: undefined,
        hasTerms: true,
        isCompact: scene.isCompact,
      };
      return labelMessages(shapes, scene.space, options).some((shape) => {
        const angle = angleOf(shape.path);
        const ahead = (x: number, y: number): number => x * Math.cos(angle) + y * Math.sin(angle);
        const isPast =
          kind === 'call' &&
          now === append.sentAt &&
          ahead(end.x - shape.place.x, end.y - shape.place.y) < arrowReach(shape);
        return isPast || ahead(end.x - start.x, end.y - start.y) <= 0;
      });
    });
    expect(wrong.map(([{ viewport }]) => viewport)).toEqual([]);
  });

  it('a tally names its entry at every size, in each state and language', () => {
    const meters = scenes.flatMap((scene) => placeMeters(scene, [copies]).meters);
    const outcomes = [
      {},
      ...(['reached', 'failed', 'earlier-term'] as const).map((outcome) => ({ outcome })),
    ];
    const unnamed = cross(meters, outcomes, [english, chinese])
      .map(([meter, outcome, words]) =>
        meterLines({ ...meter, tally: { ...copies, ...outcome } }, words),
      )
      .filter(([first]) => !/^p.*r\b/.test(first ?? ''));
    expect(unnamed).toEqual([]);
  });

  it.each([
    ['x=v2', /^x=v2\b/],
    ['config=v2', /^v2\b/],
    ['x=v1', /^v1\b/],
  ])('a tally of %s has its key only if the put gives another key that value', (label, name) => {
    const tally: TallyView = { ...copies, entry: { ...entry, label }, outcome: 'reached' };
    const texts = scenes
      .flatMap((scene) => placeMeters(scene, [tally]).meters)
      .map((meter) => meterLines(meter, english).join(' '));
    expect(texts.filter((text) => !name.test(text))).toEqual([]);
  });
});

it.each([
  ['full', 184, 'x=pear', ['pear: committed']],
  ['wrapped', 120, 'x=configuration-1', ['configuration-1:', 'committed']],
  ['compact', 88, 'x=pear', ['pear ✓']],
  ['compact', 88, 'x=configuration-1', ['conf…ion-1 ✓']],
  ['full', 184, 'load/39=1.3 . . . . . . . . . . . …', ['load/39=1.3 . …: committed']],
  ['narrow', 60, 'x=pear', ['pear ✓']],
] as const)('a %s meter of %i px words the commit of %s as %j', (form, width, label, lines) => {
  const tally: TallyView = { ...copies, entry: { ...entry, label }, outcome: 'reached' };
  const meter = { tally, form, box: boxAt(0, 0, width, 0), isNamed: false, pointer: '' };
  expect(meterLines(meter, english)).toEqual(lines);
});
