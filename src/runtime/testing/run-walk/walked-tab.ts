/** The user's actions in one tab, which the walk makes through a controller or a real page. */

/** The keys that the walk has put on one branch, in order. */
export type Keys = readonly string[];

/** Finds the walk's keys in a text. */
export const keysIn = (text: string): Keys => [...new Set(text.match(/w\d+/g))].toSorted();

/** Finds the name that the walk has given to a run, or returns an empty one. */
export const nameIn = (text: string): string => /Demo \d+(?: \([^)]*\))?/.exec(text)?.[0] ?? '';

/** A copy of real keys has this one, which a stored run holds as text or as base64. */
export const REAL_KEY = { text: 'greeting', base64: 'Z3JlZXRpbmc=' } as const;

/** Each of these moves opens a run that has none of the walk's keys. */
export const OPENINGS = ['newCluster', 'link', 'runFile', 'scenario', 'example', 'lesson'] as const;
export type Opening = (typeof OPENINGS)[number];

export interface ShownRun {
  readonly name: string;
  readonly keys: Keys;
  readonly branches: number;
}

export interface WholeRun {
  readonly name: string;
  readonly branches: readonly Keys[];
}

export interface Download {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Methods that take a `listed` name act on that run, or on the shown one if it is undefined. */
export interface WalkedTab {
  /** An example or a lesson is continued in the playground. */
  open(what: Opening): Promise<void>;
  /** Looks at an example, and returns to the playground. */
  visitExample(): Promise<void>;
  copyRealKeys(): Promise<void>;
  put(key: string): Promise<void>;
  /** Puts a key while the disk is full, checks that the page says so, and makes room again. */
  putOnFullDisk(key: string): Promise<void>;
  undo(): Promise<void>;
  /** Names the branch that Undo has just left. */
  nameLeftBranch(): Promise<void>;
  /** Does nothing in the tab's first history entry. */
  back(): Promise<void>;
  reload(): Promise<void>;
  /** Opens a tab with this one's history entry. */
  duplicate(): Promise<WalkedTab>;
  /** Stops or resumes answering other tabs. Only set if they then take this tab's run. */
  readonly freeze?: ((isFrozen: boolean) => void) | undefined;
  /** Advances the run without changing it. Only set together with {@link freeze}. */
  readonly step?: (() => Promise<void>) | undefined;
  close(): Promise<void>;
  rename(listed: string | undefined, name: string): Promise<void>;
  openListed(listed: string): Promise<void>;
  delete(listed: string | undefined): Promise<void>;
  deleteUnnamed(): Promise<void>;
  saveRun(): Promise<Download>;
  saveNamedRuns(): Promise<Download>;
  /** @param keys those of the file's run, or undefined if it has several, which are only stored */
  openDownload(download: Download, keys: Keys | undefined): Promise<void>;
  look(): Promise<ShownRun>;
  /** Returns the names in the list of runs. */
  listNames(): Promise<readonly string[]>;
  /** Counts the databases that have {@link REAL_KEY}. May wait for them to drop to `expected`. */
  countRealRuns(expected: number): Promise<number>;
  /** Opens every listed run, and returns the keys on each of its branches. */
  readAllRuns(): Promise<readonly WholeRun[]>;
}
