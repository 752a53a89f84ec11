/**
 * Changes when the same spec would produce a different trace, except for the narrow bug fixes that
 * docs/internals/storage.md describes. It is independent of the app version and the storage format.
 * A run from another version can be continued (see `src/runtime/time-travel/older-past.ts`).
 */
export const ENGINE_VERSION: string = '17';
