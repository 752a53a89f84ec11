/** Brings the page's lists up to date with `content`. The build and `npm start` run this. */

import { updateCatalogs } from './docs/catalogs.ts';

await updateCatalogs('edited');
