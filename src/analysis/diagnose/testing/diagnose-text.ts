import { diagnose } from '#analysis/diagnose/diagnose.ts';
import type { Diagnosis, DiagnosisResult } from '#analysis/findings/diagnosis.ts';
import { utf8, type Bytes } from '#base/bytes.ts';

/** One text, or several files by name. */
export type TestInput = string | Readonly<Record<string, string | Bytes>>;

export function resultOf(input: TestInput): DiagnosisResult {
  const files = Object.entries(typeof input === 'string' ? { 'etcd.log': input } : input);
  const steps = diagnose(
    files.map(([name, data]) => ({ name, bytes: typeof data === 'string' ? utf8(data) : data })),
    2025,
  );
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

function diagnosisOf(result: DiagnosisResult): Diagnosis {
  if (result.type === 'error') throw new Error(JSON.stringify(result));
  return result.diagnosis;
}

/** Throws if the input is refused. */
export const diagnoseText = (input: TestInput): Diagnosis => diagnosisOf(resultOf(input));

/** Returns each finding as `CAUSE MEMBER`. Text that has nothing to do with etcd has none. */
export function causesOf(input: TestInput): string[] {
  const result = resultOf(input);
  if (result.type === 'error' && result.problem.type === 'no-log') return [];
  return diagnosisOf(result).findings.map(({ cause, member }) => `${cause} ${member ?? '-'}`);
}

/** Returns the rule of each finding for the lines. */
export function rulesOf(...lines: readonly string[]): string[] {
  const result = resultOf(`${lines.join('\n')}\n`);
  return result.type === 'error' ? [] : result.diagnosis.findings.map(({ rule }) => rule);
}
