/** Emulates Chrome's "Translate this page". These functions run in the page. */

/**
 * Replaces each text with the same words in `<font>` elements, as soon as it appears. Logs an error
 * for text that React holds on to, even if this run never changes or removes it.
 */
export function emulateTranslation(): void {
  const SKIPPED = '[translate=no], code, svg, font, script, style, noscript, textarea, select';
  const NEVER_CHANGES = '.docs-article, .docs-index';
  const stale = new MutationObserver((changes) => {
    for (const { target } of changes) console.error(`"${target.textContent}" is not shown`);
  });
  const wrap = (tag: string, content: Node | string): Element => {
    const element = document.createElement(tag);
    element.append(content);
    return element;
  };
  const translate = (node: Node): void => {
    const parent = node.parentElement;
    if (node instanceof Element && node.matches(':is(svg, select) text-run'))
      console.error(`<${parent?.localName}> cannot show the wrapped text "${node.textContent}"`);
    node.childNodes.forEach(translate);
    if (!(node instanceof Text) || parent?.closest(SKIPPED) !== null) return;
    if (node.data.trim() === '') return;
    const isHeld = Object.keys(node).some((key) => key.startsWith('__reactFiber'));
    if (isHeld && parent.closest(NEVER_CHANGES) === null)
      console.error(`"${node.data}" is bare text in ${parent.localName}.${parent.className}`);
    node.replaceWith(wrap('font', wrap('font', node.data)));
    stale.observe(node, { characterData: true });
  };
  translate(document.body);
  const added = new MutationObserver((changes) => {
    for (const { addedNodes } of changes) addedNodes.forEach(translate);
    added.takeRecords();
  });
  added.observe(document.body, { childList: true, subtree: true });
}

/** Lists the elements that `<text-run>` wrappers move or resize, compared with bare text. */
export function movedByWrappers(): readonly string[] {
  // The contents of a closed <details> have no reliable layout.
  const elements = [...document.querySelectorAll('body :not(text-run, font, svg *)')].filter(
    (element) => element.checkVisibility(),
  );
  const measure = (): DOMRect[] => elements.map((element) => element.getBoundingClientRect());
  const wrapped = measure();
  const runs = [...document.querySelectorAll('text-run')].map(
    (run) => [run, new Text(run.textContent)] as const,
  );
  for (const [run, text] of runs) run.replaceWith(text);
  const bare = measure();
  for (const [run, text] of runs) text.replaceWith(run);
  return elements
    .filter((_, at) =>
      (['x', 'y', 'width', 'height'] as const).some(
        (side) => Math.abs(Number(wrapped[at]?.[side]) - Number(bare[at]?.[side])) > 0.1,
      ),
    )
    .map((each) => `${each.localName}.${each.classList.value} "${each.textContent.slice(0, 40)}"`);
}
