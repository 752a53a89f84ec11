import { cross, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { englishManual } from '#i18n/en/manual.ts';
import { english } from '#i18n/en/page.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { ManualView, WaitingMessage } from '#protocol/manual-run.ts';
import { emptyTally } from '#protocol/tally.ts';
import {
  boxAt,
  contains,
  discBox,
  isFree,
  occupy,
  overlap,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { deliveryWaves } from '#web/features/manual/drawing/delivery-waves.ts';
import { manualScene } from '#web/features/manual/drawing/manual-scene.ts';
import { placeMenu } from '#web/features/manual/drawing/menu-place.ts';
import { stepText } from '#web/features/manual/drawing/step-text.ts';

const words = { page: english, picture: englishPicture, manual: englishManual };

/** Returns a view in which the members campaign in turn, until `count` requests are waiting. */
function viewWith(size: number, count: number): ManualView {
  const members = range(size).map((at): MemberView => ({
    ...DEFAULT_MEMBER_VIEW,
    name: `S${at + 1}`,
    id: `${at + 1}`,
    number: at + 1,
    role: at * (size - 1) < count ? 'candidate' : 'follower',
    vote: count > 0 ? 'S1' : undefined,
  }));
  const pairs = cross(members, members, (a, b) => ({ from: a.name, to: b.name })).filter(
    ({ from, to }) => from !== to,
  );
  return {
    members,
    messages: range(count).map((id) => {
      const { from, to } = elementAt(pairs, id % pairs.length);
      const address = { from, to, family: 'vote', position: 1 } as const;
      return {
        id,
        from,
        to,
        address,
        kind: 'vote',
        term: 1,
        sentAt: 0,
        arrivesAt: 0,
        lost: undefined,
        entries: 0,
        fields: [],
      };
    }),
    tallies: members
      .filter(({ role }) => role === 'candidate')
      .map((each) => emptyTally(each, 'vote', size)),
    links: [],
    requests: [],
    ballots: [],
    victories: [],
    values: {},
    handled: [],
    rules: [],
  };
}

describe.each([
  { members: 3, width: 294, height: 270 },
  { members: 5, width: 294, height: 340 },
  { members: 5, width: 364, height: 340 },
  { members: 5, width: 700, height: 394 },
])('$members members in $width × $height px', ({ members, ...size }) => {
  const sceneWith = (count: number) => manualScene(viewWith(members, count), size, words);

  it.each([4, 8, 60])('gives each of %i messages a chip that covers nothing', (count) => {
    const { cluster, chips, meters } = sceneWith(count);
    expect(chips.flatMap(({ messages }) => messages)).toHaveLength(count);
    for (const chip of chips) {
      const others = [...chips, ...meters].filter((each) => each !== chip).map(({ box }) => box);
      expect(isFree(chip.box, occupy(cluster.space, others))).toBe(true);
    }
    expect(cluster.members.map(({ place }) => place)).toEqual(
      sceneWith(0).cluster.members.map(({ place }) => place),
    );
  });

  it.each([6, 12, 60])('names the kinds of %i mixed messages', (count) => {
    const view = viewWith(members, count);
    const messages = view.messages.map((each): WaitingMessage =>
      each.id % 3 === 0
        ? { ...each, kind: 'append', address: { ...each.address, family: 'append' } }
        : each,
    );
    for (const chip of manualScene({ ...view, messages }, size, words).chips)
      for (const { kind } of chip.messages)
        expect(chip.names.join()).toContain(kind === 'vote' ? 'Vote' : 'Append');
  });

  it.each([150, 900])('keeps a %i px menu off its chip, sender and receiver', (height) => {
    const { cluster, chips } = sceneWith(members - 1);
    const viewport = { width: size.width + 26, height: 640 };
    for (const { first, box: opener } of chips) {
      const concerned = cluster.members
        .filter(({ member }) => [first.from, first.to].includes(member.name))
        .map(({ place, radius }) => discBox(place, radius));
      const menu = placeMenu({ width: 304, height }, { viewport, opener, concerned, others: [] });
      expect([opener, ...concerned].filter((box) => overlap(box, menu))).toEqual([]);
      expect(contains(boxAt(0, 0, viewport.width, viewport.height), menu)).toBe(true);
    }
  });

  it('labels every request of one election', () => {
    const { chips } = sceneWith(members - 1);
    expect(chips).toHaveLength(members - 1);
    for (const { names, route, first } of chips) {
      expect(names.join()).toContain('Vote');
      expect(route).toContain(first.to);
    }
  });
});

it('numbers the messages that wait on one link, oldest first', () => {
  const view = viewWith(3, 7);
  const messages = view.messages.filter(({ from, to }) => from === 'S1' && to === 'S2');
  const { chips } = manualScene({ ...view, messages }, { width: 700, height: 400 }, words);
  expect(chips.map(({ first, names }) => [first.id, names[0]])).toEqual([
    [0, '1. RequestVote'],
    [6, '2. RequestVote'],
  ]);
});

it('animates replies after their requests, and only the start of a long delivery', () => {
  const { messages } = viewWith(3, 400);
  const waves = deliveryWaves(messages, messages.slice(0, 2));
  expect(waves.map((wave) => wave.map(({ from }) => from).join())).toEqual([
    'S1,S1',
    'S2,S2',
    'S3,S3',
    'S1,S1',
  ]);
  expect(deliveryWaves(messages, messages).flat()).toHaveLength(12);
});

it('does not say that a member that is down received a message', () => {
  const start = viewWith(3, 1);
  const message = elementAt(start.messages, 0);
  const after: ManualView = {
    ...start,
    messages: [],
    handled: [{ ...message, lost: { at: 1, reason: 'dead' } }],
  };
  const move = { type: 'deliver', message: message.address } as const;
  expect(stepText({ start, steps: [{ move, after }] }, 1, words)).toBe(
    '“RequestVote” from S1 to S2 is lost.',
  );
});
