/** Entry script of the worker that runs the editor's language service. */

import { expose, proxy } from 'comlink';
import { elementAt } from '#base/assert.ts';
import { createLanguageService } from '#runtime/build-raft/language/language-service.ts';

const LIB = '/node_modules/typescript-service/lib';

const API = import.meta.glob<string>('/content/build-raft/api.d.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const FILES = import.meta.glob<string>(
  [
    '/node_modules/typescript-service/lib/lib.{es5,es201*,es202[0-3]*,decorators*}.d.ts',
    '/node_modules/typescript-service/lib/zh-cn/diagnosticMessages.generated.json',
  ],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);

/** @param locale a language tag. Messages are in English unless `FILES` has its translation. */
function start(locale: string) {
  const json = FILES[`${LIB}/${locale.toLowerCase()}/diagnosticMessages.generated.json`];
  // The file is part of the build, and maps keys to messages.
  const messages = json === undefined ? undefined : (JSON.parse(json) as Record<string, string>);
  return proxy(
    createLanguageService({
      api: elementAt(Object.values(API), 0),
      library: (name) => FILES[`${LIB}/${name}`],
      messages,
    }),
  );
}

export type StartLanguageService = typeof start;

expose(start);
