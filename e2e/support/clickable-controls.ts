export interface Control {
  /** Is the same for controls that differ only in their data, such as the rows of a list. */
  readonly kind: string;
  readonly x: number;
  readonly y: number;
}

/** Runs in the page. Returns one visible control of each kind, with a point that hits it. */
export function findControls(): Control[] {
  const kindOf = (element: Element): string => {
    const isData = element.closest('li, tr, svg, [role="tree"]') !== null;
    const text = element.matches('button, summary, a') ? element.textContent : '';
    const name = isData ? element.classList[0] : (element.ariaLabel ?? text);
    return `${element.role ?? element.localName} ${name ?? ''}`.replaceAll(/\d+/g, 'N');
  };
  const controls = new Map<string, Control>();
  const candidates = document.querySelectorAll(
    ':is(button, a, summary, select, input, [tabindex="0"], [role="button"], [data-hit]):not(:disabled)',
  );
  for (const element of candidates) {
    if (element instanceof HTMLAnchorElement && element.origin !== location.origin) continue;
    const { left, top, width, height } = element.getBoundingClientRect();
    const kind = kindOf(element);
    const point = [0.5, 0.3, 0.7]
      .map((share) => ({ x: left + width / 2, y: top + height * share }))
      .find(({ x, y }) => element.contains(document.elementFromPoint(x, y)));
    if (point !== undefined && !controls.has(kind)) controls.set(kind, { kind, ...point });
  }
  return [...controls.values()];
}
