/** The Build Raft editor's language service, for tests and tools in Node. */

import { readFileSync } from 'node:fs';
import type { LanguageService } from '#protocol/build-raft/language.ts';
import { createLanguageService } from '#runtime/build-raft/language/language-service.ts';

const read = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

export const languageService: LanguageService = createLanguageService({
  api: read('content/build-raft/api.d.ts'),
  library: (name) => read(`node_modules/typescript-service/lib/${name}`),
});
