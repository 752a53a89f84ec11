/**
 * Returns the numbers that break across lines, as they are or when padded to six digits. Runs in
 * the page, and restores its text before React can notice.
 */
export function collectSplitNumbers(): readonly string[] {
  // Excludes parts of names, addresses, times and IDs.
  const NUMBER = /(?<![\w.:/§-])\d{1,6}(?![\w/-]|[.:]\d)/g;
  const originals = new Map<Text, string>();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
    const parent = node.parentElement;
    if (parent?.checkVisibility() === true && parent.closest('svg, kbd') === null)
      originals.set(node, node.data);
  }
  const findSplit = (): string[] =>
    [...originals.keys()].flatMap((node) =>
      [...node.data.matchAll(NUMBER)].flatMap(({ 0: digits, index }) => {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + digits.length);
        const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
        const around = node.parentElement?.parentElement;
        return new Set(boxes.map(({ top }) => top)).size > 1
          ? `${digits} in .${around?.closest('[class]')?.className}: ${around?.textContent.slice(0, 60)}`
          : [];
      }),
    );
  const split = findSplit();
  for (const [node, text] of originals)
    node.data = text.replaceAll(NUMBER, (digits) => digits.padEnd(6, '0'));
  split.push(...findSplit());
  for (const [node, text] of originals) node.data = text;
  return split;
}
