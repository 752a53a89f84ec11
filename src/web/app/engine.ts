/**
 * The engine of this page. It starts as soon as this file is there, which is before the page's own code is
 * (tools/vite/early.ts).
 */

import { startEngine } from '#runtime/browser/start-engine.ts';

export const engine = startEngine();
