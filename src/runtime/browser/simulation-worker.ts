/** The script of the conductor's worker. */

import { loadThread } from '#runtime/browser/load-thread.ts';
// oxlint-disable-next-line import/default -- Vite makes it (worker-url.d.ts)
import url from '#runtime/browser/simulation-thread.ts?worker&url';

// The page answers with the port for its calls (start-engine.ts).
postMessage('begun');
loadThread(url);
