/** Checks the sides, links and messages of a cluster drawing, and the count of its quorum. */

import type { MessageView } from '#protocol/frame.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type {
  ClusterViewScene,
  RegionShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { LinkShape } from '#web/features/cluster/drawing/link-shapes.ts';
import { fieldChecker, isTrueText, type Scope, type Wordings } from './checks.ts';
import { checkClient } from './client-claims.ts';
import { isAlive, type Evidence } from './evidence.ts';
import { checkMember, type ShapeScope } from './member-claims.ts';

/** A group of members, counted by the voters in one configuration. */
interface Count {
  readonly voters: number;
  readonly size: number;
  readonly running: number;
  /** The most running voters that one of the members is not partitioned from. */
  readonly reachable: number;
}

/** Counts a group once for each configuration that its members, or else any members, have. */
function countsOf(group: readonly SimMember[], run: Evidence): readonly Count[] {
  const hasVoters = ({ status }: SimMember): boolean => (status?.voters.length ?? 0) > 0;
  const own = group.filter((each) => isAlive(each) && hasVoters(each));
  return (own.length > 0 ? own : run.members.filter(hasVoters)).map((holder) => {
    const voters = run.votersOf(holder);
    const up = voters.filter(({ life }) => life === 'up');
    const reach = group.map((each) => up.filter((other) => !run.isAcross(each, other)).length);
    return {
      voters: holder.status?.voters.length ?? 0,
      size: voters.filter((each) => group.includes(each)).length,
      running: up.filter((each) => group.includes(each)).length,
      reachable: Math.max(0, ...reach),
    };
  });
}

const hasTwoConfigurations = ({ members }: Evidence): boolean =>
  new Set(members.map(({ status }) => status?.voters.join() ?? '').filter(Boolean)).size > 1 ||
  members.some(({ status }) => status?.learner === false && !status.voters.includes(status.id));

type CountScope = Count & Scope;

const TITLE_PARTS: Wordings<CountScope> = [
  [/^Majority$/, (_, { running, voters }) => running * 2 > voters],
  [/^Minority$/, (_, { size, voters }) => size * 2 < voters],
  [/^No majority$/, (_, { running, voters }) => running * 2 <= voters],
  [
    /^(\d+) of (\d+)( running)?$/,
    ([count, all, isRunning], { size, running, voters }) =>
      Number(all) === voters && Number(count) === (isRunning ? running : size),
  ],
  [
    /^cannot commit$/,
    (_, { reachable, voters, run }) =>
      reachable * 2 <= voters && !run.run.sim.options.broken.includes('commit-without-majority'),
  ],
  [/^Different configuration$/, (_, { run }) => hasTwoConfigurations(run)],
];

export function isTrueSideTitle(
  title: string,
  group: readonly SimMember[],
  scope: Scope,
): boolean | undefined {
  const parts = title.split(/ · | (?=\d+ of|cannot)/).filter((part) => /\w/.test(part));
  const counts = countsOf(group, scope.run);
  if (parts.length === 0 || counts.length === 0) return undefined;
  return counts.some((count) =>
    parts.every((part) => isTrueText(TITLE_PARTS, part, { ...scope, ...count })),
  );
}

const checkRegion = fieldChecker<RegionShape, Scope & { readonly group: readonly SimMember[] }>(
  'majority labels',
  {
    hidesTitle: 'layout',
    // The members that are drawn inside the box can reach each other.
    box: (_, { group, run }) => group.every((a) => group.every((b) => !run.isAcross(a, b))),
    lines: ({ lines }, scope) =>
      isTrueSideTitle(lines.map(({ text }) => text).join(' '), scope.group, scope),
  },
);

const checkLink = fieldChecker<LinkShape>('links and messages', {
  severed: ({ from, to, severed, isAcross }, { run }) =>
    (severed || isAcross) === (run.isCut(from, to) && run.isCut(to, from)),
  oneWay: ({ from, to, oneWay, isAcross }, { run }) =>
    isAcross || oneWay === undefined
      ? undefined
      : run.isCut(from, to) === (oneWay === 'there') && run.isCut(to, from) === (oneWay === 'back'),
  isAcross: 'subject',
  note: 'playback',
  from: 'subject',
  to: 'subject',
  a: 'layout',
  b: 'layout',
  idle: 'layout',
});

