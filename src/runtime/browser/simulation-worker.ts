/** Entry script of the simulation worker. */

import { loadThread } from '#runtime/browser/load-thread.ts';
// oxlint-disable-next-line import/default -- Vite makes it (worker-url.d.ts)
import url from '#runtime/browser/simulation-thread.ts?worker&url';

// The page replies with the port for its calls (start-engine.ts).
postMessage('begun');
loadThread(url);
