/** The shape of a wrapper that a tool puts around log lines. */

/** A line, and what the wrappers removed so far have revealed about it. */
export interface Peeled {
  text: string;
  /** The container, pod or host, or empty. */
  source: string;
  /** The program that the journal or a supervisor names as the writer, or empty. */
  program: string;
  /** The wrapper's timestamp, or empty. */
  time: string;
  /** Fields that the wrapper stores next to the message, in zap's syntax. */
  fields: string;
  /** Whether the container runtime split the entry, so that the next line continues it. */
  isPartial: boolean;
  readonly wrappers: string[];
}

export interface Layer {
  /** The tool or format, as shown to the user. Empty for mere decoration. */
  readonly name: string;
  /** Matches the start of every line that has the wrapper, if the start reveals it. */
  readonly start?: RegExp;
  /** Removes the wrapper and returns true, or returns false if the line does not have it. */
  readonly peel: (line: Peeled) => boolean;
}

/** Makes a layer from the pattern of a prefix. Its named groups fill in the line. */
export const prefixLayer = (name: string, pattern: RegExp): Layer => ({
  name,
  start: pattern,
  peel(line) {
    const found = pattern.exec(line.text);
    if (found === null) return false;
    const { source, program, time, partial } = found.groups ?? {};
    line.text = line.text.slice(found[0].length);
    if (source !== undefined) line.source = source;
    if (program !== undefined) line.program = program;
    if (time !== undefined) line.time = time;
    if (partial !== undefined) line.isPartial = true;
    return true;
  },
});
