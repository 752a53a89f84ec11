/** Diagnoses the files on the Analyze page. A file that cannot be used does not stop the others. */

import { diagnose } from '#analysis/diagnose/diagnose.ts';
import type { DiagnosedFiles, Refusal } from '#analysis/findings/diagnosed-files.ts';
import type { DiagnosisResult } from '#analysis/findings/diagnosis.ts';
import type { LogFile } from '#analysis/logs/log-file.ts';
import { assertDefined } from '#base/assert.ts';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { decodeLeniently } from '#base/files/encoding.ts';
import { detectFileType } from '#base/files/file-type.ts';
import { isGzip } from '#base/files/is-gzip.ts';
import { LOG_BYTES_MAX } from '#base/files/read-error.ts';
import { gunzipChunks } from '#base/files/unpack.ts';

/** Minimum interval between progress messages, in milliseconds. */
const PROGRESS_INTERVAL_MILLIS = 80;
/** Approximate compression ratio of an etcd log. */
const COMPRESSION_RATIO = 12;
/** Number of leading bytes used to detect a file's type. */
const HEAD_BYTES = 64 * 1024;
const LINE_END = 0x0a;
const PROGRESS_FILE = /^\s*\{\s*"etcd-playground course"/;

/** `name` is unique, and `file` has the original name. */
interface Input extends LogFile {
  readonly file: File;
  readonly index: number;
}

/** Returns the start of a file's content. If possible, it does not end within a character. */
function headOf(bytes: Bytes): Bytes {
  const first = isGzip(bytes) ? gunzipChunks(bytes, LOG_BYTES_MAX).next().value : bytes;
  if (!(first instanceof Uint8Array)) return bytes.subarray(0, HEAD_BYTES);
  if (first.length <= HEAD_BYTES) return first;
  return first.subarray(0, first.lastIndexOf(LINE_END, HEAD_BYTES) + 1 || HEAD_BYTES);
}

function opensElsewhere(name: string, bytes: Bytes): boolean {
  const head = headOf(bytes);
  // Only its name distinguishes a scenario from a script that starts real members.
  if (name.endsWith('.play') || PROGRESS_FILE.test(decodeLeniently(head))) return true;
  const detected = detectFileType(head);
  if (detected.type === 'other') return detected.kind === 'history' || detected.kind === 'snapshot';
  return detected.type === 'run' || detected.type === 'lesson';
}

/** Numbers a name that is taken, because every machine tends to have its own `etcd.log`. */
function uniqueName(name: string, earlier: readonly Input[]): string {
  const dot = name.indexOf('.', 1);
  const [stem, extension] = dot < 0 ? [name, ''] : [name.slice(0, dot), name.slice(dot)];
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? name : `${stem} (${number})${extension}`;
    if (earlier.every((input) => input.name !== candidate)) return candidate;
  }
}

async function read(file: File, earlier: readonly Input[]): Promise<Bytes | Refusal> {
  if (file.size > LOG_BYTES_MAX) return { type: 'too-large', max: LOG_BYTES_MAX, unpacked: false };
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (buffer === undefined) return { type: 'unreadable' };
  const bytes = new Uint8Array(buffer);
  if (earlier.some((input) => input.file.name === file.name && equalBytes(input.bytes, bytes)))
    return { type: 'duplicate' };
  return opensElsewhere(file.name, bytes) ? { type: 'opens-elsewhere' } : bytes;
}

function diagnoseWithProgress(
  inputs: readonly Input[],
  onProgress: (part: number) => void,
): DiagnosisResult {
  const sizes = inputs.map(({ bytes }) => bytes.length * (isGzip(bytes) ? COMPRESSION_RATIO : 1));
  const all = sizes.reduce((sum, size) => sum + size, 0);
  const year = new Date(Math.max(...inputs.map(({ file }) => file.lastModified))).getUTCFullYear();
  const steps = diagnose(inputs, year);
  let [reportedAt, most] = [0, 0];
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const { file, characters } = step.value;
    const before = sizes.slice(0, file).reduce((sum, size) => sum + size, 0);
    most = Math.max(most, (before + Math.min(characters, sizes[file] ?? 0)) / all);
    if (performance.now() - reportedAt < PROGRESS_INTERVAL_MILLIS) continue;
    reportedAt = performance.now();
    onProgress(most);
  }
}

export async function diagnoseFiles(
  files: readonly File[],
  onProgress: (part: number) => void,
): Promise<DiagnosedFiles> {
  const refusals: (Refusal | undefined)[] = files.map(() => undefined);
  let inputs: Input[] = [];
  for (const [index, file] of files.entries()) {
    const bytes = await read(file, inputs);
    if (bytes instanceof Uint8Array)
      inputs.push({ name: uniqueName(file.name, inputs), bytes, file, index });
    else refusals[index] = bytes;
  }
  while (inputs.length > 0) {
    const result = diagnoseWithProgress(inputs, onProgress);
    if (result.type === 'ok') return { diagnosis: result.diagnosis, refusals };
    const failed = assertDefined(
      inputs.find(({ name }) => name === result.file),
      `the input named ${result.file}`,
    );
    refusals[failed.index] = result.problem;
    inputs = inputs.filter((input) => input !== failed);
  }
  return { diagnosis: undefined, refusals };
}
