/** Reads a request back from its command line. */

import type { PanelRequest, RequestInput } from '#protocol/panel-request.ts';
import { isPanelProcess, processNumber, terminalOf } from '#runtime/frame/actor-names.ts';
import { CONNECTION_FLAG } from '#runtime/frame/connection-flag.ts';
import { DEFAULT_ENDPOINT } from '#runtime/terminal/terminal.ts';
import type { Process } from '#sim/state/client.ts';
import { memberAt } from '#sim/state/endpoint.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { argvFlag } from '#terminal/load-settings.ts';

/** More than the page shows of a value. */
const VALUE_MAX = 200;

function inputOf(
  [, method, key = '', value = '']: readonly string[],
  flags: readonly string[],
  env: Process['env'],
): RequestInput | undefined {
  const prefix = flags.includes('--prefix');
  if (method === 'put') return { method, key, value: value.slice(0, VALUE_MAX) };
  if (method === 'get')
    return { method, key, prefix, serializable: flags.includes('--consistency=s') };
  // A key that looks like a flag is passed in the environment.
  if (method === 'watch') return { method, key: env['ETCDCTL_WATCH_KEY'] ?? key, prefix };
  return method === 'del' ? { method, key, prefix } : undefined;
}

/** Returns whether a flag takes a value and does not change the form of the output. */
const isNeutral = (flag: string): boolean =>
  CONNECTION_FLAG.test(flag) || /^--(?:consistency|lease)(?:=|$)/.test(flag);

/** Returns whether a typed command prints its result as the panel's requests do. */
const isPlain = (
  words: readonly string[],
  flags: readonly string[],
  env: Process['env'],
): boolean =>
  words[0] === 'etcdctl' &&
  words[1] !== 'watch' &&
  words.length === (words[1] === 'put' ? 4 : 3) &&
  flags.every((flag) => flag === '--' || flag === '--prefix' || isNeutral(flag)) &&
  env['ETCDCTL_API'] !== '2' &&
  env['ETCDCTL_WRITE_OUT'] === undefined;

/** Returns undefined unless the process is one of the panel's, or a plain put, get or delete. */
export function readRequest(
  { name, argv, env }: Pick<Process, 'name' | 'argv' | 'env'>,
  slots: readonly SimMember[],
): PanelRequest | undefined {
  const flagsEnd = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const isFlag = (word: string, at: number): boolean => at <= flagsEnd && word.startsWith('-');
  const flags = argv.filter(isFlag);
  const takesNext = (word = ''): boolean => isNeutral(word) && !word.includes('=');
  const words = argv.filter(
    (word, at) => !isFlag(word, at) && !(at < flagsEnd && takesNext(argv[at - 1])),
  );
  if (!isPanelProcess(name) && !isPlain(words, flags, env)) return undefined;
  const input = inputOf(words, flags, env);
  if (input === undefined) return undefined;
  const endpoints = (argvFlag(argv.slice(0, flagsEnd), 'endpoints') ?? DEFAULT_ENDPOINT).split(',');
  return {
    id: processNumber(name),
    terminal: terminalOf(name),
    input,
    members: endpoints.flatMap((endpoint) => slots[memberAt(slots, endpoint) - 1]?.name ?? []),
    stdout: '',
    stderr: '',
    events: [],
    hasDroppedEvents: false,
  };
}
