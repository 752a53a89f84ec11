/**
 * `etcd-playground --headless`: runs a cluster and an optional child command, prints a report and
 * determines the exit code.
 */

import {
  accessSync,
  closeSync,
  constants,
  openSync,
  existsSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { errorMessage } from '#base/error-message.ts';
import {
  runCommand,
  signalExitCode,
  type ChildCommand,
} from '#node/cli/playground/child-command.ts';
import { scheduleCodeCache } from '#node/cli/playground/code-cache.ts';
import { onInterruption } from '#node/cli/playground/interruption.ts';
import { findingsOf, reportRun, whyFailed } from '#node/cli/playground/run-report.ts';
import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { readScript } from '#base/files/script.ts';
import { SensitiveContent, sensitiveWarning } from '#base/files/sensitive-content.ts';
import { hostPortsFrom } from '#base/text/host-ports.ts';
import { DASHES_HINT } from '#node/cli/dashes-hint.ts';
import type { HeadlessArguments } from '#node/cli/playground/arguments.ts';
import { controlActions } from '#node/server/control/actions.ts';
import { openControlPort, type ControlPort } from '#node/server/control/control-port.ts';
import { reservePorts, type ReservedPorts } from '#node/server/ports/reserved-ports.ts';
import {
  HeadlessCluster,
  type HeadlessResult,
  type HeadlessServerSetup,
} from '#node/server/headless.ts';
import { loadTls } from '#node/server/tls/load.ts';
import { createWarner } from '#node/server/warnings.ts';

const CTRL_C_MILLIS = 2000;

function readFile(file: string): string | undefined {
  try {
    const read = readScript(readFileSync(file), { lessons: false });
    if (read.type === 'ok') return read.text;
    console.error(`${file}: ${read.message}`);
  } catch (error) {
    console.error(`cannot read ${file}: ${errorMessage(error)}`);
    if (!file.endsWith('.play')) console.error(DASHES_HINT);
  }
  return undefined;
}

/** Reports the problem and returns undefined if the TLS files cannot be used. */
function readTls({ tls }: HeadlessArguments): Pick<HeadlessServerSetup, 'tls'> | undefined {
  try {
    return { tls: tls && loadTls(tls) };
  } catch (error) {
    console.error(`etcd-playground: ${errorMessage(error)}`);
    return undefined;
  }
}

/** Shared by the runs of `--chaos`, which would repeat each warning. */
const warnOfFlag = createWarner();

/** Reports the problem and returns undefined if etcd's flags are invalid. */
async function withEtcdFlags(
  given: HeadlessArguments,
  text: string,
): Promise<HeadlessArguments | undefined> {
  if (given.flags === undefined) return given;
  const { applyEtcdFlags } = await import('#node/server/flags/cluster-flags.ts');
  const applied = applyEtcdFlags(given.flags, given, text, warnOfFlag);
  if (typeof applied !== 'string') return { ...given, ...applied };
  console.error(`etcd-playground: ${applied}`);
  return undefined;
}

/** Checks an output file up front, so that a long run does not fail only when it is saved. */
export function isWritable(file: string | undefined): boolean {
  if (file === undefined) return true;
  try {
    if (existsSync(file)) closeSync(openSync(file, 'a'));
    else accessSync(`${dirname(file)}/`, constants.W_OK);
    // Windows can open a directory for appending.
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory() === true)
      throw new Error('it is a directory');
    return true;
  } catch (error) {
    console.error(`cannot write ${file}: ${errorMessage(error)}`);
    return false;
  }
}

/**
 * Applies `--client-port` to the host's ports only. The exception is a scenario that names those
 * ports: its commands run inside the simulation, so the simulated members must have the same ports.
 */
function choosePorts(
  { cluster: given }: HeadlessArguments,
  text: string,
  reserved: ReservedPorts | undefined,
): Pick<HeadlessServerSetup, 'cluster' | 'hostPort'> {
  const { clientPort, ...cluster } = given;
  if (clientPort === undefined) return { cluster };
  if (reserved !== undefined) return { cluster, hostPort: reserved.first };
  // A file saved with a different --client-port names its own ports, which may overlap the host's.
  const saved = Number(/^play new .*--client-port[ =](\d+)/m.exec(text)?.[1] ?? clientPort);
  const own = saved === clientPort ? [] : hostPortsFrom(saved);
  const namesHostPorts = hostPortsFrom(clientPort).some(
    (port) => !own.includes(port) && new RegExp(`\\b${port}\\b`).test(text),
  );
  return { cluster: namesHostPorts ? given : cluster, hostPort: clientPort };
}

