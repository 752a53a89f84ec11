/**
 * A namespace is a file directly in a language's folder. The English one defines the keys and their
 * types, and is bundled with the code that imports it. Its translations load on demand.
 */

import { createStore } from 'zustand/vanilla';

/** The name of each namespace whose English messages have been imported so far. */
export const namespaces = createStore<ReadonlyMap<object, string>>(() => new Map());

/**
 * Makes English messages translatable.
 * @param name the file's name without its extension, which is the same in every language
 */
export function defineNamespace<T extends object>(name: string, english: T): T {
  namespaces.setState((known) => new Map(known).set(english, name), true);
  return english;
}

/** Makes every key optional at any depth. Functions and arrays are translated as a whole. */
export type PartialMessages<T> = T extends ((...args: never[]) => unknown) | readonly unknown[]
  ? T
  : T extends object
    ? { readonly [Key in keyof T]?: PartialMessages<T[Key]> }
    : T;
