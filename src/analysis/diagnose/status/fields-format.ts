/** Reads etcdctl's `fields` format (printer_fields.go): one `"Name" : value` per line. */

import type { StatusItem } from '#analysis/diagnose/status/status-report.ts';
import { toCount, toHexId, type Match } from '#analysis/diagnose/status/values.ts';

const FIELD = /^"([A-Z]\w*)" :(.*)/;
const LINES_MAX = 50;

type Fields = readonly (readonly [name: string, value: string])[];

function itemOf(fields: Fields): StatusItem | undefined {
  const all = (wanted: string): string[] =>
    fields.flatMap(([name, value]) => (name === wanted ? [value] : []));
  // An alarm's member ID follows that of the response header.
  const get = (name: string): string | undefined => all(name).at(-1);
  const [endpoint, alarm, health] = [get('Endpoint'), get('AlarmType'), get('Health')];
  const [id, listedId, leader] = ['MemberID', 'ID', 'Leader'].map((name) => toHexId(get(name)));
  const clusterId = toHexId(get('ClusterID'));
  const isLearner = get('IsLearner') === 'true';
  if (alarm !== undefined) return { type: 'alarm', id, alarm };
  if (health !== undefined) {
    const error = health === 'true' ? undefined : (get('Error') ?? '');
    return { type: 'probe', request: 'health', endpoint, error };
  }
  const hash = toCount(get('Hash'));
  if (endpoint !== undefined && hash !== undefined)
    return { type: 'hash', endpoint, hash, hashRevision: toCount(get('HashRevision')) };
  if (listedId !== undefined && get('PeerURL') !== undefined) {
    const name = get('Name') === '' ? undefined : get('Name');
    const [peerUrls, clientUrls] = [all('PeerURL'), all('ClientURL')];
    return { type: 'member', id: listedId, clusterId, name, peerUrls, clientUrls, isLearner };
  }
  if (endpoint === undefined || id === undefined || get('Leader') === undefined) return undefined;
  return {
    type: 'status',
    endpoint,
    id,
    clusterId,
    version: get('Version'),
    dbBytes: toCount(get('DBSize')),
    inUseBytes: toCount(get('DBSizeInUse')),
    quotaBytes: toCount(get('DBSizeQuota')),
    isLeader: leader === id,
    hasLeader: leader !== undefined,
    isLearner,
    term: toCount(get('RaftTerm')),
    index: toCount(get('RaftIndex')),
    appliedIndex: toCount(get('RaftAppliedIndex')),
    errors: get('Errors') ?? '',
  };
}

/** Reads one block. etcdctl ends each with an empty line. */
export function readFields(lines: readonly string[], at: number): Match | undefined {
  const fields: [string, string][] = [];
  while (fields.length < LINES_MAX) {
    const [, name, value = ''] = FIELD.exec(lines[at + fields.length] ?? '') ?? [];
    if (name === undefined) break;
    fields.push([name, value.trim().replaceAll('"', '')]);
  }
  if (fields.length === 0) return undefined;
  const item = itemOf(fields);
  const text = fields.map(([name, value]) => `${name}=${value}`).join(' ');
  return { lineCount: fields.length, items: item === undefined ? [] : [[item, text]] };
}
