import { readFileSync } from 'node:fs';

/** Reads a file that people edit. Unlike `readFileSync`, it drops a leading byte order mark. */
export const readContentFile = (path: string | URL): string =>
  new TextDecoder().decode(readFileSync(path));
