/**
 * Loads the incidents in `testdata/real-logs`: the logs of real clusters, and the faults that were
 * injected.
 */

import { readFileSync } from 'node:fs';

import type { LogFile } from '#analysis/logs/log-file.ts';
import { utf8 } from '#base/bytes.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = new URL('../../../../../testdata/real-logs/', import.meta.url);

export interface GroundTruthEvent {
  readonly t: string;
  readonly what: string;
  readonly member: string;
  readonly term?: number;
  readonly alarm?: string;
  readonly state?: string;
}

export interface Recording {
  readonly name: string;
  readonly version: string;
  readonly members: readonly { readonly name: string; readonly id: string }[];
  readonly events: readonly GroundTruthEvent[];
  readonly logs: readonly { readonly member: string; readonly text: string }[];
}

function readRecording(name: string): Recording {
  const folder = new URL(`${name}/`, FOLDER);
  // The recorder writes this format.
  const truth = JSON.parse(readFileSync(new URL('truth.json', folder), 'utf8')) as Pick<
    Recording,
    'version' | 'members' | 'events'
  >;
  const files = nonEmpty(
    listFolder(folder).filter((file) => file.endsWith('.log')),
    `logs of ${name}`,
  );
  const logs = files.map((file) => ({
    member: file.slice(0, -'.log'.length),
    text: readFileSync(new URL(file, folder), 'utf8'),
  }));
  return { name, version: truth.version, members: truth.members, events: truth.events, logs };
}

/**
 * Each folder holds one incident. The folder of pasted forms is skipped because it repeats a single
 * incident.
 */
export const recordings: readonly Recording[] = nonEmpty(
  listFolder(FOLDER).filter((name) => /^\d\d-/.test(name) && !name.includes('pasted')),
  'recorded incidents',
).map(readRecording);

export const plainLogs = ({ logs }: Pick<Recording, 'logs'>): readonly LogFile[] =>
  logs.map(({ member, text }) => ({ name: `${member}.log`, bytes: utf8(text) }));

/** Loads one pasted form of the logs of a leader kill. */
export const pastedLog = (name: string): LogFile => ({
  name,
  bytes: new Uint8Array(readFileSync(new URL(`21-pasted-forms/${name}`, FOLDER))),
});
