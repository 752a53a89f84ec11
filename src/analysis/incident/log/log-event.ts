/**
 * Extracts cluster events from individual log lines. Supports the messages of etcd 3.4 (both
 * formats), 3.5, 3.6 and the Raft library.
 */

import { elementAt } from '#base/assert.ts';
import { anyOf } from '#analysis/logs/reader/any-of.ts';
import { detach, field } from '#analysis/logs/fields.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import { goMillis } from '#analysis/logs/time.ts';

export type LoggedRole = 'leader' | 'follower' | 'candidate' | 'pre-candidate';

/**
 * How a connection was lost: closed cleanly (`goodbye`), ended abruptly (`broken`) or timed out
 * (`silent`).
 */
export type ConnectionLoss = 'goodbye' | 'broken' | 'silent' | 'other';

/**
 * An event in a log line. IDs are etcd member IDs in hex. `peer` is the member that the line refers
 * to, not its writer.
 */
export type LogEvent =
  | { readonly type: 'role'; readonly role: LoggedRole; readonly term: number }
  | { readonly type: 'leader'; readonly peer: string; readonly term: number }
  | { readonly type: 'leader-lost'; readonly peer: string; readonly term: number }
  /** `term` is the term before the election. */
  | { readonly type: 'campaign'; readonly term: number }
  | { readonly type: 'vote-asked'; readonly peer: string; readonly term: number }
  | {
      readonly type: 'vote-given';
      readonly peer: string;
      readonly term: number;
      readonly isPre: boolean;
    }
  /**
   * `why` is `log` if the candidate's log is behind, `lease` if the voter is in contact with a
   * leader, or `taken` if it has already voted.
   */
  | {
      readonly type: 'vote-refused';
      readonly peer: string;
      readonly term: number;
      readonly why: 'log' | 'lease' | 'taken';
    }
  | {
      readonly type: 'vote-heard';
      readonly peer: string;
      readonly term: number;
      readonly isGranted: boolean;
      readonly isPre: boolean;
    }
  /** `left` is the member's previous term. */
  | {
      readonly type: 'higher-term';
      readonly peer: string;
      readonly term: number;
      readonly left: number;
      readonly message: string;
    }
  | { readonly type: 'handed-over'; readonly peer: string; readonly term: number }
  | { readonly type: 'no-quorum' }
  | {
      readonly type: 'configuration';
      readonly voters: readonly string[];
      readonly learners: readonly string[];
    }
  /** A process's first lines. `cluster` is text that pairs member names with URLs. */
  | { readonly type: 'boot'; readonly cluster: string; readonly version?: string }
  | { readonly type: 'cluster'; readonly cluster: string }
  | {
      readonly type: 'start';
      readonly isNamed: boolean;
      /** Whether it used `--force-new-cluster`. */
      readonly isForced?: boolean;
      readonly cluster: string;
      readonly electionTimeout: number | undefined;
      readonly version: string | undefined;
    }
  | { readonly type: 'ready' }
  | {
      readonly type: 'member-url';
      readonly peer: string;
      readonly url: string;
      readonly change: 'add' | undefined;
    }
  | { readonly type: 'member-removed'; readonly peer: string }
  | { readonly type: 'ending'; readonly how: 'signal' | 'closing' | 'removed' | 'panic' }
  | { readonly type: 'killed' }
  /** `isGone` is true if no connection remains. */
  | {
      readonly type: 'stream-lost';
      readonly peer: string;
      readonly loss: ConnectionLoss;
      readonly isGone: boolean;
    }
  | { readonly type: 'stream-up'; readonly peer: string }
  | {
      readonly type: 'unreachable';
      readonly peer: string;
      readonly why: 'refused' | 'no-way' | 'no-answer' | 'other';
    }
  | { readonly type: 'heartbeat-late'; readonly peer: string; readonly over: number }
  | { readonly type: 'slow-sync'; readonly took: number }
  | {
      readonly type: 'alarm';
      readonly peer: string;
      readonly alarm: string;
      readonly state: 'raised' | 'disarmed';
    }
  /** Any other line. It shows that the process was still running. */
  | { readonly type: 'line' };

