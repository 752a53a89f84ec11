/** What the conductor needs of the browser, as a port: the worker layer makes the real one, tests one in memory. */

import type { MembersSetup } from '#runtime/workers/members.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { Shell } from '#runtime/terminal/terminals.ts';
import type { Bytes } from '#base/bytes.ts';

/** What a tab keeps: named bytes. */
export interface Records {
  /** All that there is, by name. */
  read(): Promise<ReadonlyMap<string, Bytes>>;
  /**
   * Makes all of these changes or none; undefined removes. Once this has been called the end of the tab does not stop
   * it, unless {@link endsWithTab}. Rejects where the browser refuses.
   */
  write(changes: ReadonlyMap<string, Bytes | undefined>): Promise<void>;
  /** A write that is under way when the tab ends is taken back. */
  readonly endsWithTab?: boolean;
  /** The files in which the first release kept the run (version-1.ts); empty where there are none. */
  readFirstForm(): Promise<ReadonlyMap<string, Bytes>>;
  removeFirstForm(): Promise<void>;
}

/** Where this tab may keep its cluster. */
export type Storage =
  | { readonly type: 'owned'; readonly records: Records }
  /** Another tab owns it. */
  | { readonly type: 'second-tab' }
  /** The browser refuses; `detail` is its word. */
  | { readonly type: 'refused'; readonly detail: string };

export interface Environment extends MembersSetup {
  /** Waits while the page draws its first picture: what is loaded after it would take the processors from that. */
  readonly yieldToPage?: () => Promise<void>;
  /** Wall µs from any start, never falling. */
  readonly now: () => number;
  readonly programs: ProgramRegistry;
  readonly shell: () => Shell;
  /**
   * Loads what a new cluster does without until somebody acts: until then there are no programs and there is no shell.
   */
  readonly loadCommands: () => Promise<void>;
  /** Opens what is stored under a name. */
  readonly openStorage: (scope: string) => Promise<Storage>;
  /** Removes everything that the site stored in the browser. */
  readonly deleteStored: (scope: string) => Promise<void>;
  /** A seed for a new cluster of which none was asked. */
  readonly newSeed: () => number;
}
