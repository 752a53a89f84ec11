/** Checks that the imports in `src` follow the architecture that the documentation describes. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listTree } from '#node/files/list-folder.ts';
import { DETERMINISTIC_MODULES, moduleOf, MODULES } from '../modules.mjs';

const ROOT = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');

interface TsConfig {
  readonly compilerOptions?: {
    readonly lib?: readonly string[];
    readonly types?: readonly string[];
  };
  readonly references: readonly { readonly path: string }[];
}

const tsconfig = (path: string): TsConfig => JSON.parse(read(path)) as TsConfig;
const referencesOf = (name: string): readonly string[] =>
  tsconfig(`src/${name}/tsconfig.json`).references.map(({ path }) => posix.join(name, path));
const groupOf = (path: string): string => path.split('/')[0] ?? '';

const filesIn = (folder: string): string[] => listTree(new URL(folder, ROOT));
const FILES = filesIn('src');

/** Includes type-only and dynamic imports, which oxlint's rule against cycles lets through. */
const everyImportOf = (path: string): string[] =>
  [...read(path).matchAll(/(?:^(?:import|export|})[^'\n]*|(?<![{<])import\()'([#.][^']+)'/gm)].map(
    ([, target = '']) =>
      target.startsWith('#') ? `src/${target.slice(1)}` : posix.join(path, '..', target),
  );

/** The static imports and re-exports of each file other than tests. Test helpers are included. */
const IMPORTS = new Map(
  FILES.filter((path) => /(?<!\.test)\.tsx?$/.test(path)).map((path) => [
    path,
    [
      ...read(`src/${path}`).matchAll(/^(?:import [^'\n]*|(?:export [^'\n]*|}) from )'#([^']+)'/gm),
    ].map((found) => found[1] ?? ''),
  ]),
);

/** The groups that each group may import, according to the table in the architecture guide. */
const GROUPS = new Map(
  [
    ...read('docs/internals/architecture.md').matchAll(
      /^\| `([a-z\d]+)` \| [^|]+ \| ([^|]+) \|$/gm,
    ),
  ].map(([, group = '', imports = '']) => [
    group,
    imports === 'nothing' ? [] : imports.split(', '),
  ]),
);

function findCycle(graph: ReadonlyMap<string, Iterable<string>>): readonly string[] | undefined {
  const done = new Set<string>();
  const visit = (node: string, path: readonly string[]): readonly string[] | undefined => {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node];
    if (done.has(node)) return undefined;
    for (const next of graph.get(node) ?? []) {
      const cycle = visit(next, [...path, node]);
      if (cycle !== undefined) return cycle;
    }
    done.add(node);
    return undefined;
  };
  for (const node of graph.keys()) {
    const cycle = visit(node, []);
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

/**
 * Returns the module's subfolder that contains a file. Files in the module's root and test helpers
 * may import in either direction. A feature's drawings count as a separate folder.
 */
function subfolderOf(path: string): string | undefined {
  const name = moduleOf(path) ?? '';
  const [folder, ...rest] = path.slice(name.length + 1).split('/');
  if (rest.length === 0 || path.includes('/testing/')) return undefined;
  return /^.*\/drawing(?=\/)/.exec(path)?.[0] ?? `${name}/${folder}`;
}

describe('imports', () => {
  it('form no cycle between files', () => {
    const graph = new Map(
      ['src', 'e2e', 'tools']
        .flatMap((top) => filesIn(top).map((path) => `${top}/${path}`))
        .filter((path) => /\.(?:tsx?|mjs)$/.test(path))
        .map((path) => [path, everyImportOf(path)]),
    );
    expect(graph.get('src/i18n/locales.ts')).toContain('src/i18n/zh-CN/page.ts');
    expect(graph.get('e2e/engines/firefox.ts')).toContain('e2e/engines/open-browser.ts');
    expect(findCycle(graph)).toBeUndefined();
  });

  it("form no cycle between a module's subfolders", () => {
    const folders = new Map<string, Set<string>>();
    for (const [path, imports] of IMPORTS) {
      const folder = subfolderOf(path);
      if (folder === undefined) continue;
      const known = folders.getOrInsert(folder, new Set());
      for (const other of imports.map(subfolderOf))
        if (other !== undefined && other !== folder) known.add(other);
    }
    expect(findCycle(folders)).toBeUndefined();
  });

  it('never point up the table of groups, even in test helpers', () => {
    const order = [...GROUPS.keys()];
    const rank = (path: string): number => order.indexOf(groupOf(path));
    const upward = [...IMPORTS].flatMap(([path, imports]) =>
      imports.filter((other) => rank(other) > rank(path)).map((other) => `${path}: ${other}`),
    );
    expect(upward).toEqual([]);
  });

  it('form no cycle between features, even through drawings and lazy parts', () => {
    const featureOf = (path: string) => /^src\/web\/features\/([^/]+)\//.exec(path)?.[1];
    const features = new Map<string, Set<string>>();
    for (const path of [...IMPORTS.keys()].map((one) => `src/${one}`)) {
      const feature = featureOf(path);
      if (feature === undefined) continue;
      const known = features.getOrInsert(feature, new Set());
      for (const other of everyImportOf(path).map(featureOf))
        if (other !== undefined && other !== feature) known.add(other);
    }
    expect(features.get('cluster-area')).toContain('space-time');
    expect(findCycle(features)).toBeUndefined();
  });
});

describe('modules', () => {
  it('follow the table of groups in the architecture guide', () => {
    const actual = new Map(MODULES.map((name) => [groupOf(name), new Set<string>()]));
    for (const name of MODULES) {
      for (const group of referencesOf(name).map(groupOf))
        if (group !== groupOf(name)) actual.get(groupOf(name))?.add(group);
    }
    expect(actual).toEqual(
      new Map([...GROUPS].map(([group, imports]) => [group, new Set(imports)])),
    );
    expect(findCycle(GROUPS)).toBeUndefined();
  });

  it('are all built by tsc -b, before the tests', () => {
    const projects = FILES.filter((path) => path.endsWith('/tsconfig.json')).map((path) =>
      posix.dirname(path),
    );
    expect(MODULES.toSorted()).toEqual(projects.sort());
    expect([...IMPORTS.keys()].filter((path) => moduleOf(path) === undefined)).toEqual([]);
    expect(tsconfig('tsconfig.json').references.at(-1)?.path).toBe('./src/tsconfig.test.json');
  });

  it('import only modules that are built earlier', () => {
    for (const [index, name] of MODULES.entries())
      expect(MODULES.slice(0, index), name).toEqual(
        expect.arrayContaining([...referencesOf(name)]),
      );
  });

  it('compile without DOM or Node types if they are part of the engine', () => {
    for (const name of nonEmpty(DETERMINISTIC_MODULES, 'engine modules')) {
      const options = tsconfig(`src/${name}/tsconfig.json`).compilerOptions;
      expect([options?.lib, options?.types], name).toEqual([undefined, undefined]);
    }
    expect(tsconfig('src/tsconfig.base.json').compilerOptions).toMatchObject({
      lib: ['es2023'],
      types: [],
    });
  });

  it('compile for ES2023 if a browser runs them', () => {
    const projects = MODULES.filter((name) => groupOf(name) !== 'node').map(
      (name) => `src/${name}/tsconfig.json`,
    );
    for (const path of [...projects, 'src/tsconfig.service-worker.json']) {
      const { lib = ['es2023'] } = tsconfig(path).compilerOptions ?? {};
      expect(
        lib.filter((name) => name.startsWith('es')),
        path,
      ).toEqual(['es2023']);
    }
  });

  it('keep the engine out of the UI, and the store out of drawings', () => {
    const allowed =
      /^(?:base(?:\/files)?|protocol|i18n|analysis\/(?:build-raft\/explain|findings|incident|logs|reachability)|web\/.*)$/;
    const ui = [
      ...MODULES.filter((name) => name.startsWith('web/') && name !== 'web/app'),
      'protocol',
      'i18n',
      'analysis/build-raft/explain',
      'analysis/findings',
      'analysis/incident',
      'analysis/logs',
      'analysis/reachability',
    ];
    expect(ui.flatMap(referencesOf).filter((name) => !allowed.test(name))).toEqual([]);

    const drawings = nonEmpty(
      [...IMPORTS].filter(([path]) => path.includes('/drawing/')),
      'drawings',
    );
    const isStateful = (path: string): boolean =>
      path.startsWith('web/') && !path.includes('/drawing/');
    expect(drawings.filter(([, imports]) => imports.some(isStateful))).toEqual([]);
  });
});
