/** How Node loads the source in unit tests. The hook that is registered last is asked first. */
import '@oxc-node/core/register';
import { register } from 'node:module';

register('./other-engine-hook.mjs', import.meta.url);
