/** Matches the scenario syntax that names a background command or selects its member. */
const PREFIXES = /^(?:(?:&\S*|at\s+\S+:)\s+)+/u;

/** Returns the command to show under an action. Simulator commands teach nothing about etcd. */
export function commandOfAction([first = '']: readonly string[]): string | undefined {
  const command = first.trim().replace(PREFIXES, '');
  return /^(?:play\b|wait\b|$)/u.test(command) ? undefined : command;
}
