/**
 * Environment for interaction scripts: the nodes, a shared message queue and an output buffer with
 * a log level.
 */

import { elementAt } from '#base/assert.ts';
import { nodeId } from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import { logLine } from '#etcd/raft/text/log-text.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import {
  isStorageThread,
  type Message,
  type MsgStorageAppend,
  type MsgStorageApply,
} from '#etcd/raft/message.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import type { RaftConfig } from '#etcd/raft/start.ts';
import { EMPTY_SNAPSHOT, type Snapshot } from '#etcd/raft/state.ts';
import type { Storage } from '#etcd/raft/log/storage.ts';
import { ScriptError, type Directive } from '#node/conformance/raft/script.ts';

export const LEVELS = ['DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'NONE'] as const;
export type Level = (typeof LEVELS)[number];

/** The part of a node that survives a restart. */
interface DurableState {
  readonly options: NodeOptions;
  readonly storage: MemoryStorage;
  /** One snapshot per applied entry. The node sends the last one. */
  readonly history: Snapshot[];
  /** Whether received snapshots are added to the history. */
  readonly recordsSnapshots: boolean;
}

export interface ScriptNode extends DurableState {
  readonly raw: RawNode;
  readonly appendWork: MsgStorageAppend[];
  readonly applyWork: MsgStorageApply[];
}

/** Returns whether a message stays within one node. */
export const isLocal = ({ from, to }: Message): boolean =>
  from === to || isStorageThread(from) || isStorageThread(to);

/** Node configuration, except for the fields that the environment supplies. */
export type NodeOptions = Partial<Omit<RaftConfig, 'id' | 'storage' | 'prng' | 'onEvent'>>;

/** Result of a command: undefined on success, or an error message that a script can expect. */
export type DirectiveError = string | undefined;
/** A script command. It writes its output to the environment. */
export type DirectiveHandler = (env: Environment, directive: Directive) => DirectiveError;

export class Environment {
  readonly nodes: ScriptNode[] = [];
  messages: Message[] = [];
  level: Level = 'DEBUG';
  #output = '';

  /** Appends text to the output unless the log level is `NONE`. */
  write(text: string): void {
    if (this.level !== 'NONE') this.#output += text;
  }

  #log(level: Level, text: string): void {
    if (LEVELS.indexOf(this.level) <= LEVELS.indexOf(level)) this.write(`${level} ${text}\n`);
  }

  /** Runs a function and indents its output by two spaces. */
  indented(run: () => void): void {
    const outer = this.#output;
    this.#output = '';
    run();
    const inner = this.#output;
    const lines = inner.endsWith('\n')
      ? inner.slice(0, -1).split('\n')
      : inner === ''
        ? []
        : inner.split('\n');
    this.#output = outer + lines.map((line) => `  ${line}\n`).join('');
  }

  /** Returns the buffered output and clears it. */
  takeOutput(): string {
    const output = this.#output;
    this.#output = '';
    return output;
  }

  /** Returns the node with this 1-based ID. */
  node(id: number): ScriptNode {
    const node = this.nodes[id - 1];
    if (node === undefined) throw new ScriptError(`there is no node ${id}`);
    return node;
  }

  ids(): number[] {
    return this.nodes.map((_, i) => i + 1);
  }

  /** Adds a node that starts from the snapshot, or with no state if the snapshot is empty. */
  addNode(options: NodeOptions, snapshot: Snapshot, recordsSnapshots: boolean): void {
    const storage = new MemoryStorage();
    if (snapshot !== EMPTY_SNAPSHOT) storage.applySnapshot(snapshot);
    const saved = { options, storage, history: [snapshot], recordsSnapshots };
    this.nodes.push(this.#start(this.nodes.length + 1, saved));
  }

  /** Starts a node again from its storage. Its pending work and its local messages are lost. */
  restartNode(id: number): void {
    this.nodes[id - 1] = this.#start(id, this.node(id));
    this.messages = this.messages.filter((each) => !isLocal(each) || each.to !== BigInt(id));
  }

  #start(number: number, saved: DurableState): ScriptNode {
    const { options, storage, history } = saved;
    const id = nodeId(BigInt(number));
    const raw = RawNode.start({
      electionTicks: 3,
      heartbeatTicks: 1,
      ...options,
      applied: lastApplied(history).index,
      id,
      storage: withHistory(storage, history),
      prng: createPrng(1, `election/${id}`),
      onEvent: (event) => {
        const line = logLine(event, id);
        if (line !== undefined) this.#log(line.level, line.text);
      },
    });
    return { ...saved, raw, appendWork: [], applyWork: [] };
  }
}

const lastApplied = (history: readonly Snapshot[]): Snapshot =>
  elementAt(history, history.length - 1);

/** Wraps the storage so that its snapshot and configuration are those at the last applied entry. */
function withHistory(storage: MemoryStorage, history: readonly Snapshot[]): Storage {
  return {
    initialState: () => ({ ...storage.initialState(), confState: lastApplied(history).confState }),
    entries: (lo, hi, sizeMax) => storage.entries(lo, hi, sizeMax),
    term: (index) => storage.term(index),
    firstIndex: () => storage.firstIndex(),
    lastIndex: () => storage.lastIndex(),
    snapshot: () => history.at(-1),
  };
}
