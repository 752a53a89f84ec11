/** Job control: `jobs`, `fg`, `bg`, `wait`, `kill` and `disown`. */

import { elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { membersOf } from '#terminal/shell/commands/process-commands.ts';
import {
  deliveredAs,
  signalCode,
  signalName,
  signalScript,
} from '#terminal/shell/commands/traps.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { formatJob, type ShellJob } from '#terminal/shell/jobs.ts';
import { Interrupted } from '#terminal/shell/task.ts';
import { SHELL_PID } from '#terminal/shell/state.ts';

const jobs: ShellCommand = function* (frame, args) {
  const { jobs: all } = frame.state.shared;
  const { flags, rest } = readOptions('jobs', args, 'lprsn');
  const { script } = frame.state;
  const list = all
    .list()
    .filter(
      (job) =>
        (script === undefined || job.parent.script === script) &&
        !flags.has('s') &&
        !(flags.has('r') && job.task.done) &&
        (rest.length === 0 || rest.some((name) => all.find(name) === job)),
    );
  for (const job of list) {
    const line = formatJob(job, job === all.list().at(-1));
    yield* print(
      frame,
      flags.has('p') ? `${job.pid}\n` : flags.has('l') ? line.replace('  ', `  ${job.pid} `) : line,
    );
  }
  for (const job of list) if (job.task.done && !flags.has('p')) all.forget(job);
  return 0;
};

const fg: ShellCommand = function* (frame, args) {
  const { shared, group } = frame.state;
  const job = shared.jobs.find(args[0]);
  if (job === undefined) throw new CommandError(`fg: ${args[0] ?? 'current'}: no such job`);
  yield* print(frame, `${job.text}\n`);
  job.isReported = true;
  // Forward Ctrl-C to the job as if it had been started in the foreground.
  group.processes.set(`job ${job.number}`, (signal) =>
    shared.scheduler.signal(job.group, signal, signal === 'INT' ? 130 : 137),
  );
  try {
    yield { type: 'ended', tasks: [job.task] };
  } finally {
    group.processes.delete(`job ${job.number}`);
  }
  shared.jobs.forget(job);
  if (group.interrupted !== undefined) throw new Interrupted(group.interrupted);
  return job.task.code;
};

const bg: ShellCommand = function* (frame, args) {
  const job = frame.state.shared.jobs.find(args[0]);
  if (job === undefined) throw new CommandError(`bg: ${args[0] ?? 'current'}: no such job`);
  yield* printError(frame, `bg: job ${job.number} already in background\n`);
  return 0;
};

const wait: ShellCommand = function* (frame, args) {
  const { jobs: all } = frame.state.shared;
  const { flags, rest: names } = readOptions('wait', args, 'nf');
  const { state } = frame;
  const isChildJob = (job: ShellJob): boolean =>
    state.script === undefined ? !state.within.includes(job.group) : job.parent === state;
  const own = all.list().filter((job) => job.isDisowned !== true && isChildJob(job));
  const chosen = names.length === 0 ? own : names.map((name) => all.find(name));
  if (flags.has('n')) {
    while (chosen.some((job) => job !== undefined)) {
      const first = chosen.find((job) => job?.task.done === true);
      if (first !== undefined) {
        all.forget(first);
        return first.task.code;
      }
      yield* frame.state.shared.host.sleep(JOB_POLL_MICROS);
    }
    return 127;
  }
  for (const [i, job] of chosen.entries()) {
    if (job === undefined) {
      yield* printError(frame, `wait: ${elementAt(names, i)}: no such job\n`);
      return 127;
    }
    job.isReported = true;
    yield { type: 'ended', tasks: [job.task] };
  }
  const last = chosen.at(-1);
  for (const job of chosen) if (job !== undefined) all.forget(job);
  return names.length === 0 ? 0 : (last?.task.code ?? 0);
};

/** Polling interval of `wait -n`. */
const JOB_POLL_MICROS = 10_000;

/** Returns the `play` command equivalent to sending a signal to a member. */
function playWords(signal: string, member: string): readonly string[] {
  if (signal === 'STOP' || signal === 'TSTP') return ['freeze', member];
  if (signal === 'CONT') return ['thaw', member];
  return signal === 'KILL' ? ['kill', member] : ['kill', member, '--term'];
}

const kill: ShellCommand = function* (frame, args) {
  const { shared } = frame.state;
  const words = args.map((arg, i) =>
    i === 0 ? arg.replace(/^-(?=\d|[A-Za-z]{3})/, '-s') : arg.replace(/^-(?=\d+$)/, ''),
  );
  const { flags, rest: names } = readOptions('kill', words, 'lLs:n:', 'signal=s');
  if (flags.has('l') || flags.has('L')) {
    yield* print(frame, 'INT KILL TERM\n');
    return 0;
  }
  const given = flags.get('s') ?? flags.get('n') ?? 'TERM';
  if (names.length === 0)
    throw new CommandError('kill: usage: kill [-s sigspec | -signum] pid | %job …', 2);
  const signal = signalName(given, 'kill');
  // Signal 0 only checks that the process exists.
  const isSent = given !== '0';
  let code = 0;
  for (const name of names) {
    const job: ShellJob | undefined = shared.jobs.find(name);
    const member = membersOf(frame).find(({ pid }) => pid === name);
    if (member !== undefined && shared.host.play !== undefined) {
      const words = playWords(signal, member.name).map(
        (text) => ({ type: 'word', text, column: 0, quoted: false }) as const,
      );
      if (isSent) code = (yield* shared.host.play(words, frame.streams)) || code;
    } else if (signalCode(signal) > signalCode('TERM'))
      throw unsupported('kill', `${signal} for a job`, 'use play freeze and play thaw');
    else if (
      name === SHELL_PID
        ? isSent && !signalScript(frame, signal)
        : job === undefined || job.task.done
    ) {
      yield* printError(frame, `sh: kill: (${name}) - No such process\n`);
      code = 1;
    } else if (isSent && job !== undefined)
      shared.scheduler.signal(job.group, deliveredAs(signal), signalCode(signal), name === job.pid);
  }
  return code;
};

export const JOB_COMMANDS: Readonly<Record<string, ShellCommand>> = {
  jobs,
  fg,
  bg,
  wait,
  kill,
  disown: function* ({ state: { shared } }, args) {
    const { flags, rest } = readOptions('disown', args, 'ahr');
    const named = (rest.length > 0 ? rest : ['%%']).flatMap((name) => shared.jobs.find(name) ?? []);
    if (!flags.has('h'))
      for (const job of flags.size > 0 ? shared.jobs.list() : named) job.isDisowned = true;
    return 0;
  },
};