/** A line's event, and its writer's ID or name if the line includes them. */
export interface ParsedLogEvent {
  readonly told: LogEvent;
  readonly id?: string;
  readonly name?: string;
}

const ROLES: readonly LoggedRole[] = ['leader', 'candidate', 'pre-candidate'];
const roleOf = (text: string | undefined): LoggedRole =>
  ROLES.find((role) => role === text) ?? 'follower';

const ID = '([0-9a-f]{1,16})';
const number = (text: string | undefined): number => Number(text ?? 0);

type Build = (found: readonly string[]) => LogEvent | undefined;

/** Patterns for Raft library messages, after the writer's ID. */
const RAFT: readonly (readonly [RegExp, Build])[] = [
  [
    /^became (leader|follower|candidate|pre-candidate) at term (\d+)/,
    ([, role, term]) => ({ type: 'role', role: roleOf(role), term: number(term) }),
  ],
  [
    new RegExp(`^elected leader ${ID} at term (\\d+)`),
    ([, peer = '', term]) => ({ type: 'leader', peer, term: number(term) }),
  ],
  [
    new RegExp(`^changed leader from ${ID} to ${ID} at term (\\d+)`),
    ([, , peer = '', term]) => ({ type: 'leader', peer, term: number(term) }),
  ],
  [
    new RegExp(`^lost leader ${ID} at term (\\d+)`),
    ([, peer = '', term]) => ({ type: 'leader-lost', peer, term: number(term) }),
  ],
  [
    /^is starting a new election at term (\d+)/,
    ([, term]) => ({ type: 'campaign', term: number(term) }),
  ],
  [
    new RegExp(`^\\[[^\\]]*\\] sent MsgVote request to ${ID} at term (\\d+)`),
    ([, peer = '', term]) => ({ type: 'vote-asked', peer, term: number(term) }),
  ],
  [
    new RegExp(`^\\[[^\\]]*\\] cast Msg(Pre)?Vote for ${ID} \\[[^\\]]*\\] at term (\\d+)`),
    ([, pre, peer = '', term]) => ({
      type: 'vote-given',
      peer,
      term: number(term),
      isPre: pre !== undefined,
    }),
  ],
  [
    new RegExp(
      `^\\[logterm: (\\d+), index: (\\d+), vote: \\w+\\] (rejected|ignored) Msg(?:Pre)?Vote from ${ID} \\[logterm: (\\d+), index: (\\d+)\\] at term (\\d+)`,
    ),
    ([, ownTerm, ownIndex, how, peer = '', term, index, at]) => {
      const isShorter =
        number(term) < number(ownTerm) ||
        (number(term) === number(ownTerm) && number(index) < number(ownIndex));
      return {
        type: 'vote-refused',
        peer,
        term: number(at),
        why: how === 'ignored' ? 'lease' : isShorter ? 'log' : 'taken',
      };
    },
  ],
  [
    new RegExp(`^received Msg(Pre)?VoteResp (rejection )?from ${ID} at term (\\d+)`),
    ([, pre, refused, peer = '', term]) => ({
      type: 'vote-heard',
      peer,
      term: number(term),
      isGranted: refused === undefined,
      isPre: pre !== undefined,
    }),
  ],
  [
    new RegExp(
      `^\\[term: (\\d+)\\] received a (\\w+) message with higher term from ${ID} \\[term: (\\d+)\\]`,
    ),
    ([, left, message = '', peer = '', term]) => ({
      type: 'higher-term',
      peer,
      term: number(term),
      left: number(left),
      message,
    }),
  ],
  [
    new RegExp(`^\\[term (\\d+)\\] received MsgTimeoutNow from ${ID}`),
    ([, term, peer = '']) => ({ type: 'handed-over', peer, term: number(term) }),
  ],
  [/^stepped down to follower since quorum is not active/, () => ({ type: 'no-quorum' })],
  [
    /^switched to configuration voters=\(([\d ]*)\)(?:&&\([\d ]*\))?(?: learners=\(([\d ]*)\))?/,
    ([, voters, learners]) => ({
      type: 'configuration',
      voters: ids(voters),
      learners: ids(learners),
    }),
  ],
];

