/**
 * A directory that stands in for one member's machine. It runs real etcd and real shell commands,
 * with stand-ins for the kubelet, systemd and Docker.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import type { SelfManagedPlatform } from '#analysis/findings/setup.ts';
import { assertDefined } from '#base/assert.ts';

/** Only these programs can run, so that no command reaches the real service manager. */
const PROGRAMS = [
  'awk',
  'bash',
  'cat',
  'chown',
  'date',
  'diff',
  'grep',
  'ls',
  'mkdir',
  'mv',
  'paste',
  'rm',
  'sleep',
  'tail',
  'tee',
  'touch',
  'tr',
];

const STAND_INS: Readonly<Record<string, string>> = {
  systemctl: `case "$*" in
    'stop etcd') rm -f enabled;; 'start --no-block etcd') touch enabled;;
    'list-units --all *etcd*') echo etcd.service;;
    'cat etcd') cat settings;; daemon-reload) ;; *) exit 1;; esac`,
  docker: `case "$*" in
    "compose stop $MEMBER") rm -f enabled;; "compose up -d $MEMBER") touch enabled;;
    "compose ps -aq $MEMBER") echo c0ffee;; 'compose config' | inspect*c0ffee) cat settings;;
    *) exit 1;; esac`,
  crictl: 'cat processes',
  pgrep: 'cat processes',
};

/** Saves CPU time when many clusters run at once. */
const FRUGAL_GO = { GOMAXPROCS: '1', GOGC: '400' };

export const LINUX = {
  isMissing: process.platform !== 'linux',
  skipReason: 'the commands are for Linux',
};

/** A limit for something that must happen. It only keeps a failure from hanging. */
export const HANG_MILLIS = 120_000;

/**
 * How long etcd gets to shut down before it is killed, as under the kubelet. etcd 3.5.16 deadlocks
 * if SIGTERM arrives just as it exits without having become ready, which a removed member does
 * after every restart. See https://github.com/etcd-io/etcd/pull/19139.
 */
const GRACE_MILLIS = 30_000;

/** On a busy machine, one attempt can use up all the time. */
const ATTEMPTS_MIN = 3;

/** Repeats an attempt until it has a result, or until the time is up. */
export async function within<T>(
  millis: number,
  attempt: () => Promise<T | undefined> | T | undefined,
  pauseMillis = 500,
): Promise<T | undefined> {
  const end = Date.now() + millis;
  for (let attempts = 1; ; attempts++) {
    const result = await attempt();
    if (result !== undefined || (attempts >= ATTEMPTS_MIN && Date.now() >= end)) return result;
    await sleep(pauseMillis);
  }
}

/** Repeats an attempt until it has a result. */
export async function eventually<T>(
  what: () => string,
  attempt: () => Promise<T | undefined> | T | undefined,
  pauseMillis = 250,
): Promise<T> {
  const result = await within(HANG_MILLIS, attempt, pauseMillis);
  if (result !== undefined) return result;
  throw new Error(`gave up waiting for ${what()}`);
}

function locate(program: string): string {
  const paths = (process.env['PATH'] ?? '').split(':').map((folder) => join(folder, program));
  return assertDefined(paths.find(existsSync), program);
}

function killGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The last process of the group has just exited.
  }
}

export interface Outcome {
  readonly isOk: boolean;
  readonly stdout: string;
  /** Standard output and standard error. */
  readonly output: string;
}

export class Machine {
  readonly name: string;
  readonly root: string;
  readonly platform: SelfManagedPlatform;
  readonly program: string;
  /** What the platform's log command would print. */
  log = '';
  /** The position in `log` at which its recent part starts. */
  rotatedAt = 0;
  readonly dataDir: string;
  readonly manifest: string;
  #child: ChildProcess | undefined;
  /** The shells that have not finished, with their commands. */
  readonly #shells = new Map<ChildProcess, string>();
  #isDestroyed = false;

