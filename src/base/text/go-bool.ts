/** Booleans as etcd and its tools read them from flags and forms. */

const TRUE_TEXTS = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE_TEXTS = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

/** As Go's strconv.ParseBool; undefined for what that refuses. */
export const parseBool = (text: string): boolean | undefined =>
  TRUE_TEXTS.has(text) ? true : FALSE_TEXTS.has(text) ? false : undefined;