/** Raft prints configuration IDs in decimal. */
const ids = (text: string | undefined): readonly string[] =>
  (text ?? '')
    .split(' ')
    .filter((one) => one !== '')
    .map((one) => BigInt(one).toString(16));

const SPEAKER =
  /^(?:raft\.node: )?([0-9a-f]{1,16}) (?=became|elected|changed|lost|is starting|\[|received|stepped|switched)/;

function readRaft(message: string): ParsedLogEvent | undefined {
  const speaker = SPEAKER.exec(message);
  if (speaker === null) return undefined;
  const rest = detach(message.slice(speaker[0].length));
  const id = detach(elementAt(speaker, 1));
  for (const [looks, build] of RAFT) {
    const found = looks.exec(rest);
    if (found === null) continue;
    const told = build(found);
    // Ignore a member's vote for itself.
    if (told === undefined || (told.type === 'vote-heard' && told.peer === id)) return undefined;
    return { told, id };
  }
  return undefined;
}

function lossOf(error: string): ConnectionLoss {
  if (/unexpected EOF|connection reset|broken pipe/.test(error)) return 'broken';
  // A proxy in front of a member accepts and closes connections regardless of how the member
  // exited.
  if (/failed to dial.{0,1000}\(EOF\)/.test(error)) return 'other';
  if (/EOF|failed to find local node/.test(error)) return 'goodbye';
  return /timeout|deadline|no route|unreachable/.test(error) ? 'silent' : 'other';
}

function reachOf(error: string): 'refused' | 'no-way' | 'no-answer' | 'other' {
  if (error.includes('connection refused')) return 'refused';
  // A frozen process's kernel still accepts connections.
  if (
    /awaiting headers|awaiting response headers|context deadline exceeded/.test(error) &&
    !error.includes('dial tcp')
  )
    return 'no-answer';
  return /dial tcp.{0,1000}(?:timeout|no route|unreachable)/.test(error) ? 'no-way' : 'other';
}

type Reader = (line: LogRecord) => ParsedLogEvent | undefined;

const peerOf = (fields: string): string =>
  field(fields, 'remote-peer-id') ??
  field(fields, 'peer-id') ??
  field(fields, 'remote-member-id') ??
  '';

function own(fields: string, told: LogEvent): ParsedLogEvent {
  const id = field(fields, 'local-member-id');
  return id === undefined ? { told } : { told, id };
}

const timeoutOf = (fields: string): number | undefined => {
  const text = field(fields, 'election-timeout');
  return text === undefined ? undefined : goMillis(text);
};

const start = (isNamed: boolean, fields = ''): Extract<LogEvent, { readonly type: 'start' }> => ({
  type: 'start',
  isNamed,
  cluster: field(fields, 'initial-cluster') ?? '',
  electionTimeout: timeoutOf(fields),
  version: field(fields, 'etcd-version'),
});

const FORCED: LogEvent = { ...start(false), isForced: true };

/** Parses the process's command line. */
function readArguments({ fields }: LogRecord): ParsedLogEvent {
  const name = /"--?name(?:=|", ?")([^"]+)"/.exec(fields)?.[1];
  return {
    told: { type: 'boot', cluster: detach(fields) },
    ...(name === undefined ? {} : { name }),
  };
}

const readEnding = ({ fields }: LogRecord): ParsedLogEvent | undefined => {
  const isRemoved = (field(fields, 'error') ?? '').includes('permanently removed');
  return isRemoved ? { told: { type: 'ending', how: 'removed' } } : undefined;
};

