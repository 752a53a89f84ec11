/** The moves of a walk, each with the effect that the laws of time travel promise. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { check, checkEqual, checkSame, type Model } from '#web/store/time-laws/testing/model.ts';
import { STEP_SIZES, type Action, type Visitor } from '#web/store/time-laws/testing/visitor.ts';

/** An action may move the clock, but by less than the page can display. */
const ACTION_MICROS = 1000;
/** A step by term is rarer, because in a healthy cluster it simulates a whole minute. */
const SIZES = STEP_SIZES.flatMap((size) => (size === 'term' ? [size] : [size, size, size]));

interface Turn {
  readonly model: Model;
  readonly visitor: Visitor;
  /** A random number that selects the move's argument. */
  readonly choice: number;
}

interface Move {
  readonly weight: number;
  readonly isPossible?: (model: Model) => boolean;
  readonly run: (turn: Turn) => Promise<void>;
}

const pick = <T>(list: readonly T[], choice: number): T => elementAt(list, choice % list.length);
const running = ({ screen }: Model): readonly string[] =>
  screen.members.filter((name) => !screen.down.includes(name));
const otherBranches = ({ branches, screen }: Model): readonly number[] =>
  [...branches.keys()].filter((id) => id !== screen.branch);

async function act({ model, visitor }: Turn, action: Action): Promise<void> {
  const before = model.screen;
  const after = await visitor.act(action);
  if (model.isPast) model.fork('law 1: an action in the past', after.branch, model);
  else check('law 1: an action in the present keeps the branch', after.branch === before.branch);
  model.branch.actions.push({ action, before, after });
  model.show(after, model.done + 1);
  const delay = after.now - before.now;
  check('law 1: an action happens at the shown time', delay >= 0 && delay < ACTION_MICROS);
  if (action.type === 'put')
    check('law 1: a put is visible at once', after.values.includes(action.value));
}

const put = (turn: Turn): Promise<void> =>
  act(turn, { type: 'put', value: `v${++turn.model.puts}` });

async function step({ model, visitor, choice }: Turn): Promise<void> {
  const next = model.branch.actions[model.done];
  const size = pick(SIZES, choice);
  const screen = await visitor.step(size);
  model.steps.push({ size, from: model.screen, to: screen });
  check('law 2: Step goes forward', screen.now > model.screen.now);
  if (next !== undefined && screen.now > next.before.now)
    checkSame('law 2: Step stops at an action', screen, next.after);
  model.travel(screen);
}

async function stepBack({ model, visitor, choice }: Turn): Promise<void> {
  const last = model.branch.actions[model.done - 1];
  const size = pick(SIZES, choice);
  const screen = await visitor.stepBack(size);
  const taken = model.steps.findLast(
    (each) => each.size === size && each.to.now === model.screen.now,
  );
  if (taken?.to === model.screen) checkSame('law 2: Step back reverts Step', screen, taken.from);
  // A Step that stopped at an action may have started well before it.
  if (last?.after.now === model.screen.now && screen.now === taken?.from.now)
    return model.show(screen, model.done - 1);
  if (last?.after.now === model.screen.now) {
    checkSame('law 2: Step back goes to just before an action', screen, last.before);
    return model.show(screen, model.done - 1);
  }
  check('law 2: Step back goes back', screen.now < model.screen.now);
  check('law 2: Step back stops at an action', screen.now >= (last?.after.now ?? 0));
  model.travel(screen);
}

async function seek({ model, visitor }: Turn, at: number): Promise<void> {
  const screen = await visitor.seek(at);
  check('law 5: a seek shows its time', screen.now === at);
  model.travel(screen);
}

function showHead(law: string, model: Model, id: number, screen: Model['screen']): void {
  const { head, actions } = assertDefined(model.branches.get(id), 'a known branch');
  checkEqual(law, screen, { ...head, branch: id });
  model.show(screen, actions.length);
}

