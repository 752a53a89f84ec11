/** Keeps the lecture plans, in the list's database. Each change starts from the stored plans. */

import { fieldsOf } from '#base/serializable.ts';
import { SerialQueue } from '#runtime/playback/serial-queue.ts';
import {
  entriesOf,
  placePlan,
  planEditor,
  versionsIn,
  type Plans,
} from '#runtime/plans/place-plan.ts';
import {
  hasSameScenes,
  readPlan,
  sceneText,
  withRunIds,
  withRunNames,
  type RunScene,
  type Scene,
  type StoredPlan,
} from '#runtime/run/stored-plan.ts';
import { currentRuns, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { RunLibrary } from '#runtime/run/library.ts';
import { edited, merged, standingsOf } from '#runtime/run/version.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { Plan, PlanContents, RestoredPlan } from '#protocol/course/plan.ts';

/** The plans, and the runs that they can play. */
interface Book {
  readonly plans: Plans;
  readonly runs: readonly RunScene[];
}

/** Mutable; one per tab. */
export class PlanBook {
  readonly #library: () => RunLibrary | undefined;
  readonly #setup: Pick<WorkerEnvironment, 'date' | 'newRunId'>;
  readonly #queue = new SerialQueue();
  /** Changes that the browser has refused, which the next write includes. Undefined deletes. */
  #unsaved = new Map<string, StoredPlan | undefined>();
  #lastRead: [ReadonlyMap<string, StoredPlan>, readonly ArrangedRun[]] = [new Map(), []];
  /** This tab's editor for each plan. */
  readonly #editors = new Map<string, string>();

  constructor(library: () => RunLibrary | undefined, setup: WorkerEnvironment) {
    this.#library = library;
    this.#setup = setup;
  }

  /** Applies a change to the latest plans, and stores its result. */
  #update<T>(change: (book: Book) => T): Promise<[T, Book]> {
    return this.#queue.take(async () => {
      const library = this.#library();
      // With blocked storage, the plans still work in this tab.
      const read = library && Promise.all([library.readPlans(), library.list()]);
      this.#lastRead = (await read?.catch(() => undefined)) ?? this.#lastRead;
      const [stored, listed] = this.#lastRead;
      const all = [...new Map([...stored, ...this.#unsaved])];
      const before = new Map(all.flatMap(([key, plan]) => (plan ? [[key, plan] as const] : [])));
      const runs = currentRuns(listed).map((run) => ({
        run: run.listedName,
        id: run.version.id,
      }));
      const book = { plans: new Map(before), runs };
      const result = change(book);
      const changed = [...new Set([...before.keys(), ...book.plans.keys()])].filter(
        (key) => JSON.stringify(before.get(key)) !== JSON.stringify(book.plans.get(key)),
      );
      for (const key of changed) this.#unsaved.set(key, book.plans.get(key));
      if (changed.length > 0)
        await library?.writePlans(this.#unsaved).then(
          () => {
            this.#unsaved = new Map();
            this.#lastRead = [new Map(book.plans), listed];
          },
          () => undefined,
        );
      return [result, book];
    });
  }

  #viewOf(book: Book): readonly Plan[] {
    const entries = entriesOf(book.plans);
    const standings = standingsOf(entries);
    return entries
      .map((entry) => ({
        id: entry.key,
        name: entry.name,
        scenes: withRunNames(entry.scenes, book.runs).map(sceneText),
        editedAt: entry.version.editedAt,
        ...(standings.has(entry) && { isSeparate: true as const }),
        ...(this.#unsaved.has(entry.key) && { isUnsaved: true as const }),
      }))
      .toSorted((a, b) => b.editedAt - a.editedAt || Number(!b.isSeparate) - Number(!a.isSeparate));
  }

  async #apply(change: (book: Book) => void): Promise<readonly Plan[]> {
    return this.#viewOf((await this.#update(change))[1]);
  }

  #edit(book: Book, key: string, plan: StoredPlan): void {
    const editor = this.#editors.get(key) ?? this.#setup.newRunId();
    this.#editors.set(key, editor);
    book.plans.set(key, { ...plan, version: edited(plan.version, editor, this.#setup.date()) });
  }

  /** A remaining separate edit takes over the plan's history, so that it stays deleted. */
  #delete(book: Book, key: string): void {
    const deleted = book.plans.get(key);
    if (deleted === undefined) return;
    book.plans.delete(key);
    const [other] = versionsIn(book.plans, deleted.version.id);
    if (other === undefined) return;
    const { key: left, ...plan } = other;
    this.#edit(book, left, { ...plan, version: merged(plan.version, deleted.version) });
  }

  list(): Promise<readonly Plan[]> {
    return this.#apply(() => undefined);
  }

  edit(key: string, changes: Partial<PlanContents>): Promise<readonly Plan[]> {
    return this.#apply((book) => {
      // A plan that has been deleted starts again, and files may still have its old versions.
      if (!book.plans.has(key)) this.#editors.delete(key);
      const blank = { name: '', scenes: [], version: { id: key, edits: {}, editedAt: 0 } };
      const plan: StoredPlan = book.plans.get(key) ?? blank;
      const own = withRunNames(plan.scenes, book.runs);
      // A run that is missing here keeps its ID.
      const runs = [...own.filter((scene) => typeof scene !== 'string'), ...book.runs];
      const name = changes.name ?? plan.name;
      const scenes = changes.scenes ? withRunIds(changes.scenes, runs) : own;
      if (name === '' && scenes.length === 0) this.#delete(book, key);
      else if (name !== plan.name || !hasSameScenes(scenes, own))
        this.#edit(book, key, { ...plan, name, scenes });
    });
  }

  delete(key: string): Promise<readonly Plan[]> {
    return this.#apply((book) => this.#delete(book, key));
  }

  /** Resolves to false if the browser has refused that. */
  async deleteAll(): Promise<boolean> {
    await this.#apply(({ plans }) => plans.clear());
    return this.#unsaved.size === 0;
  }

  /**
   * Records the names of the plans' runs, which is no edit. Call it before a run loses its name.
   * @param named a name that the user has just given, whose run replaces a missing one
   */
  async followRuns(named?: string): Promise<void> {
    await this.#apply((book) => {
      const taken = book.runs.find(({ run }) => run === named);
      const take = (scene: Scene): Scene =>
        taken !== undefined && sceneText(scene) === sceneText(taken) ? taken : scene;
      for (const [key, plan] of book.plans) {
        const known = { ...plan, scenes: withRunNames(plan.scenes, book.runs) };
        const next = { ...plan, scenes: known.scenes.map(take) };
        if (planEditor(next) === planEditor(known)) book.plans.set(key, known);
        else this.#edit(book, key, next);
      }
    });
  }

  /** Returns the plans for a backup. */
  async export(): Promise<readonly StoredPlan[]> {
    const [, { plans, runs }] = await this.#update(() => undefined);
    return [...plans.values()].map((plan) => ({
      ...plan,
      scenes: withRunNames(plan.scenes, runs),
    }));
  }

  /** Returns the IDs of the runs that any plan plays. */
  async usedRuns(): Promise<ReadonlySet<string>> {
    const scenes = (await this.export()).flatMap((plan) => plan.scenes);
    return new Set(scenes.flatMap((scene) => (typeof scene === 'string' ? [] : scene.id)));
  }

  /** @param read returns the plans to add, given the stored runs */
  async restore(
    read: (runs: readonly RunScene[]) => readonly StoredPlan[],
  ): Promise<readonly RestoredPlan[]> {
    const [placed, book] = await this.#update((open) =>
      read(open.runs).map((plan) => placePlan(open.plans, plan, this.#setup.newRunId)),
    );
    const views = this.#viewOf(book);
    const idOf = (key: string): string | undefined => book.plans.get(key)?.version.id;
    const results = placed.flatMap(([key, type]): readonly RestoredPlan[] => {
      const versions = views.filter(({ id }) => idOf(id) === idOf(key));
      const plan = versions.find(({ isSeparate }) => isSeparate !== true);
      const copy = versions.find(({ isSeparate }) => isSeparate);
      if (plan === undefined) return [];
      if (versions.some(({ isUnsaved }) => isUnsaved)) return [{ type: 'unsaved', plan }];
      return [copy ? { type: 'forked', plan, copy } : { type, plan }];
    });
    return [...new Map(results.map((each) => [each.plan.id, each])).values()];
  }

  /** @see PlanControls.adoptPlans */
  async adopt(text: string): Promise<boolean> {
    const plans = Object.values(parseObject(text)).flatMap((json) => {
      const read = readPlan(json, true);
      return read.success ? read.output : [];
    });
    await this.restore((runs) =>
      plans.map((plan) => ({ ...plan, scenes: withRunIds(plan.scenes, runs) })),
    );
    return this.#unsaved.size === 0;
  }
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}
