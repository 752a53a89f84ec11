/**
 * Checks that each lazily loaded component imports the stylesheets it uses, instead of relying on
 * another dialog having been opened first.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => `src/${path.replaceAll('\\', '/')}`)
  .filter((path) => /\.(?:css|tsx?)$/.test(path) && !/\.test\./.test(path));
const texts = new Map(files.map((path) => [path, readFileSync(path, 'utf8')] as const));
const textOf = (path: string): string => texts.get(path) ?? '';
const found = (path: string, what: RegExp): readonly string[] =>
  [...textOf(path).matchAll(what)].map(([, name = '']) => name);

const importsOf = (path: string): readonly string[] =>
  found(path, /(?:from|import) '#([^']+)'/g).map((name) => `src/${name}`);
/** Returns a file and its transitive static imports. */
function withImports(path: string, reached = new Set<string>()): ReadonlySet<string> {
  if (reached.has(path)) return reached;
  reached.add(path);
  for (const each of importsOf(path)) withImports(each, reached);
  return reached;
}
const classesIn = (paths: Iterable<string>): ReadonlySet<string> =>
  new Set(
    [...paths]
      .filter((path) => path.endsWith('.css'))
      .flatMap((path) => found(path, /\.([a-zA-Z][\w-]+)(?=[^{}]*\{)/g)),
  );

const ofPage = withImports('src/web/app/main.tsx');
const ruled = classesIn(files);
const loadedLater = [
  ...new Set(files.flatMap((path) => found(path, /import\('#([^']+\.tsx)'\)/g))),
].map((name) => `src/${name}`);

describe('lazily loaded components', () => {
  it.each(loadedLater)('%s imports its stylesheets', (path) => {
    const parts = withImports(path);
    const there = classesIn([...ofPage, ...parts]);
    const used = [...parts]
      .flatMap((part) => found(part, /className="([^"]+)"/g))
      .flatMap((names) => names.split(' '));
    expect(used.filter((name) => ruled.has(name) && !there.has(name))).toEqual([]);
  });
});

it("no feature imports another feature's stylesheet", () => {
  const featureOf = (path: string): string | undefined =>
    /^src\/web\/features\/([^/]+)/.exec(path)?.[1];
  const sheets = files
    .filter((path) => featureOf(path) !== undefined)
    .flatMap((path) => importsOf(path).map((sheet) => ({ path, sheet })))
    .filter(({ sheet }) => sheet.endsWith('.css') && featureOf(sheet) !== undefined);
  expect(sheets.length).toBeGreaterThan(0);
  expect(sheets.filter(({ path, sheet }) => featureOf(path) !== featureOf(sheet))).toEqual([]);
});
