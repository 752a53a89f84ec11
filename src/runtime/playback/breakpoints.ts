/**
 * A run's breakpoints. Conditions are evaluated after each step of the current run, and playback
 * pauses at the first that becomes true. Breakpoints are UI state: they do not affect the run, but
 * are stored with it.
 */

import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import type { Predicate } from '#terminal/predicate/predicate.ts';
import type { RunSettings } from '#runtime/run/stored-run.ts';
import type { BreakAction } from '#terminal/sim-command.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { Condition } from '#sim/conditions/condition.ts';
import type { BreakCommandResult } from '#sim/conditions/waits.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import type { AddBreakpointResult, BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';

/** Maximum number of breakpoints per run. */
export const BREAKPOINTS_MAX = 32;
/** Maximum length of a condition, in characters. */
export const CONDITION_MAX = 2000;

interface Breakpoint {
  readonly id: number;
  readonly text: string;
  readonly condition: Condition;
  enabled: boolean;
  hits: number;
  lastHitAt: number | undefined;
  /** Result of the last evaluation, or undefined before the first one in a run. */
  held: boolean | undefined;
}

/** Mutable. Owned by the controller, which serializes calls. */
export class Breakpoints {
  readonly #present: () => LiveRun | undefined;
  readonly #onEdit: () => void;
  #all: Breakpoint[] = [];
  #nextId = 1;
  /** Whether the list changed since it was last sent to the UI. */
  #changed = false;

  constructor(present: () => LiveRun | undefined, onEdit: () => void = () => undefined) {
    this.#present = present;
    this.#onEdit = onEdit;
  }

  get saved(): RunSettings['breakpoints'] {
    return this.#all.map(({ id, text, enabled }) => ({ id, condition: text, enabled }));
  }

