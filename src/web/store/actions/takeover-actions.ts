/**
 * Actions for takeover mode. The engine determines the correct decision, and the page only sends
 * the user's choice.
 */

import type { ManualAction } from '#base/manual-action.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { withPlayers, type TakeoverDifficulty } from '#web/store/takeover-game.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';

/**
 * Returns the pending prompt, or undefined while viewing the past or while feedback on the last
 * answer is shown.
 */
export const pendingPrompt = ({
  takeover,
  frame,
  game,
}: Pick<PlaygroundState, 'takeover' | 'frame' | 'game'>): DecisionPrompt | undefined =>
  frame?.isRewound === true || game.isGradeShown ? undefined : takeover?.asked;

/** Returns the member whose decision keeps time from advancing, if any. */
export const decidingMember = ({ takeover, frame }: PlaygroundState): string | undefined =>
  takeover?.asked === undefined || frame?.isRewound === true ? undefined : takeover.member;

/**
 * Reminds the user that an action must wait for the pending decision. If there is none, the user
 * has moved on from the last feedback, which must not hide the question that the action causes.
 */
export function noteActionInTakeover(store: ActionContext['store']): void {
  const state = store.getState();
  const { game, lesson } = state;
  if (decidingMember(state) !== undefined) store.setState({ game: { ...game, isReminded: true } });
  else if (game.isGradeShown && lesson === undefined)
    store.setState({ game: { ...game, isGradeShown: false } });
}

export function takeoverActions({ env, store, send }: ActionContext) {
  const { controller } = env;
  return {
    /** Takes over a member and runs until it needs a decision. */
    takeOver: (member: string) => {
      store.setState({ selected: undefined });
      send(controller.takeOver(member).then(() => controller.play()));
    },
    /** Answers the pending prompt. Pass undefined if time ran out. */
    decide: (decision: ManualAction | undefined) => {
      const asked = store.getState().takeover?.asked;
      if (asked !== undefined) send(controller.decide(asked.event, decision));
    },
    /** Dismisses the feedback on the last answer. */
    goOn: () => {
      store.setState(({ game }) => ({ game: { ...game, isGradeShown: false } }));
    },
    handBack: () => send(controller.handBack()),
    setGrade: (grade: TakeoverDifficulty) => {
      store.setState(({ game }) => ({ game: { ...game, grade } }));
    },
    setPlayers: (count: number) => {
      store.setState(({ game }) => ({ game: withPlayers(game, count) }));
    },
    namePlayer: (index: number, name: string) => {
      store.setState(({ game }) => ({
        game: {
          ...game,
          players: game.players.map((player, i) => (i === index ? { ...player, name } : player)),
        },
      }));
    },
  };
}
