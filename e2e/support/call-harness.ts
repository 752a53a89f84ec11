import type { Page } from '@playwright/test';
import type { HarnessResults, HarnessRequest } from '../harness/requests.ts';

/** The harness listens on the port after the site's. */
export const HARNESS_PORT = Number(process.env['E2E_PORT'] ?? 4173) + 1;
export const HARNESS_URL = `http://127.0.0.1:${HARNESS_PORT}/`;

/**
 * Sends a request to the harness open in `page`.
 * @throws Error with the harness's message if the request fails
 */
export async function callHarness<T extends keyof HarnessResults>(
  page: Page,
  _type: T,
  request: Extract<HarnessRequest, { readonly type: T }>,
): Promise<HarnessResults[T]> {
  const result = await page.evaluate((asked: HarnessRequest) => window.harness(asked), request);
  if (result.type === 'failed') throw new Error(result.message);
  return result.answer as HarnessResults[T];
}
