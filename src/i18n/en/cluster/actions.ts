/** English sentences for a whole fault or repair. */

import type {
  ActionEvent,
  ClearedFault,
  MemberChange,
  MessageChange,
} from '#protocol/action-event.ts';
import {
  englishLinkSetting,
  englishSubject,
  HOW_TO_REPLACE,
  WITHOUT_QUORUM,
} from '#i18n/en/cluster/faults.ts';
import { RULE, type FactSentence } from '#i18n/fact-sentence.ts';

/** Only `timed-out` can describe a single member. */
const MEMBERS: Readonly<Record<MemberChange, string>> = {
  killed: 'were killed: their disks survive',
  'lost-power': 'lost power: only synced writes survive',
  restarted: 'restarted',
  frozen: 'were frozen: their processes are suspended',
  thawed: 'were thawed: their processes resumed',
  'timed-out': 'started a pre-vote after a forced election timeout',
};

const CLEARED: Readonly<Record<ClearedFault, string>> = {
  network: 'network faults',
  freeze: 'freezes',
  timers: 'aligned timers',
  disk: 'disk faults',
  clock: 'clock faults',
  'crash-point': 'crash points',
  retries: 'blind retries',
};

const MESSAGE: Readonly<Record<MessageChange, string>> = {
  drop: 'was dropped',
  deliver: 'was delivered early',
  duplicate: 'was duplicated',
  delay: 'was delayed by ',
};

export function englishAction(
  action: ActionEvent,
  list: (names: readonly string[]) => string,
): FactSentence {
  switch (action.kind) {
    case 'members':
      return { actor: list(action.members.map(englishSubject)), text: MEMBERS[action.change] };
    case 'links': {
      const text = englishLinkSetting(action.setting);
      const ends = list(action.ends);
      return action.ends.length === 2
        ? { actor: `the link between ${ends}`, text: `${text} in both directions` }
        : { actor: `Every link between ${action.isAll ? 'members' : ends}`, text };
    }
    case 'link-group':
      return {
        actor: `Every link from ${list(action.from)} to ${list(action.to)}`,
        text: englishLinkSetting(action.setting) + (action.isTwoWay ? ' in both directions' : ''),
      };
    case 'timers':
      return {
        actor: `the election timers of ${list(action.members)}`,
        text: `were set to expire ${action.isAligned ? 'together' : 'one after another'}`,
        rule: RULE.election,
      };
    case 'message':
      return { actor: 'A message in flight', text: MESSAGE[action.change] + action.delay };
    case 'repaired':
      return {
        actor: `the ${list(action.cleared.map((fault) => CLEARED[fault]))}`,
        text: `were cleared${action.restarted.length === 0 ? '' : `, and ${list(action.restarted)} restarted`}`,
      };
    case 'unrepaired': {
      const names = list(action.members);
      if (action.members.length > 1)
        return {
          actor: 'Repair',
          text: `cannot fix ${names}: replace them, or restore a backup if there is no quorum`,
        };
      const text = `cannot fix ${names}’s disk: replace the member ${HOW_TO_REPLACE}`;
      return { actor: 'Repair', text: `${text}. ${WITHOUT_QUORUM}`, short: `Repair ${text}` };
    }
  }
}
