/** Returns the state of a member's disk, if that is why the member exited with this error. */
export function diskDamageOf(error: string): 'empty' | 'corrupt' | undefined {
  if (error.endsWith('has already been bootstrapped')) return 'empty';
  return /^(?:walpb: crc mismatch|wal: .*(?: at offset \d|a crc record))/.test(error)
    ? 'corrupt'
    : undefined;
}
