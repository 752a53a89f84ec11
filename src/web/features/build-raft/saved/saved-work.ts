/** The stored form of a student's code and progress. See docs/internals/storage.md. */

import { fieldsOf } from '#base/serializable.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import type { CheckOptions } from '#protocol/build-raft/verdict.ts';

export const WORK_KEY = 'etcd-playground.build-raft.1';

/** Format 1 has no `format` field. Both share the key, so that older tabs see the same code. */
const WORK_FORMAT = 2;

/** A part of the lab that the page offers: a step, or the manual disk. */
export type Stage = Step | 'disk';

export const STEPS: readonly Step[] = [1, 2, 3, 4, 5, 6, 7];
export const STAGES: readonly Stage[] = [...STEPS, 'disk'];

/** Returns the options that test or run a stage. The manual disk repeats steps 1 to 4. */
export const optionsOf = (stage: Stage): { readonly step: Step; readonly manualDisk?: true } =>
  stage === 'disk' ? { step: 4, manualDisk: true } : { step: stage };

export interface Work {
  /** Undefined until the student changes the skeleton. */
  readonly code: string | undefined;
  /** The newest backup of code that was replaced as a whole. */
  readonly previousCode: string | undefined;
  /** The other backups, newest first. */
  readonly olderCode: readonly string[] | undefined;
  readonly step: Stage;
  /** The highest step whose tests passed, or 0. */
  readonly passed: number;
  /** Whether the tests of the manual disk passed. */
  readonly passedDisk: boolean | undefined;
  readonly lastFailure: CheckOptions['first'];
}

export const stepOf = (value: unknown): Step | undefined => STEPS.find((step) => step === value);
export const stageOf = (value: unknown): Stage | undefined =>
  STAGES.find((stage) => stage === value);

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? value : undefined;

function parseFields(text: string | null): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text ?? '{}'));
  } catch {
    return {};
  }
}

/** Reads each field separately, so that damage to the progress does not cost the code. */
export function parseWork(text: string | null): Work {
  const fields = parseFields(text);
  const { test, seed } = fieldsOf(fields['lastFailure']);
  const older = fields['olderCode'];
  return {
    code: textOf(fields['code']),
    previousCode: textOf(fields['previousCode']),
    olderCode: Array.isArray(older) ? older.flatMap((each) => textOf(each) ?? []) : undefined,
    step: stageOf(fields['step']) ?? 1,
    passed: stepOf(fields['passed']) ?? 0,
    passedDisk: fields['passedDisk'] === true || undefined,
    lastFailure: typeof test === 'string' && typeof seed === 'number' ? { test, seed } : undefined,
  };
}

/** Returns the stored text with some fields changed. It keeps the fields of later releases. */
export const withChanges = (text: string | null, changes: Partial<Work>): string =>
  JSON.stringify({ format: WORK_FORMAT, ...parseFields(text), ...changes });
