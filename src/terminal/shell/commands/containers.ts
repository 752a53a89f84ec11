/**
 * Stand-ins for docker, podman, crictl and kubectl. Commands meant for a container run directly in
 * this shell, and other subcommands print an explanation.
 */

import { elementAt } from '#base/assert.ts';
import { unsupported } from '#terminal/shell/commands/options.ts';
import { inSingleQuotes } from '#base/text/shell-quote.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { printError, type ExecContext, print } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';

/** Options that take a value. */
const VALUES = (
  '-e --env -u --user -w --workdir --name -p --publish -v --volume --network --net --mount -h --hostname --ip --entrypoint -l --restart -n --namespace ' +
  '-c --container -f --filter --context --kubeconfig -o --output --selector --label --log-driver --log-opt --cpus --memory -m --runtime-endpoint -r'
).split(' ');

/** Skips the options before the inner command. `withValue` lists those that take a value. */
function withoutOptions(args: readonly string[], withValue: readonly string[]): readonly string[] {
  let i = 0;
  for (let arg = args[i]; arg?.startsWith('-') === true && arg !== '--'; arg = args[i])
    i += withValue.includes(arg) ? 2 : 1;
  return args.slice(args[i] === '--' ? i + 1 : i);
}

/**
 * Implements `docker run -d IMAGE etcd …` as a background job that logs to a file named after the
 * container.
 */
function* detached<W>(
  frame: ExecContext<W>,
  options: readonly string[],
  argv: readonly string[],
): Task<number, W> {
  const at = options.indexOf('--name');
  const log = `${(at < 0 ? undefined : options[at + 1]) ?? 'etcd'}.log`;
  yield* printError(
    frame,
    `# there are no containers here: etcd runs beside this shell, its log is written to ${log}\n`,
  );
  return yield* frame.script(
    `${argv.map(inSingleQuotes).join(' ')} > ${inSingleQuotes(log)} 2>&1 &`,
    frame,
    'docker',
  );
}

const isDetach = (word: string): boolean => word === '--detach' || /^-[it]*d[it]*$/.test(word);

/**
 * Returns a container name for scripts that look up the etcd container, or undefined for a
 * human-readable listing.
 */
function lookUpContainer(verb: string, after: readonly string[]): string | undefined {
  if (verb === 'ps' || verb === 'container')
    return after.some((word) => /^-\w*q/.test(word) || word === '--quiet') ? 'etcd' : undefined;
  const at = after.findIndex((word) => word === '-o' || word === '--output');
  const form =
    after.find((word) => /^(-o|--output)=?\w/.test(word))?.replace(/^(-o|--output)=?/, '') ??
    (at < 0 ? undefined : after[at + 1]);
  if (verb !== 'get' || !/^pods?$|^po$/.test(after.find((word) => !word.startsWith('-')) ?? ''))
    return undefined;
  return form === 'name'
    ? 'pod/etcd'
    : form?.startsWith('jsonpath') === true || form?.startsWith('custom-columns') === true
      ? 'etcd'
      : undefined;
}

/**
 * Handles `docker exec X etcdctl …`, `kubectl -n NS exec X -- etcdctl …` and `docker run IMAGE etcd
 * …` by running the inner command directly.
 */
const containers: ShellCommand = function* (frame, words, name) {
  const [verb = '', ...after] = withoutOptions(
    words[0] === 'container' && words.length > 2 ? words.slice(1) : words,
    VALUES,
  );
  if (verb === 'exec') {
    const inside = withoutOptions(after, VALUES);
    // The container name is missing if a lookup printed nothing, as in `docker exec $(docker ps …)
    // etcdctl`.
    const rest =
      /(^|\/)(etcdctl|etcdutl|sh|bash)$/.test(inside[0] ?? '') && inside[1] !== '--'
        ? inside
        : inside.slice(1);
    const variables: Record<string, string> = {};
    for (const [i, word] of after.entries()) {
      const match =
        after[i - 1] === '-e' || after[i - 1] === '--env'
          ? /^(\w+)=(.*)$/s.exec(word)
          : /^(?:--env=|-e=?)(\w+)=(.*)$/s.exec(word);
      if (match !== null) variables[elementAt(match, 1)] = elementAt(match, 2);
    }
    const argv = withoutOptions(rest, VALUES);
    if (argv.length === 0) throw new CommandError(`${name} exec: a command must follow`);
    const lacking = after.slice(0, -inside.length).find((word) => word.startsWith('--env-file'));
    if (lacking !== undefined) throw unsupported(name, lacking, 'use -e NAME=VALUE');
    return yield* frame.command(argv, frame, variables);
  }
  if (verb === 'run') {
    const at = after.findLastIndex(
      (word, i) =>
        i > 0 && /(^|\/)etcd(ctl)?$/.test(word) && after[i - 1]?.startsWith('-') !== true,
    );
    const argv = after.slice(at);
    if (at >= 0 && after.slice(0, at).some(isDetach))
      return yield* detached(frame, after.slice(0, at), argv);
    if (at >= 0) return yield* frame.command(argv, frame);
  }
  const container = lookUpContainer(verb, after);
  if (container === undefined)
    yield* printError(
      frame,
      `${name} ${verb}: there are no containers here, and none are needed: the members run in this page already\n`,
    );
  else yield* print(frame, `${container}\n`);
  return 0;
};

export const CONTAINER_COMMANDS: Readonly<Record<string, ShellCommand>> = {
  docker: containers,
  podman: containers,
  nerdctl: containers,
  crictl: containers,
  kubectl: containers,
  oc: containers,
};
