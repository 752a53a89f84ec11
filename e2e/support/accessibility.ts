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
 * member's term, log and timer, which its name sums up instead of reciting. `misnamedDrawings`
 * checks these controls instead.
 */
const DRAWN_CONTROL = /^<g |^<button [^>]*\bmanual-target\b/;

/** Returns the drawn controls whose accessible name does not start with their visible name. */
const misnamedDrawings = (page: Page, part: string): Promise<readonly string[]> =>
  page
    .locator(part)
    .locator('g:is([role="button"], [role="checkbox"], [tabindex]), button.manual-target')
    .evaluateAll((controls) =>
      controls.flatMap((control) => {
        // A puzzle's member buttons are empty. They cover the drawn members, in the same order.
        const stage = control.closest('.manual-stage');
        const covers = [...(stage?.querySelectorAll('.manual-target[data-type="member"]') ?? [])];
        const member = stage?.querySelectorAll('.member')[covers.indexOf(control)];
        const text =
          (member ?? control).querySelector('.member-name, .client-name') ??
          control.querySelector(':scope > text, .manual-chip b');
        // A long name is cut short.
        const [visible = ''] = (text?.textContent ?? '').split('…');
        const name = control.getAttribute('aria-label') ?? '';
        return name.startsWith(visible) ? [] : `"${name}" does not start with "${visible}"`;
      }),
    );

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
  const reported = violations.flatMap(({ id, nodes }) => {
    const found = nodes.filter(({ html }) => id !== LABEL_IN_NAME || !DRAWN_CONTROL.test(html));
    return found.length === 0
      ? []
      : `${id}: ${found.map(({ html }) => html.slice(0, 160)).join(' | ')}`;
  });
  if (rules?.includes(LABEL_IN_NAME) === false) return reported;
  return [...reported, ...(await misnamedDrawings(page, part ?? 'body'))];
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
