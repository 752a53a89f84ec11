/** Checks that stylesheets are imported where they are needed, and keep to the design scales. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listTree } from '#node/files/list-folder.ts';
import { BREAKPOINTS } from '#web/shared/styles/breakpoints.ts';

const files = listTree('src')
  .map((path) => `src/${path}`)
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

// A component must not rely on another one having been opened first.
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

const TOKENS = new Set(found('src/web/shared/styles/tokens.css', /(--[st]\d+):/g));
const SPACING = /^(?:[a-z-]*gap|padding[a-z-]*|margin[a-z-]*|--pad|--edge)$/;
const TYPE = /^(?:font|font-size|--headline)$/;
/** A larger length reserves room for another element. */
const LARGEST_SPACE = 48;

/** Returns the declarations that bypass the type or spacing scale. */
function offScale(css: string): readonly string[] {
  return [...css.matchAll(/([\w-]+):([^;{}]+);(?! \/\* geometry \*\/)/g)]
    .filter(([, property = '', value = '']) => {
      if (value.match(/--[st]\d+/g)?.some((token) => !TOKENS.has(token))) return true;
      // The line height, which follows a slash, has no scale.
      if (TYPE.test(property)) return /^[^/]*(?:\d(?:px|pt|rem)|--s\d)/.test(value);
      const lengths = (value.match(/[\d.]+(?=px)/g) ?? []).map(Number);
      return (
        SPACING.test(property) &&
        (/\drem|--t\d/.test(value) || lengths.some((px) => px > 1 && px <= LARGEST_SPACE))
      );
    })
    .map(([declaration]) => declaration);
}

/** Only `<=` and `>` are allowed, so that every window is on exactly one side of a breakpoint. */
const CONDITIONS = new Set(
  Object.entries(BREAKPOINTS).flatMap(([axis, sizes]) =>
    Object.values(sizes).flatMap((px) => [`(${axis} <= ${px}px)`, `(${axis} > ${px}px)`]),
  ),
);

const offBreakpoints = (css: string): readonly string[] =>
  (css.match(/@media[^{]+/g) ?? [])
    .flatMap((query) => query.match(/\([^()]*(?:width|height)[^()]*\)/g) ?? [])
    .filter((condition) => !CONDITIONS.has(condition));

/** Under zoom, WebKit gets these wrong. Containers have 14 px type, so write `calc(560em / 14)`. */
const zoomedContainers = (css: string): readonly string[] =>
  (css.match(/@container[^{]+/g) ?? []).filter((query) => /\d(?:px|rem)/.test(query));

const literalQueries = (code: string): readonly string[] =>
  code.match(/\((?:min-|max-)?(?:width|height)[ :<=>]+\d+px\)/g) ?? [];

const BUTTON_CLASSES = new Set(
  found('src/web/shared/styles/buttons.css', /\.([\w-]*button[\w-]*)/g),
);

const buttonClasses = (code: string): readonly string[] =>
  (code.match(/className=(?:"[^"]*"|\{.*\})/g) ?? [])
    .flatMap((attribute) => attribute.split(/["'` $]/))
    .filter((name) => BUTTON_CLASSES.has(name));

describe.each([
  {
    rule: 'sizes come from the type and spacing scales',
    paths: /\.css$/,
    check: offScale,
    bad: ['gap: 10px;', 'margin: 0 -8px;', 'padding: var(--s5);', 'font: 600 13px var(--mono);'],
  },
  {
    rule: 'stylesheets use only the breakpoints',
    paths: /\.css$/,
    check: offBreakpoints,
    bad: ['@media (width <= 700px) {', '@media print, (min-width: 760px) {'],
  },
  {
    rule: 'container queries use em',
    paths: /\.css$/,
    check: zoomedContainers,
    bad: ['@container (width < 560px) {', '@container (width >= 35rem) {'],
  },
  {
    rule: 'scripts import the breakpoints',
    paths: /^src\/web\/.*\.tsx?$/,
    check: literalQueries,
    bad: ["useMedia('(max-width: 720px)')"],
  },
  {
    rule: 'buttons use variants instead of class names',
    paths: /(?<!\/Button)\.tsx$/,
    check: buttonClasses,
    bad: ['className="wide text-button"', "className={isMain ? 'button-strong' : ''}"],
  },
])('$rule', ({ paths, check, bad }) => {
  it('holds in every file', () => {
    const checked = files.filter((path) => paths.test(path));
    expect(checked.length).toBeGreaterThan(0);
    expect(
      checked.flatMap((path) => check(textOf(path)).map((text) => `${path}: ${text}`)),
    ).toEqual([]);
  });

  it.each(bad)('rejects %s', (text) => {
    expect(check(text)).toHaveLength(1);
  });
});
