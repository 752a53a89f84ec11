/**
 * Changes whenever the same spec would produce a different trace. It is independent of the app
 * version and the storage format. A run from another version can be continued with this one (see
 * `src/runtime/time-travel/older-past.ts`).
 */
export const ENGINE_VERSION: string = '17';
