/** `npm run docs`: updates the generated regions of the reference pages. */

import { writeFileSync } from 'node:fs';

import { fillRegions, readPage, REFERENCE_FOLDER, referencePages } from './docs/pages.ts';
import { REGIONS } from './docs/regions.ts';

for (const page of referencePages()) {
  const current = readPage(page);
  const updated = fillRegions(current, REGIONS);
  if (updated === current) continue;
  writeFileSync(new URL(page, REFERENCE_FOLDER), updated);
  console.log(`Updated docs/reference/${page}`);
}
