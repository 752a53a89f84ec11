/** `member`, `make-mirror` and `snapshot`, in full or abbreviated. They take no key or value. */
const ADMIN_COMMAND = /^(?:me|ma|sn)[a-z-]* /;
const LONG_FLAG = / --(?:peer-urls|initial-[a-z-]+|[a-z]+-dir|dest-(?:cacert|cert|key))[= ]\S*/g;

/**
 * Removes the flags that hold addresses and paths from a request's label. Sentences apply it too,
 * because earlier releases stored labels with these flags.
 */
export function briefLabel(label: string): string {
  const brief = ADMIN_COMMAND.test(label) ? label.replace(LONG_FLAG, '') : label;
  // A stored label may end in a flag that was cut short.
  return brief === label ? label : brief.replace(/ -\S*…$/, '');
}