/** Structured messages from 3.5, 3.6, and 3.4 with zap. */
const STRUCTURED: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  ['Running: ', readArguments],
  ['Running:', readArguments],
  [
    'starting an etcd server',
    ({ fields }) => {
      const name = field(fields, 'name');
      return name === undefined
        ? { told: { type: 'boot', cluster: '' } }
        : { told: start(true, fields), name };
    },
  ],
  ['starting local member', ({ fields }) => own(fields, start(false))],
  ['forcing restart member', ({ fields }) => own(fields, FORCED)],
  ['restarting local member', ({ fields }) => own(fields, start(false))],
  [
    'published local member to cluster through raft',
    ({ fields }) => {
      const name = /^\{Name:(\S+) /.exec(field(fields, 'local-member-attributes') ?? '')?.[1];
      return { ...own(fields, { type: 'ready' }), ...(name === undefined ? {} : { name }) };
    },
  ],
  [
    'added member',
    ({ fields }) =>
      urlOf(
        fields,
        field(fields, 'added-peer-id'),
        field(fields, 'added-peer-peer-urls') ?? fields,
        'add',
      ),
  ],
  ['added remote peer', ({ fields }) => urlOf(fields, peerOf(fields), fields, undefined)],
  [
    'removed member',
    ({ fields }) =>
      own(fields, { type: 'member-removed', peer: field(fields, 'removed-remote-peer-id') ?? '' }),
  ],
  ['received signal; shutting down', () => ({ told: { type: 'ending', how: 'signal' } })],
  [
    'closing etcd server',
    ({ fields }) => {
      const name = field(fields, 'name');
      return { told: { type: 'ending', how: 'closing' }, ...(name === undefined ? {} : { name }) };
    },
  ],
  ['server error', readEnding],
  ['lost TCP streaming connection with remote peer', ({ fields }) => lost(fields, false)],
  ['peer became inactive (message send to peer failed)', ({ fields }) => lost(fields, true)],
  ['peer became active', ({ fields }) => ({ told: { type: 'stream-up', peer: peerOf(fields) } })],
  ['failed to reach the peer URL', ({ fields }) => unreachable(fields)],
  ['prober detected unhealthy status', ({ fields }) => unreachable(fields)],
  [
    'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
    ({ fields }) => ({
      told: {
        type: 'heartbeat-late',
        peer: field(fields, 'to') ?? '',
        over: goMillis(field(fields, 'exceeded-duration') ?? ''),
      },
    }),
  ],
  [
    'slow fdatasync',
    ({ fields }) => ({ told: { type: 'slow-sync', took: goMillis(field(fields, 'took') ?? '') } }),
  ],
  ['alarm raised', ({ fields }) => alarm(field(fields, 'alarm'), field(fields, 'from'), 'raised')],
  [
    'alarm disarmed',
    ({ fields }) => alarm(field(fields, 'alarm'), field(fields, 'from'), 'disarmed'),
  ],
]);

