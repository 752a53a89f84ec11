/** `npm start`: runs `etcd-playground` from source, and serves a current build of the page. */
import { ROOT } from './setup.mjs';
import { runFromSource } from './start/run-from-source.mjs';

await runFromSource(async () => {
  const { currentPageFiles } = await import('./start/page-files.ts');
  return currentPageFiles(ROOT);
});
