/**
 * Checks that the paths, npm scripts and `play` commands in the docs exist, and that both READMEs
 * show the same commands.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseScenarioLine } from '#terminal/scenario-line.ts';

const ROOT = new URL('../../', import.meta.url);
const PAGES = readdirSync(new URL('docs', ROOT)).filter((name) => name.endsWith('.md'));
const DOCUMENTS = ['README.md', 'testdata/README.md', ...PAGES.map((name) => `docs/${name}`)];
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');
const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] ?? '');

/** Returns a document's fenced code blocks in the given language, in order. */
const blocks = (text: string, language: string): string[] =>
  all(text, new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\`$`, 'gm'));

describe.each(DOCUMENTS)('%s', (document) => {
  const text = read(document);

  it('references only paths that exist', () => {
    const paths = all(text, /`((?:src|content|tools|e2e|docs|public|testdata)\/[^`\s]*?)\/?`/g).map(
      (path) => new URL(path, ROOT),
    );
    const links = all(text, /\]\(((?!https?:)[^)#]+)\)/g).map(
      (path) => new URL(path, new URL(document, ROOT)),
    );
    expect([...paths, ...links].filter((path) => !existsSync(path)).map(String)).toEqual([]);
  });

  it('references only npm scripts that exist', () => {
    const { scripts } = JSON.parse(read('package.json')) as {
      readonly scripts: Readonly<Record<string, string>>;
    };
    expect(
      all(text, /npm run ([a-z0-9:-]+)/g).filter((name) => scripts[name] === undefined),
    ).toEqual([]);
  });
});

describe('READMEs', () => {
  it('show the same commands in both languages', () => {
    expect(blocks(read('docs/README.zh-CN.md'), 'text')).toEqual(blocks(read('README.md'), 'text'));
    const commands = (document: string): string[] =>
      blocks(read(document), 'sh').flatMap((block) =>
        all(block, /^((?:npm|cd) [^#\n]*?)\s*(?:#.*)?$/gm),
      );
    expect(commands('docs/README.zh-CN.md')).toEqual(commands('README.md'));
  });

  it('show only scenario lines that parse', () => {
    const lines = blocks(read('README.md'), 'text').flatMap((block) => block.trim().split('\n'));
    expect(lines.length).toBeGreaterThan(0);
    expect(
      lines.map((line) => parseScenarioLine(line)).filter((line) => line.type === 'error'),
    ).toEqual([]);
  });
});
