import type { DiskProblem } from '#base/process-status.ts';

/** Returns the state of a member's disk, if that is why the member exited with this error. */
export function diskDamageOf(error: string): 'empty' | 'corrupt' | undefined {
  if (error.endsWith('has already been bootstrapped')) return 'empty';
  return /^(?:walpb: crc mismatch|wal: .*(?: at offset \d|a crc record))/.test(error)
    ? 'corrupt'
    : undefined;
}

/** Like {@link diskDamageOf}, but includes the problems that a repair clears. */
export function diskProblemIn(error: string): DiskProblem | undefined {
  if (error.includes('no space left on device')) return 'full';
  if (error.includes('input/output error')) return 'fsync';
  const damage = diskDamageOf(error);
  return damage === 'empty' ? 'wiped' : damage;
}
