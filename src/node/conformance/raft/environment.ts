/**
 * Environment for interaction scripts: the nodes, a shared message queue and an output buffer with
 * a log level.
 */

import { nodeId } from '#base/brand.ts';
import { createPrng } from '#base/prng.ts';
import { logLine } from '#etcd/raft/text/log-text.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import type { Message, MsgStorageAppend, MsgStorageApply } from '#etcd/raft/message.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import type { RaftConfig } from '#etcd/raft/start.ts';
import { EMPTY_SNAPSHOT, type Snapshot } from '#etcd/raft/state.ts';
import type { Storage } from '#etcd/raft/log/storage.ts';
import { ScriptError, type Directive } from '#node/conformance/raft/script.ts';

export const LEVELS = ['DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'NONE'] as const;
export type Level = (typeof LEVELS)[number];

export interface ScriptNode {
  readonly raw: RawNode;
  readonly storage: MemoryStorage;
  readonly appendWork: MsgStorageAppend[];
  readonly applyWork: MsgStorageApply[];
  /** One snapshot per applied entry. The node sends the last one. */
  readonly history: Snapshot[];
}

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
  addNode(options: NodeOptions, snapshot: Snapshot): void {
    const id = nodeId(BigInt(this.nodes.length + 1));
    const storage = new MemoryStorage();
    const history = [snapshot];
    if (snapshot !== EMPTY_SNAPSHOT) storage.applySnapshot(snapshot);
    const raw = RawNode.start({
      electionTicks: 3,
      heartbeatTicks: 1,
      ...options,
      applied: snapshot.index,
      id,
      storage: withHistory(storage, history),
      prng: createPrng(1, `election/${id}`),
      onEvent: (event) => {
        const line = logLine(event, id);
        if (line !== undefined) this.#log(line.level, line.text);
      },
    });
    this.nodes.push({ raw, storage, appendWork: [], applyWork: [], history });
  }
}

/** Wraps the storage so that `snapshot()` returns the snapshot at the last applied entry. */
function withHistory(storage: MemoryStorage, history: readonly Snapshot[]): Storage {
  return {
    initialState: () => storage.initialState(),
    entries: (lo, hi, sizeMax) => storage.entries(lo, hi, sizeMax),
    term: (index) => storage.term(index),
    firstIndex: () => storage.firstIndex(),
    lastIndex: () => storage.lastIndex(),
    snapshot: () => history.at(-1),
  };
}
