/** Runs the linter on forbidden code to verify that each rule is enforced. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { DETERMINISTIC_MODULES } from '../modules.mjs';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** A file path, its contents and the rule that must report it. */
type Violation = readonly [path: string, code: string, rule: string];

const NONDETERMINISTIC: readonly Violation[] = [
  ['clock.ts', 'export const now = (): number => Date.now();', 'eslint(no-restricted-globals)'],
  [
    'nested/dice.ts',
    'export const roll = (): number => Math.random();',
    'eslint(no-restricted-properties)',
  ],
  [
    'locale.ts',
    'export const order = (a: string, b: string): number => a.localeCompare(b);',
    'eslint(no-restricted-properties)',
  ],
  ['later.ts', 'export async function later(): Promise<void> { await 0; }', 'oxc(no-async-await)'],
];

const FORBIDDEN: readonly Violation[] = [
  ...nonEmpty(DETERMINISTIC_MODULES, 'engine modules').flatMap((layer) =>
    NONDETERMINISTIC.map(([file, code, rule]) => [`src/${layer}/${file}`, code, rule] as const),
  ),
  [
    'src/web/features/log/drawing/clock.ts',
    'export const now = (): number => Date.now();',
    'eslint(no-restricted-globals)',
  ],
  ...['button', 'select', 'dialog'].map((tag): Violation => [
    `src/web/features/raw-${tag}.tsx`,
    `export const x = <${tag} />;`,
    'react(forbid-elements)',
  ]),
  ...["Name = (): string => 'a'", 'x = <p {...props} key="a" />'].map((code, i): Violation => [
    `src/web/features/bare-text-${i}.tsx`,
    `export const ${code};`,
    'playground(no-bare-text)',
  ]),
  ['src/sim/say.ts', "console.log('x');", 'eslint(no-console)'],
  ['src/etcd/raft/any.ts', 'export const x: any = 1;', 'typescript(no-explicit-any)'],
  [
    'src/etcd/raft/bang.ts',
    'export const first = (a: number[]): number => a[0]!;',
    'typescript(no-non-null-assertion)',
  ],
  [
    'src/etcd/raft/cast.ts',
    'export const x = (y: unknown): string => y as string;',
    'playground(reasoned-assertion)',
  ],
  [
    'src/etcd/raft/double-cast.ts',
    'export const x = (y: number): string => y as unknown as string; // A reason is not enough.',
    'playground(no-double-assertion)',
  ],
  ...["profile === '3.6'", "'3.4.23' !== config.profile", "newestRelease(core) >= '3.5'"].map(
    (check, i): Violation => [
      `src/sim/profile-${i}.ts`,
      `export const x = ${check};`,
      'playground(no-profile-check)',
    ],
  ),
  [
    'src/terminal/profile-switch.ts',
    "switch (start.profile) { case '3.5': break; }",
    'playground(no-profile-check)',
  ],
  ...[
    'export const x = element?.getBoundingClientRect();',
    'export const { offsetX } = event;',
    "import { drag } from 'd3';\nexport const x = drag();",
  ].map((code, i): Violation => [`src/web/raw-${i}.ts`, code, 'playground(no-raw-coordinates)']),
  ['src/web/wait.test.ts', "page.waitForFunction('window.ready');", 'playground(no-string-wait)'],
  ['src/etcd/raft/todo.ts', '// TODO: finish\nexport const x = 1;', 'playground(planned-todo)'],
  [
    'src/etcd/raft/wide.ts',
    `// ${'word '.repeat(24)}\nexport const x = 1;`,
    'playground(short-comment)',
  ],
  [
    'src/base/files/blank-lines.ts',
    String.raw`export const LESSON = /^(?:\s*(?:#.*)?\n)*lesson:/;`,
    'playground(linear-regex)',
  ],
  [
    'src/base/files/digits.ts',
    String.raw`export const NUMBER = /^\d*\.?\d+$/;`,
    'playground(linear-regex)',
  ],
  ['src/base/files/trailing.ts', 'export const ZEROS = /0+$/;', 'playground(linear-regex)'],
  [
    'src/base/files/built.ts',
    'const WORD = /a+/;\nexport const WORDS = new RegExp(`^(?:${WORD.source} ?)*$`);',
    'playground(linear-regex)',
  ],
  [
    'src/etcd/raft/near.ts',
    "import { x } from './any.ts';\nexport const y: number = x;",
    'eslint(no-restricted-imports)',
  ],
  ['src/etcd/raft/barrel.ts', "export * from '#etcd/raft/any.ts';", 'oxc(no-barrel-file)'],
  ['src/etcd/raft/fallback.ts', 'const x = 1;\nexport default x;', 'import(no-default-export)'],
  ['src/etcd/raft/SHOUT_case.ts', 'export const x = 1;', 'unicorn(filename-case)'],
  [
    'src/etcd/raft/equal.ts',
    'export const same = (a: unknown, b: unknown): boolean => a == b;',
    'eslint(eqeqeq)',
  ],
  [
    'src/etcd/raft/gap.ts',
    "export function f(x: { type: 'a' } | { type: 'b' }): void { switch (x.type) { case 'a': return; } }",
    'typescript(switch-exhaustiveness-check)',
  ],
  [
    'src/runtime/float.ts',
    'const f = async (): Promise<void> => {};\nf();',
    'typescript(no-floating-promises)',
  ],
  [
    'src/web/app/layout/Raw.tsx',
    "document.body.innerHTML = 'x';",
    'eslint(no-restricted-properties)',
  ],
  [
    'src/web/app/layout/Danger.tsx',
    "export const X = () => <p dangerouslySetInnerHTML={{ __html: 'x' }} />;",
    'react(no-danger)',
  ],
  ['src/web/app/layout/run.ts', "eval('1');", 'eslint(no-eval)'],
  [
    'src/etcd/raft/only.test.ts',
    "import { it } from 'vitest';\nit.only('x', () => {});",
    'vitest(no-focused-tests)',
  ],
  [
    'src/etcd/raft/skip.test.ts',
    "import { it } from 'vitest';\nit.skip('x', () => {});",
    'vitest(no-disabled-tests)',
  ],
  [
    'src/etcd/raft/skip-if.test.ts',
    "import { it } from 'vitest';\nit.skipIf(true)('x', () => {});",
    'eslint(no-restricted-properties)',
  ],
  [
    'src/node/server/run-if.test.ts',
    "import { it } from 'vitest';\nit.runIf(false)('x', () => {});",
    'eslint(no-restricted-properties)',
  ],
];

