/**
 * `etcd` as a simulated program. It handles `--version` and the discovery that precedes a member's
 * start.
 */

import type { Program, ProgramStart, ProgramStep } from '#terminal/program.ts';
import { JOIN_SUBCOMMAND, REQUEST_MICROS, URL_PHASES } from '#terminal/discovery-program.ts';
import { releaseOf } from '#base/etcd-version.ts';
import { TOKEN_PHASES } from '#terminal/discovery-v3-program.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { readCommandLine } from '#terminal/etcd-flags/flag-values.ts';
import { USAGE } from '#terminal/etcd-flags/help.ts';
import { launch, readsInput, resume } from '#terminal/etcdctl/runner.ts';
import { helpAndExit } from '#terminal/help/help-effects.ts';

interface ProgramOutput {
  readonly stdout?: string;
  readonly stderr?: string;
  readonly code: number;
}

/** Creates a program that prints its output and exits immediately. */
const immediateProgram = (
  run: (args: readonly string[], start: ProgramStart) => ProgramOutput,
): Program => ({
  start: (s) => {
    const { stdout = '', stderr = '', code } = run(s.argv.slice(1), s);
    return { state: null, effects: helpAndExit(stdout, stderr, code) };
  },
  step: (state) => ({ state, effects: [] }),
});

/** Returns the result of a command line that etcd cannot parse. */
function usageError(args: readonly string[], profile: string): ProgramOutput | undefined {
  try {
    readCommandLine(args, profile);
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    if (error.kind === 'usage') return { stderr: `${error.message}\n${USAGE}`, code: 2 };
  }
  return undefined;
}

const version = immediateProgram((args, s) =>
  args.includes('--version')
    ? (usageError(args, s.profile) ?? {
        stdout: `etcd Version: ${releaseOf(s.profile).version}\nGit SHA: none\nGo Version: none\nGo OS/Arch: none\n`,
        code: 0,
      })
    : {
        stderr: 'etcd: a member is started by the terminal itself, not by a program in it\n',
        code: 1,
      },
);

const PHASES = new Map([...URL_PHASES, ...TOKEN_PHASES]);

function discover(start: ProgramStart): ProgramStep {
  const args = start.argv.slice(2);
  const endpoints = args[3]?.split(',') ?? [];
  const phase = endpoints.length === 0 ? 'join' : 'look';
  return launch(PHASES, {
    start,
    phase,
    args,
    flags: {},
    changed: [],
    dash: -1,
    endpoints,
    timeoutMicros: REQUEST_MICROS,
  });
}

export const etcd: Program = {
  start: (start) => (start.argv[1] === JOIN_SUBCOMMAND ? discover(start) : version.start(start)),
  step: (state, event, now) => resume(PHASES, state, event, now),
  reads: readsInput,
};
