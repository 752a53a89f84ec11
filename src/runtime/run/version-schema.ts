/** Validates the parts of a version (version.ts) in a file. */

import * as v from 'valibot';

/** Far beyond any clock's error, and far enough from the end of `Date` for all later edits. */
const EDITED_AT_MAX = 1e15;
const ID_MAX = 100;

const countSchema = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(EDITED_AT_MAX));

export const idSchema = v.pipe(v.string(), v.nonEmpty(), v.maxLength(ID_MAX));
export const dateSchema = countSchema;
export const editsSchema = v.record(idSchema, countSchema);
