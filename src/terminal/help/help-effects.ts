/** The effects of a program that prints its help or a usage error instead of running a command. */

import { encodeLossless } from '#base/bytes.ts';
import type { ProgramEffect } from '#terminal/program.ts';

export const helpOutput = (type: 'stdout' | 'stderr', text: string): ProgramEffect => ({
  type,
  data: encodeLossless(text),
  isHelp: true,
});

export const helpAndExit = (
  stdout: string,
  stderr: string,
  code: number,
): readonly ProgramEffect[] => [
  ...(stdout === '' ? [] : [helpOutput('stdout', stdout)]),
  ...(stderr === '' ? [] : [helpOutput('stderr', stderr)]),
  { type: 'exit', code },
];
