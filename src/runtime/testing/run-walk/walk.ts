/** A seeded walk between runs and tabs, which compares the page with a model after every move. */

import { elementAt } from '#base/assert.ts';
import { describeError } from '#base/error-message.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import {
  blankRun,
  DATED,
  expectSame,
  inFile,
  isSame,
  isSameAsFile,
  keysOf,
  Model,
  runText,
  screenOf,
  unnamedCopy,
  withoutDate,
  type Run,
} from '#runtime/testing/run-walk/model.ts';
import {
  OPENINGS,
  type Download,
  type Opening,
  type ShownRun,
  type WalkedTab,
} from '#runtime/testing/run-walk/walked-tab.ts';

interface Tab {
  readonly page: WalkedTab;
  run: Run;
  /** Whether Undo has no command to revert, and so restores the replaced run. */
  isEmpty: boolean;
}

/** A download, and its runs as they were then. */
interface SavedFile {
  readonly download: Download;
  readonly runs: readonly Run[];
  /** Opening a backup only stores its runs, even if it has just one. */
  readonly isBackup?: true;
}

/** The page's log shows only the last few entries of a branch. */
const KEYS_MAX = 3;

const isFull = (run: Run): boolean => keysOf(run).length >= Math.max(KEYS_MAX, run.fixedKeys + 1);

const MOVES = [
  ...OPENINGS,
  ...(['visitExample', 'undo', 'undo', 'back', 'back', 'reload', 'reload'] as const),
  ...(['otherTab', 'otherTab', 'closeTab', 'duplicate', 'duplicateLink', 'freeze'] as const),
  ...(['name', 'name', 'clearName', 'openNamed', 'delete', 'deleteUnnamed'] as const),
  ...(['saveRun', 'saveNamedRuns', 'openSaved', 'openSaved', 'copyRealKeys', 'fullDisk'] as const),
  ...(['freezeUnchanged', 'restoreOldBackup'] as const),
];
type Move = (typeof MOVES)[number];

class Walk {
  readonly log: string[] = [];
  readonly #random: Prng;
  readonly #openTab: () => Promise<WalkedTab>;
  readonly #model = new Model();
  /** At most two. The first is in front. */
  readonly #tabs: Tab[] = [];
  readonly #files: SavedFile[] = [];
  /** Makes keys and names unique. All have three digits, so that they sort as text. */
  #serial = 99;

  constructor(random: Prng, openTab: () => Promise<WalkedTab>) {
    this.#random = random;
    this.#openTab = openTab;
  }

  get #tab(): Tab {
    return elementAt(this.#tabs, 0);
  }

  #choose<T>(items: readonly T[]): T {
    return elementAt(items, this.#random.nextBelow(items.length));
  }

