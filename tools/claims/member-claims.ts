/** Checks the disc and the label of a member. */

import { english } from '#i18n/en/page.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { MemberText } from '#web/features/cluster/drawing/member-label.ts';
import { fieldChecker, isTrueText, type Scope, type Wordings } from './checks.ts';
import { hasQuorum, isAlive, type Evidence } from './evidence.ts';
import { statusOf } from './member-status.ts';

interface MemberScope extends Scope {
  readonly member: SimMember;
}

export const roleOf = (member: SimMember): string => statusOf(member)?.role ?? 'follower';

export const isRemoved = ({ ended, status }: SimMember, run: Evidence): boolean =>
  ended === 'removed' ||
  run.members.some(({ cluster }) =>
    cluster?.members.every(({ id }) => BigInt(`0x${id}`) !== status?.id),
  );

export const leadsAlone = ({ member, run }: MemberScope): boolean =>
  member.life === 'up' && roleOf(member) === 'leader' && !hasQuorum(member, run.still);

const STATUSES: Wordings<MemberScope> = [
  [
    /^(leader|follower|candidate|pre-candidate)$/,
    ([role], { member }) => member.life === 'up' && roleOf(member) === role,
  ],
  [/^learner$/, (_, { member }) => member.status?.learner === true],
  [/^down$/, (_, { member }) => member.life === 'dead'],
  [/^(frozen|crashed)$/, ([life], { member }) => member.life === life],
  [/^loading$/, (_, { member }) => member.life === 'up' && member.busy !== undefined],
  [/^not started$/, (_, { member }) => member.incarnation === 0],
  [/^removed$/, (_, { member, run }) => isRemoved(member, run)],
];

const hadEvent = (
  type: 'disk-changed' | 'clock-changed' | 'crash-point-armed',
  { member, run }: MemberScope,
): boolean => run.lastTrace(type, ({ event }) => event.member === member.actor) !== undefined;

function hasRefused(name: string | undefined, { member, run }: MemberScope): boolean {
  const { id, term = 0 } = run.member(name ?? '')?.status ?? {};
  return (
    run.lastCore(member, 'vote-rejected', (event) => event.peer === id && event.term >= term) !==
    undefined
  );
}

const NOTES: Wordings<MemberScope> = [
  [/^learner$/, (_, { member }) => member.status?.learner === true],
  [/^no quorum$/, (_, scope) => leadsAlone(scope)],
  [/^(\d+) voters?$/, ([count], { member }) => member.status?.voters.length === Number(count)],
  [
    /^voted for (\S+)$/,
    ([name], { member, run }) =>
      member.status !== undefined &&
      run.idName(member.status.vote)?.replace(/^default$/, 'etcd') === name,
  ],
  [/^refused (\S+)$/, ([name], scope) => hasRefused(name, scope)],
  [
    /^(?:disk|database|fsync fails|torn write|corrupt disk)/,
    (_, scope) => hadEvent('disk-changed', scope),
  ],
  [/^clock /, (_, scope) => hadEvent('clock-changed', scope)],
  [/^dies /, (_, scope) => hadEvent('crash-point-armed', scope)],
];

const wasDisrupted =
  (disruption: SimMember['disruption']) =>
  (member: SimMember): boolean =>
    member.disruption === disruption;

const BADGES: Readonly<Record<NonNullable<MemberView['badge']>, (member: SimMember) => boolean>> = {
  restarted: (member) => isAlive(member) && member.incarnation > 1,
  'power-cycled': (member) => isAlive(member) && member.disruption === 'power-loss',
  'power-loss': (member) => !isAlive(member) && member.disruption === 'power-loss',
  crash: wasDisrupted('crash'),
  wiped: wasDisrupted('wiped'),
  restored: wasDisrupted('restored'),
  forced: wasDisrupted('forced'),
};
const BADGE_TEXTS = new Map<string, string>(Object.entries(english.stage.badges));

const isTrueBadge = (text: string, member: SimMember): boolean =>
  Object.entries(BADGES).some(([id, is]) => BADGE_TEXTS.get(id) === text && is(member));

/** Checks the word beside a member's name, which is a status or a badge. */
export const isTrueStatus = (text: string, scope: MemberScope): boolean =>
  isTrueText(STATUSES, text, scope) || isTrueBadge(text, scope.member);

export function isTrueIndexes(text: string, member: SimMember): boolean {
  const { lastIndex = 0, commit = 0 } = statusOf(member) ?? {};
  return text === `log ${lastIndex} · commit ${commit}`;
}

const checkText = fieldChecker<MemberText, MemberScope & { readonly showsQuorum: boolean }>(
  'roles and crowns',
  {
    name: ({ name }, { member }) => name === member.name || member.name === 'default',
    status: ({ status }, scope) =>
      status === undefined ? undefined : isTrueText(STATUSES, status, scope),
    badge: ({ badge }, { member }) =>
      badge === undefined ? undefined : isTrueBadge(badge, member),
    life: ({ life }, { member, run }) => {
      if (life === 'unknown') return undefined;
      if (life !== 'absent') return life === member.life;
      return !isAlive(member) && (member.incarnation === 0 || isRemoved(member, run));
    },
    role: ({ role }, { member }) => role && isAlive(member) && role === roleOf(member),
    // A solid crown says that the leader has a quorum, unless the lesson has yet to introduce that.
    lacksQuorum: ({ lacksQuorum, role }, scope) =>
      lacksQuorum || (role === 'leader' && scope.showsQuorum)
        ? lacksQuorum === leadsAlone(scope)
        : undefined,
    term: ({ term }, { member }) =>
      term === undefined ? undefined : term === (statusOf(member)?.term ?? 0),
    value: 'rendered',
    indexes: ({ indexes }, { member }) =>
      indexes === undefined ? undefined : isTrueIndexes(indexes, member),
    notes: ({ notes }, scope) =>
      notes.length === 0
        ? undefined
        : notes
            .filter(({ text }) => scope.member.crash?.includes(text) !== true)
            .every(({ text }) => text.split(' · ').every((part) => isTrueText(NOTES, part, scope))),
  },
);

export interface ShapeScope extends Scope {
  readonly showsQuorum: boolean;
}

export const checkMember = fieldChecker<MemberShape, ShapeScope>('roles and crowns', {
  text: ({ text, member: { name } }, scope) => {
    const member = scope.run.member(name);
    if (member !== undefined) return checkText(text, { ...scope, member });
    // A member that was added but has never started has no state to claim.
    return text.role === undefined && text.term === undefined;
  },
  // The fitted lines must not say more than the text that was checked.
  lines: ({ lines, text: { name, status, badge, indexes, notes } }) => {
    const said = [name, status, badge, indexes, ...notes.map(({ text }) => text)].join('\n');
    return lines.every(({ text }) => said.includes(text.replace(/ ?…$/, '')));
  },
  timer: ({ timer, member: { name } }, { run }) => {
    const member = run.member(name);
    return timer && member?.life === 'up' && roleOf(member) !== 'leader';
  },
  member: 'subject',
  place: 'layout',
  radius: 'layout',
  label: 'layout',
  tilt: 'layout',
  hidesLabel: 'layout',
  hidesButton: 'layout',
  settled: 'layout',
});

/** Returns whether a member's link with a leader is cut in either direction. */
export const isUnlinked = ({ name }: SimMember, run: Evidence): boolean =>
  run.members.some(
    (other) =>
      other.status?.role === 'leader' &&
      (run.isCut(name, other.name) || run.isCut(other.name, name)),
  );
