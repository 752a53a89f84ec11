/**
 * Drawings are laid out to fill their containers, whose sizes depend slightly on fonts, scrollbars
 * and native controls. Text snapshots record those sizes, so that another platform can use them and
 * arrive at the same coordinates.
 */
import type { Page } from '@playwright/test';

/**
 * How far a size may be from the baseline's on another platform, in px. Missing Chinese fonts alone
 * cause 27.
 */
export const SIZE_SLACK = 64;

/** The elements that the product measures, and the dimensions that it uses. */
const CONTAINERS = [
  { selector: '.cluster-view-place', dimension: 'width' },
  { selector: '.cluster-view-place', dimension: 'height' },
  { selector: '.log-body', dimension: 'width' },
  { selector: '.log-body', dimension: 'height' },
  { selector: 'div:has(> .timeline-slider)', dimension: 'width' },
  { selector: '.history', dimension: 'width' },
  { selector: '.manual-area', dimension: 'width' },
  { selector: '.manual-log > div', dimension: 'width' },
] as const;

/** Returns a line such as `.cluster-view-place height: 360` for each container on the page. */
export async function containerSizes(page: Page): Promise<string> {
  return page.evaluate(
    (containers) =>
      containers
        .flatMap(({ selector, dimension }) => {
          const element = document.querySelector(selector);
          return element === null
            ? []
            : `${selector} ${dimension}: ${dimension === 'width' ? element.clientWidth : element.clientHeight}\n`;
        })
        .join(''),
    CONTAINERS,
  );
}

const parse = (sizes: string): Map<string, number> =>
  new Map(
    [...sizes.matchAll(/^(.+ (?:width|height)): (\d+)$/gm)].map(([, key = '', size]) => [
      key,
      Number(size),
    ]),
  );

/**
 * Returns CSS that gives the containers their recorded sizes. A container that is too far off keeps
 * its own size, so that the text comparison reports it.
 */
export function pinningStyles(recorded: string, actual: string): string {
  const [wanted, found] = [parse(recorded), parse(actual)];
  return CONTAINERS.flatMap(({ selector, dimension }) => {
    const key = `${selector} ${dimension}`;
    const [size, own] = [wanted.get(key), found.get(key)];
    if (size === undefined || own === undefined || Math.abs(size - own) > SIZE_SLACK) return [];
    return `${selector} { min-${dimension}: ${size}px !important; max-${dimension}: ${size}px !important; }`;
  }).join('\n');
}

/**
 * Replaces the style sheet in a slot. The page's content security policy forbids `<style>`
 * elements.
 */
export async function setStyles(page: Page, slot: number, css: string): Promise<void> {
  await page.evaluate(
    ([index, text]) => {
      while (document.adoptedStyleSheets.length <= index)
        document.adoptedStyleSheets.push(new CSSStyleSheet());
      document.adoptedStyleSheets[index]?.replaceSync(text);
    },
    [slot, css] as const,
  );
}
