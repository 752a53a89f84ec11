import { expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { frame } from '#web/store/testing/test-playground.ts';
import { english } from '#i18n/en/page.ts';
import { memberGroups, partGroups } from '#web/features/menus/member-menu.ts';

const member: MemberView = { ...DEFAULT_MEMBER_VIEW, name: 'etcd-1' };
const cluster = frame({ members: [member, { ...member, name: 'etcd-2' }] });

/** Returns the IDs of the first group, without faults that this test does not know. */
function offered(view: MemberView, within = cluster): string {
  const known = /^(?:start|restart|wipe|kill|power-loss|freeze|thaw|timeout|isolate)$/;
  const [faults = []] = memberGroups(view, within, english);
  return faults.flatMap(({ id }) => (known.test(id) ? [id] : [])).join(' ');
}

it.each<[Partial<MemberView>, string]>([
  [{ role: 'follower' }, 'kill power-loss freeze timeout isolate'],
  [{ role: 'leader' }, 'kill power-loss freeze isolate'],
  [{ life: 'frozen' }, 'kill power-loss thaw isolate'],
  [{ life: 'crashed' }, 'restart wipe'],
  [{ life: 'dead', incarnation: 0 }, 'start wipe'],
])('offers a member with %j the faults %s', (state, ids) => {
  expect(offered({ ...member, ...state })).toBe(ids);
});

it('does not offer to isolate the only member', () => {
  expect(offered(member, frame({ members: [member] }))).toBe('kill power-loss freeze timeout');
});

it('gives each entry its label, command and shortcut', () => {
  expect(memberGroups(member, cluster, english)[0]?.slice(0, 2)).toEqual([
    { id: 'kill', text: 'Kill process', line: 'play kill etcd-1', key: 'k' },
    {
      id: 'power-loss',
      text: 'Power off (loses unsynced writes)',
      line: 'play kill etcd-1 --power-loss',
    },
  ]);
  expect(partGroups('clock', member, cluster, english)[0]?.[0]).toMatchObject({
    text: 'Run 2 times as fast',
    line: 'play clock etcd-1 --rate 2',
  });
});

it('keeps the groups of a submenu that several faults share', () => {
  expect(partGroups('crash', member, cluster, english).map(([first]) => first)).toMatchObject([
    { text: 'Fail an assertion', line: 'play crash etcd-1' },
    { text: 'raftBeforeSave', line: 'play kill etcd-1 --at raftBeforeSave' },
  ]);
});
