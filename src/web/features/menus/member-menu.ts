/** Context menu for a member: process, disk and clock faults, and crash points. */

import type { Frame, MemberView } from '#protocol/frame.ts';
import type { MemberVerb } from '#web/store/actions/action-context.ts';
import { memberLine } from '#web/store/command-lines.ts';
import type { Playground } from '#web/store/playground.ts';
import { MEMBER_VERBS } from '#web/shared/commands/member-verbs.ts';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import {
  millis,
  submenuItem,
  shellMenuItem,
  whyMenuItem,
  type MenuEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';

export function memberGroups(view: MemberView, frame: Frame, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const { name } = view;
  const down = view.life === 'dead' || view.life === 'crashed';
  const alone = frame.members.length === 1;
  const verb = (id: MemberVerb): readonly MenuEntry[] =>
    MEMBER_VERBS[id].can(view, alone)
      ? [shellMenuItem(id, entries[id], memberLine(id, name), MEMBER_VERBS[id].key)]
      : [];
  const parts = [
    'disk',
    'clock',
    ...(down ? [] : ['crash' as const]),
    ...(alone ? [] : ['links' as const]),
  ] as const;
  return [
    [
      ...(view.incarnation === 0
        ? [shellMenuItem('start', entries.start, `play start ${name}`)]
        : verb('restart')),
      ...verb('wipe'),
      ...verb('kill'),
      ...(down
        ? []
        : [
            shellMenuItem(
              'power-loss',
              entries.powerLoss,
              `${memberLine('kill', name)} --power-loss`,
            ),
          ]),
      ...verb('freeze'),
      ...verb('thaw'),
      ...verb('timeout'),
      ...verb('isolate'),
    ],
    parts.map((type) => submenuItem(type, entries[type], { type, member: name })),
    [
      whyMenuItem({ type: 'member', name }, messages),
      ...(down || alone
        ? []
        : [
            {
              id: 'take-over',
              text: entries.takeOver,
              run: ({ actions }: Playground) => actions.takeOver(name),
            },
          ]),
      {
        id: 'details',
        text: entries.details,
        run: ({ actions }) => {
          actions.select({ type: 'member', name });
          actions.prefer({ rail: true, railTab: 'member' });
        },
      },
      ...(down
        ? []
        : [
            {
              id: 'requests',
              text: entries.requestThrough,
              run: ({ actions }: Playground) => {
                actions.prefer({ request: true });
                actions.setEndpoint(name);
              },
            },
          ]),
    ],
  ];
}

/** Submenus of the member menu. */
export type MemberPart = 'disk' | 'clock' | 'crash' | 'links';

/** Crash points, in the order an entry passes through them. */
const CRASH_POINTS = [
  'raftBeforeSave',
  'walBeforeSync',
  'raftAfterSave',
  'raftBeforeLeaderSend',
  'raftBeforeFollowerSend',
  'playBeforeApply',
  'playAfterApply',
  'beforeCommit',
  'afterCommit',
  'raftBeforeApplySnap',
] as const;
const SLOW_DISKS = [20_000, 200_000, 1_000_000] as const;
const RATES = [2, 1.2, 0.5] as const;
const NORMAL_DISK_MICROS = 1_000;
export function partGroups(
  type: MemberPart,
  { name }: MemberView,
  frame: Frame,
  messages: LocaleMessages,
): MenuGroups {
  const { entries } = messages.controls;
  switch (type) {
    case 'disk':
      return [
        [
          ...SLOW_DISKS.map((micros) =>
            shellMenuItem(
              `slow-${micros}`,
              entries.diskSlow(micros),
              `play disk ${name} --latency ${millis(micros)}`,
            ),
          ),
          shellMenuItem('spiky', entries.diskSpiky, `play disk ${name} --latency spiky:1ms..2s`),
        ],
        [
          shellMenuItem('full', entries.diskFull, `play disk ${name} --full`),
          shellMenuItem('tear', entries.diskTear, `play disk ${name} --tear 7`),
          shellMenuItem('corrupt', entries.diskCorrupt, `play disk ${name} --corrupt`),
          shellMenuItem('fsync', entries.diskFsync, `play disk ${name} --fail-fsync`),
        ],
        [
          shellMenuItem(
            'normal',
            entries.diskNormal(NORMAL_DISK_MICROS),
            `play disk ${name} --latency ${millis(NORMAL_DISK_MICROS)}`,
          ),
          shellMenuItem('space', entries.diskSpace, `play disk ${name} --full=false`),
          shellMenuItem('flushes', entries.diskFlushes, `play disk ${name} --fail-fsync=false`),
        ],
      ];
    case 'clock':
      return [
        RATES.map((rate) =>
          shellMenuItem(
            `rate-${rate}`,
            entries.clockRate(rate),
            `play clock ${name} --rate ${rate}`,
          ),
        ),
        [
          shellMenuItem('jump', entries.clockJump(5), `play clock ${name} --jump 5s`),
          shellMenuItem('rate-1', entries.clockRate(1), `play clock ${name} --rate 1`),
        ],
      ];
    case 'crash':
      return [
        [shellMenuItem('assertion', entries.failAssertion, `play crash ${name}`)],
        CRASH_POINTS.map((point) => shellMenuItem(point, point, `play kill ${name} --at ${point}`)),
      ];
    case 'links':
      return [
        frame.members
          .filter((other) => other.name !== name)
          .map((other) =>
            submenuItem(other.name, entries.linkTo(other.name), {
              type: 'link',
              from: name,
              to: other.name,
            }),
          ),
      ];
  }
}
