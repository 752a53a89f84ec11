/** A person decides for a member. What is right the engine finds; the page sends what was chosen. */

import type { ManualAction } from '#base/manual-action.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { withPlayers, type Grade } from '#web/store/takeover-game.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';

/** What waits for an answer; nothing while the past is looked at, or before the last answer was read. */
export const askedNow = ({
  takeover,
  frame,
  game,
}: Pick<PlaygroundState, 'takeover' | 'frame' | 'game'>): DecisionPrompt | undefined =>
  frame?.looking === true || game.isTold ? undefined : takeover?.asked;

export function takeoverActions({ env, store, send }: ActionContext) {
  const { controller } = env;
  return {
    /** The visitor decides for a member, and time runs until it is asked something. */
    takeOver: (member: string) => {
      store.setState({ selected: undefined });
      send(controller.takeOver(member).then(() => controller.play()));
    },
    /** Answers what is asked; undefined: nobody chose in time. */
    decide: (decision: ManualAction | undefined) => {
      const asked = store.getState().takeover?.asked;
      if (asked !== undefined) send(controller.decide(asked.event, decision));
    },
    /** What became of the last answer was read. */
    goOn: () => {
      store.setState(({ game }) => ({ game: { ...game, isTold: false } }));
    },
    handBack: () => send(controller.handBack()),
    setGrade: (grade: Grade) => {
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
