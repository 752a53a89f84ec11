/** `npm run tutorials`: lists the tutorial examples and their expected results in a report. */

import { mkdirSync, writeFileSync } from 'node:fs';

import { TUTORIAL_SECTIONS } from '#node/tutorials/examples.ts';
import { tutorialsTable } from '#node/tutorials/table.ts';

const REPORTS = new URL('../../../reports/', import.meta.url);

mkdirSync(REPORTS, { recursive: true });
writeFileSync(new URL('tutorials.md', REPORTS), tutorialsTable(TUTORIAL_SECTIONS));
console.log('Wrote reports/tutorials.md');