  /** Replaces the list with another run's. Call {@link meet} afterward. */
  restore(saved: RunSettings['breakpoints']): void {
    this.#changed ||= this.#all.length > 0;
    this.#all = saved.flatMap(({ id, condition, enabled }) => {
      const parsed = parsePredicate(condition, { events: EVENT_KINDS });
      return parsed.type === 'error'
        ? []
        : [this.#create(id, condition, parsed.predicate, enabled)];
    });
    this.#nextId = Math.max(0, ...saved.map(({ id }) => id)) + 1;
  }

  #create(id: number, text: string, predicate: Predicate, enabled: boolean): Breakpoint {
    const violations = (): readonly string[] => this.#present()?.violations ?? [];
    const condition = new Condition({ predicate, since: 'last-look', violations });
    return { id, text, condition, enabled, hits: 0, lastHitAt: undefined, held: undefined };
  }

  #edited(isEdited: boolean): void {
    this.#changed ||= isEdited;
    if (isEdited) this.#onEdit();
  }

  /** Returns the list if it changed since the last call. */
  take(): readonly BreakpointView[] | undefined {
    if (!this.#changed) return undefined;
    this.#changed = false;
    return this.list();
  }

  list(): readonly BreakpointView[] {
    const members = membersOf(this.#present());
    return this.#all.map(({ id, text, enabled, hits, lastHitAt }) => {
      const parsed = parsePredicate(text, members === undefined ? {} : { members });
      return {
        id,
        condition: text,
        enabled,
        hits,
        lastHitAt,
        problem: parsed.type === 'error' ? parsed.message : undefined,
      };
    });
  }

  /**
   * Adds a breakpoint and evaluates it immediately, so that a condition that already holds does not
   * pause playback.
   */
  async add(text: string): Promise<AddBreakpointResult> {
    const refused = (message: string): AddBreakpointResult => ({
      type: 'error',
      message,
      column: 0,
    });
    if (text.length > CONDITION_MAX)
      return refused(`a condition has at most ${CONDITION_MAX} characters`);
    if (this.#all.length >= BREAKPOINTS_MAX)
      return refused(`there are ${BREAKPOINTS_MAX} breakpoints already: delete one`);
    const run = this.#present();
    const members = membersOf(run);
    const parsed = parsePredicate(text, {
      events: EVENT_KINDS,
      ...(members === undefined ? {} : { members }),
    });
    if (parsed.type === 'error') return parsed;
    const added = this.#create(this.#nextId++, text, parsed.predicate, true);
    this.#all.push(added);
    this.#edited(true);
    if (run !== undefined) added.held = await evaluate(added, run, undefined);
    return { type: 'ok', id: added.id };
  }

  /** @returns whether the breakpoint existed */
  remove(id: number): boolean {
    const before = this.#all.length;
    this.#all = this.#all.filter((each) => each.id !== id);
    this.#edited(this.#all.length < before);
    return this.#all.length < before;
  }

  /** @returns whether the breakpoint exists */
  async enable(id: number, enabled: boolean): Promise<boolean> {
    const found = this.#all.find((each) => each.id === id);
    if (found === undefined) return false;
    this.#edited(found.enabled !== enabled);
    found.enabled = enabled;
    const run = this.#present();
    if (enabled && run !== undefined) found.held = await evaluate(found, run, undefined);
    return true;
  }

  /**
   * Re-evaluates conditions after a seek or a change of run, so that those that already hold do not
   * pause playback.
   */
  async meet(run: LiveRun): Promise<void> {
    for (const each of this.#all) {
      each.held = undefined;
      if (each.enabled) each.held = await evaluate(each, run, undefined);
    }
    this.#changed ||= this.#all.length > 0;
  }

  /**
   * Evaluates the breakpoints after a step.
   * @param actors members that ran in the step
   * @returns the first breakpoint hit, if any
   */
  async played(run: LiveRun, actors: readonly number[]): Promise<BreakpointHit | undefined> {
    let hit: BreakpointHit | undefined;
    for (const each of this.#all) {
      if (!each.enabled) continue;
      const before = each.held;
      each.held = await evaluate(each, run, actors);
      const cameToHold =
        each.held && (before === false || !each.condition.holdsWithoutMoment(run.sim));
      if (!cameToHold) continue;
      each.hits++;
      each.lastHitAt = run.played;
      this.#changed = true;
      hit ??= { id: each.id, condition: each.text, at: run.played };
    }
    return hit;
  }

  /** Whether any breakpoint is enabled. */
  get isOn(): boolean {
    return this.#all.some((each) => each.enabled);
  }

  /** Executes a `play break` command. */
  async command(action: BreakAction): Promise<BreakCommandResult> {
    const none = (id: number): BreakCommandResult => ({
      text: `no breakpoint ${id}`,
      failed: true,
    });
    switch (action.type) {
      case 'add': {
        const added = await this.add(action.condition);
        return added.type === 'ok'
          ? { text: `breakpoint ${added.id}\n`, failed: false }
          : { text: added.message, failed: true };
      }
      case 'list':
        return { text: formatList(this.list()), failed: false };
      case 'delete':
        return this.remove(action.id) ? { text: '', failed: false } : none(action.id);
      case 'delete-all':
        this.#edited(this.#all.length > 0);
        this.#all = [];
        return { text: '', failed: false };
      case 'enable':
      case 'disable':
        return (await this.enable(action.id, action.type === 'enable'))
          ? { text: '', failed: false }
          : none(action.id);
    }
  }
}

const membersOf = (run: LiveRun | undefined): readonly string[] | undefined =>
  run?.sim.core.slots.map((slot) => slot.name);

async function evaluate(
  { condition }: Breakpoint,
  run: LiveRun,
  actors: readonly number[] | undefined,
): Promise<boolean> {
  condition.played(actors);
  for (;;) {
    const found = condition.look(run.sim);
    if (found.type === 'value') return found.holds;
    for (const question of found.questions)
      condition.answer(question, await run.ask(question.actor, question.inspection));
  }
}

/** Formats the list with one breakpoint per line. */
function formatList(list: readonly BreakpointView[]): string {
  if (list.length === 0) return 'no breakpoints\n';
  const line = ({ id, condition, enabled, hits, problem }: BreakpointView): string => {
    const state = problem !== undefined ? `, cannot hold: ${problem}` : enabled ? '' : ', disabled';
    return `${id}  ${condition}  (${hits} hits${state})\n`;
  };
  return list.map(line).join('');
}
