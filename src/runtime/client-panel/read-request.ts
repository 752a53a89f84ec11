/** Reads a request back from its command line. */

import type { PanelRequest, RequestInput } from '#protocol/panel-request.ts';
import { isPanelProcess, processNumber, terminalOf } from '#runtime/frame/actor-names.ts';
import type { Process } from '#sim/state/client.ts';
import { memberAt } from '#sim/state/endpoint.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { commandLineOf, type EtcdctlCommand } from '#terminal/command-line.ts';
import { splitLogin } from '#base/text/login.ts';
import { textStart } from '#base/text/shorten.ts';

/** More than the page shows of a value. */
const VALUE_MAX = 200;

/** The global flags that change the form of the output. */
const OUTPUT_FLAGS = ['write-out', 'hex', 'debug'];
/** The flags of put, get and del that do not change it. */
const PLAIN_FLAGS = new Set(['prefix', 'consistency', 'lease']);

function inputOf(
  { subcommand: method, args: [key = '', value = ''], flags }: EtcdctlCommand,
  env: Process['env'],
): RequestInput | undefined {
  const prefix = flags['prefix'] === true;
  if (method === 'put') return { method, key, value: textStart(value, VALUE_MAX) };
  if (method === 'get') return { method, key, prefix, serializable: flags['consistency'] === 's' };
  // A key that looks like a flag is passed in the environment.
  if (method === 'watch') return { method, key: env['ETCDCTL_WATCH_KEY'] ?? key, prefix };
  return method === 'del' ? { method, key, prefix } : undefined;
}

/** Returns whether a typed command prints its result as the panel's requests do. */
const isPlain = (
  { subcommand, args, changed, ownFlags }: EtcdctlCommand,
  env: Process['env'],
): boolean =>
  subcommand !== 'watch' &&
  args.length === (subcommand === 'put' ? 2 : 1) &&
  ownFlags.every(({ name }) => PLAIN_FLAGS.has(name)) &&
  OUTPUT_FLAGS.every((name) => !changed.includes(name)) &&
  env['ETCDCTL_WRITE_OUT'] === undefined &&
  env['ETCDCTL_API'] !== '2';

/** Returns undefined unless the process is one of the panel's, or a plain put, get or delete. */
export function readRequest(
  { name, argv, env }: Pick<Process, 'name' | 'argv' | 'env'>,
  slots: readonly SimMember[],
): PanelRequest | undefined {
  const command = commandLineOf(argv)?.etcdctl;
  if (command === undefined || (!isPanelProcess(name) && !isPlain(command, env))) return undefined;
  const input = inputOf(command, env);
  if (input === undefined) return undefined;
  const login = command.flags['user'];
  return {
    id: processNumber(name),
    terminal: terminalOf(name),
    input,
    members: command.endpoints.flatMap(
      (endpoint) => slots[memberAt(slots, endpoint) - 1]?.name ?? [],
    ),
    ...(isPanelProcess(name) && { user: typeof login === 'string' ? splitLogin(login).name : '' }),
    stdout: '',
    stderr: '',
    events: [],
    hasDroppedEvents: false,
  };
}
