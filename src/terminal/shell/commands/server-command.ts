/** The `etcd` command, which runs a member in the foreground or, with `&`, in the background. */

import { resolvePath } from '#terminal/file-request.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { flagList, USAGE } from '#terminal/etcd-flags/help.ts';
import {
  loadingLine,
  prepareServerStart,
  startFromFile,
  type Preparation,
  type ServerStart,
} from '#terminal/etcd-flags/start.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { environment } from '#terminal/shell/state.ts';
import { Interrupted, type Task } from '#terminal/shell/task.ts';
import { withLegacyHelp } from '#terminal/help/legacy-help.ts';

/** etcd subcommands that do not start a member. */
const PROXIES = new Set(['gateway', 'grpc-proxy']);

/** A stored run replays its simulated programs, which must print the same text again. */
const helpFor = <W>({ state }: ExecContext<W>, text: string): string =>
  state.shared.host.isTraced === true ? withLegacyHelp(text) : text;

export const etcdCommand: ShellCommand = function* (frame, args) {
  const [first = ''] = args;
  if (PROXIES.has(first)) {
    yield* printError(
      frame,
      `etcd ${first}: there are no proxies here; clients reach every member directly\n`,
    );
    return 1;
  }
  const { state } = frame;
  const profile = state.shared.host.profile();
  const prepared = catchServerError([], () =>
    prepareServerStart(args, environment(state, {}), { cwd: state.cwd, profile }),
  );
  switch (prepared.type) {
    case 'help':
      yield* printError(frame, helpFor(frame, USAGE));
      yield* print(frame, `\n${helpFor(frame, flagList(profile))}`);
      return 0;
    case 'version':
      return yield* state.shared.host.run(
        { argv: ['etcd', '--version'], env: {}, streams: frame.streams, node: undefined },
        state.group,
      );
    case 'file':
      return yield* serve(frame, args, yield* fromFile(frame, prepared.path));
    case 'ready':
      return yield* serve(frame, args, prepared.start);
  }
};

/** Runs `step`, converting a `ServerStartError` into a failed start. */
function catchServerError(lines: ServerStart['lines'], step: () => Preparation): Preparation {
  try {
    return step();
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    return {
      type: 'ready',
      start: { lines, notes: [], outcome: { type: 'problem', problem: error } },
    };
  }
}

function* fromFile<W>(frame: ExecContext<W>, path: string): Task<ServerStart, W> {
  const { state } = frame;
  const answer = yield* state.shared.host.file({
    type: 'read',
    path: resolvePath(path, state.cwd),
  });
  const lines = [loadingLine(path)];
  const done = catchServerError(lines, () => {
    if (answer.type !== 'data') {
      const reason =
        answer.type === 'error' ? capitalizeError(answer.message).toLowerCase() : 'cannot be read';
      throw new ServerStartError('verify', `open ${path}: ${reason}`);
    }
    return {
      type: 'ready',
      start: startFromFile(
        path,
        answer.data,
        {
          cwd: state.cwd,
          profile: state.shared.host.profile(),
        },
        state.shared.host.compatibility(),
      ),
    };
  });
  if (done.type !== 'ready') throw new TypeError(`a file leads to a start, not to ${done.type}`);
  return done.start;
}

function* serve<W>(
  frame: ExecContext<W>,
  args: readonly string[],
  start: ServerStart,
): Task<number, W> {
  const { host } = frame.state.shared;
  const { outcome } = start;
  const { state, streams } = frame;
  const command = { start, args, streams, env: environment(state, {}), container: state.container };
  if (outcome.type === 'problem' && outcome.problem.kind === 'usage') {
    yield* printError(frame, `${outcome.problem.message}\n${helpFor(frame, USAGE)}`);
    host.advisor?.failed(command, outcome.problem.message);
    return 2;
  }
  for (const note of start.notes) yield* printError(frame, `# ${note}`);
  if (host.serve === undefined) {
    yield* printError(
      frame,
      'etcd: a member is started by the terminal itself, not by a program in it\n',
    );
    return 1;
  }
  const code = yield* host.serve(command, frame.state.group);
  const { interrupted } = frame.state.group;
  if (interrupted !== undefined) throw new Interrupted(interrupted);
  return code;
}
