import { existsSync, readFileSync, writeFileSync } from 'node:fs';

import { format, type FormatConfig } from 'oxfmt';

const ROOT = new URL('../../', import.meta.url);

/**
 * Formats a generated source file, and writes it if it is out of date.
 * @param path relative to the project's root
 */
export async function updateGeneratedFile(path: string, source: string): Promise<void> {
  const options = readFileSync(new URL('tools/lint/oxfmtrc.json', ROOT), 'utf8');
  // This is the formatter's own configuration file.
  const { code } = await format(path, source, JSON.parse(options) as FormatConfig);
  const target = new URL(path, ROOT);
  if (existsSync(target) && code === readFileSync(target, 'utf8')) return;
  writeFileSync(target, code);
  console.log(`Updated ${path}`);
}
