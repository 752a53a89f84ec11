/** Member actions, each with its shortcut and the states in which it is available. */

import { assertDefined } from '#base/assert.ts';
import type { FaultMenuEntry, MemberCondition } from '#base/fault-menu-entry.ts';
import { isDown } from '#base/process-status.ts';
import { FAULT_MENU } from '#protocol/fault-menu.ts';
import type { MemberVerb } from '#web/store/actions/action-context.ts';
import type { MemberView } from '#protocol/frame.ts';

interface MemberVerbDefinition {
  readonly key: string | undefined;
  /** @param alone whether this is the cluster's only member */
  readonly can: (member: MemberView, alone: boolean) => boolean;
}

const CONDITIONS: Readonly<Record<MemberCondition, MemberVerbDefinition['can']>> = {
  stopped: isDown,
  running: (member) => !isDown(member),
  up: ({ life }) => life === 'up',
  frozen: ({ life }) => life === 'frozen',
  'not-leader': ({ role }) => role !== 'leader',
  'has-peers': (_, alone) => !alone,
};

/** Returns whether a fault's menu entry is available for a member. */
export const isOffered = (
  { id, when = [] }: FaultMenuEntry,
  member: MemberView,
  alone: boolean,
): boolean =>
  // A removed member cannot rejoin.
  !(id === 'restart' && member.ended === 'removed') &&
  when.every((condition) => CONDITIONS[condition](member, alone));

/** Defines an action that is available whenever the menu entry with the same ID is. */
function verb(id: MemberVerb, key?: string): MemberVerbDefinition {
  const entry = assertDefined(
    FAULT_MENU.find((each) => each.id === id),
    id,
  );
  return { key, can: (member, alone) => isOffered(entry, member, alone) };
}

export const MEMBER_VERBS: Readonly<Record<MemberVerb, MemberVerbDefinition>> = {
  restart: verb('restart', 'r'),
  wipe: verb('wipe'),
  kill: verb('kill', 'k'),
  freeze: verb('freeze', 'f'),
  thaw: verb('thaw', 'f'),
  timeout: verb('timeout'),
  isolate: verb('isolate', 'i'),
};

/** Returns the shortcut of a fault's menu entry, if it has one. */
export const shortcutOf = (id: string): string | undefined =>
  Object.entries(MEMBER_VERBS).find(([name]) => name === id)?.[1].key;