let folder = '';
const reported = new Map<string, Set<string>>();

interface Diagnostic {
  readonly code: string;
  readonly filename: string;
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lint-'));
  mkdirSync(join(folder, 'tools/lint'), { recursive: true });
  for (const file of [
    '.oxlintrc.json',
    'tools/lint/plugin.mjs',
    'tools/lint/linear-regex.mjs',
    'tools/lint/raw-coordinates.mjs',
  ])
    copyFileSync(join(ROOT, file), join(folder, file));
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  const options = {
    strict: true,
    target: 'es2023',
    module: 'esnext',
    moduleResolution: 'bundler',
    jsx: 'react-jsx',
    noEmit: true,
    skipLibCheck: true,
  };
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({
      compilerOptions: { ...options, allowImportingTsExtensions: true },
      include: ['src'],
    }),
  );
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ type: 'module', imports: { '#*': './src/*' } }),
  );
  for (const [path, code] of FORBIDDEN) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `${code}\n`);
  }
  const oxlint = join(ROOT, 'node_modules', 'oxlint', 'bin', 'oxlint');
  const { stdout } = spawnSync(process.execPath, [oxlint, '--type-aware', '--format=json', 'src'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const { diagnostics } = JSON.parse(stdout) as { readonly diagnostics: readonly Diagnostic[] };
  for (const { filename, code } of diagnostics) {
    const path = filename.replaceAll('\\', '/');
    reported.getOrInsert(path, new Set()).add(code);
  }
});

afterAll(() => cleanUp(folder));

describe('linter', () => {
  it.each(FORBIDDEN)('reports %s', (path, _code, rule) => {
    expect([...(reported.get(path) ?? [])]).toContain(rule);
  });
});
