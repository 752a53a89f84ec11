/**
 * `npm run docs`: updates the page's fault menu, its lists of languages, lessons and examples, and
 * the generated regions of the reference.
 */

import { writeFileSync } from 'node:fs';

import { updateCatalogs } from './docs/catalogs.ts';
import { updateFaultMenu } from './docs/fault-menu.ts';
import { updateLocales } from './docs/locales.ts';
import { fillRegions, readPage, REFERENCE_FOLDER, referencePages } from './docs/pages.ts';

await updateLocales();
await updateFaultMenu();
await updateCatalogs('all');

// The list of shortcuts depends on the fault menu, so load it after the update.
const { REGIONS } = await import('./docs/regions.ts');

for (const page of referencePages()) {
  const current = readPage(page);
  const updated = fillRegions(current, REGIONS);
  if (updated === current) continue;
  writeFileSync(new URL(page, REFERENCE_FOLDER), updated);
  console.log(`Updated docs/reference/${page}`);
}
