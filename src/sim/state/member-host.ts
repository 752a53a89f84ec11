/**
 * The interface between the simulator and the host that runs the members: in-process for tests,
 * chaos and headless runs, or workers in the browser. The simulator never calls a host. It hands
 * out one step's work and takes the results, so hosts can be synchronous or asynchronous. Both
 * kinds must pass the same contract suite (testing/host-contract.ts).
 */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type {
  InspectQuery,
  MemberConfig,
  StartInfo,
  StepInput,
  StepOutput,
} from '#etcd/server/contract/step.ts';
import type { Bytes } from '#base/bytes.ts';
import type { DiskDamage } from '#etcd/wal/disk-faults.ts';

/**
 * The effect on a member's disk when its process exits:
 * - `keep`: the OS keeps running, so every written byte survives.
 * - `power-loss`: only the first `keepBytes` bytes of unsynced data survive (a torn tail).
 * - `wipe`: all files are deleted.
 */
export type DiskOnExit =
  | { readonly type: 'keep' }
  | { readonly type: 'power-loss'; readonly keepBytes: number }
  | { readonly type: 'wipe' };

/** An operation on a member. `kill` also applies to a stopped member, whose disk may be wiped. */
export type MemberOp =
  | { readonly type: 'kill'; readonly disk: DiskOnExit }
  /** Durably replaces a data directory's contents. The member must be stopped. */
  | {
      readonly type: 'files';
      readonly folder: string;
      readonly files: readonly { readonly name: string; readonly bytes: Bytes }[];
    }
  /** Fails, heals or corrupts the disk. The member may be running. */
  | { readonly type: 'disk'; readonly damage: DiskDamage }
  | { readonly type: 'start'; readonly config: MemberConfig; readonly info: StartInfo }
  | { readonly type: 'step'; readonly input: StepInput };

/** One member's operations for one step, in execution order. */
export interface MemberWork {
  /** The member's number, starting at 1. */
  readonly actor: number;
  readonly ops: readonly MemberOp[];
}

/**
 * One output for each `start` and `step` operation, in order. There are fewer if the member halted.
 */
export interface MemberResult {
  readonly actor: number;
  readonly outputs: readonly StepOutput[];
}

/** A member's part of a checkpoint. `state` is undefined if the member is not running. */
export interface MemberCheckpoint {
  readonly actor: number;
  readonly state: Bytes | undefined;
  /** The disk image, including both synced and unsynced data. */
  readonly disk: Bytes;
  /**
   * Parts of the state and disk stored as separate blocks: most of the log, the store and the
   * files. A host reuses the same objects in later checkpoints.
   */
  readonly stateBlocks: readonly Bytes[];
  readonly diskBlocks: readonly Bytes[];
}

/** The configuration and last start info needed to restore a member. */
export interface RestoreInfo {
  readonly config: MemberConfig;
  readonly info: StartInfo;
}

/** A host that runs members synchronously. */
export interface SyncNodeHost {
  /** Starts a member on its disk. The member must be stopped. */
  start(actor: number, config: MemberConfig, info: StartInfo): StepOutput;
  step(actor: number, input: StepInput): StepOutput;
  /** Stops the member, if it is running, between two steps. */
  kill(actor: number, disk: DiskOnExit): void;
  /** Replaces a data directory's contents. The member must be stopped. */
  putFiles(
    actor: number,
    folder: string,
    files: readonly { readonly name: string; readonly bytes: Bytes }[],
  ): void;
  /** Changes the faults of the member's disk. */
  damage(actor: number, damage: DiskDamage): void;
  /**
   * Runs a read-only query. Returns undefined for a stopped member, except for a database query
   * whose result is available.
   */
  inspect<Query extends InspectQuery>(actor: number, question: Query): InspectResult<Query>;
  /** Captures the member's state for restoring in this or another host. */
  checkpoint(actor: number): MemberCheckpoint;
  /** Restores a member and its disk from a checkpoint. Without `state`, restores only the disk. */
  restore(checkpoint: MemberCheckpoint, how: RestoreInfo): void;
  /** Stops all members and releases all resources. */
  dispose(): void;
}

/**
 * A host that runs members asynchronously. Every call settles, and a rejection indicates an engine
 * bug.
 */
export interface MemberHost {
  /** Performs one member's work for one step, in a single message. */
  perform(work: MemberWork): Promise<MemberResult>;
  inspect<Query extends InspectQuery>(
    actor: number,
    question: Query,
  ): Promise<InspectResult<Query>>;
  checkpoint(actor: number): Promise<MemberCheckpoint>;
  restore(checkpoint: MemberCheckpoint, how: RestoreInfo): Promise<void>;
  dispose(): Promise<void>;
}

/** Performs one member's work for one step synchronously. */
export function performWork(host: SyncNodeHost, work: MemberWork): MemberResult {
  const outputs: StepOutput[] = [];
  for (const op of work.ops) {
    switch (op.type) {
      case 'kill':
        host.kill(work.actor, op.disk);
        break;
      case 'files':
        host.putFiles(work.actor, op.folder, op.files);
        break;
      case 'disk':
        host.damage(work.actor, op.damage);
        break;
      case 'start':
        outputs.push(host.start(work.actor, op.config, op.info));
        break;
      case 'step':
        outputs.push(host.step(work.actor, op.input));
        break;
    }
    if (outputs.at(-1)?.halt !== undefined) break;
  }
  return { actor: work.actor, outputs };
}
