/** A real etcd cluster on stand-in machines, which remembers the writes that it acknowledged. */

import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import type { SelfManagedPlatform } from '#analysis/findings/setup.ts';
import { elementAt } from '#base/assert.ts';
import { hostPortsFrom } from '#base/text/host-ports.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { eventually, Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { reservePorts, type ReservedPorts } from '#node/server/ports/reserved-ports.ts';
import { makeCertificates } from '#node/server/testing/certificates.ts';

/** A fixed place to start looking for ports keeps a failure's addresses easy to recognize. */
const FIRST_PORT_SET = 100;

/** Lines that a busy test machine causes. Their findings could replace the one under test. */
const NOISE =
  /^.*(?:too long|slow fdatasync|sync duration|heartbeat on time|overloaded|trace\[|request stats|clock d).*\n/gm;

export interface SiteOptions {
  readonly platform: SelfManagedPlatform;
  readonly program: string;
  readonly size?: number;
  readonly hasWalDir?: boolean;
  readonly flags?: Readonly<Record<string, string>>;
}

export class Site {
  readonly folder = mkdtempSync(join(tmpdir(), 'procedure-'));
  readonly machines: Machine[] = [];
  readonly acknowledged = new Map<string, string>();
  readonly #ports = new Set<number>();

  constructor(private readonly reserved: ReservedPorts) {}

  static async reserve(): Promise<Site> {
    return new Site(await reservePorts(FIRST_PORT_SET));
  }

  newUrl(scheme = 'http'): string {
    const port = elementAt(hostPortsFrom(this.reserved.first), this.#ports.size);
    this.#ports.add(port);
    return `${scheme}://127.0.0.1:${port}`;
  }

  machine(number: number): Machine {
    return elementAt(this.machines, number - 1);
  }

  get endpoints(): string {
    return this.machines.map((one) => one.flag('advertise-client-urls')).join(',');
  }

  get initialCluster(): string {
    return this.machines.map((one) => `${one.name}=${one.flag('listen-peer-urls')}`).join(',');
  }

  /** On kubeadm, the cluster grows from one member, which lists only itself. */
  async start(options: SiteOptions): Promise<void> {
    const { platform, size = 3 } = options;
    const certificates = platform === 'kubeadm' ? makeCertificates() : undefined;
    for (let number = 1; number <= size; number++) {
      const machine = this.#addMachine(`cp${number}`, options);
      if (certificates === undefined) continue;
      const pki = join(machine.root, 'etc/kubernetes/pki/etcd');
      cpSync(certificates.folder, pki, { recursive: true });
      machine.configure({
        'cert-file': join(pki, 'own.crt'),
        'key-file': join(pki, 'own.key'),
        'trusted-ca-file': join(pki, 'ca.crt'),
        'initial-cluster': this.initialCluster,
        'initial-cluster-state': number === 1 ? 'new' : 'existing',
      });
      const add = `member add ${machine.name} --peer-urls=${machine.flag('listen-peer-urls')}`;
      if (number > 1) await this.etcdctl(this.machine(1), add, /already exists/);
      await this.awaitHealth(machine);
    }
    if (certificates !== undefined) rmSync(certificates.folder, { recursive: true });
    else for (const one of this.machines) one.configure({ 'initial-cluster': this.initialCluster });
    await Promise.all(this.machines.map((one) => this.awaitHealth(one)));
    for (const key of ['apple', 'bread', 'cheese']) await this.put(key, `value-of-${key}`);
    await Promise.all(this.machines.map((one) => this.read(one)));
  }

  #addMachine(name: string, { platform, program, hasWalDir, flags }: SiteOptions): Machine {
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
      ...flags,
    });
    machine.setEnabled(true);
    this.machines.push(machine);
    return machine;
  }

  async stop(): Promise<void> {
    await Promise.all(this.machines.map((one) => one.stop('SIGKILL')));
    rmSync(this.folder, { recursive: true, force: true });
    await this.reserved.release();
  }

  /** Throws unless a command stays within this site's directory and ports. */
  assertConfined(command: string): void {
    const paths = command.match(/(?<=^|[ =])\/\S*/g) ?? [];
    const addresses = [...command.matchAll(/:\/\/([^:]+):(\d+)/g)];
    const isConfined =
      paths.every((path) => path.startsWith(`${this.folder}/`)) &&
      addresses.every(([, host, port]) => host === '127.0.0.1' && this.#ports.has(Number(port))) &&
      (!command.includes('etcdctl') || addresses.length > 0 || / snapshot status /.test(command));
    if (!isConfined) throw new Error(`refusing to run ${command}`);
  }

  /** Runs etcdctl against a member until it succeeds, or fails in the given way. */
  async etcdctl(machine: Machine, args: string, orFailure?: RegExp): Promise<string> {
    const { flags } = machine;
    const tls =
      flags['cert-file'] === undefined
        ? ''
        : `--cacert=${flags['trusted-ca-file']} --cert=${flags['cert-file']} --key=${flags['key-file']}`;
    const command = `etcdctl --endpoints=${machine.flag('advertise-client-urls')} ${tls} ${args}`;
    let last = '';
    return eventually(
      () => `${command}: ${last}`,
      async () => {
        await machine.supervise();
        const { isOk, stdout, output } = await machine.shell(command);
        last = output;
        if (isOk) return stdout;
        return orFailure?.test(output) === true ? output : undefined;
      },
    );
  }

  async awaitHealth(machine: Machine): Promise<void> {
    await this.etcdctl(machine, 'endpoint health');
  }

  async put(key: string, value: string, machine = this.machine(1)): Promise<void> {
    await this.etcdctl(machine, `put key/${key} ${value}`);
    this.acknowledged.set(key, value);
  }

  /** Reads a member's own copy of the keys, once it has applied every acknowledged write. */
  async read(machine: Machine): Promise<Map<string, string>> {
    const text = await this.etcdctl(machine, 'get --prefix key/');
    return new Map(
      [...text.matchAll(/^key\/(.*)\n(.*)$/gm)].map(([, key = '', value = '']) => [key, value]),
    );
  }

  /** Returns the rows of `member list`: ID, status, name, peer URL, client URL and learner. */
  async members(machine: Machine): Promise<string[][]> {
    const text = await this.etcdctl(machine, 'member list');
    return text
      .trim()
      .split('\n')
      .map((row) => row.split(', '));
  }

  /** Diagnoses the logs until they lead to a procedure, from a rule whose ID starts with `rule`. */
  diagnose(rule: string, machines = this.machines): Promise<Finding> {
    let found: readonly Finding[] = [];
    return eventually(
      () => `${rule}, but found ${found.map((one) => one.rule).join()}`,
      () => {
        const result = resultOf(
          Object.fromEntries(
            machines.map(({ name, log }) => [`${name}.log`, log.replaceAll(NOISE, '')]),
          ),
        );
        found = result.type === 'ok' ? result.diagnosis.findings : [];
        return found.find(
          (one) =>
            one.rule.startsWith(rule) && describeFinding(one, englishAdvice).procedures.length > 0,
        );
      },
      1000,
    );
  }
}
