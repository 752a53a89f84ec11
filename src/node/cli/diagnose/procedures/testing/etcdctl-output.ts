/** Parses the output of etcdctl. */

/** A row of a table, by the headings of its columns. */
export type Row = Readonly<Record<string, string>>;

/** Returns the rows of a `-w table` output. A long cell continues on the next lines. */
export function rowsOf(output: string): Row[] {
  const [headings = [], ...lines] = output
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
  const rows: string[][] = [];
  for (const cells of lines) {
    const continued = cells[0] === '' ? rows.pop() : undefined;
    rows.push(cells.map((cell, at) => `${continued?.[at] ?? ''} ${cell}`.trim()));
  }
  return rows.map((cells) =>
    Object.fromEntries(headings.map((name, at) => [name, cells[at] ?? ''])),
  );
}

/** Returns each value of a numeric JSON field as text, because IDs do not fit a number. */
export const numbersOf = (output: string, field: string): string[] =>
  [...output.matchAll(new RegExp(`"${field}":(\\d+)`, 'g'))].map(([, value = '']) => value);

/** Returns the entries of `endpoint hashkv -w json`. */
export const hashesOf = (output: string): { endpoint: string; hash: string; compacted: string }[] =>
  [...output.matchAll(/"Endpoint":"([^"]+)".*?"hash":(\d+)(?:,"compact_revision":(-?\d+))?/g)].map(
    ([, endpoint = '', hash = '', compacted = '0']) => ({ endpoint, hash, compacted }),
  );

export function isMismatch(output: string): boolean {
  const rows = hashesOf(output);
  return rows.some((a) => rows.some((b) => a.compacted === b.compacted && a.hash !== b.hash));
}

export const hasOneHash = (output: string): boolean =>
  new Set(hashesOf(output).map(({ hash }) => hash)).size === 1;
