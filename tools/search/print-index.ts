/** Prints the search index as JSON, for tools/vite/search.ts. */

import { buildIndex } from './build-index.ts';

process.stdout.write(JSON.stringify(await buildIndex()));
