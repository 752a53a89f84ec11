/** Helpers for finding clipped or covered content and the positions of controls. */
import type { Page } from '@playwright/test';
import { collectLayoutDefects } from './layout-defects.ts';

/**
 * Returns a description of each layout defect.
 * @param fits whether the page must fit the window without scrolling
 */
export const findLayoutDefects = async (page: Page, fits = true): Promise<readonly string[]> =>
  page.evaluate(collectLayoutDefects, { fits });

/** Returns the bounds of each control by name, excluding those that move over time. */
export const controlBounds = async (page: Page): Promise<Readonly<Record<string, string>>> =>
  page.evaluate(() =>
    Object.fromEntries(
      [
        ...document.querySelectorAll(
          '.page button:not(.notice *, .event-list *, .what-happened *), .page select, .page input, .timeline-slider, .member-button .disc',
        ),
      ].flatMap((element, at) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const name =
          element.getAttribute('aria-label') ??
          element.closest('[aria-label]')?.getAttribute('aria-label') ??
          '';
        return width === 0
          ? []
          : [
              [
                `${element.tagName} ${element.textContent || name || at}`,
                [x, y, width, height].map(Math.round).join(' '),
              ],
            ];
      }),
    ),
  );
