/** Entry script of a member worker. */

import { loadThread } from '#runtime/browser/load-thread.ts';
// oxlint-disable-next-line import/default -- Vite makes it (worker-url.d.ts)
import url from '#runtime/browser/member-thread.ts?worker&url';

loadThread(url);
