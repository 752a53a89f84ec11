/** Matches the scenario syntax that names a background command or selects its member. */
const PREFIXES = /^(?:(?:&\S*|at\s+\S+:)\s+)+/u;

/** Matches simulator commands, which teach nothing about etcd, and a command's input. */
const HIDDEN = /^(?:(?:play|wait|expect)\b|<|$)/u;

/** Returns the shell commands to show under an action. */
export const commandsOfAction = (lines: readonly string[]): readonly string[] =>
  lines.map((line) => line.trim().replace(PREFIXES, '')).filter((line) => !HIDDEN.test(line));
