/** Jobs: `jobs`, `fg`, `bg`, `wait`, `kill`, `disown`. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import type { ShellCommand } from '#ctl/shell/commands/command.ts';
import { membersOf } from '#ctl/shell/commands/process-commands.ts';
import { complain, print } from '#ctl/shell/frame.ts';
import { jobLine, type Job } from '#ctl/shell/jobs.ts';
import { Interrupted } from '#ctl/shell/task.ts';
import { SHELL_PID } from '#ctl/shell/state.ts';

const jobs: ShellCommand = function* (frame, args) {
  const { jobs: all } = frame.state.shared;
  const list = all.list();
  for (const [i, job] of list.entries()) yield* print(frame, args.includes('-p') ? `${job.pid}\n` : jobLine(job, i === list.length - 1));
  for (const job of list) if (job.task.done) all.forget(job);
  return 0;
};

const fg: ShellCommand = function* (frame, args) {
  const { shared, group } = frame.state;
  const job = shared.jobs.find(args[0]);
  if (job === undefined) throw new CommandProblem(`fg: ${args[0] ?? 'current'}: no such job`);
  yield* print(frame, `${job.text}\n`);
  job.told = true;
  // A Ctrl-C reaches the job as if it had been started here.
  group.processes.set(`job ${job.number}`, (signal) => shared.scheduler.signal(job.group, signal, signal === 'INT' ? 130 : 137));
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
  if (job === undefined) throw new CommandProblem(`bg: ${args[0] ?? 'current'}: no such job`);
  yield* complain(frame, `bg: job ${job.number} already in background\n`);
  return 0;
};

const wait: ShellCommand = function* (frame, args) {
  const { jobs: all } = frame.state.shared;
  const names = args.filter((a) => !a.startsWith('-'));
  const own = all.list().filter((job) => !frame.state.within.includes(job.group));
  const chosen = names.length === 0 ? own : names.map((name) => all.find(name));
  if (args.includes('-n')) {
    while (chosen.some((job) => job !== undefined)) {
      const first = chosen.find((job) => job?.task.done === true);
      if (first !== undefined) {
        all.forget(first);
        return first.task.code;
      }
      yield* frame.state.shared.host.sleep(JOB_LOOKS_MICROS);
    }
    return 127;
  }
  for (const [i, job] of chosen.entries()) {
    if (job === undefined) {
      yield* complain(frame, `wait: ${names[i] ?? ''}: no such job\n`);
      return 127;
    }
    job.told = true;
    yield { type: 'ended', tasks: [job.task] };
  }
  const last = chosen.at(-1);
  for (const job of chosen) if (job !== undefined) all.forget(job);
  return names.length === 0 ? 0 : (last?.task.code ?? 0);
};

/** How often `wait -n` looks whether a job has ended. */
const JOB_LOOKS_MICROS = 10_000;

const SIGNALS: Readonly<Record<string, 'INT' | 'TERM' | 'KILL'>> = {
  '2': 'INT',
  INT: 'INT',
  SIGINT: 'INT',
  '9': 'KILL',
  KILL: 'KILL',
  SIGKILL: 'KILL',
};
const CODES = { INT: 130, TERM: 143, KILL: 137 } as const;

/** The `play` line that does to a member what a signal does. */
function playWords(signal: string, member: string): readonly string[] {
  if (/^(?:19|(?:SIG)?STOP)$/.test(signal)) return ['freeze', member];
  if (/^(?:18|(?:SIG)?CONT)$/.test(signal)) return ['thaw', member];
  return SIGNALS[signal] === 'KILL' ? ['kill', member] : ['kill', member, '--term'];
}

const kill: ShellCommand = function* (frame, args) {
  const { shared } = frame.state;
  let given = 'TERM';
  const names: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '-l') {
      yield* print(frame, 'INT KILL TERM\n');
      return 0;
    }
    if (arg === '-s') given = args[++i] ?? '';
    else if (arg.startsWith('-')) given = arg.slice(1);
    else names.push(arg);
  }
  if (names.length === 0) throw new CommandProblem('kill: usage: kill [-s sigspec | -signum] pid | %job …', 2);
  const signal = SIGNALS[given] ?? 'TERM';
  // Signal 0 only asks whether the process is there.
  const isSent = given !== '0';
  let code = 0;
  for (const name of names) {
    const job: Job | undefined = shared.jobs.find(name);
    const member = membersOf(frame).find(({ pid }) => pid === name);
    if (member !== undefined && shared.host.play !== undefined) {
      const words = playWords(given, member.name).map((text) => ({ type: 'word', text, column: 0, quoted: false }) as const);
      if (isSent) code = (yield* shared.host.play(words, frame.streams)) || code;
    } else if (name === SHELL_PID) {
      if (isSent) throw new CommandProblem('kill: a signal to $$ is not supported here: use exit, or timeout');
    } else if (job === undefined || job.task.done) {
      yield* complain(frame, `sh: kill: (${name}) - No such process\n`);
      code = 1;
    } else if (isSent) shared.scheduler.signal(job.group, signal, CODES[signal]);
  }
  return code;
};

export const JOB_COMMANDS: Readonly<Record<string, ShellCommand>> = {
  jobs,
  fg,
  bg,
  wait,
  kill,
  disown: function* () {
    return 0;
  },
};