  constructor(name: string, root: string, platform: SelfManagedPlatform, program: string) {
    this.name = name;
    this.root = root;
    this.platform = platform;
    this.program = program;
    this.dataDir = join(root, 'data');
    this.manifest = join(root, 'etc/kubernetes/manifests/etcd.yaml');
    for (const folder of [dirname(this.manifest), join(root, 'bin')])
      mkdirSync(folder, { recursive: true });
    const tools = ['etcd', 'etcdctl', 'etcdutl'].map(
      (tool) => [tool, join(dirname(program), tool)] as const,
    );
    for (const [tool, path] of [...PROGRAMS.map((one) => [one, locate(one)] as const), ...tools])
      symlinkSync(path, join(root, 'bin', tool));
    // Most of a WAL file is zeros.
    const cp = `exec ${locate('cp')} --sparse=always "$@"`;
    for (const [tool, script] of Object.entries({ ...STAND_INS, cp }))
      writeFileSync(join(root, 'bin', tool), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    writeFileSync(join(root, 'processes'), '');
  }

  get isRunning(): boolean {
    return this.#child !== undefined;
  }

  get runningCommands(): string[] {
    return [...this.#shells.values()];
  }

  get isEnabled(): boolean {
    return existsSync(this.#switch);
  }

  get clientUrl(): string {
    return this.flag('advertise-client-urls');
  }

  get peerUrl(): string {
    return this.flag('listen-peer-urls');
  }

  /** The flags with which etcdctl connects from this machine. */
  get tlsFlags(): string {
    const { 'trusted-ca-file': ca, 'cert-file': cert, 'key-file': key } = this.flags;
    return cert === undefined ? '' : `--cacert=${ca} --cert=${cert} --key=${key}`;
  }

  get database(): string {
    return join(this.dataDir, 'member/snap/db');
  }

  get walDir(): string {
    return this.flags['wal-dir'] ?? join(this.dataDir, 'member/wal');
  }

  get #parkedManifest(): string {
    return join(this.root, 'etc/kubernetes/etcd.yaml');
  }

  /** etcd is restarted for as long as this file exists. */
  get #switch(): string {
    return this.platform === 'kubeadm' ? this.manifest : join(this.root, 'enabled');
  }

  get #settingsFile(): string {
    if (this.platform !== 'kubeadm') return join(this.root, 'settings');
    return existsSync(this.#parkedManifest) ? this.#parkedManifest : this.manifest;
  }

  get flags(): Record<string, string> {
    const text = existsSync(this.#settingsFile) ? readFileSync(this.#settingsFile, 'utf8') : '';
    const lines = [...text.matchAll(/^- --([^=]+)=(.*)$/gm)];
    return Object.fromEntries(lines.map(([, flag = '', value = '']) => [flag, value]));
  }

  flag(name: string): string {
    return assertDefined(this.flags[name], `--${name} of ${this.name}`);
  }

  configure(changes: Readonly<Record<string, string>>): void {
    const lines = Object.entries({ ...this.flags, ...changes }).map(
      ([flag, value]) => `- --${flag}=${value}\n`,
    );
    writeFileSync(this.#settingsFile, lines.join(''));
  }

  /** Turns the service, container or static pod on or off. */
  setEnabled(isEnabled: boolean): void {
    if (isEnabled === this.isEnabled) return;
    if (this.platform === 'kubeadm')
      renameSync(this.#settingsFile, isEnabled ? this.manifest : this.#parkedManifest);
    else if (isEnabled) writeFileSync(this.#switch, '');
    else unlinkSync(this.#switch);
  }

  /** Does one round of the supervisor, which restarts etcd at the worst moment: at every chance. */
  async supervise(): Promise<void> {
    this.#assertExists();
    if (!this.isEnabled) return this.stop('SIGTERM');
    if (this.isRunning) return undefined;
    const from = this.log.length;
    this.#start();
    const hasReadData = (): boolean =>
      !this.isRunning || this.log.includes('became follower', from);
    await eventually(
      () => `the start of ${this.name}`,
      () => hasReadData() || undefined,
      50,
    );
    return undefined;
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === undefined) return;
    child.kill(signal);
    const timer = setTimeout(() => child.kill('SIGKILL'), GRACE_MILLIS);
    await once(child, 'close').finally(() => clearTimeout(timer));
  }

  /** Kills etcd and every command. Anything that still uses the machine then gets an error. */
  async destroy(): Promise<void> {
    this.#isDestroyed = true;
    const shells = [...this.#shells.keys()];
    for (const shell of shells) killGroup(shell);
    await Promise.all([this.stop('SIGKILL'), ...shells.map((shell) => once(shell, 'close'))]);
  }

  #assertExists(): void {
    if (this.#isDestroyed) throw new Error(`${this.name} has been destroyed`);
  }

  #start(): void {
    const args = Object.entries(this.flags).map(([flag, value]) => `--${flag}=${value}`);
    const child = spawn(this.program, args, {
      env: { ...FRUGAL_GO, TZ: 'UTC' },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#child = child;
    writeFileSync(join(this.root, 'processes'), `${child.pid} etcd\n`);
    let rest = '';
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) this.log += `${this.#logPrefix()}${line}\n`;
    });
    child.once('close', () => {
      this.#child = undefined;
      writeFileSync(join(this.root, 'processes'), '');
    });
  }

  #logPrefix(): string {
    if (this.platform === 'compose') return `${this.name}  | `;
    const time = `${new Date().toISOString().slice(0, 19)}+0000`;
    return this.platform === 'systemd' ? `${time} ${this.name} etcd[7]: ` : '';
  }

  async shell(command: string, input = ''): Promise<Outcome> {
    this.#assertExists();
    const env = { ...FRUGAL_GO, PATH: join(this.root, 'bin'), MEMBER: this.name };
    // A process group lets `destroy` reach the programs that the command starts.
    const child = spawn('bash', ['--norc', '-c', command], { cwd: this.root, env, detached: true });
    this.#shells.set(child, command);
    child.once('close', () => this.#shells.delete(child));
    // Most commands exit without reading their input.
    child.stdin.on('error', () => undefined).end(input);
    const [stdout, stderr] = await Promise.all([
      readText(child.stdout),
      readText(child.stderr),
      once(child, 'close'),
    ]);
    this.#assertExists();
    return { isOk: child.exitCode === 0, stdout, output: stdout + stderr };
  }
}
