/** The item that isolates the leader and sends it a put before it can step down. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import { freshValue, sendAndSuggest } from '#web/features/client/suggested-value.ts';
import { isFull } from '#web/features/client/use-shown-requests.ts';
import { keepsQuorum } from '#web/features/menus/partition-sides.ts';
import { isCommandAvailable } from '#web/shared/commands/page-commands.ts';
import type { MenuEntry } from '#web/shared/menu/menu-entry.ts';
import { requestLine } from '#web/store/command-lines.ts';
import type { Playground } from '#web/store/playground.ts';
import { presetLines } from '#web/store/presets.ts';
import { afterFault } from '#web/store/requests/request-target.ts';
import { FIRST_REQUEST, type PlaygroundState } from '#web/store/state.ts';

/** Returns the form's key and value as a put, or its defaults if the key is empty. */
function putOf(state: PlaygroundState): RequestInput {
  const { key, value } = state.requestDraft;
  if (key !== '') return { method: 'put', key, value };
  const first = FIRST_REQUEST;
  return { method: 'put', key: first.key, value: freshValue(state, first.key, first.value) };
}

/** Returns undefined if there is no leader to isolate, or no Client panel. */
function planOf(state: PlaygroundState) {
  const { frame } = state;
  if (frame === undefined) return undefined;
  const leader = shownLeaderOf(frame.members);
  const [fault] = presetLines('isolate-leader', frame.members);
  const hasClient = state.route.page === 'playground' && isCommandAvailable('request', state);
  if (!hasClient || leader === undefined || fault === undefined) return undefined;
  const hasQuorum = keepsQuorum(fault, frame);
  return { leader, fault, hasQuorum, input: putOf(state) };
}

/** Plans the write again, because the leader may have changed since the item was listed. */
export function writeToIsolatedLeader(playground: Playground): void {
  const state = playground.store.getState();
  const plan = planOf(state);
  if (plan === undefined || isFull(state)) return;
  sendAndSuggest(playground, plan.input, plan.leader.name, plan.fault);
}

export function isolatedWriteEntry(
  state: PlaygroundState,
  { controls, client }: LocaleMessages,
): MenuEntry | undefined {
  const plan = planOf(state);
  return (
    plan && {
      id: 'isolated-write',
      text: plan.hasQuorum
        ? controls.isolatedWrite
        : controls.leavesNoQuorum(controls.isolatedWrite),
      line: afterFault(plan.fault, requestLine(plan.input, plan.leader.clientUrl)),
      run: writeToIsolatedLeader,
      whyDisabled: isFull(state) ? client.tooMany : undefined,
    }
  );
}
