/** All programs that a client can run. */

import { setCommandLineParser } from '#terminal/command-line.ts';
import { etcdctl } from '#terminal/etcdctl-program.ts';
import { etcdutl } from '#terminal/etcdutl/program.ts';
import { curl } from '#terminal/http/curl.ts';
import { httpie } from '#terminal/http/httpie.ts';
import { parseCommandLine } from '#terminal/parse-command-line.ts';
import type { Program, ProgramRegistry } from '#terminal/program.ts';
import { etcd } from '#terminal/etcd-program.ts';
import { SHELL_PROGRAM_NAMES, shellProgram } from '#terminal/shell/shell-program.ts';

/** Programs that the shell starts as simulated processes. All other commands are built in. */
const EXTERNAL: ProgramRegistry = { etcdctl, curl, http: httpie, etcd, etcdutl };

const SHELL: Program = shellProgram(EXTERNAL);

/** Includes the shell's commands so that programs can spawn them, as in `lock NAME sh -c …`. */
export const PROGRAMS: ProgramRegistry = {
  ...Object.fromEntries(SHELL_PROGRAM_NAMES.map((name) => [name, SHELL] as const)),
  ...EXTERNAL,
};

setCommandLineParser((argv) => parseCommandLine(argv, PROGRAMS));
