/** Actions for members, the network, new clusters and the selection. */

import type { ActionContext, MemberVerb } from '#web/store/actions/action-context.ts';
import {
  memberLine,
  newClusterLine,
  partitionLine,
  type NewClusterInput,
} from '#web/store/command-lines.ts';
import { isSameSelection, selectedMember, type Selection } from '#protocol/selection.ts';
import { expectedClickTarget } from '#web/store/actions/lesson-actions.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';
import { layoutOptionsOf } from '#web/store/navigation/layout.ts';

export function clusterActions(tools: ActionContext) {
  const { env, send, store, click } = tools;
  const { showTab, setMode } = navigationActions(tools);
  const names = (): readonly string[] =>
    store.getState().frame?.members.map((member) => member.name) ?? [];
  const newRun = (input: NewClusterInput): void => {
    store.setState({
      dialog: undefined,
      selected: undefined,
      choosing: undefined,
      unsentRequests: [],
    });
    click(newClusterLine(input));
  };
  return {
    /** Displays and runs one or more shell commands in sequence. */
    say: (...lines: readonly string[]) => {
      // Join them into one shell line so that each waits for the previous one.
      if (lines.length > 0) click(lines.join('; '));
    },
    clickMemberAction: (verb: MemberVerb, member: string) => {
      click(memberLine(verb, member));
    },
    select: (selected: Selection | undefined) => {
      if (selected?.type === 'entry' && expectedClickTarget(store.getState()) === 'entry')
        return send(env.controller.answerLesson(`${selected.index}`));
      store.setState({ selected });
    },
    /** Sets or clears the hovered or focused item. */
    point: (pointed: Selection | undefined) => {
      if (!isSameSelection(pointed, store.getState().pointed)) store.setState({ pointed });
    },
    /** Selects an item and explains it in the Events tab. Without one, asks about the leader. */
    explain: (selected: Selection | undefined) => {
      store.setState({ selected, isWhyExpanded: true, hasLeaderQuestion: selected === undefined });
      showTab('why');
    },
    takeLeaderQuestion: () => store.setState({ hasLeaderQuestion: false }),
    collapseWhy: () => {
      if (store.getState().isWhyExpanded) store.setState({ isWhyExpanded: false });
    },
    /**
     * Handles a click on a member. Toggles its side while choosing a partition, and otherwise
     * selects it.
     */
    pick: (member: string) => {
      if (expectedClickTarget(store.getState()) === 'member')
        return send(env.controller.answerLesson(member));
      const { choosing, selected } = store.getState();
      if (choosing === undefined)
        store.setState({
          selected:
            selectedMember(selected) === member ? undefined : { type: 'member', name: member },
        });
      else
        store.setState({
          choosing: choosing.includes(member)
            ? choosing.filter((name) => name !== member)
            : [...choosing, member],
        });
    },
    chooseSides: () => {
      const member = selectedMember(store.getState().selected);
      store.setState({ choosing: member === undefined ? [] : [member], selected: undefined });
    },
    cut: () => {
      const chosen = store.getState().choosing ?? [];
      if (chosen.length === 0 || chosen.length === names().length) return;
      store.setState({ choosing: undefined });
      click(partitionLine(chosen, names()));
    },
    heal: () => {
      click('play heal');
    },
    letGo: () => {
      const { dialog, choosing, menu, selected } = store.getState();
      if (menu !== undefined) store.setState({ menu: undefined });
      else if (dialog !== undefined) store.setState({ dialog: undefined });
      else if (choosing !== undefined) store.setState({ choosing: undefined });
      else if (selected === undefined && layoutOptionsOf(store.getState()).hasAudience)
        setMode('page');
      else store.setState({ selected: undefined });
    },
    newRun,
    /** Starts the same cluster again with its preset's settings. */
    restorePreset: () => {
      const run = store.getState().frame?.run;
      if (run?.changes === undefined) return;
      const { nodes, seed, preset, changes } = run;
      // A run that began empty can have any number of members.
      newRun({
        nodes: nodes >= 1 && nodes <= 9 ? nodes : 3,
        seed,
        preset,
        profile: changes.profile,
      });
    },
    /** Switches between etcd and the Raft paper. */
    switchPreset: () => {
      const { preset, seed } = store.getState().frame?.run ?? {};
      newRun(preset === 'paper' ? { nodes: 3, seed } : { nodes: 5, seed, preset: 'paper' });
    },
  };
}
