/** Asks a page what of it is cut off or covered, and where its controls lie. */
import type { Page } from '@playwright/test';
import { faultsOf } from './page-faults.ts';

/** All that is wrong, in words; nothing if all is well. @param fits the page must not scroll as a whole */
export const findFaults = async (page: Page, fits = true): Promise<readonly string[]> =>
  page.evaluate(faultsOf, { fits });

/** Where what a person aims at lies: controls by name, without what moves with time. */
export const placesOf = async (page: Page): Promise<Readonly<Record<string, string>>> =>
  page.evaluate(() =>
    Object.fromEntries(
      [
        ...document.querySelectorAll(
          '.page button:not(.told *), .page select, .page input, .timeline-slider, .member-button .disc',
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
