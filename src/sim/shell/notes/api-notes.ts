/** Explains commands that were written for a different version of etcd's API. */

import { releaseOf } from '#base/etcd-version.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { membersAt } from '#sim/shell/notes/address-notes.ts';
import {
  CONNECTION_FLAG,
  ENDPOINT_FLAGS,
  flagText,
  type ClientLine,
} from '#sim/shell/notes/client-line.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { etcdctlCompletions } from '#terminal/etcdctl-program.ts';

/** The closest v3 command to each v2 command. It is empty if there is none. */
const V3_COMMANDS = new Map<string, readonly string[]>([
  ['set', ['put']],
  ['mk', ['put']],
  ['update', ['put']],
  ['rm', ['del']],
  ['ls', ['get', '--prefix', '--keys-only']],
  ['cluster-health', ['endpoint', 'health', '--cluster']],
  ['backup', ['snapshot', 'save', 'backup.db']],
  ...['mkdir', 'rmdir', 'setdir', 'updatedir', 'exec-watch'].map((name) => [name, []] as const),
]);

/** The v3 name of each v2 flag. It is empty if v3 needs no flag. */
const V3_FLAGS = new Map<string, string>([
  ...[...ENDPOINT_FLAGS].map((name) => [name, '--endpoints'] as const),
  ['--ca-file', '--cacert'],
  ['--cert-file', '--cert'],
  ['--key-file', '--key'],
  ['--username', '--user'],
  ['-u', '--user'],
  ['--output', '--write-out'],
  ['-o', '--write-out'],
  ['--timeout', '--dial-timeout'],
  ['--total-timeout', '--command-timeout'],
  ['--recursive', '--prefix'],
  ['-r', '--prefix'],
  ...['--no-sync', '--sort', '--quorum', '--forever', '-f', '-p'].map(
    (name) => [name, ''] as const,
  ),
]);

const CURL_HTTP_ERROR = 22;
const V3_ONLY =
  /No help topic for '(?:put|del|txn|lease|endpoint|snapshot|compact\w*|defrag|alarm|lock|elect|version|move-leader|check|make-mirror|grant-\w+)'|not defined: -+(?:prefix|keys-only|from-key|rev|cacert|cert|key|user|w|write-out)\s/;

/** v3 has different verbs and a different model of permissions. */
const isV2Auth = (words: readonly string[]): boolean =>
  /^(?:user|role) (?:grant|revoke|remove)(?: |$)/.test(words.join(' '));

/** Returns the closest v3 command, unless it would lose a condition or an expiry. */
function inV3({ words: [name = '', ...operands], flags }: ClientLine): string | undefined {
  const command = V3_COMMANDS.get(name) ?? [name];
  if (
    command.length === 0 ||
    isV2Auth([name, ...operands]) ||
    flags.some((flag) => /^-\w{2}/.test(flag.name)) ||
    flags.some((flag) => /^--(?:ttl|swap|with|after|in-order|dir)/.test(flag.name))
  )
    return undefined;
  const renamed = flags
    .map(({ name: old, value }) => ({
      name: V3_FLAGS.get(old) ?? old,
      value: value === 'extended' ? 'fields' : value,
    }))
    .filter(
      (flag) => flag.name !== '' && !flag.name.endsWith('-dir') && !command.includes(flag.name),
    );
  // Removing the directory /a must not remove /ab.
  const isTree = name === 'rm' && renamed.some((flag) => flag.name === '--prefix');
  const keys = isTree ? operands.map((key) => key.replace(/\/?$/, '/')) : operands;
  if (name === 'ls' && keys.length === 0) keys.push('');
  return quoteWords(['etcdctl', ...command, ...keys, ...renamed.map(flagText)]);
}

/** Explains a snapshot command that etcdctl no longer has, unless its output already does. */
export function movedCommandNote(
  { argv, words, flags }: ClientLine,
  output: string,
  profile: string,
): TerminalNote | undefined {
  const [group, name = ''] = words;
  if (argv[0] !== 'etcdctl' || group !== 'snapshot' || !['restore', 'status'].includes(name))
    return undefined;
  if (etcdctlCompletions(profile, [group]).commands.includes(name) || output.includes('`etcdutl'))
    return undefined;
  const offline = flags.filter((flag) => !CONNECTION_FLAG.test(flag.name)).map(flagText);
  return { id: 'moved-to-etcdutl', lines: [quoteWords(['etcdutl', ...words, ...offline])] };
}

export function apiNotes(
  core: SimState,
  line: ClientLine,
  output: string,
  code: number,
): readonly TerminalNote[] {
  const { argv, isV2, words } = line;
  const targets = membersAt(core, line);
  const servesV2 = (targets.length > 0 ? targets : core.slots).some(
    ({ config }) => releaseOf(config.profile).hasV2 && settingsOf(config).enableV2,
  );
  const newCluster = ['play new --profile 3.5 --enable-v2'];
  if (line.isHttp) {
    if (!output.includes('404') && code !== CURL_HTTP_ERROR) return [];
    if (argv.some((word) => word.includes('/v3alpha/')))
      return [
        {
          id: 'old-gateway-path',
          lines: [quoteWords(argv.map((word) => word.replace('/v3alpha/', '/v3/')))],
        },
      ];
    return !servesV2 && argv.some((word) => word.includes('/v2/'))
      ? [{ id: 'v2-disabled', lines: newCluster }]
      : [];
  }
  // v3 responds to an unknown verb with its help and no error.
  if (
    (code === 0 && (isV2 || !isV2Auth(words) || !output.includes('USAGE'))) ||
    argv[0] !== 'etcdctl'
  )
    return [];
  const useV3 = isV2 ? ['export ETCDCTL_API=3'] : [];
  if (isV2 && V3_ONLY.test(output))
    return [{ id: 'v3-command', lines: [...useV3, quoteWords(argv)] }];
  const [, long, short] = /unknown (?:flag: (\S+)|shorthand flag: '(.)')/.exec(output) ?? [];
  const isV2Command =
    V3_COMMANDS.has(words[0] ?? '') || (isV2Auth(words) && /USAGE|unknown/.test(output));
  const needsV2 = isV2
    ? !servesV2 && /invalid json|404|unsupported/.test(output)
    : isV2Command || V3_FLAGS.has(long ?? `-${short}`);
  if (!needsV2) return [];
  const useV2 = 'export ETCDCTL_API=2';
  if (servesV2 && isV2Command) return [{ id: 'v2-not-selected', lines: [useV2, quoteWords(argv)] }];
  const command = inV3(line);
  const notes: TerminalNote[] =
    command === undefined ? [] : [{ id: 'v2-command', lines: [...useV3, command] }];
  if (!servesV2 && (isV2 || isV2Command || command === undefined))
    notes.push({ id: 'v2-disabled', lines: [...newCluster, useV2] });
  return notes;
}
