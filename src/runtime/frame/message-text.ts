/**
 * Describes Raft messages for the UI: their kind, and their fields as short text for the inspector.
 */

import { nodeId, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { WireError } from '#etcd/api/wire.ts';
import { describeEntry, describeRequest } from '#etcd/server/member/entry-label.ts';
import { isTermRejection, type Message } from '#etcd/raft/message.ts';
import type { EntryView, MessageView } from '#protocol/frame.ts';

type Kind = MessageView['kind'];
type Field = readonly [string, string];

/**
 * UI kind of each message type. Some responses have separate accepted and rejected kinds.
 * Local-only messages map to undefined.
 */
const KINDS: Readonly<
  Record<Message['type'], Kind | readonly [accepted: Kind, refused: Kind] | undefined>
> = {
  MsgApp: 'append',
  MsgAppResp: ['append-ack', 'append-nack'],
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat-ack',
  MsgVote: 'vote',
  MsgPreVote: 'pre-vote',
  MsgVoteResp: ['vote-grant', 'vote-refusal'],
  MsgPreVoteResp: ['pre-vote-grant', 'pre-vote-refusal'],
  MsgSnap: 'snapshot',
  MsgTimeoutNow: 'timeout-now',
  MsgTransferLeader: 'timeout-now',
  MsgProp: 'forward',
  MsgReadIndex: 'read-index',
  MsgReadIndexResp: 'read-index-answer',
  MsgHup: undefined,
  MsgBeat: undefined,
  MsgUnreachable: undefined,
  MsgSnapStatus: undefined,
  MsgCheckQuorum: undefined,
  MsgForgetLeader: undefined,
  MsgStorageAppend: undefined,
  MsgStorageAppendResp: undefined,
  MsgStorageApply: undefined,
  MsgStorageApplyResp: undefined,
};
const KIND_BY_NAME = new Map<string, (typeof KINDS)[Message['type']]>(Object.entries(KINDS));

const chosen = (kind: (typeof KINDS)[Message['type']], reject: boolean): Kind | undefined =>
  typeof kind === 'object' ? kind[reject ? 1 : 0] : kind;

/** Returns undefined for local-only messages. */
export const messageKind = (m: Message): Kind | undefined =>
  chosen(KINDS[m.type], 'reject' in m && m.reject);

/** Like `messageKind`, but for any peer message recorded in the trace. */
export const sentKind = ({
  message,
  reject,
}: {
  readonly message: string;
  readonly reject: boolean;
}): Kind | undefined =>
  KIND_BY_NAME.has(message) ? chosen(KIND_BY_NAME.get(message), reject) : 'non-raft';

/** Returns the number of entries in a message. */
export const messageEntries = (m: Message): number =>
  m.type === 'MsgApp' || m.type === 'MsgProp' ? m.entries.length : 0;

const CARRIED_MAX = 3;

/** Describes the first entries of a message as the log does. */
export function carriedEntries(m: Message, nameOf: (id: NodeId) => string): readonly EntryView[] {
  if (m.type !== 'MsgApp' && m.type !== 'MsgProp') return [];
  return m.entries.slice(0, CARRIED_MAX).map((entry, at) => {
    const { kind, label } = describeEntry(entry, (id) => nameOf(nodeId(id)));
    const appended = m.type === 'MsgApp' ? m.entries[at] : undefined;
    return { index: appended?.index ?? 0, term: appended?.term ?? 0, kind, label };
  });
}

/** Describes the entry that a put or delete will become. Returns undefined for other calls. */
export function requestedEntry(method: string, body: Bytes): EntryView | undefined {
  const { Put, DeleteRange } = KVService;
  if (method !== Put.path && method !== DeleteRange.path) return undefined;
  try {
    const request =
      method === Put.path
        ? { put: Put.request.decode(body) }
        : { deleteRange: DeleteRange.request.decode(body) };
    return { index: 0, term: 0, ...describeRequest(request, () => '') };
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** Lists a message's fields under their Raft names, with the common fields first. */
export function messageFields(m: Message, nameOf: (id: NodeId) => string): readonly Field[] {
  const fields: Field[] = [
    ['type', m.type],
    ['from', nameOf(m.from)],
    ['to', nameOf(m.to)],
    ['term', String(m.term)],
  ];
  return [...fields, ...ownFields(m)];
}

function ownFields(m: Message): readonly Field[] {
  switch (m.type) {
    case 'MsgApp': {
      const last = m.entries.at(-1)?.index;
      return [
        ['logTerm', String(m.logTerm)],
        ['index', String(m.index)],
        [
          'entries',
          last === undefined
            ? '0'
            : `${m.entries.length} (${m.entries[0]?.index ?? last}..${last})`,
        ],
        ['commit', String(m.commit)],
      ];
    }
    case 'MsgAppResp':
      if (isTermRejection(m)) return [['reject', 'true']];
      return m.reject
        ? [
            ['reject', 'true'],
            ['index', String(m.index)],
            ['rejectHint', String(m.rejectHint)],
            ['logTerm', String(m.logTerm)],
          ]
        : [['index', String(m.index)]];
    case 'MsgVote':
    case 'MsgPreVote':
      return [
        ['logTerm', String(m.logTerm)],
        ['index', String(m.index)],
      ];
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return [['reject', String(m.reject)]];
    case 'MsgHeartbeat':
      return [
        ['commit', String(m.commit)],
        ...(m.context.length > 0 ? [['context', `read ${m.context.length} bytes`] as const] : []),
      ];
    case 'MsgProp':
      return [['entries', String(m.entries.length)]];
    case 'MsgReadIndexResp':
      return [['index', String(m.index)]];
    case 'MsgSnap':
      return [
        ['snapshot index', String(m.snapshot.index)],
        ['snapshot term', String(m.snapshot.term)],
      ];
    default:
      return [];
  }
}
