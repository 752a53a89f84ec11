/** Runs members synchronously in this thread, for tests, chaos runs, headless runs and seeks. */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type {
  InspectQuery,
  MemberConfig,
  StartInfo,
  StepInput,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import { assert, assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type { DurableQuery, DurableState } from '#etcd/wal/durable-state.ts';
import type { DiskDamage } from '#etcd/wal/disk-faults.ts';
import type {
  DiskOnExit,
  MemberCheckpoint,
  RestoreInfo,
  SyncNodeHost,
} from '#sim/state/member-host.ts';

/** A running member: either `Member` from `#etcd/server/member/member.ts` or a test double. */
export interface MemberMachine {
  step(input: StepInput): StepOutput;
  inspect(question: InspectQuery): Serializable;
  /** @param blocks see {@link MemberCheckpoint} */
  save(blocks: Bytes[]): Bytes;
}

/** A file to write to a disk. */
export interface NewFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/** Creates and restores one kind of member and its disks. */
export interface MemberKind<Machine extends MemberMachine, Disk> {
  newDisk(): Disk;
  /** @param blocks see {@link MemberCheckpoint}; if undefined, everything is in the result */
  saveDisk(disk: Disk, blocks?: Bytes[]): Bytes;
  restoreDisk(bytes: Bytes, blocks: readonly Bytes[]): Disk;
  /** Simulates a power loss. Only the first `keepBytes` of unsynced data survive. */
  losePower(disk: Disk, keepBytes: number): void;
  /** Simulates a process exit with the OS still running, so all written data survives. */
  closeProcess(disk: Disk): void;
  damage(disk: Disk, damage: DiskDamage): void;
  /** Durably replaces a folder's contents with these files. */
  putFiles(disk: Disk, folder: string, files: readonly NewFile[]): void;
  /** Returns the names and sizes of a folder's files, or the contents of the named file. */
  readFiles?(disk: Disk, folder: string, name?: string): Serializable;
  /** Returns the Raft state in a folder that would survive a power loss. */
  readDurable?(disk: Disk, question: DurableQuery): DurableState | undefined;
  start(
    config: MemberConfig,
    info: StartInfo,
    disk: Disk,
  ): { readonly machine: Machine | undefined; readonly output: StepOutput };
  /** @param info parameters of the last start */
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
  /**
   * The member's final state, kept so that its database can be copied. Dropped with its files and
   * not checkpointed.
   */
  readonly ended?: Machine | undefined;
}

/** Mutable. Owned by the simulator's driver. */
export class InProcessHost<Machine extends MemberMachine, Disk> implements SyncNodeHost {
  readonly #kind: MemberKind<Machine, Disk>;
  readonly #byActor = new Map<number, Hosted<Machine, Disk>>();

  constructor(kind: MemberKind<Machine, Disk>) {
    this.#kind = kind;
  }

  /** Returns the running member, for checkers that inspect its internals. */
  machine(actor: number): Machine | undefined {
    return this.#byActor.get(actor)?.machine;
  }

  /** Returns a member's disk, creating it on first use. */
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
    assert(running === undefined, () => `member ${actor} is already running`);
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
    assert(machine === undefined, () => `cannot replace the files of running member ${actor}`);
    this.#kind.putFiles(disk, folder, files);
    this.#byActor.set(actor, { machine, disk });
  }

  damage(actor: number, damage: DiskDamage): void {
    this.#kind.damage(this.#hosted(actor).disk, damage);
  }

  inspect<Query extends InspectQuery>(actor: number, question: Query): InspectResult<Query> {
    return fromSerializable(this.#inspect(actor, question));
  }

  #inspect(actor: number, question: InspectQuery): Serializable {
    const hosted = this.#byActor.get(actor);
    if (question.type === 'files')
      return hosted && this.#kind.readFiles?.(hosted.disk, question.folder, question.name);
    if (question.type === 'durable')
      return asSerializable(hosted && this.#kind.readDurable?.(hosted.disk, question));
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

  /** @param how undefined for a member that was never started and has only a disk */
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