/** Additions to a run that is one of many. Such a run leaves routine messages to its caller. */
export interface RunHooks {
  readonly setup: Pick<
    HeadlessServerSetup,
    'recordedBytesMax' | 'onCommand' | 'beforeStep' | 'interceptor'
  >;
  /** More variables for the command. */
  readonly env: Readonly<Record<string, string>>;
  readonly onCommandStart: (command: ChildCommand) => void;
  readonly onEnd: (result: HeadlessResult) => void;
}

export async function runHeadless(args: HeadlessArguments, hooks?: RunHooks): Promise<number> {
  const text = args.file === undefined ? '' : readFile(args.file);
  if (text === undefined || ![args.trace, args.save].every(isWritable)) return 1;
  const given = await withEtcdFlags(args, text);
  if (given === undefined) return 2;
  const tls = readTls(given);
  if (tls === undefined) return 1;
  const reserved = given.cluster.clientPort === 0 ? await reservePorts() : undefined;
  const ports = choosePorts(given, text, reserved);
  const descriptor = given.trace === undefined ? undefined : openSync(given.trace, 'w');
  // Leave stdout to the JSON line and to the child command.
  const isQuiet = given.json === true || given.command.length > 0;
  const print = (said: string): void =>
    void (isQuiet ? process.stderr : process.stdout).write(said);
  const announce = hooks === undefined ? print : (): void => undefined;
  const exports = [given.trace, given.save].filter((file) => file !== undefined);
  const sensitive = new SensitiveContent();
  const cluster = new HeadlessCluster({
    ...(exports.length === 0 ? {} : { onCommand: (command) => sensitive.add(command) }),
    text,
    ...ports,
    ...tls,
    fast: given.fast,
    print,
    warn: createWarner(),
    // `play script` prints the recording.
    ...(given.save !== undefined || /\bplay\s+script\b/.test(text)
      ? { recordedBytesMax: FILE_BYTES_MAX }
      : {}),
    ...(descriptor === undefined
      ? {}
      : { trace: { block: (bytes: Uint8Array) => writeFileSync(descriptor, bytes) } }),
    ...hooks?.setup,
  });
  const interruption = onInterruption(() => cluster.shutDown());
  const run = cluster.play(() => {
    if (given.file !== undefined)
      announce(
        `${given.file} has finished; the cluster keeps running${given.command.length > 0 ? '' : ' until Ctrl-C'}.\n`,
      );
  });
  const findings = run.then((end) => findingsOf(given.file, text, end));
  let controlPort: ControlPort | undefined;
  let code: number | undefined;
  let isOver = false;
  let child: ChildCommand | undefined;
  const start = async (control: string): Promise<void> => {
    if (!(await cluster.ready()) || isOver) return;
    scheduleCodeCache();
    const endpoints = cluster.endpoints;
    announce(
      `A ${endpoints.length}-member cluster is serving clients:\n  etcdctl --endpoints=${endpoints.join(',')} put hello world\n`,
    );
    if (given.json === true) process.stdout.write(`${JSON.stringify({ endpoints, control })}\n`);
    else if (given.command.length === 0)
      print(`To inject a fault:\n  curl -d 'kill leader' ${control}/play\n`);
    if (given.command.length === 0) return;
    const variables = { ETCD_PLAYGROUND_CONTROL: control, ...hooks?.env };
    child = runCommand(given.command, endpoints, undefined, variables);
    hooks?.onCommandStart(child);
    code = await child.done;
    cluster.stop();
  };
  try {
    controlPort = await openControlPort(controlActions(cluster, whyFailed(findings)));
    void start(controlPort.url);
    const end = await run;
    isOver = true;
    hooks?.onEnd(end);
    // A command that stopped the cluster through the control port may still have work to do.
    if (end.failure === undefined) await Promise.race([child?.done, interruption.happened]);
    const wasEnded = code === undefined && end.failure !== undefined;
    const signal = interruption.signal();
    // The terminal sent Ctrl-C to the command too. Let it react before it gets SIGTERM.
    if (signal === 'SIGINT' && child !== undefined)
      await Promise.race([child.done, sleep(CTRL_C_MILLIS, undefined, { ref: false })]);
    await child?.end();
    child = undefined;
    // Ignore the command's exit code if we killed it.
    if (!reportRun(given, end, await findings, announce)) return wasEnded ? 1 : code || 1;
    // A signal is the normal way to stop a cluster, but a command that was cut short has not
    // passed.
    const isCutShort = signal !== undefined && (given.command.length > 0 || signal === 'SIGPIPE');
    return code || (isCutShort ? signalExitCode(signal) : 0);
  } catch (error) {
    console.error(`etcd-playground: ${errorMessage(error)}`);
    return 1;
  } finally {
    isOver = true;
    cluster.stop();
    await child?.end();
    await controlPort?.close();
    await reserved?.release();
    await interruption.dispose();
    if (sensitive.found.length > 0)
      for (const file of exports.filter(existsSync))
        console.error(sensitiveWarning(file, sensitive.found));
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