interface SceneScope extends ShapeScope {
  /** Whether the picture is limited to the knowledge of one member. */
  readonly hidesNetwork: boolean;
}

export const checkScene = fieldChecker<ClusterViewScene, SceneScope>('majority labels', {
  members: ({ members }, scope) => members.forEach((each) => checkMember(each, scope)),
  regions: ({ regions, members }, scope) => {
    for (const region of regions) {
      const { left, right, top, bottom } = region.box;
      const group = members
        .filter(({ place: { x, y } }) => left < x && x < right && top < y && y < bottom)
        .flatMap(({ member }) => scope.run.member(member.name) ?? []);
      checkRegion(region, { ...scope, group });
    }
  },
  links: ({ links }, scope) => {
    if (!scope.hidesNetwork) for (const link of links) checkLink(link, scope);
  },
  clients: ({ clients }, scope) => clients.forEach((each) => checkClient(each, scope)),
  notes: 'playback',
  width: 'layout',
  height: 'layout',
  scale: 'layout',
  isCompact: 'layout',
  viewport: 'layout',
  look: 'layout',
  divider: 'layout',
  space: 'layout',
  glide: 'layout',
});

const BANNERS: Wordings<CountScope> = [
  [
    /^(\d+) of (\d+) running, (but no side has the )?(\d+) needed$/,
    ([count, all, isSplit, needed], { running, voters, reachable }) =>
      [count, all, needed].join() === [running, voters, (voters >> 1) + 1].join() &&
      (!isSplit || reachable * 2 <= voters),
  ],
  [/^Members disagree/, (_, { run }) => hasTwoConfigurations(run)],
];

/** @param isEnough whether the banner has the color of a healthy cluster */
export function isTrueBanner(text: string, isEnough: boolean, scope: Scope): boolean {
  const counts = countsOf(scope.run.members, scope.run);
  return (
    counts.some((count) => isTrueText(BANNERS, text, { ...scope, ...count })) &&
    (!isEnough || counts.some(({ reachable, voters }) => reachable * 2 > voters))
  );
}

/** The peer messages of each kind, and whether they are rejections. Clients have the others. */
const MESSAGES: Readonly<Record<MessageView['kind'], readonly [RegExp, boolean?] | undefined>> = {
  append: [/^MsgApp$/],
  'append-ack': [/^MsgAppResp$/],
  'append-nack': [/^MsgAppResp$/, true],
  heartbeat: [/^MsgHeartbeat$/],
  'heartbeat-ack': [/^MsgHeartbeatResp$/],
  vote: [/^MsgVote$/],
  'vote-grant': [/^MsgVoteResp$/],
  'vote-refusal': [/^MsgVoteResp$/, true],
  'pre-vote': [/^MsgPreVote$/],
  'pre-vote-grant': [/^MsgPreVoteResp$/],
  'pre-vote-refusal': [/^MsgPreVoteResp$/, true],
  snapshot: [/^MsgSnap$/],
  'timeout-now': [/^Msg(?:TimeoutNow|TransferLeader)$/],
  forward: [/^MsgProp$/],
  'read-index': [/^MsgReadIndex$/],
  'read-index-answer': [/^MsgReadIndexResp$/],
  'non-raft': [/^(?!Msg)/],
  call: undefined,
  reply: undefined,
  'watch-event': undefined,
};

/** Returns whether the trace has a message, with its sender, time, kind and term. */
export function isTrueMessage(message: MessageView, run: Evidence): boolean {
  const { id, from, to, kind, sentAt, term } = message;
  const [type, isRejection = false] = MESSAGES[kind] ?? [];
  // A request comes from a client, and everything else on that path goes to one.
  if (type === undefined)
    return sentAt <= run.at && run.member(kind === 'call' ? from : to) === undefined;
  const sent = run.witness.get(id);
  return (
    sent?.event.type === 'message-sent' &&
    sent.at === sentAt &&
    run.name(sent.actor) === from &&
    type.test(sent.event.message) &&
    (kind === 'non-raft' || (sent.event.reject === isRejection && sent.event.term === term))
  );
}