export const MOVES: Readonly<Record<string, Move>> = {
  kill: {
    weight: 3,
    isPossible: (model) => running(model).length > 0,
    run: (turn) => act(turn, { type: 'kill', member: pick(running(turn.model), turn.choice) }),
  },
  restart: {
    weight: 2,
    isPossible: ({ screen }) => screen.down.length > 0,
    run: (turn) =>
      act(turn, { type: 'restart', member: pick(turn.model.screen.down, turn.choice) }),
  },
  isolate: {
    weight: 1,
    isPossible: (model) => !model.screen.isPartitioned && running(model).length > 0,
    run: (turn) => act(turn, { type: 'isolate', member: pick(running(turn.model), turn.choice) }),
  },
  repair: {
    weight: 3,
    isPossible: ({ screen }) => screen.isPartitioned || screen.down.length > 0,
    run: (turn) => act(turn, { type: 'repair' }),
  },
  put: { weight: 2, run: put },
  putDuringElection: {
    weight: 1,
    isPossible: ({ screen }) => screen.leader !== undefined,
    run: async (turn) => {
      await act(turn, {
        type: 'kill',
        member: assertDefined(turn.model.screen.leader, 'a leader'),
      });
      await put(turn);
    },
  },
  play: {
    weight: 3,
    run: async ({ model, visitor, choice }) => {
      const screen = await visitor.play(pick([20_000, 300_000, 2_000_000], choice));
      check('law 5: playing goes forward', screen.now > model.screen.now);
      model.travel(screen);
    },
  },
  step: { weight: 3, run: step },
  stepBack: { weight: 4, isPossible: ({ screen }) => screen.now > 0, run: stepBack },
  stepAndBack: {
    weight: 2,
    run: async (turn) => {
      const { screen, done } = turn.model;
      await step(turn);
      const back = await turn.visitor.stepBack(pick(SIZES, turn.choice));
      checkSame('law 2: Step back reverts Step', back, screen);
      turn.model.show(back, done);
    },
  },
  seek: {
    weight: 1,
    run: (turn) => seek(turn, Math.floor((turn.model.branch.head.now * (turn.choice % 100)) / 100)),
  },
  revisit: {
    weight: 2,
    run: (turn) => seek(turn, pick(turn.model.branch.seen, turn.choice).screen.now),
  },
  goToPresent: {
    weight: 2,
    isPossible: (model) => model.isPast,
    run: async ({ model, visitor }) =>
      showHead(
        'law 5: the present is kept',
        model,
        model.screen.branch,
        await visitor.goToPresent(),
      ),
  },
  bookmark: {
    weight: 2,
    run: async ({ model, visitor }) => {
      const { screen, done } = model;
      checkEqual('law 4: bookmarking changes nothing', await visitor.bookmark(), screen);
      model.bookmarks.push({ screen, done });
    },
  },
  goToBookmark: {
    weight: 3,
    isPossible: ({ bookmarks }) => bookmarks.length > 0,
    run: async ({ model, visitor, choice }) => {
      const marked = pick(model.bookmarks, choice);
      const screen = await visitor.goToBookmark(model.bookmarks.indexOf(marked));
      checkSame('law 4: a bookmark shows its screen', screen, marked.screen);
      model.show(screen, marked.done);
    },
  },
  openLink: {
    weight: 1,
    run: async ({ model, visitor }) =>
      checkSame('law 4: a link shows its screen', await visitor.openLink(), model.screen),
  },
  undo: {
    weight: 3,
    isPossible: ({ done }) => done > 0,
    run: async ({ model, visitor }) => {
      const done = model.done - 1;
      const { before } = elementAt(model.branch.actions, done);
      const screen = await visitor.undo();
      checkSame('law 3: Undo reverts one action', screen, before);
      model.fork('law 3: Undo', screen.branch, { screen, done });
      model.show(screen, done);
    },
  },
  goToBranch: {
    weight: 3,
    isPossible: ({ branches }) => branches.size > 1,
    run: async ({ model, visitor, choice }) => {
      const id = pick(otherBranches(model), choice);
      showHead('law 5: a branch is kept', model, id, await visitor.goToBranch(id));
    },
  },
  compare: {
    weight: 1,
    isPossible: ({ branches }) => branches.size > 1,
    run: async ({ model, visitor, choice }) => {
      const other = pick(otherBranches(model), choice);
      const missing = await visitor.missingLogs(model.screen.branch, other);
      checkEqual('law 5: a stopped member keeps its log', missing, []);
    },
  },
  reload: {
    weight: 1,
    run: async ({ model, visitor }) => {
      const screen = await visitor.reload();
      // A reload need not restore a viewed past.
      if (model.isPast) model.travel(screen);
      else showHead('law 5: a reload keeps the present', model, model.screen.branch, screen);
    },
  },
};
