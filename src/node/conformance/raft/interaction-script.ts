/** Commands for interaction scripts, which drive whole nodes. */

import { logIndex, nodeId, NO_NODE, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import {
  parseChanges,
  type ConfChange,
  type ConfChangeTransition,
} from '#etcd/raft/membership/conf-change-entry.ts';
import {
  describeEntries,
  describeMessage,
  describeProgress,
  describeRole,
} from '#etcd/raft/text/describe.ts';
import { NO_LIMIT } from '#etcd/raft/log/entry.ts';
import { formatRaftError, type StepResult } from '#etcd/raft/error.ts';
import { formatStorageError } from '#etcd/raft/log/memory-storage.ts';
import { MESSAGE_TYPES, type Message } from '#etcd/raft/message.ts';
import { addNodes } from '#node/conformance/raft/add-nodes.ts';
import {
  Environment,
  LEVELS,
  type DirectiveHandler,
  type Level,
  type DirectiveError,
} from '#node/conformance/raft/environment.ts';
import {
  deliver,
  deliverOne,
  dropOne,
  isOwnVoter,
  processAppendThread,
  processApplyThread,
  processReady,
  stabilize,
  type Recipient,
} from '#node/conformance/raft/processing.ts';
import {
  checkKeys,
  flagOf,
  numberOf,
  parseNumber,
  positionals,
  ScriptError,
  UnknownCommandError,
  valueOf,
  type Directive,
} from '#node/conformance/raft/script.ts';

const toId = (n: number): NodeId => nodeId(BigInt(n));
const numbersOf = (directive: Directive): number[] =>
  positionals(directive).map((word) => parseNumber(word, directive.command));
const firstNumber = (directive: Directive): number =>
  parseNumber(positionals(directive)[0], directive.command);
const errorOf = (result: StepResult): DirectiveError =>
  result === undefined ? undefined : formatRaftError(result);

const writeLog: DirectiveHandler = (env, directive) => {
  const { storage } = env.node(firstNumber(directive));
  const first = storage.firstIndex();
  const last = storage.lastIndex();
  if (last < first) {
    env.write(`log is empty: first index=${first}, last index=${last}`);
    return undefined;
  }
  const entries = storage.entries(first, logIndex(last + 1), NO_LIMIT);
  if (!entries.ok) throw new ScriptError(`entries [${first}, ${last}]: ${entries.error}`);
  env.write(describeEntries(entries.value));
  return undefined;
};

const compact: DirectiveHandler = (env, directive) => {
  const [id, index] = numbersOf(directive);
  if (id === undefined || index === undefined)
    throw new ScriptError('compact needs a node and an index');
  const error = env.node(id).storage.compact(logIndex(index));
  return error === undefined ? writeLog(env, directive) : formatStorageError(error);
};

const deliverMessages: DirectiveHandler = (env, directive) => {
  const typeName = valueOf(directive, 'type');
  const type = MESSAGE_TYPES.find((candidate) => candidate === typeName);
  if (typeName !== undefined && type === undefined)
    throw new ScriptError(`unknown message type ${typeName}`);
  const recipients: Recipient[] = [];
  for (const { key, values, hasValue } of directive.args) {
    if (!hasValue) recipients.push({ id: parseNumber(key, 'recipient'), isDropping: false });
    else if (key === 'drop')
      for (const value of values)
        recipients.push({ id: parseNumber(value, 'drop'), isDropping: true });
  }
  const getters = new Set(recipients.filter(({ isDropping }) => !isDropping).map(({ id }) => id));
  if (recipients.some(({ id, isDropping }) => isDropping && getters.has(id)))
    throw new ScriptError('a node cannot both receive and drop messages');
  if (deliver(env, recipients, type) === 0) env.write('no messages\n');
  return undefined;
};

/** Returns the queued message at a 1-based position, and removes it unless it is kept. */
function takeMessage(env: Environment, position: number, isKept: boolean): Message {
  const message = env.messages[position - 1];
  if (message === undefined) throw new ScriptError(`there is no message ${position}`);
  if (!isKept) env.messages.splice(position - 1, 1);
  return message;
}

/**
 * Creates a command that runs on each listed node. With several nodes, each one's output is
 * indented under a header.
 */
function forEachNode(
  header: string,
  run: (env: Environment, id: number) => void,
): DirectiveHandler {
  return (env, directive) => {
    const ids = numbersOf(directive);
    if (ids.length === 0) throw new ScriptError(`${directive.command} needs a node`);
    for (const id of ids) {
      if (ids.length === 1) {
        run(env, id);
      } else {
        env.write(`> ${id} ${header}\n`);
        env.indented(() => run(env, id));
      }
    }
    return undefined;
  };
}

/** Sets the log level. Returns an error message if the level is unknown. */
function setLevel(env: Environment, name: string | undefined): DirectiveError {
  const level: Level | undefined = LEVELS.find((candidate) => candidate === name?.toUpperCase());
  if (level === undefined) return `log levels must be either of [${LEVELS.join(' ')}]`;
  env.level = level;
  return undefined;
}

const stabilizeNodes: DirectiveHandler = (env, directive) => {
  const before = env.level;
  const level = valueOf(directive, 'log-level');
  if (level !== undefined) {
    const error = setLevel(env, level);
    if (error !== undefined) return error;
  }
  const ids = numbersOf(directive);
  try {
    stabilize(env, ids.length === 0 ? env.ids() : ids);
  } finally {
    env.level = before;
  }
  return undefined;
};

const writeState: DirectiveHandler = (env) => {
  for (const node of env.nodes) {
    const { id, role, term: at, lead } = node.raw.basicStatus();
    env.write(
      `${id}: ${describeRole(role)} (${isOwnVoter(node) ? 'Voter' : 'Non-Voter'}) Term:${at} Lead:${lead}\n`,
    );
  }
  return undefined;
};

const writeStatus: DirectiveHandler = (env, directive) => {
  for (const [id, progress] of env.node(firstNumber(directive)).raw.basicStatus().progressById)
    env.write(`${id}: ${describeProgress(progress)}\n`);
  return undefined;
};

const sendSnapshot: DirectiveHandler = (env, directive) => {
  const [from, to] = numbersOf(directive);
  if (from === undefined || to === undefined)
    throw new ScriptError('send-snapshot needs two nodes');
  const { raw, history } = env.node(from);
  const snapshot = history.at(-1);
  if (snapshot === undefined) throw new ScriptError(`node ${from} has no history`);
  const message: Message = {
    type: 'MsgSnap',
    from: toId(from),
    to: toId(to),
    term: raw.basicStatus().term,
    snapshot,
  };
  env.messages.push(message);
  env.write(describeMessage(message));
  return undefined;
};

const propose: DirectiveHandler = (env, directive) => {
  const [id, data] = directive.args;
  if (directive.args.length !== 2 || id === undefined || data === undefined || data.hasValue)
    throw new ScriptError('propose needs a node and one key');
  return errorOf(env.node(parseNumber(id.key, 'propose')).raw.propose(utf8(data.key)));
};

const TRANSITIONS: Readonly<Record<string, ConfChangeTransition>> = {
  auto: 'auto',
  implicit: 'joint-implicit',
  explicit: 'joint-explicit',
};

function confChangeOf(directive: Directive): ConfChange {
  const changes = parseChanges(directive.input);
  if (changes === undefined)
    throw new ScriptError(`cannot read the operations: ${directive.input}`);
  const name = valueOf(directive, 'transition') ?? 'auto';
  const transition = TRANSITIONS[name];
  if (transition === undefined) throw new ScriptError(`unknown transition ${name}`);
  if (!flagOf(directive, 'v1')) return { version: 2, transition, changes, context: EMPTY_BYTES };
  const [change] = changes;
  if (change === undefined || changes.length > 1 || transition !== 'auto') {
    throw new ScriptError('v1 conf change can only have one operation and no transition');
  }
  return { version: 1, change, context: EMPTY_BYTES };
}

/** Creates a command that acts on the node in its first argument and prints nothing itself. */
const onNode =
  (run: (env: Environment, id: number, directive: Directive) => void): DirectiveHandler =>
  (env, directive) => {
    run(env, firstNumber(directive), directive);
    return undefined;
  };

function ticks(
  count: (settings: { readonly electionTicks: number; readonly heartbeatTicks: number }) => number,
): DirectiveHandler {
  return onNode((env, id) => {
    const { raw } = env.node(id);
    for (let i = count(raw.settings); i > 0; i--) raw.tick();
  });
}

const COMMANDS: Readonly<Record<string, DirectiveHandler>> = {
  _breakpoint: () => undefined,
  'add-nodes': addNodes,
  campaign: onNode((env, id) => env.node(id).raw.campaign()),
  compact,
  'deliver-msgs': deliverMessages,
  'process-ready': forEachNode('handling Ready', processReady),
  'process-append-thread': forEachNode('processing append thread', processAppendThread),
  'process-apply-thread': forEachNode('processing apply thread', processApplyThread),
  'log-level': (env, directive) => setLevel(env, positionals(directive)[0]),
  'raft-log': writeLog,
  'raft-state': writeState,
  'set-randomized-election-timeout': onNode((env, id, directive) => {
    const timeout = numberOf(directive, 'timeout');
    if (timeout === undefined)
      throw new ScriptError('set-randomized-election-timeout needs timeout=N');
    env.node(id).raw.setRandomizedElectionTimeout(timeout);
  }),
  stabilize: stabilizeNodes,
  status: writeStatus,
  'tick-election': ticks(({ electionTicks }) => electionTicks),
  'tick-heartbeat': ticks(({ heartbeatTicks }) => heartbeatTicks),
  'transfer-leadership': (env, directive) => {
    const from = parseNumber(valueOf(directive, 'from'), 'from');
    const to = parseNumber(valueOf(directive, 'to'), 'to');
    env.node(from).raw.transferLeader(toId(to));
    return undefined;
  },
  'forget-leader': onNode((env, id) => env.node(id).raw.forgetLeader()),
  'send-snapshot': sendSnapshot,
  propose,
  'propose-conf-change': (env, directive) =>
    errorOf(env.node(firstNumber(directive)).raw.proposeConfChange(confChangeOf(directive))),
  'report-unreachable': onNode((env, id, directive) => {
    const peer = numbersOf(directive)[1];
    env.node(id).raw.reportUnreachable(peer === undefined ? NO_NODE : toId(peer));
  }),
  // These commands extend the library's format. See testdata/raft/README.md.
  'read-index': onNode((env, id, directive) => {
    const context = positionals(directive)[1];
    if (context === undefined) throw new ScriptError('read-index needs a node and a context');
    env.node(id).raw.readIndex(utf8(context));
  }),
  'report-snapshot': onNode((env, id, directive) => {
    const peer = toId(parseNumber(positionals(directive)[1], directive.command));
    env.node(id).raw.reportSnapshot(peer, flagOf(directive, 'failed') ? 'failure' : 'finish');
  }),
  'deliver-msg': (env, directive) => {
    deliverOne(env, takeMessage(env, firstNumber(directive), flagOf(directive, 'keep')));
    return undefined;
  },
  'drop-msg': (env, directive) => {
    dropOne(env, takeMessage(env, firstNumber(directive), false));
    return undefined;
  },
  restart: onNode((env, id) => env.restartNode(id)),
};

/** Allowed `key=value` arguments by command. */
const KEYS: Readonly<Record<string, readonly string[]>> = {
  'add-nodes': [
    'voters',
    'learners',
    'index',
    'content',
    'inflight',
    'async-storage-writes',
    'prevote',
    'checkquorum',
    'max-committed-size-per-ready',
    'disable-conf-change-validation',
    'read-only',
    'step-down-on-removal',
    'max-size-per-msg',
    'max-inflight-bytes',
    'max-uncommitted-size',
    'disable-proposal-forwarding',
    'record-snapshots',
  ],
  'deliver-msg': ['keep'],
  'report-snapshot': ['failed'],
  'deliver-msgs': ['drop', 'type'],
  'set-randomized-election-timeout': ['timeout'],
  stabilize: ['log-level'],
  'transfer-leadership': ['from', 'to'],
  'propose-conf-change': ['v1', 'transition'],
};

/** Creates a script runner that keeps the environment between directives. */
export function interactionRunner(): (directive: Directive) => string {
  const env = new Environment();
  return (directive) => {
    env.takeOutput();
    const command = COMMANDS[directive.command];
    if (command === undefined) throw new UnknownCommandError(directive);
    checkKeys(directive, KEYS[directive.command] ?? []);
    const error = command(env, directive);
    const output = env.takeOutput();
    if (error !== undefined) return env.level === 'NONE' ? error : output + error;
    return output === '' ? 'ok' : output;
  };
}
