/** Tables in etcdctl's style, with centered uppercase headers and right-aligned cells. */

import { clientRules } from '#etcd/api/releases/rules.ts';

/** Returns the terminal width of a string. Wide East Asian characters take two columns. */
function displayWidth(text: string): number {
  let width = 0;
  for (const ch of text)
    width +=
      /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/u.test(
        ch,
      )
        ? 2
        : 1;
  return width;
}

/** Wider cells wrap at spaces. */
const CELL_WIDTH = 30;

/**
 * Wraps text at spaces, minimizing the sum of squared unused width per line. The last line has no
 * cost.
 */
function wrapped(text: string): readonly string[] {
  const words = text.split(' ');
  const width = Math.max(CELL_WIDTH, ...words.map(displayWidth));
  // The best wrapping that starts at each word, computed from the last word backward.
  const best: { readonly cost: number; readonly lines: readonly string[] }[] = [];
  for (let i = words.length - 1; i >= 0; i--) {
    const rest = words.slice(i).join(' ');
    best[i] = { cost: displayWidth(rest) <= width ? 0 : Infinity, lines: [rest] };
    if (best[i]?.cost === 0) continue;
    for (let next = i + 1; next < words.length; next++) {
      const line = words.slice(i, next).join(' ');
      const lack = width - displayWidth(line);
      const after = best[next];
      if (lack < 0 || after === undefined) break;
      const cost = lack * lack + after.cost;
      if (cost < (best[i]?.cost ?? Infinity)) best[i] = { cost, lines: [line, ...after.lines] };
    }
  }
  return best[0]?.lines ?? [text];
}

/** The characters of a horizontal border. */
type Border = readonly [left: string, line: string, crossing: string, right: string];

interface Borders {
  readonly top: Border;
  readonly middle: Border;
  readonly bottom: Border;
  readonly vertical: string;
}

const ASCII_BORDER: Border = ['+', '-', '+', '+'];
const ASCII: Borders = {
  top: ASCII_BORDER,
  middle: ASCII_BORDER,
  bottom: ASCII_BORDER,
  vertical: '|',
};
const BOX: Borders = {
  top: ['┌', '─', '┬', '┐'],
  middle: ['├', '─', '┼', '┤'],
  bottom: ['└', '─', '┴', '┘'],
  vertical: '│',
};

/** @param header Column titles, already uppercase. */
export function table(
  profile: string,
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const { drawsBoxTables, wrapsTableCells } = clientRules(profile);
  const { top, middle, bottom, vertical } = drawsBoxTables ? BOX : ASCII;
  const cells = rows.map((row) =>
    row.map((text) =>
      wrapsTableCells && displayWidth(text) > CELL_WIDTH ? wrapped(text) : [text],
    ),
  );
  const widthOf = (lines: readonly string[]): number =>
    Math.max(lines.length > 1 ? CELL_WIDTH : 0, ...lines.map((line) => displayWidth(line)));
  const widths = header.map((h, i) =>
    Math.max(displayWidth(h), ...cells.map((row) => widthOf(row[i] ?? []))),
  );
  const rule = ([start, dash, crossing, end]: Border): string =>
    `${start}${widths.map((w) => dash.repeat(w + 2)).join(crossing)}${end}\n`;
  const centred = (text: string, width: number): string => {
    const gap = width - displayWidth(text);
    return `${' '.repeat(Math.floor(gap / 2))}${text}${' '.repeat(Math.ceil(gap / 2))}`;
  };
  const right = (text: string, width: number): string =>
    `${' '.repeat(width - displayWidth(text))}${text}`;
  const line = (texts: readonly string[], align: (text: string, width: number) => string): string =>
    `${vertical}${widths.map((w, i) => ` ${align(texts[i] ?? '', w)} ${vertical}`).join('')}\n`;
  const rowText = (row: readonly (readonly string[])[]): string =>
    Array.from({ length: Math.max(1, ...row.map((lines) => lines.length)) }, (_, k) =>
      line(
        row.map((lines) => lines[k] ?? ''),
        right,
      ),
    ).join('');
  // A box without rows closes directly below its header.
  const body =
    drawsBoxTables && rows.length === 0 ? '' : rule(middle) + cells.map(rowText).join('');
  return rule(top) + line(header, centred) + body + rule(bottom);
}
