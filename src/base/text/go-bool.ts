/** Boolean parsing for the flags and form values of etcd and its tools. */

const TRUE_TEXTS = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE_TEXTS = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

/** Parses like Go's strconv.ParseBool. Returns undefined for invalid input. */
export const parseBool = (text: string): boolean | undefined =>
  TRUE_TEXTS.has(text) ? true : FALSE_TEXTS.has(text) ? false : undefined;
