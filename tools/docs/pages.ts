/** Reads the reference pages and fills their generated regions. */

import { readFileSync } from 'node:fs';

import { listFolder } from '../../src/node/files/list-folder.ts';

export const REFERENCE_FOLDER = new URL('../../docs/reference/', import.meta.url);

/** The Markdown for each region, by name. */
export type Regions = Readonly<Record<string, string>>;

const REGION = /^<!-- generated: ([\w-]+) -->\n[\s\S]*?^<!-- end generated -->$/gm;

export const referencePages = (): string[] =>
  listFolder(REFERENCE_FOLDER).filter((name) => name.endsWith('.md'));

export const readPage = (name: string): string =>
  readFileSync(new URL(name, REFERENCE_FOLDER), 'utf8').replaceAll('\r\n', '\n');

export const regionNames = (page: string): string[] =>
  [...page.matchAll(REGION)].flatMap((match) => match.slice(1));

export const withoutRegions = (page: string): string => page.replaceAll(REGION, '');

/** Replaces the contents of every region. Throws if a page names an unknown one. */
export function fillRegions(page: string, regions: Regions): string {
  return page.replaceAll(REGION, (_region, name: string) => {
    const content = regions[name];
    if (content === undefined)
      throw new Error(`Unknown region "${name}". Define it in tools/docs/regions.ts.`);
    return `<!-- generated: ${name} -->\n\n${content}\n\n<!-- end generated -->`;
  });
}