function urlOf(
  fields: string,
  peer: string | undefined,
  urls: string,
  change: 'add' | undefined,
): ParsedLogEvent | undefined {
  const url = /https?:\/\/[^"\],]+/.exec(urls)?.[0] ?? '';
  return peer === undefined || peer === ''
    ? undefined
    : own(fields, { type: 'member-url', peer, url, change });
}

const lost = (fields: string, isGone: boolean): ParsedLogEvent =>
  own(fields, {
    type: 'stream-lost',
    peer: peerOf(fields),
    loss: lossOf(field(fields, 'error') ?? ''),
    isGone,
  });
const unreachable = (fields: string): ParsedLogEvent => ({
  told: { type: 'unreachable', peer: peerOf(fields), why: reachOf(field(fields, 'error') ?? '') },
});
const alarm = (name = '', peer = '', state: 'raised' | 'disarmed' = 'raised'): ParsedLogEvent => ({
  told: { type: 'alarm', peer, alarm: name, state },
});

type Bare = (found: readonly string[]) => ParsedLogEvent;

/** Unstructured 3.4 messages, whose values are embedded in the text. */
const BARE: readonly (readonly [RegExp, Bare])[] = [
  [
    /^etcd Version: (\S+)/,
    ([, version = '']) => ({ told: { type: 'boot', cluster: '', version } }),
  ],
  [/^initial cluster = (.+)/, ([, cluster = '']) => ({ told: { type: 'cluster', cluster } })],
  [
    /^election = (\d+ms)$/,
    ([, timeout = '']) => ({ told: start(false, `"election-timeout":"${timeout}"`) }),
  ],
  [/^name = (\S+)$/, ([, name = '']) => ({ told: start(true), name })],
  [/^(?:re)?starting member ([0-9a-f]+) in cluster/, ([, id = '']) => ({ told: start(false), id })],
  [/^forcing restart of member ([0-9a-f]+) in cluster/, ([, id = '']) => ({ told: FORCED, id })],
  [/^published \{Name:(\S+) ClientURLs/, ([, name = '']) => ({ told: { type: 'ready' }, name })],
  [
    /^added member ([0-9a-f]+) \[([^\],]+)/,
    ([, peer = '', url = '']) => ({ told: { type: 'member-url', peer, url, change: 'add' } }),
  ],
  [
    /^removed member ([0-9a-f]+) from cluster/,
    ([, peer = '']) => ({ told: { type: 'member-removed', peer } }),
  ],
  [/^received \S+ signal, shutting down/, () => ({ told: { type: 'ending', how: 'signal' } })],
  [
    /^the member has been permanently removed from the cluster/,
    () => ({ told: { type: 'ending', how: 'removed' } }),
  ],
  [
    /^failed to read ([0-9a-f]+) on stream [^(]*\((.*)\)$/,
    ([, peer = '', error = '']) => ({
      told: { type: 'stream-lost', peer, loss: lossOf(error), isGone: false },
    }),
  ],
  [
    /^peer ([0-9a-f]+) became inactive/,
    ([, peer = '']) => ({ told: { type: 'stream-lost', peer, loss: 'other', isGone: true } }),
  ],
  [/^peer ([0-9a-f]+) became active/, ([, peer = '']) => ({ told: { type: 'stream-up', peer } })],
  [
    /^failed to reach the peerURL\(\S+ of member ([0-9a-f]+) \((.*)\)$/,
    ([, peer = '', error = '']) => ({ told: { type: 'unreachable', peer, why: reachOf(error) } }),
  ],
  [
    /^health check for peer ([0-9a-f]+) could not connect: (.*)$/,
    ([, peer = '', error = '']) => ({ told: { type: 'unreachable', peer, why: reachOf(error) } }),
  ],
  [
    /^failed to send out heartbeat on time \(exceeded the \S+ timeout for ([^,]+), to ([0-9a-f]+)\)/,
    ([, over = '', peer = '']) => ({
      told: { type: 'heartbeat-late', peer, over: goMillis(over) },
    }),
  ],
  [
    /^sync duration of (\S+), expected less than/,
    ([, took = '']) => ({ told: { type: 'slow-sync', took: goMillis(took) } }),
  ],
  [
    /^alarm (\w+) (raised|disarmed) by (?:peer )?([0-9a-f]+)/,
    ([, name, state, peer]) => alarm(name, peer, state === 'raised' ? 'raised' : 'disarmed'),
  ],
];

const ANY_BARE = anyOf(BARE.map(([looks]) => looks));

/** Returns a line's event, or undefined if it is irrelevant. */
export function parseLogEvent(line: LogRecord): ParsedLogEvent | undefined {
  const { message, fields, speaker, isCut } = line;
  if (speaker === 'system')
    return /status=9\/KILL|Killed process|Kill process/.test(message)
      ? { told: { type: 'killed' } }
      : undefined;
  // A truncated message may end in a partial number.
  const raft = isCut ? undefined : readRaft(message);
  if (raft !== undefined) return raft;
  const structured = STRUCTURED.get(message);
  if (structured !== undefined) return structured(line);
  if (line.level === 'fatal' || /^(?:panic|fatal error): /.test(message))
    return { told: { type: 'ending', how: 'panic' } };
  // Only 3.4's unstructured format embeds values in the message, and it has no separate fields.
  if (fields !== '' || line.format === 'zap JSON' || !ANY_BARE.test(message)) return undefined;
  for (const [looks, build] of BARE) {
    const found = looks.exec(message);
    if (found !== null) return build(found.map(detach));
  }
  return undefined;
}
