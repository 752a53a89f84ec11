/**
 * `npm run tutorials`: generates docs/tutorials.md from the examples. A test checks that the file
 * is up to date and that every example has its documented outcome.
 */

import { writeFileSync } from 'node:fs';

import { TUTORIAL_SECTIONS } from '#node/tutorials/examples.ts';
import { tutorialsTable } from '#node/tutorials/table.ts';

writeFileSync(
  new URL('../../../docs/tutorials.md', import.meta.url),
  tutorialsTable(TUTORIAL_SECTIONS),
);
