/** Implements POSIX awk. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { AwkMachine } from '#terminal/shell/awk/machine.ts';
import { AwkMemory, type AwkArray } from '#terminal/shell/awk/memory.ts';
import { parseAwk } from '#terminal/shell/awk/parse.ts';
import { AwkStreams } from '#terminal/shell/awk/streams.ts';
import { awkTokens, awkError, unescape } from '#terminal/shell/awk/tokens.ts';
import { fromExternal } from '#terminal/shell/awk/values.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import { loginEnvironment } from '#terminal/shell/state.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';

export function* awk<W>(
  frame: ExecContext<W>,
  args: readonly string[],
  _name: string,
): Task<number, W> {
  const { flags, all, rest } = readOptions(
    'awk',
    args,
    '+F:v:f:',
    'field-separator=F assign=v file=f',
  );
  const lists = flags.has('f') ? yield* openInputs(frame, 'awk', all('f')) : undefined;
  if (lists !== undefined && lists.missing > 0) return 2;
  const [program, ...operands] =
    lists === undefined ? rest : [(yield* readLines(lists.inputs)).join('\n'), ...rest];
  if (program === undefined) throw awkError('usage: awk [-F sep] PROGRAM [FILE]...');
  const names = [
    ...awkTokens(program).flatMap(({ type, text }) => (type === 'name' ? text : [])),
    ...all('v'),
  ];
  const ofGawk = names.find((name) =>
    /^(?:IGNORECASE|FPAT|FIELDWIDTHS|PROCINFO|nextfile)\b/.test(name),
  );
  if (ofGawk !== undefined)
    throw unsupported('awk', ofGawk, 'use tolower(), split(), sort or next');
  const memory = new AwkMemory();
  const arrayOf = (items: Readonly<Record<string, string>> | readonly string[]): AwkArray =>
    new Map(Object.entries(items).map(([key, text]) => [key, fromExternal(text)]));
  memory.globals.set('FS', flags.get('F') === 't' ? '\t' : unescape(flags.get('F') ?? ' '));
  memory.globals.set('ENVIRON', arrayOf(loginEnvironment(frame.state)));
  memory.globals.set('ARGV', arrayOf(['awk', ...operands])).set('ARGC', operands.length + 1);
  for (const word of all('v'))
    if (!memory.define(word)) throw awkError(`improper assignment: -v ${word}`);
  const { host } = frame.state.shared;
  const seconds = (): number =>
    Math.floor(host.epochMillis() / 1000 + host.now() / MICROS_PER_SECOND);
  const streams = new AwkStreams(frame, memory, operands);
  const code = yield* new AwkMachine(parseAwk(program), memory, streams, seconds).run();
  yield* streams.closeAll();
  return streams.lacksInput ? 2 : code;
}