  #flip(): boolean {
    return this.#choose([true, false]);
  }

  /** Chooses a run that its name identifies, and that no tab has. */
  #chooseListed(): Run | undefined {
    const { named } = this.#model;
    const isUnique = (run: Run): boolean => !run.name.endsWith(DATED);
    const free = named.filter((run) => isUnique(run) && this.#tabs.every((t) => t.run !== run));
    return free.length === 0 ? undefined : this.#choose(free);
  }

  async addTab(page?: WalkedTab): Promise<void> {
    page ??= await this.#openTab();
    this.#tabs.unshift({ page, run: blankRun(false), isEmpty: false });
    await this.#recognize();
  }

  /** Adds a key to the shown run, on a new branch if its own is full. */
  async put(how: 'put' | 'putOnFullDisk' = 'put'): Promise<void> {
    if (isFull(this.#tab.run)) await this.#branch();
    const [tab, key] = [this.#tab, `w${++this.#serial}`];
    const { run } = tab;
    this.log.push(`${how} ${key}`);
    await tab.page[how](key);
    run.branches = run.branches.with(-1, { keys: [...keysOf(run), key] });
    this.#model.edit(this.#model.keep(run));
    tab.isEmpty = false;
    if (how === 'put') this.#model.use(run);
    await this.#check();
  }

  async move(move: Move): Promise<void> {
    this.log.push(move);
    await this.#make(move);
    await this.#check();
  }

  #make(move: Move): Promise<void> {
    const { page, isEmpty } = this.#tab;
    switch (move) {
      case 'newCluster':
      case 'link':
      case 'runFile':
      case 'scenario':
      case 'example':
      case 'lesson':
        return this.#open(move);
      case 'visitExample':
      case 'reload':
        return page[move]();
      case 'undo':
        return isEmpty ? page.undo().then(() => this.#recognize()) : this.#branch();
      case 'back':
        return page.back().then(() => this.#recognize());
      case 'otherTab':
        return this.#tabs.length === 1 ? this.addTab() : Promise.resolve(this.#swapTabs());
      case 'closeTab':
        return this.#closeTab();
      case 'duplicate':
        return this.#duplicate();
      case 'duplicateLink':
        return this.#duplicateLink();
      case 'freeze':
        return this.#freeze();
      case 'freezeUnchanged':
        return this.#freezeUnchanged();
      case 'name':
        return this.#name();
      case 'clearName':
        return this.#clearName();
      case 'openNamed':
        return this.#openNamed();
      case 'delete':
        return this.#delete(this.#flip() ? undefined : this.#chooseListed());
      case 'deleteUnnamed':
        return this.#deleteUnnamed();
      case 'saveRun':
        return this.#saveRun();
      case 'saveNamedRuns':
        return this.#saveNamedRuns();
      case 'openSaved':
        return this.#openSaved();
      case 'restoreOldBackup':
        return this.#restoreOldBackup();
      case 'copyRealKeys':
        return this.#copyRealKeys();
      case 'fullDisk':
        return this.#fillDisk();
    }
  }

  /** Closes all tabs, and compares the stored runs with the model. */
  async finish(): Promise<void> {
    this.log.push('read all runs');
    for (const { page } of this.#tabs) await page.close();
    this.#model.expectStored(await (await this.#openTab()).readAllRuns());
  }

  #show(run: Run, isEmpty = false): void {
    Object.assign(this.#tab, { run, isEmpty });
    this.#model.show(run);
  }

  async #open(what: Opening): Promise<void> {
    await this.#tab.page.open(what);
    const isOwn = what !== 'link' && what !== 'runFile';
    this.#show(blankRun(isOwn), what === 'newCluster' || what === 'scenario');
    // The user may have named the run that this file opened before.
    if (what === 'runFile' && (await this.#tab.page.look()).keys.length === 0)
      await this.#recognize();
    if (what !== 'newCluster') return;
    this.#model.use(this.#tab.run);
    await this.#checkDisk();
  }

  /** Undoes a put, which leaves a branch behind. */
  async #branch(): Promise<void> {
    const { page, run } = this.#tab;
    while (keysOf(run).length <= run.fixedKeys) await this.put();
    const [keys, isNamed] = [keysOf(run), this.#flip()];
    this.log.push(isNamed ? 'undo the put and name its branch' : 'undo the put');
    await page.undo();
    this.#model.edit(run);
    run.branches = [...run.branches.with(-1, { keys, isNamed }), { keys: keys.slice(0, -1) }];
    await this.#check();
    if (isNamed) await page.nameLeftBranch();
  }

  #swapTabs(): void {
    this.#tabs.reverse();
  }

  async #closeTab(): Promise<void> {
    await this.#tabs.shift()?.page.close();
    if (this.#tabs.length === 0) await this.addTab();
  }

  async #closeOtherTab(): Promise<void> {
    await this.#tabs.splice(1)[0]?.page.close();
  }

  async #duplicate(): Promise<void> {
    await this.#closeOtherTab();
    await this.addTab(await this.#tab.page.duplicate());
  }

  /** Both tabs have the same history entry, and neither has stored its run yet. */
  async #duplicateLink(): Promise<void> {
    await this.#open('link');
    await this.#duplicate();
    await (this.#flip() ? this.#name() : this.put());
    await this.move(this.#choose(['closeTab', 'otherTab']));
    await this.put();
  }

  /** Another tab takes or deletes the run of a tab that does not answer, which then changes it. */
  async #freeze(): Promise<void> {
    const frozen = this.#tab;
    const { page, run } = frozen;
    if (page.freeze === undefined || run.isReal) return;
    await this.put();
    await this.#closeOtherTab();
    page.freeze(true);
    this.#tabs.unshift({ page: await page.duplicate(), run, isEmpty: false });
    frozen.run = unnamedCopy(run);
    await this.#check();
    await (this.#flip() ? this.put() : this.#delete(undefined));
    page.freeze(false);
    this.log.push('thaw');
    this.#swapTabs();
    await this.put();
  }

  /** Another tab takes and changes the untouched cluster of a frozen tab, which then only plays. */
  async #freezeUnchanged(): Promise<void> {
    const frozen = this.#tab;
    const { page } = frozen;
    if (page.freeze === undefined) return;
    await this.#closeOtherTab();
    await this.move('newCluster');
    page.freeze(true);
    this.#tabs.unshift({ page: await page.duplicate(), run: frozen.run, isEmpty: false });
    Object.assign(frozen, { run: blankRun(true), isEmpty: true });
    await this.put();
    if (this.#flip()) await this.#name();
    await this.move(this.#choose(['closeTab', 'otherTab']));
    page.freeze(false);
    this.log.push('thaw and step');
    await page.step?.();
    await this.move('newCluster');
    await this.#checkList();
  }

  async #name(): Promise<void> {
    const { page, run } = this.#tab;
    const name = `Demo ${++this.#serial}`;
    this.log.push(`call it ${name}`);
    await page.rename(undefined, name);
    this.#model.rename(run, name);
  }

  async #clearName(): Promise<void> {
    const listed = this.#flip() ? undefined : this.#chooseListed();
    if (listed === undefined && this.#tab.run.name === '') await this.#name();
    const run = listed ?? this.#tab.run;
    // A run without a name needs a key to be told apart.
    if (listed === undefined && keysOf(run).length === 0) await this.put();
    if (keysOf(run).length === 0) return;
    this.log.push(`clear ${run.name}`);
    await this.#tab.page.rename(listed?.name, '');
    this.#model.rename(run, '');
    await this.#checkList();
  }

  async #openNamed(): Promise<void> {
    const run = this.#chooseListed();
    if (run === undefined) return;
    this.log.push(`open ${run.name}`);
    await this.#tab.page.openListed(run.name);
    this.#show(run);
    if (run.isOwn && keysOf(run).length > 0) this.#model.use(run);
    await this.#check();
    await this.#checkDisk();
  }

  async #delete(listed: Run | undefined): Promise<void> {
    const { page, run } = this.#tab;
    // Only a stored run can be deleted.
    if (listed === undefined && (!run.hasWork || (run.isReal && run.name === '')))
      await this.#name();
    this.log.push(`delete ${listed?.name ?? 'the shown run'}`);
    await page.delete(listed?.name);
    this.#model.delete(listed ?? run);
    if (listed === undefined) this.#show(blankRun(true), true);
    await this.#checkList();
  }

  async #deleteUnnamed(): Promise<void> {
    await this.#tab.page.deleteUnnamed();
    for (const run of this.#model.runs)
      if (run.name === '' && this.#tabs.every((tab) => tab.run !== run))
        this.#model.deleteAlone(run);
    await this.#checkList();
  }

  /** Changes the run afterward, so that the file has a version that the browser lacks. */
  async #saveRun(): Promise<void> {
    const { page, run } = this.#tab;
    if (this.#flip()) await this.#branch();
    await this.put();
    this.#files.push({ download: await page.saveRun(), runs: [inFile(run)] });
    await this.put();
  }

  async #saveNamedRuns(): Promise<void> {
    while (this.#model.named.length < 2) {
      if (this.#tab.run.name !== '') await this.move('newCluster');
      await this.put();
      await this.#name();
    }
    await this.#backUp();
    await this.#delete(this.#chooseListed());
  }

  async #backUp(): Promise<SavedFile> {
    const runs = this.#model.named.map(inFile);
    const file: SavedFile = {
      download: await this.#tab.page.saveNamedRuns(),
      runs,
      isBackup: true,
    };
    this.log.push('back up');
    this.#files.push(file);
    return file;
  }

  /** Restores a backup from before the last edit. That edit is in the browser or in a later one. */
  async #restoreOldBackup(): Promise<void> {
    await this.move('newCluster');
    await this.put();
    await this.#name();
    const old = await this.#backUp();
    await this.put();
    if (this.#flip()) return this.#openFile(old);
    const later = await this.#backUp();
    await this.#delete(undefined);
    for (const file of this.#flip() ? [old, later] : [later, old]) await this.#openFile(file);
  }

  async #openSaved(): Promise<void> {
    if (this.#files.length === 0) await this.move(this.#choose(['saveRun', 'saveNamedRuns']));
    await this.#openFile(this.#choose(this.#files));
  }

  /** Opens a file twice. The second time must add nothing. */
  async #openFile({ download, runs, isBackup }: SavedFile): Promise<void> {
    this.log.push(`open the file of ${runs.map(runText).join('; ')}`);
    await this.#closeOtherTab();
    for (const saved of runs) this.#model.restore(saved);
    const { page } = this.#tab;
    const only = isBackup ? undefined : runs[0];
    for (const between of [this.#choose(['reload', 'newCluster'] as const), undefined]) {
      await page.openDownload(download, only && keysOf(only));
      await this.#recognize();
      if (only !== undefined && !isSameAsFile(this.#tab.run, only))
        throw new Error(`the file opened ${runText(this.#tab.run)}`);
      await this.#checkList();
      if (between !== undefined) await this.move(between);
    }
  }

  async #copyRealKeys(): Promise<void> {
    await this.#tab.page.copyRealKeys();
    this.#show(blankRun(true, true));
    await this.put();
    // This also shows that the walk can find real keys at all.
    if ((await this.#tab.page.countRealRuns(Infinity)) === 0) throw new Error('no copy is stored');
    await this.move(this.#choose(['name', 'example', 'link', 'saveRun', 'otherTab', 'reload']));
  }

  /** A refused change is kept by a name or by Undo. After a reload, the run may lack it. */
  async #fillDisk(): Promise<void> {
    const { page, run } = this.#tab;
    if (run.isReal) return;
    await this.put();
    if (isFull(run)) await this.#branch();
    const { branches, edits } = run;
    await this.put('putOnFullDisk');
    const recovery = this.#choose(['name', 'undo', 'reload']);
    this.log.push(`recover by ${recovery}`);
    if (recovery === 'name') return this.#name();
    if (recovery === 'undo') {
      await page.open('newCluster');
      return page.undo();
    }
    await page.reload();
    const { name, keys } = await this.#look();
    // A history entry holds a shared run's changes, which become a run beside the stored one.
    const changed = isSame(keys, keysOf(run)) ? (name ? { ...run } : unnamedCopy(run)) : undefined;
    Object.assign(run, { branches, edits });
    if (changed === undefined) return;
    this.#show(this.#model.keep(changed));
    this.#model.edit(changed);
    await this.#checkList();
  }

  /** Accepts any run that is whole and that no other tab has, or a copy of another tab's run. */
  async #recognize(): Promise<void> {
    const shown = await this.#look();
    const other = this.#tabs[1]?.run;
    const isShown = (run: Run): boolean => run !== other && isSame(screenOf(run), shown);
    const known = [this.#tab.run, ...this.#model.runs].find(isShown);
    const copy = other?.isOwn === false ? { ...unnamedCopy(other), hasWork: false } : undefined;
    if (known !== undefined && this.#model.runs.includes(known)) return this.#show(known);
    if (copy === undefined || shown.keys.length === 0) this.#show(blankRun(false));
    else this.#show(this.#model.add(copy));
    await this.#check();
  }

  async #look(): Promise<ShownRun> {
    const shown = await this.#tab.page.look();
    return { ...shown, name: withoutDate(shown.name) };
  }

  async #check(): Promise<void> {
    expectSame('the shown run', await this.#look(), screenOf(this.#tab.run));
  }

  async #checkList(): Promise<void> {
    this.#model.expectNames(await this.#tab.page.listNames(), this.#tab.run);
  }

  async #checkDisk(): Promise<void> {
    const max = this.#model.realRunsMax(this.#tabs.map(({ run }) => run));
    const found = await this.#tab.page.countRealRuns(max);
    if (found > max) throw new Error(`${found} stored runs have real keys, but only ${max} may`);
  }
}

/**
 * Makes every kind of move once per round, in a random order and with puts in between. Rejects with
 * the moves so far if the page disagrees with the model.
 * @param rounds may be a fraction, for a random part of a round
 * @param openTab opens a tab at the plain address
 */
export async function walkBetweenRuns(
  seed: number,
  rounds: number,
  openTab: () => Promise<WalkedTab>,
): Promise<void> {
  const random = createPrng(seed, 'run walk');
  const moves = Array.from({ length: Math.ceil(rounds) }, () => MOVES).flat();
  const walk = new Walk(random, openTab);
  try {
    await walk.addTab();
    for (let made = 0; made < rounds * MOVES.length; made++) {
      if (random.nextBelow(3) === 0) await walk.put();
      await walk.move(elementAt(moves.splice(random.nextBelow(moves.length), 1), 0));
    }
    await walk.finish();
  } catch (error) {
    throw new Error(`${describeError(error)}\nMoves: ${walk.log.join(', ')}`, { cause: error });
  }
}
