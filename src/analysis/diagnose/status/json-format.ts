/** Reads etcdctl's `json` format, on one line or indented by a tool such as jq. */

import * as v from 'valibot';

import type { StatusItem } from '#analysis/diagnose/status/status-report.ts';
import { toHexId, type Match } from '#analysis/diagnose/status/values.ts';

/** The longest document that is read. Nine members need about 250 lines. */
const LINES_MAX = 500;
const START = /^\[?\{"(?:[Ee]ndpoint|header)":/;
/** These 64-bit numbers would lose digits in `JSON.parse`. */
const IDS = /("(?:cluster_id|member_id|leader|ID|memberID)": ?)(\d+)/g;

const id = v.optional(v.string());
const count = v.optional(v.number());
const strings = v.optional(v.array(v.string()));
const header = v.object({ cluster_id: id, member_id: id });

const STATUS = v.object({
  Endpoint: v.string(),
  Status: v.object({
    header,
    version: v.string(),
    dbSize: count,
    dbSizeInUse: count,
    dbSizeQuota: count,
    leader: id,
    raftIndex: count,
    raftTerm: count,
    raftAppliedIndex: count,
    errors: strings,
    isLearner: v.optional(v.boolean(), false),
  }),
});
const HEALTH = v.object({
  endpoint: v.string(),
  health: v.boolean(),
  error: v.optional(v.string(), ''),
});
const HASH = v.object({
  Endpoint: v.string(),
  HashKV: v.object({ hash: v.number(), hash_revision: count, compact_revision: count }),
});
const MEMBERS = v.object({
  header,
  members: v.array(
    v.object({
      ID: v.string(),
      name: v.optional(v.string()),
      peerURLs: strings,
      clientURLs: strings,
      isLearner: v.optional(v.boolean(), false),
    }),
  ),
});
const ALARMS = v.object({ alarms: v.array(v.object({ memberID: id, alarm: v.number() })) });
const ALARM_TYPES = ['NONE', 'NOSPACE', 'CORRUPT'];

type Items = [StatusItem, string][];

function statusItems({ Endpoint: endpoint, Status: status }: v.InferOutput<typeof STATUS>): Items {
  const memberId = toHexId(status.header.member_id);
  const leader = toHexId(status.leader);
  if (memberId === undefined) return [];
  const item: StatusItem = {
    type: 'status',
    endpoint,
    id: memberId,
    clusterId: toHexId(status.header.cluster_id),
    version: status.version,
    dbBytes: status.dbSize,
    inUseBytes: status.dbSizeInUse,
    quotaBytes: status.dbSizeQuota,
    isLeader: leader === memberId,
    hasLeader: leader !== undefined,
    isLearner: status.isLearner,
    term: status.raftTerm,
    index: status.raftIndex,
    appliedIndex: status.raftAppliedIndex,
    errors: status.errors?.join(', ') ?? '',
  };
  return [[item, `${endpoint} ${JSON.stringify(status)}`]];
}

function itemsOf(value: unknown): Items {
  const status = v.safeParse(STATUS, value);
  if (status.success) return statusItems(status.output);
  const health = v.safeParse(HEALTH, value);
  if (health.success) {
    const { endpoint } = health.output;
    const error = health.output.health ? undefined : health.output.error;
    return [[{ type: 'probe', request: 'health', endpoint, error }, JSON.stringify(value)]];
  }
  const hashed = v.safeParse(HASH, value);
  if (hashed.success) {
    const { Endpoint: endpoint, HashKV: result } = hashed.output;
    const { hash, hash_revision: hashRevision, compact_revision: compactRevision } = result;
    const item = { type: 'hash', endpoint, hash, hashRevision, compactRevision } as const;
    return [[item, `${endpoint} ${JSON.stringify(result)}`]];
  }
  const list = v.safeParse(MEMBERS, value);
  if (list.success)
    return list.output.members.map((member) => [
      {
        type: 'member',
        id: toHexId(member.ID) ?? member.ID,
        clusterId: toHexId(list.output.header.cluster_id),
        name: member.name === '' ? undefined : member.name,
        peerUrls: member.peerURLs ?? [],
        clientUrls: member.clientURLs ?? [],
        isLearner: member.isLearner,
      },
      JSON.stringify({ cluster_id: list.output.header.cluster_id, ...member }),
    ]);
  const alarms = v.safeParse(ALARMS, value);
  return (alarms.success ? alarms.output.alarms : []).map((one) => [
    { type: 'alarm', id: toHexId(one.memberID), alarm: ALARM_TYPES[one.alarm] ?? 'NONE' },
    JSON.stringify(one),
  ]);
}

/** Returns how many more brackets a line opens than it closes. */
function depthChange(line: string): number {
  const bare = line.replaceAll(/\\./g, '').replaceAll(/"[^"]*"/g, '');
  return bare.split(/[[{]/).length - bare.split(/[\]}]/).length;
}

export function readJson(lines: readonly string[], at: number): Match | undefined {
  if (!/^[[{]/.test(lines[at] ?? '') || !START.test(lines.slice(at, at + 3).join('')))
    return undefined;
  const candidates = lines.slice(at, at + LINES_MAX);
  let depth = 0;
  const lineCount = candidates.findIndex((line) => (depth += depthChange(line)) <= 0) + 1;
  // `member list --hex` misspells this key in 3.5.
  const text = candidates.slice(0, lineCount).join('').replaceAll('"clientURLS"', '"clientURLs"');
  try {
    const value: unknown = JSON.parse(text.replaceAll(IDS, '$1"$2"'));
    return { lineCount, items: [value].flat().flatMap(itemsOf) };
  } catch {
    // The document was cut off.
    return undefined;
  }
}
