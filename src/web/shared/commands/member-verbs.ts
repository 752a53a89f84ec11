/** Member actions, each with its shortcut and the states in which it is available. */

import type { MemberVerb } from '#web/store/actions/action-context.ts';
import type { MemberView } from '#protocol/frame.ts';

interface MemberVerbDefinition {
  readonly key?: string;
  /** @param alone whether this is the cluster's only member */
  readonly can: (member: MemberView, alone: boolean) => boolean;
}

const isDown = ({ life }: MemberView): boolean => life === 'dead' || life === 'crashed';

export const MEMBER_VERBS: Readonly<Record<MemberVerb, MemberVerbDefinition>> = {
  restart: { key: 'r', can: isDown },
  wipe: { can: isDown },
  kill: { key: 'k', can: (member) => !isDown(member) },
  freeze: { key: 'f', can: ({ life }) => life === 'up' },
  thaw: { key: 'f', can: ({ life }) => life === 'frozen' },
  timeout: { can: ({ life, role }) => life === 'up' && role !== 'leader' },
  isolate: { key: 'i', can: (member, alone) => !isDown(member) && !alone },
};
