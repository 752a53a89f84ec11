/** A real etcd cluster on stand-in machines, which remembers the writes that it acknowledged. */

import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { SelfManagedPlatform } from '#analysis/findings/setup.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { hostPortsFrom } from '#base/text/host-ports.ts';
import {
  eventually,
  Machine,
  type Outcome,
} from '#node/cli/diagnose/procedures/testing/machine.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { reservePorts, type ReservedPorts } from '#node/server/ports/reserved-ports.ts';
import { makeCertificates } from '#node/server/testing/certificates.ts';

/** A fixed place to start looking for ports keeps a failure's addresses easy to recognize. */
const FIRST_PORT_SET = 100;

/** Lines that a busy test machine causes. Their findings could replace the one under test. */
const NOISE =
  /^.*(?:too long|slow fdatasync|sync duration|heartbeat on time|overloaded|trace\[|request stats|clock d).*\n/gm;

/** The applications have had this key since the cluster was created. */
export const OLD_KEY = 'apple';

export const valueOf = (key: string): string => `value-of-${key}`;

/** Returns the keys in the output of `get`. One with a wrong value gets that value appended. */
export const keysIn = (output: string): Set<string> =>
  new Set(
    [...output.matchAll(/^key\/(.*)\n(.*)$/gm)].map(([, key = '', value]) =>
      value === valueOf(key) ? key : `${key}=${value}`,
    ),
  );

export const logsOf = (machines: readonly Machine[], isRecent = false): Record<string, string> =>
  Object.fromEntries(
    machines.map(({ name, log, rotatedAt }) => [
      `${name}.log`,
      log.slice(isRecent ? rotatedAt : 0),
    ]),
  );

export const ROOT_PASSWORD = 'secret';
const ROOT_USER = `--user=root:${ROOT_PASSWORD}`;

export interface SiteOptions {
  readonly platform: SelfManagedPlatform;
  readonly program: string;
  readonly size?: number;
  readonly hasWalDir?: boolean;
  /** Whether kubeadm's members all list each other, as they do in an external etcd cluster. */
  readonly isExternal?: boolean;
  readonly flags?: Readonly<Record<string, string>>;
}

export class Site {
  private readonly reserved: readonly ReservedPorts[];
  readonly folder = mkdtempSync(join(tmpdir(), 'procedure-'));
  readonly machines: Machine[] = [];
  readonly acknowledged = new Set<string>();
  /** The flag that etcdctl needs once authentication is on. */
  user = '';
  /** A machine that has been added as a member, and is not among `machines` until it starts. */
  newcomer: Machine | undefined;
  readonly #ports = new Set<number>();
  readonly #created: Machine[] = [];

  constructor(reserved: readonly ReservedPorts[]) {
    this.reserved = reserved;
  }

  static async reserve(): Promise<Site> {
    // One set has too few ports for five members.
    return new Site([await reservePorts(FIRST_PORT_SET), await reservePorts(FIRST_PORT_SET)]);
  }

  newUrl(scheme = 'http'): string {
    const ports = this.reserved.flatMap(({ first }) => hostPortsFrom(first));
    const port = elementAt(ports, this.#ports.size);
    this.#ports.add(port);
    return `${scheme}://127.0.0.1:${port}`;
  }

  machine(number: number): Machine {
    return elementAt(this.machines, number - 1);
  }

  get endpoints(): string {
    return this.machines.map((one) => one.clientUrl).join(',');
  }

  get initialCluster(): string {
    return this.machines.map((one) => `${one.name}=${one.peerUrl}`).join(',');
  }

  /** On kubeadm, the cluster grows from one member, which lists only itself. */
  async start(options: SiteOptions): Promise<void> {
    const { platform, size = 3, isExternal = false } = options;
    const grows = platform === 'kubeadm' && !isExternal;
    if (platform === 'kubeadm') {
      const { folder } = makeCertificates();
      cpSync(folder, join(this.folder, 'pki'), { recursive: true });
      await cleanUp(folder);
    }
    for (let number = 1; number <= size; number++) {
      const machine = this.createMachine(`cp${number}`, options);
      this.machines.push(machine);
      machine.setEnabled(true);
      if (!grows) continue;
      machine.configure({
        'initial-cluster': this.initialCluster,
        'initial-cluster-state': number === 1 ? 'new' : 'existing',
      });
      const add = `member add ${machine.name} --peer-urls=${machine.peerUrl}`;
      if (number > 1) await this.etcdctl(this.machine(1), add, /already exists/);
      await this.awaitHealth(machine);
    }
    if (!grows)
      for (const one of this.machines) one.configure({ 'initial-cluster': this.initialCluster });
    await Promise.all(this.machines.map((one) => this.awaitHealth(one)));
    for (const key of [OLD_KEY, 'bread', 'cheese']) await this.put(key);
    await Promise.all(this.machines.map((one) => this.read(one)));
  }

  /** Returns a machine that is turned off, and not yet part of the cluster. */
  createMachine(name: string, { platform, program, hasWalDir, flags }: SiteOptions): Machine {
    const machine = new Machine(name, join(this.folder, name), platform, program);
    const client = this.newUrl(platform === 'kubeadm' ? 'https' : 'http');
    const peer = this.newUrl();
    mkdirSync(machine.dataDir, { mode: 0o700 });
    machine.configure({
      name,
      'data-dir': machine.dataDir,
      ...(hasWalDir === true ? { 'wal-dir': join(machine.root, 'wal') } : {}),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'unsafe-no-fsync': 'true',
      'heartbeat-interval': '200',
      ...flags,
    });
    if (platform === 'kubeadm') {
      const pki = join(machine.root, 'etc/kubernetes/pki/etcd');
      cpSync(join(this.folder, 'pki'), pki, { recursive: true });
      machine.configure({
        'cert-file': join(pki, 'own.crt'),
        'key-file': join(pki, 'own.key'),
        'trusted-ca-file': join(pki, 'ca.crt'),
      });
    }
    machine.setEnabled(false);
    this.#created.push(machine);
    return machine;
  }

  /** Cleans up without waiting, for a process that is exiting. */
  destroy(): void {
    for (const one of this.#created) void one.destroy();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  async stop(): Promise<void> {
    await Promise.all(this.#created.map((one) => one.destroy()));
    await cleanUp(this.folder);
    await Promise.all(this.reserved.map((ports) => ports.release()));
  }

  async supervise(): Promise<void> {
    await Promise.all(this.machines.map((one) => one.supervise()));
  }

  /** Throws unless a command stays within this site's directory and ports. */
  assertConfined(command: string): void {
    const paths = command.match(/(?<=^|[ =])\/\S*/g) ?? [];
    const addresses = [...command.matchAll(/(?<!unix):\/\/([^:]+):(\d+)/g)];
    const isConfined =
      paths.every((path) => path.startsWith(`${this.folder}/`)) &&
      addresses.every(([, host, port]) => host === '127.0.0.1' && this.#ports.has(Number(port))) &&
      (!command.includes('etcdctl') ||
        addresses.length > 0 ||
        / snapshot (?:status|restore) |--endpoints=unix:\/\/\w/.test(command));
    if (!isConfined) throw new Error(`refusing to run ${command}`);
  }

  /** Runs etcdctl once, on a member's machine. */
  request(machine: Machine, args: string, endpoints = machine.clientUrl): Promise<Outcome> {
    return machine.shell(
      `etcdctl --endpoints=${endpoints} ${machine.tlsFlags} ${this.user} ${args}`,
    );
  }

  /** Runs etcdctl against a member until it succeeds, or fails in the given way. */
  async etcdctl(machine: Machine, args: string, orFailure?: RegExp): Promise<string> {
    let last = '';
    return eventually(
      () => `${args} on ${machine.name}: ${last}`,
      async () => {
        await machine.supervise();
        const { isOk, stdout, output } = await this.request(machine, args);
        last = output;
        if (isOk) return stdout;
        return orFailure?.test(output) === true ? output : undefined;
      },
    );
  }

  async enableAuth(): Promise<void> {
    const first = this.machine(1);
    await this.etcdctl(first, `user add ${ROOT_USER.slice('--user='.length)}`, /already exists/);
    await this.etcdctl(first, 'user grant-role root root');
    this.user = ROOT_USER;
    await this.etcdctl(first, 'auth enable');
  }

  async awaitHealth(machine: Machine): Promise<void> {
    await this.etcdctl(machine, 'endpoint health');
  }

  async put(key: string, machine = this.machine(1)): Promise<void> {
    await this.etcdctl(machine, `put key/${key} ${valueOf(key)}`);
    this.acknowledged.add(key);
  }

  /** Reads a member's own copy of the keys, once it has applied every acknowledged write. */
  async read(machine: Machine): Promise<Set<string>> {
    return keysIn(await this.etcdctl(machine, 'get --prefix key/'));
  }

  /** Returns the rows of `member list`: ID, status, name, peer URL, client URL and learner. */
  async members(machine: Machine): Promise<string[][]> {
    const text = await this.etcdctl(machine, 'member list');
    return text
      .trim()
      .split('\n')
      .map((row) => row.split(', '));
  }

  async idOf(machine: Machine, asked: Machine): Promise<string> {
    const rows = await this.members(asked);
    return assertDefined(rows.find((cells) => cells[3] === machine.peerUrl)?.[0], machine.name);
  }

  /** Diagnoses files, which are every member's log by default. */
  diagnose(files = logsOf(this.machines)): Diagnosis | undefined {
    const quiet = Object.entries(files).map(
      ([name, text]) => [name, text.replaceAll(NOISE, '')] as const,
    );
    const result = resultOf(Object.fromEntries(quiet));
    return result.type === 'ok' ? result.diagnosis : undefined;
  }
}
