/**
 * Describes the rendered DOM as indented text. HTML contributes its words and control states,
 * because its geometry depends on fonts. SVG also contributes coordinates and paint, which the
 * product computes without measuring text.
 */

/**
 * Returns an outline of the first match of each selector. A match inside another one appears there
 * by name only. This runs in the page, so it cannot use anything outside its own body.
 */
export function outlines(selectors: Readonly<Record<string, string>>): Record<string, string> {
  const roots = Object.entries(selectors).map(([name, selector]) => ({
    name,
    element: document.querySelector(selector),
  }));
  const words = (...parts: readonly (string | false | null | undefined)[]): string =>
    parts.filter(Boolean).join(' ');
  const tidy = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();
  const quote = (text: string | null | undefined): string => (text ? `"${tidy(text)}"` : '');
  const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  const rounded = (text: string): string =>
    text.replaceAll(/-?\d+\.\d+(?:e-\d+)?/g, (n) => String(Math.round(Number(n) * 100) / 100));
  const hex = (color: string): string =>
    color.replace(/^rgb\((\d+), (\d+), (\d+)\)$/, (_, ...rgb: string[]) =>
      rgb
        .slice(0, 3)
        .reduce((text, channel) => text + Number(channel).toString(16).padStart(2, '0'), '#'),
    );

  /** React generates the IDs of patterns, and they depend on what it rendered before. */
  const withoutId = (fill: string): string => fill.replace(/^url\("#_r_\w+"\)$/, 'pattern');

  function isShown(element: Element): boolean {
    if (element.matches('.visually-hidden, defs, title')) return false;
    const { display, visibility } = getComputedStyle(element);
    if (display === 'none' || visibility !== 'visible') return false;
    return element instanceof SVGElement || display === 'contents' || element.checkVisibility();
  }

  function paint({ fill, stroke, strokeDasharray }: CSSStyleDeclaration): string {
    // Lines keep the initial black fill, which has no area to cover.
    const paints = (color: string): boolean =>
      !['none', 'rgba(0, 0, 0, 0)', 'rgb(0, 0, 0)'].includes(color);
    return words(
      paints(fill) && `fill ${hex(withoutId(fill))}`,
      paints(stroke) && words(`stroke ${hex(stroke)}`, strokeDasharray !== 'none' && 'dashed'),
    );
  }

  function drawing(element: Element): string[] {
    if (!isShown(element)) return [];
    const style = getComputedStyle(element);
    const isGroup = element.matches('svg, g');
    // Unpainted shapes are only there to be clicked.
    if (!isGroup && paint(style) === '') return [];
    const geometry = [
      'x',
      'y',
      'x1',
      'y1',
      'x2',
      'y2',
      'cx',
      'cy',
      'r',
      'width',
      'height',
      'viewBox',
      'd',
      'transform',
    ]
      .filter((name) => element.hasAttribute(name))
      .map(
        (name) =>
          `${name === 'transform' || name === 'd' ? '' : `${name}=`}${element.getAttribute(name)}`,
      );
    const line = words(
      [element.localName, ...element.classList].join('.'),
      quote(
        element.getAttribute('aria-label') ?? element.querySelector(':scope > title')?.textContent,
      ),
      element.matches('text') && quote(element.textContent),
      rounded(
        words(
          ...geometry,
          !isGroup && paint(style),
          style.opacity !== '1' && `opacity ${style.opacity}`,
        ),
      ),
    );
    const children = isGroup ? [...element.children].flatMap(drawing) : [];
    return line === 'g' ? children : [line, ...indent(children)];
  }

  function control(element: Element): string | undefined {
    const label = element.getAttribute('aria-label');
    const states = [
      element.matches(
        '[aria-pressed="true"], [aria-selected="true"], [aria-current], :checked, [open] > summary',
      ) && 'on',
      element.matches(':disabled') && 'disabled',
    ];
    if (element instanceof HTMLSelectElement)
      return `[${words('select', quote(element.selectedOptions[0]?.text), ...states)}]`;
    if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement)
      return `[${words(element.type, element.type !== 'checkbox' && quote(element.value || element.placeholder), ...states)}]`;
    if (element.matches('button, summary'))
      return `[${words(quote(element.textContent === '' ? label : contents(element).join(' ')), ...states)}]`;
    return undefined;
  }

  /** Returns one line for each run of inline content, and the lines of the blocks between them. */
  function contents(element: Element): string[] {
    const lines: string[] = [];
    let run = '';
    const flush = (): void => {
      if (tidy(run) !== '') lines.push(tidy(run));
      run = '';
    };
    const visit = (node: Node): void => {
      if (node instanceof Text) run += node.data;
      if (!(node instanceof Element) || !isShown(node)) return;
      const inline = control(node);
      if (node.matches('small')) run += ' ';
      if (inline !== undefined) run += ` ${inline} `;
      else if (
        node.matches('text-run') ||
        (node instanceof HTMLElement && getComputedStyle(node).display.startsWith('inline'))
      )
        node.childNodes.forEach(visit);
      else {
        flush();
        const root = roots.find((each) => each.element === node);
        lines.push(...(root === undefined ? block(node) : [`(see ${root.name}.txt)`]));
      }
    };
    // Text directly inside a closed <details> has no element whose visibility could be checked.
    for (const node of element.matches('details:not([open])')
      ? element.children
      : element.childNodes)
      visit(node);
    flush();
    return lines;
  }

  function block(element: Element): string[] {
    if (element instanceof SVGElement) return drawing(element);
    const lines = contents(element);
    const label = element.getAttribute('aria-label');
    if (label !== null && !element.matches('p')) return [`${tidy(label)}:`, ...indent(lines)];
    const isRow =
      element.matches('p, h1, h2, h3, tr, label, dl > div, li') &&
      element.querySelector('svg, p, li') === null;
    return isRow && lines.length > 0 ? [lines.join(element.matches('tr') ? ' | ' : ' ')] : lines;
  }

  return Object.fromEntries(
    roots.map(({ name, element }) => [
      name,
      element === null ? '(missing)\n' : `${block(element).join('\n')}\n`,
    ]),
  );
}
