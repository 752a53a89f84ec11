import { cross, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { assertDefined, elementAt } from '#base/assert.ts';
import type { MessageView } from '#protocol/frame.ts';
import { between } from '#web/shared/drawing/point.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { english } from '#i18n/en/page.ts';
import { sampleMember, sampleMembers, sampleMessage } from '#web/shared/testing/samples.ts';
import {
  crownBox,
  discBox,
  overlap,
  touchesDisc,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { crownAbove, type Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type { LessonPicture } from '#protocol/lesson-picture.ts';
import { memberText } from '#web/features/course/picture/drawing/member-text.ts';
import { placeLabels } from '#web/features/course/picture/drawing/message-text.ts';
import {
  HALO,
  layOutPicture,
  type PictureLayout,
} from '#web/features/course/picture/drawing/picture-layout.ts';
import { pictureScene } from '#web/features/course/picture/drawing/picture-scene.ts';

const SIZES = [
  ['a laptop', 938, 560],
  ['a small laptop with a panel', 778, 290],
  ['a phone', 376, 270],
  ['a phone with a log', 376, 220],
  ['a small phone', 306, 180],
  ['a phone in landscape', 480, 190],
] as const;
const words = { page: english, picture: englishPicture };
const picture: LessonPicture = {
  hasCluster: true,
  details: ['roles', 'terms', 'messages', 'quorum'],
  valueKey: undefined,
  panel: 'log',
  prefix: '',
};

/** Lists the parts that leave the picture or cover each other. */
function defects(
  { width, height, slots, clients }: PictureLayout,
  extra: readonly Box[] = [],
): string[] {
  const boxes = [
    ...slots.flatMap(({ label, place, radius }) => [
      label,
      crownBox({ place, crown: crownAbove(radius) }),
    ]),
    ...clients.map(({ box }) => box),
    ...extra,
  ];
  const halos = slots.map(({ place, radius }) => discBox(place, radius + HALO - 0.1));
  const isOutside = (box: Box): boolean =>
    box.left < 0 || box.top < 0 || box.right > width || box.bottom > height;
  const isOnDisc = (box: Box): boolean =>
    slots.some(({ place, radius }) => touchesDisc(box, place, radius + 8));
  const discsTouch = cross(slots, slots).some(
    ([a, b]) =>
      a !== b && Math.hypot(a.place.x - b.place.x, a.place.y - b.place.y) < 2 * (a.radius + HALO),
  );
  return [
    ...([...boxes, ...halos].some(isOutside) ? ['outside'] : []),
    ...(cross(boxes, boxes).some(([a, b]) => a !== b && overlap(a, b)) ? ['overlap'] : []),
    ...(boxes.some(isOnDisc) ? ['covered disc'] : []),
    ...(discsTouch ? ['discs touch'] : []),
  ];
}

describe.each(SIZES)('on %s', (_, width, height) => {
  it.each(range(1, 8))('%i members and their clients fit without overlapping', (members) => {
    for (const [clients, lines] of cross(range(5), range(1, 5)))
      for (const hasValues of [false, true]) {
        const needs = { members, clients, lines, hasValues };
        const layout = layOutPicture(needs, width, height);
        expect({ needs, defects: defects(layout) }).toEqual({ needs, defects: [] });
        expect([layout.slots.length, layout.clients.length]).toEqual([members, clients]);
        expect(layout.width * layout.scale).toBeCloseTo(width);
      }
  });

  it.each([3, 5])(
    'labels of messages and of a partition among %i members cover nothing',
    (count) => {
      const members = sampleMembers(count);
      const names = members.map(({ name }) => name);
      const layout = layOutPicture(
        { members: count, clients: 1, lines: 2, hasValues: false },
        width,
        height,
      );
      const texts = members.map((each) =>
        memberText(each, {
          members,
          picture,
          states: undefined,
          words,
          isRoomy: false,
          highlights: [],
        }),
      );
      const partition = [names.slice(0, 2), names.slice(2)];
      const split = pictureScene(layout, { members, links: [], partition }, texts, names, words);
      expect(split.cuts).toHaveLength(1);
      expect(split.notes.map(({ text }) => text)).toEqual([
        `2 of ${count}`,
        `${count - 2} of ${count}`,
      ]);
      expect(
        defects(
          layout,
          split.notes.map(({ box }) => box),
        ),
      ).toEqual([]);

      const scene = pictureScene(
        layout,
        { members, links: [], partition: [] },
        texts,
        names,
        words,
      );
      const fields = [
        ['index', '8'],
        ['logTerm', '2'],
      ] as const;
      const messages = names.slice(1).map((to, id) => sampleMessage({ id, to, fields }));
      for (const playback of [
        { rate: 0.01 },
        { pausedAt: 1000 },
        { pausedAt: 3000 },
        { pausedAt: 4900 },
      ]) {
        const ends = { members: scene.members, clients: [] };
        const labels = placeLabels(messages, {
          ends,
          space: scene.space,
          playback,
          isHighlighted: false,
          repeats: false,
          picture,
          words,
        });
        expect(labels.map(({ text }) => text)).toEqual([expect.stringContaining('entry 9')]);
        expect(
          defects(
            layout,
            labels.map(({ box }) => box),
          ),
        ).toEqual([]);
      }
    },
  );
});

it.each([
  [3, 376, 220],
  [5, 778, 290],
  [7, 938, 560],
])(
  'draws %i members with values, votes and a client at full size in %i × %i',
  (members, width, height) => {
    expect(
      layOutPicture({ members, clients: 1, lines: 3, hasValues: true }, width, height).scale,
    ).toBe(1);
  },
);

it('keeps the text of five members readable above a log on a phone', () => {
  const needs = { members: 5, clients: 1, lines: 2, hasValues: true };
  const { scale, metrics } = layOutPicture(needs, 376, 230);
  expect(scale * metrics.text).toBeGreaterThan(10.5);
});

it.each([1, 3, 5])('keeps %i members in place when a client appears', (members) => {
  for (const [width, height] of [
    [938, 560],
    [376, 270],
  ] as const) {
    const slotsWith = (clients: number) =>
      layOutPicture({ members, clients, lines: 2, hasValues: true }, width, height).slots;
    expect(slotsWith(1)).toEqual(slotsWith(0));
  }
});

it.each([3, 4])('keeps labels of %i lines apart among five members on a phone', (lines) => {
  const { slots } = layOutPicture({ members: 5, clients: 0, lines, hasValues: false }, 376, 270);
  const [upper, lower] = [elementAt(slots, 4).label, elementAt(slots, 3).label];
  expect(lower.top - upper.bottom).toBeGreaterThanOrEqual(12);
});

describe('in a paused frame', () => {
  const members = [...sampleMembers(3), sampleMember(4, { life: 'dead' })];
  const layout = layOutPicture({ members: 4, clients: 0, lines: 2, hasValues: false }, 938, 560);
  const context = { members, picture, states: undefined, words, isRoomy: true, highlights: [] };
  const texts = members.map((each) => memberText(each, context));
  const links = [{ from: 'etcd-1', to: 'etcd-2', cut: false, note: '200ms' }];
  const fields = [
    ['index', '8'],
    ['logTerm', '2'],
    ['commit', '8'],
  ] as const;
  const entry = sampleMessage({ id: 1, fields });
  const commit = sampleMessage({ id: 2, fields, entries: 0 });
  const ack = sampleMessage({ id: 3, fields, kind: 'append-ack', from: 'etcd-2', to: 'etcd-1' });
  const otherCommit = { ...commit, id: 4, to: 'etcd-3' };
  const lost = { ...entry, id: 5, to: 'etcd-4', lost: { at: 0.5, reason: 'dead' } } as const;
  const draw = (messages: readonly MessageView[], now: number, isHighlighted = false) => {
    const frame = { members, links, partition: [], paused: { messages, now } };
    const scene = pictureScene(layout, frame, texts, undefined, words);
    const labels = placeLabels(messages, {
      ends: { members: scene.members, clients: [] },
      space: scene.space,
      playback: { pausedAt: now },
      isHighlighted,
      repeats: true,
      picture,
      words,
    });
    return { scene, labels, ids: labels.map(({ id }) => id) };
  };

  it('a link labels only its most significant message', () => {
    expect(draw([commit, ack, entry], 3000, true).ids).toEqual([entry.id]);
  });

  it('minor messages get labels only if they are alone or highlighted', () => {
    expect(draw([otherCommit, lost, entry], 3000).ids).toEqual([1]);
    expect(draw([otherCommit, lost, entry], 3000, true).ids).toEqual([1, 4, 5]);
    expect(draw([otherCommit], 3000).ids).toEqual([4]);
  });

  it.each([2000, 3000, 4000])('a message at %i µs is in place and clear of the latency', (now) => {
    const { scene, labels } = draw([entry], now);
    const dot = assertDefined(labels[0]?.dot, 'dot');
    const { a, b } = elementAt(scene.links, 0);
    const expected = between(a, b, (now - 1000) / 4000);
    expect(Math.hypot(dot.x - expected.x, dot.y - expected.y)).toBeLessThan(7);
    expect(scene.notes.map(({ box }) => touchesDisc(box, dot, 8))).toEqual([false]);
  });
});
