/** Registers Node's loader hooks for unit tests. The last hook registered runs first. */
import '@oxc-node/core/register';
import nodeModule from 'node:module';
import { resolveSync } from './other-engine-hook.mjs';

// On Node 26, oxc's hooks are synchronous and never pass imports on to an asynchronous hook.
if (Number.parseInt(process.versions.node, 10) >= 26)
  nodeModule.registerHooks({ resolve: resolveSync });
else nodeModule.register('./other-engine-hook.mjs', import.meta.url);
