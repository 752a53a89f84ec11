/**
 * The page's engine. It starts as soon as this module loads, ahead of the rest of the app (see
 * tools/vite/early.ts).
 */

import { startEngine } from '#runtime/browser/start-engine.ts';

export const engine = startEngine();
