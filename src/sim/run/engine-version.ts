/**
 * Changes whenever the same spec would give another trace. It is not the page's version, and not the form of anything
 * that is stored: a run that another version played goes on with this one (`src/runtime/time-travel/older-past.ts`).
 */
export const ENGINE_VERSION: string = '15';
