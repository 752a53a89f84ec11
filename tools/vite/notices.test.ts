import { mkdirSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { NOTICES_FILE, packageFolderOf, thirdPartyNotices } from './notices.mjs';

type Files = Readonly<Record<string, string>>;

/** Returns the files of an installed package. */
function installed(
  name: string,
  files: Files = { LICENSE: `License of ${name}` },
  manifest: object = { license: 'MIT' },
): Files {
  const all = {
    'package.json': JSON.stringify({
      name,
      version: '1.2.3',
      type: 'module',
      main: 'index.js',
      sideEffects: false,
      ...manifest,
    }),
    'index.js': `export const run = () => console.log('${name}');`,
    ...files,
  };
  return Object.fromEntries(
    Object.entries(all).map(([path, text]) => [`node_modules/${name}/${path}`, text]),
  );
}

const using = (name: string): string => `import { run } from '${name}'; run();`;
const starting = (file: string): string =>
  `new Worker(new URL('./${file}', import.meta.url), { type: 'module' });`;

/** Builds a site whose entry is `main.js` and returns its notices. */
async function noticesOf(files: Files): Promise<string> {
  const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'notices test-')));
  onTestFinished(() => cleanUp(root));
  for (const [path, text] of Object.entries({
    'index.html': '<script type="module" src="./main.js"></script>',
    ...files,
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const notices = thirdPartyNotices();
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [notices.emit()],
    worker: { format: 'es', plugins: () => [notices.collect()] },
    build: { assetsInlineLimit: 0 },
  });
  return readFileSync(join(root, 'dist', NOTICES_FILE), 'utf8');
}

describe('third-party notices', () => {
  it(
    'cover the page, lazy chunks, nested workers and fonts, and omit unused packages',
    FULL_RUN_ONLY,
    async () => {
      const bundled = ['@scope/in-page', 'in-lazy-chunk', 'in-worker', 'in-nested-worker', 'font'];
      const text = await noticesOf({
        ...Object.fromEntries(
          [...bundled, 'unused'].flatMap((name) => Object.entries(installed(name))),
        ),
        'node_modules/font/font.woff2': 'glyphs',
        'main.js': `import 'unused'; import './style.css'; ${using('@scope/in-page')} import('./lazy.js'); ${starting('outer.js')}`,
        'style.css': "@font-face { font-family: f; src: url('font/font.woff2'); }",
        'lazy.js': using('in-lazy-chunk'),
        'outer.js': `${using('in-worker')} ${starting('inner.js')}`,
        'inner.js': using('in-nested-worker'),
      });
      for (const name of bundled)
        expect(text).toMatch(
          new RegExp(`^${name} 1\\.2\\.3 \\(MIT\\)\\n=+\\n\\nLicense of ${name}$`, 'm'),
        );
      expect(text).not.toContain('License of unused');
    },
  );

  it("always cover etcd and the bundler's runtime helpers", async () => {
    const text = await noticesOf({ 'main.js': 'console.log(1);' });
    expect(text.match(/(?<==\n)\w+(?=.*\n=)/g)).toEqual(['etcd', 'rolldown', 'vite']);
    expect(text).toContain('TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION');
  });

  it('include every license and NOTICE file of a package', async () => {
    const files = { 'LICENSE-MIT': 'first', 'licence.md': 'second', NOTICE: 'third' };
    expect(await noticesOf({ ...installed('dual', files), 'main.js': using('dual') })).toContain(
      'first\n\nsecond\n\nthird',
    );
  });

  it('use the supplied text for a package that is published without one', async () => {
    expect(
      await noticesOf({ ...installed('@polka/url', {}), 'main.js': using('@polka/url') }),
    ).toContain('Luke Edwards');
  });

  it.each([
    ['no license field', installed('bad', { LICENSE: 'text' }, {}), 'declares no license'],
    [
      'the license UNLICENSED',
      installed('bad', { LICENSE: 'text' }, { license: 'UNLICENSED' }),
      'declares no license',
    ],
    ['no license file', installed('bad', { NOTICE: 'text' }), 'has no license file'],
    ['an empty license file', installed('bad', { LICENSE: '\n' }), 'has no license file'],
  ])('fail the build if a worker bundles a package with %s', async (_, files, message) => {
    const site = { ...files, 'main.js': starting('worker.js'), 'worker.js': using('bad') };
    await expect(noticesOf(site)).rejects.toThrow(`bad 1.2.3 is bundled but ${message}`);
  });
});

it.each([
  ['/app/node_modules/a/dist/esm/index.js', '/app/node_modules/a'],
  ['/app/node_modules/a/node_modules/@b/c/index.js', '/app/node_modules/a/node_modules/@b/c'],
  [String.raw`C:\My Code\node_modules\@b\c\index.js`, 'C:/My Code/node_modules/@b/c'],
  ['/app/src/main.ts', undefined],
])('finds the package of %s', (file, folder) => {
  expect(packageFolderOf(file)).toBe(folder);
});
