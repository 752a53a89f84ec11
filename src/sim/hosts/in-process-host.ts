/** Members in the same thread, answering at once: for tests, chaos, headless runs and seeks. */

import type {
  InspectQuery,
  MemberConfig,
  StartInfo,
  StepInput,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import { assert, assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { DiskDamage } from '#etcd/wal/disk-faults.ts';
import type {
  DiskOnExit,
  MemberCheckpoint,
  RestoreInfo,
  SyncNodeHost,
} from '#sim/state/member-host.ts';

/** A running member: `Member` of `#etcd/server/member/member.ts`, or a toy of a test. */
export interface MemberMachine {
  step(input: StepInput): StepOutput;
  inspect(question: InspectQuery): Serializable;
  /** @param blocks see {@link MemberCheckpoint} */
  save(blocks: Bytes[]): Bytes;
}

/** A file that a disk is given. */
export interface NewFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/** How members of one kind come to be, and what their disks are. */
export interface MemberKind<Machine extends MemberMachine, Disk> {
  newDisk(): Disk;
  /** @param blocks see {@link MemberCheckpoint}; undefined: all is in the result */
  saveDisk(disk: Disk, blocks?: Bytes[]): Bytes;
  restoreDisk(bytes: Bytes, blocks: readonly Bytes[]): Disk;
  /** Of what was not flushed only the first `keepBytes` bytes stay. */
  losePower(disk: Disk, keepBytes: number): void;
  /** The process ends and the operating system lives: what was written is safe. */
  closeProcess(disk: Disk): void;
  damage(disk: Disk, damage: DiskDamage): void;
  /** A folder becomes just these files, durably. */
  putFiles(disk: Disk, folder: string, files: readonly NewFile[]): void;
  /** Names and sizes of the files in a folder, or the bytes of the one that is named. */
  readFiles?(disk: Disk, folder: string, name?: string): Serializable;
  start(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
  ): { readonly machine: Machine | undefined; readonly output: StepOutput };
  /** @param info how it was started last */
  restore(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
    state: Bytes,
    blocks: readonly Bytes[],
  ): Machine;
}

interface Hosted<Machine, Disk> {
  readonly machine: Machine | undefined;
  readonly disk: Disk;
  /** The member as it ended, for who copies its database; gone with its files, and not in a checkpoint. */
  readonly ended?: Machine | undefined;
}

/** See the head of this file. Mutable; owned by the driver of a world. */
export class InProcessHost<Machine extends MemberMachine, Disk> implements SyncNodeHost {
  readonly #kind: MemberKind<Machine, Disk>;
  readonly #byActor = new Map<number, Hosted<Machine, Disk>>();

  constructor(kind: MemberKind<Machine, Disk>) {
    this.#kind = kind;
  }

  /** The running member itself, for checkers that look inside. */
  machine(actor: number): Machine | undefined {
    return this.#byActor.get(actor)?.machine;
  }

  /** The member's disk, made when it is asked for first. */
  disk(actor: number): Disk {
    return this.#hosted(actor).disk;
  }

  #hosted(actor: number): Hosted<Machine, Disk> {
    const known = this.#byActor.get(actor);
    if (known !== undefined) return known;
    const hosted: Hosted<Machine, Disk> = { machine: undefined, disk: this.#kind.newDisk() };
    this.#byActor.set(actor, hosted);
    return hosted;
  }

  start(actor: number, config: MemberConfig, info: StartInfo): StepOutput {
    const { machine: running, disk } = this.#hosted(actor);
    assert(running === undefined, () => `member ${actor} is started while it runs`);
    const { machine, output } = this.#kind.start(config, info, disk);
    this.#byActor.set(actor, { machine, disk });
    return output;
  }

  step(actor: number, input: StepInput): StepOutput {
    return assertDefined(this.#byActor.get(actor)?.machine, () => `running member ${actor}`).step(
      input,
    );
  }

  kill(actor: number, fate: DiskOnExit): void {
    const { disk, machine, ended } = this.#hosted(actor);
    switch (fate.type) {
      case 'keep':
        this.#kind.closeProcess(disk);
        break;
      case 'power-loss':
        this.#kind.losePower(disk, fate.keepBytes);
        break;
      case 'wipe':
        break;
    }
    const isWiped = fate.type === 'wipe';
    this.#byActor.set(actor, {
      machine: undefined,
      disk: isWiped ? this.#kind.newDisk() : disk,
      ended: isWiped ? undefined : (machine ?? ended),
    });
  }

  putFiles(actor: number, folder: string, files: readonly NewFile[]): void {
    const { machine, disk } = this.#hosted(actor);
    assert(machine === undefined, () => `member ${actor} is given files while it runs`);
    this.#kind.putFiles(disk, folder, files);
    this.#byActor.set(actor, { machine, disk });
  }

  damage(actor: number, damage: DiskDamage): void {
    this.#kind.damage(this.#hosted(actor).disk, damage);
  }

  inspect(actor: number, question: InspectQuery): Serializable {
    const hosted = this.#byActor.get(actor);
    if (question.type === 'files')
      return hosted && this.#kind.readFiles?.(hosted.disk, question.folder, question.name);
    return (hosted?.machine ?? (question.type === 'database' ? hosted?.ended : undefined))?.inspect(
      question,
    );
  }

  checkpoint(actor: number): MemberCheckpoint {
    const { machine, disk } = this.#hosted(actor);
    const stateBlocks: Bytes[] = [];
    const diskBlocks: Bytes[] = [];
    return {
      actor,
      state: machine?.save(stateBlocks),
      disk: this.#kind.saveDisk(disk, diskBlocks),
      stateBlocks,
      diskBlocks,
    };
  }

  /** @param how undefined for a member that was never started: it has a disk and nothing else */
  restore(
    { actor, state, disk: image, stateBlocks, diskBlocks }: MemberCheckpoint,
    how: RestoreInfo | undefined,
  ): void {
    const disk = this.#kind.restoreDisk(image, diskBlocks);
    const machine =
      state === undefined || how === undefined
        ? undefined
        : this.#kind.restore(how.config, how.info, disk, state, stateBlocks);
    this.#byActor.set(actor, { machine, disk });
  }

  dispose(): void {
    this.#byActor.clear();
  }
}
