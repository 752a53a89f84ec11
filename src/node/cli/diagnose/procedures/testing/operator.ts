/** Follows a printed procedure as a person would, and changes nothing in it but placeholders. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { DescribedProcedure } from '#analysis/findings/describe.ts';
import type { StepId } from '#analysis/findings/procedures/steps.ts';
import { assertDefined } from '#base/assert.ts';
import { eventually, type Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import type { Site } from '#node/cli/diagnose/procedures/testing/site.ts';

/** What the operator decides. */
export interface Choices {
  /** The machines on which each step is done. */
  readonly on: readonly Machine[];
  readonly healthy: Machine;
  /** Values for placeholders, by their names without brackets. */
  readonly values?: Readonly<Record<string, () => string>>;
}

/** Placeholders that are chosen. The value of any other must appear in an earlier step's output. */
const CHOSEN = /^(?:new-|all-endpoints|initial-cluster|database-copy|snapshot-file|log-file)/;

/** On a busy machine, a request can time out and still take effect. */
const ALREADY_DONE: Partial<Record<StepId, RegExp>> = {
  removeMember: /member not found/,
  removeIfListed: /member not found/,
  addLearner: /Peer URLs already exists/,
  addVoter: /Peer URLs already exists/,
  promote: /can only promote a learner member$/m,
  compact: /has been compacted/,
};

const clientUrl = (machine: Machine): string => machine.flag('advertise-client-urls');

export class Operator {
  /** The output of each step that has run. */
  readonly outputs = new Map<StepId, string>();

  constructor(
    readonly site: Site,
    readonly choices: Choices,
  ) {}

  async follow({ steps }: DescribedProcedure): Promise<void> {
    const { on } = this.choices;
    for (const { id, command } of steps) {
      if (command === undefined) for (const machine of on) await this.#doByHand(id, machine);
      else if (id === 'defragmentFollowers')
        for (const follower of this.#followers())
          await this.#run(
            id,
            command.replace('<follower-endpoint>', clientUrl(follower)),
            follower,
          );
      else for (const machine of on) await this.#run(id, command, machine);
      // The kubelet takes a while to notice that a manifest is gone.
      if (id !== 'stopPod') await Promise.all(on.map((machine) => machine.supervise()));
    }
  }

  async #doByHand(id: StepId, machine: Machine): Promise<void> {
    if (id === 'stopByHand' || id === 'startByHand') machine.setEnabled(id === 'startByHand');
    else if (id === 'configure' || id === 'configurePod') {
      const output = this.outputs.get('addLearner') ?? this.outputs.get('addVoter') ?? '';
      const printed = /^ETCD_INITIAL_CLUSTER="(.*)"/m.exec(output)?.[1];
      machine.configure({
        'initial-cluster': printed ?? this.site.initialCluster,
        'initial-cluster-state': 'existing',
      });
    } else if (id === 'useNewPeerUrl') {
      const url = await this.#valueOf('new-peer-url', machine);
      machine.configure({ 'listen-peer-urls': url, 'initial-advertise-peer-urls': url });
      await machine.stop('SIGTERM');
      machine.setEnabled(true);
    } else throw new Error(`no way to do ${id} by hand`);
    this.outputs.set(id, '');
  }

  async #run(id: StepId, printed: string, machine: Machine): Promise<void> {
    // These steps apply only if there is something to move.
    if (id === 'moveDataAside' && !existsSync(join(machine.dataDir, 'member'))) return;
    if (id === 'moveWalAside' && !existsSync(machine.flag('wal-dir'))) return;
    let command = printed.replaceAll(' /etc/kubernetes/', ` ${machine.root}/etc/kubernetes/`);
    for (const [placeholder, name = ''] of printed.matchAll(/<([a-z-]+)>/g)) {
      const value = await this.#valueOf(name, machine);
      if (!CHOSEN.test(name) && ![...this.outputs.values()].join('\n').includes(value))
        throw new Error(`no step before ${id} shows that ${placeholder} is ${value}`);
      command = command.replace(placeholder, value);
    }
    this.site.assertConfined(command);
    const isRequest = command.includes('--endpoints=');
    const isWait = id === 'confirmPodStopped' || id === 'confirmStopped';
    let last: string | undefined;
    const output = await eventually(
      () => `${command}: ${last}`,
      async () => {
        if (last !== undefined) await machine.supervise();
        const outcome = await machine.shell(command);
        const isRepeated = last !== undefined && ALREADY_DONE[id]?.test(outcome.output) === true;
        last = outcome.output;
        if (isWait) return last === '' ? last : undefined;
        if (outcome.isOk || isRepeated || this.#isEnough(id, last)) return last;
        if (!isRequest) throw new Error(`${command}: ${last}`);
        return undefined;
      },
    );
    this.outputs.set(id, (this.outputs.get(id) ?? '') + output);
  }

  /** Returns whether a command that failed has still done what its step is for. */
  #isEnough(id: StepId, output: string): boolean {
    if (id === 'moveLeader') return output.includes('no leader endpoint given');
    return id === 'findHealthy' && output.includes(`| ${clientUrl(this.choices.healthy)} |`);
  }

  #leader(): Machine {
    const rows = (this.outputs.get('findLeader') ?? '').split('\n');
    const row = rows.find((one) => one.includes(' true |')) ?? '';
    // During an election, any member will do.
    return this.site.machines.find((one) => row.includes(clientUrl(one))) ?? this.choices.healthy;
  }

  #followers(): Machine[] {
    return this.site.machines.filter((one) => one !== this.#leader());
  }

  #idOf(machine: Machine | undefined): Promise<string> {
    return eventually(
      () => `the ID of ${machine?.name}`,
      async () => {
        const rows = await this.site.members(this.choices.healthy);
        return rows.find((cells) => cells[3] === machine?.flag('listen-peer-urls'))?.[0];
      },
    );
  }

  #revision(): string {
    const output = this.outputs.get('findRevision') ?? this.outputs.get('findSharedRevision') ?? '';
    return `${Math.min(...[...output.matchAll(/"revision":(\d+)/g)].map(([, n]) => Number(n)))}`;
  }

  async #valueOf(name: string, machine: Machine): Promise<string> {
    const values: Record<string, () => string | Promise<string>> = {
      'member-name': () => machine.name,
      unit: () => 'etcd',
      service: () => machine.name,
      'member-id': () => this.#idOf(machine),
      'new-member-id': () => this.#idOf(machine),
      'peer-urls': () => machine.flag('listen-peer-urls'),
      'member-data-dir': () => machine.dataDir,
      'member-wal-dir': () => machine.flag('wal-dir'),
      'healthy-endpoint': () => clientUrl(this.choices.healthy),
      'other-endpoint': () => clientUrl(machine),
      'all-endpoints': () => this.site.endpoints,
      'leader-endpoint': () => clientUrl(this.#leader()),
      'follower-id': () => this.#idOf(this.#followers()[0]),
      'initial-cluster': () => this.site.initialCluster,
      'new-token': () => 'restored',
      revision: () => this.#revision(),
      'log-file': () => {
        writeFileSync(join(machine.root, 'etcd.log'), machine.log);
        return 'etcd.log';
      },
      ...this.choices.values,
    };
    return assertDefined(values[name], `a value for <${name}>`)();
  }
}
