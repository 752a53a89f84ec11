/** What axe finds in a page, in short. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

interface Looked {
  /** A selector of what is looked at; all of the page without one. */
  readonly part?: string;
  /** The rules that are asked; all without them. */
  readonly rules?: readonly string[];
}

export async function findings(
  page: Page,
  { part, rules }: Looked = {},
): Promise<readonly string[]> {
  // Sending and compiling axe takes longer than most looks.
  const isThere = await page.evaluate(() => 'axe' in globalThis);
  // The site has no frames of others, and only what is wrong is wanted: without that each look would open a page of its
  // own and keep every element.
  const builder = new AxeBuilder({ page, ...(isThere ? { axeSource: ';' } : {}) })
    .setLegacyMode(true)
    .options({ resultTypes: ['violations'] });
  if (part !== undefined) builder.include(part);
  if (rules !== undefined) builder.withRules([...rules]);
  const { violations } = await builder.analyze();
  return violations.map(
    ({ id, nodes }) => `${id}: ${nodes.map((node) => node.html.slice(0, 160)).join(' | ')}`,
  );
}

/** At once, and not by the page's own button, which may lie under a dialog. */
const showTheme = (page: Page, theme: 'light' | 'dark'): Promise<void> =>
  page.evaluate((wanted) => {
    document.documentElement.dataset['theme'] = wanted;
    for (const animation of document.getAnimations())
      if (animation instanceof CSSTransition) animation.finish();
  }, theme);

/** The same in both themes; they differ in their colours alone, and so does what is asked. */
export async function findingsInBothThemes(page: Page, part?: string): Promise<readonly string[]> {
  const looked = part === undefined ? {} : { part };
  const light = await findings(page, looked);
  await showTheme(page, 'dark');
  const dark = await findings(page, { ...looked, rules: ['color-contrast'] });
  await showTheme(page, 'light');
  return [...light, ...dark.map((one) => `dark: ${one}`)];
}
