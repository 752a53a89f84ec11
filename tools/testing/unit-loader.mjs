/** Registers Node's loader hooks for unit tests. The last hook registered runs first. */
import '@oxc-node/core/register';
import { register } from 'node:module';

register('./other-engine-hook.mjs', import.meta.url);
