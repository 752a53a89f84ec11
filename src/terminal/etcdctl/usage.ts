/** The output of etcdctl when it runs no command: help, usage errors and unknown help topics. */

import { releaseOf } from '#base/etcd-version.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { cobraUsage, type CommandGroup } from '#terminal/etcdctl/cobra-help.ts';
import { commandAt, type Command, type Invocation } from '#terminal/etcdctl/command.ts';
import { globalFlags } from '#terminal/etcdctl/global-flags.ts';
import { helpText } from '#terminal/etcdctl/help.ts';

const GROUPS: readonly CommandGroup[] = [
  {
    title: 'Key-value commands',
    names: ['compaction', 'del', 'get', 'lease', 'put', 'txn', 'watch'],
  },
  {
    title: 'Cluster maintenance commands',
    names: ['alarm', 'defrag', 'downgrade', 'endpoint', 'member', 'move-leader', 'snapshot'],
  },
  { title: 'Concurrency commands', names: ['elect', 'lock'] },
  { title: 'Authentication commands', names: ['auth', 'role', 'user'] },
  {
    title: 'Utility commands',
    names: ['check', 'completion', 'help', 'make-mirror', 'options', 'version'],
  },
];

const OPTIONS_HINT =
  'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n';

/** Removes the duplicate of a usage error, unless the release prints it twice. */
const problemText = (profile: string, stderr: string): string =>
  clientRules(profile).repeatsUsageErrors
    ? stderr
    : stderr.replace(/^(Error: [^]*?)\n(|Run '.*' for usage\.)\n\1\n$/, '$1\n$2\n');

export function usageOutput(
  profile: string,
  tree: Command,
  found: Exclude<Invocation, { readonly type: 'run' }>,
): { readonly stdout: string; readonly stderr: string } {
  const problem = problemText(profile, found.stderr);
  if (found.type === 'error') return { stdout: '', stderr: problem };
  const { hasCobraHelp, printsUsageToStderr } = clientRules(profile);
  const { version, api } = releaseOf(profile);
  const usage = hasCobraHelp
    ? cobraUsage(tree, found.path, { globals: 'hidden', groups: GROUPS })
    : helpText(tree, found.path, globalFlags(profile), version, api);
  if (problem === '') {
    const { short } = commandAt(tree, found.path) ?? tree;
    return { stdout: hasCobraHelp ? `${short}\n\n${usage}${OPTIONS_HINT}` : usage, stderr: '' };
  }
  if (!printsUsageToStderr) return { stdout: usage, stderr: problem };
  // The usage goes between the message and the empty line that ends a usage error.
  const message = `${problem.trimEnd()}\n`;
  return { stdout: '', stderr: `${message}${usage}${problem.slice(message.length)}` };
}
