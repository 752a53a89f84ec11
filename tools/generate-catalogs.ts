/** Brings the page's lists up to date with `content`. Builds and `npm run dev` run this. */

import { updateCatalogs } from './docs/catalogs.ts';

await updateCatalogs('edited');
