/** Registers Node's loader hooks for unit tests. The last hook registered runs first. */
// Node strips types itself, but cannot compile the JSX in `.tsx` files.
import '@oxc-node/core/register';
import { registerHooks } from 'node:module';
import { resolve } from './other-engine-hook.mjs';

registerHooks({ resolve });
