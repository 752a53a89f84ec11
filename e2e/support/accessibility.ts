/** Helpers that run axe and summarize its violations. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

interface AxeScope {
  /** Selector for the part to check. Defaults to the whole page. */
  readonly part?: string;
  /** Rules to run. Defaults to all. */
  readonly rules?: readonly string[];
}

const LABEL_IN_NAME = 'label-content-name-mismatch';
/**
 * axe takes all text in a control for its label. In a drawing, that includes readouts such as a
 * member's term, log and timer, which its name sums up instead of reciting.
 */
const DRAWN_CONTROL = /^<g |^<button [^>]*\bmanual-target\b/;

export async function axeViolations(
  page: Page,
  { part, rules }: AxeScope = {},
): Promise<readonly string[]> {
  // Injecting and compiling axe takes longer than most scans, so do it only once.
  const isThere = await page.evaluate(() => 'axe' in globalThis);
  // The site has no third-party frames, and only violations are needed. Without these options, each
  // scan would open its own page and retain every element.
  const builder = new AxeBuilder({ page, ...(isThere ? { axeSource: ';' } : {}) })
    .setLegacyMode(true)
    .options({ resultTypes: ['violations'] });
  if (part !== undefined) builder.include(part);
  if (rules !== undefined) builder.withRules([...rules]);
  const { violations } = await builder.analyze();
  return violations.flatMap(({ id, nodes }) => {
    const found = nodes.filter(({ html }) => id !== LABEL_IN_NAME || !DRAWN_CONTROL.test(html));
    return found.length === 0
      ? []
      : `${id}: ${found.map(({ html }) => html.slice(0, 160)).join(' | ')}`;
  });
}

/** Sets the theme immediately, bypassing the theme button, which a dialog may cover. */
const showTheme = (page: Page, theme: 'light' | 'dark'): Promise<void> =>
  page.evaluate((wanted) => {
    document.documentElement.dataset['theme'] = wanted;
    for (const animation of document.getAnimations())
      if (animation instanceof CSSTransition) animation.finish();
  }, theme);

/**
 * Runs axe in both themes. They differ only in color, so the dark theme is checked only for
 * contrast.
 */
export async function axeViolationsInBothThemes(
  page: Page,
  part?: string,
): Promise<readonly string[]> {
  const looked = part === undefined ? {} : { part };
  const light = await axeViolations(page, looked);
  await showTheme(page, 'dark');
  const dark = await axeViolations(page, { ...looked, rules: ['color-contrast'] });
  await showTheme(page, 'light');
  return [...light, ...dark.map((one) => `dark: ${one}`)];
}
