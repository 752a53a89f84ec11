import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { minifySync, version, type Plugin } from 'vite';

import { move } from '../../src/node/files/busy-files.mjs';

const PACKAGE = 'typescript-service';

/** Returns the compiler as a minified ES module. The result is kept for the next build. */
async function minifiedCompiler(): Promise<{ readonly name: string; readonly source: Uint8Array }> {
  const path = createRequire(import.meta.url).resolve(PACKAGE);
  const code = `${readFileSync(path, 'utf8')}\n;export default ts;`;
  const hash = createHash('sha256').update(version).update(code).digest('hex');
  const name = `typescript-${hash.slice(0, 8)}.js`;
  const cached = join(path, '../../../.cache', name);
  if (!existsSync(cached)) {
    const minified = minifySync(name, code, { module: true, compress: { target: 'es2023' } });
    for (const { message } of minified.errors) throw new Error(`cannot minify ${path}: ${message}`);
    mkdirSync(dirname(cached), { recursive: true });
    // An interrupted or concurrent build must not leave half a file.
    writeFileSync(`${cached}.${process.pid}`, minified.code);
    await move(`${cached}.${process.pid}`, cached);
  }
  return { name, source: readFileSync(cached) };
}

/**
 * Gives a worker the TypeScript compiler as a separate file. The bundler then does not parse its
 * 9 MB in every build, and the file keeps its name from one release to the next.
 */
export function prebuiltTypeScript(): Plugin {
  let id: Promise<string> | undefined;
  return {
    name: 'playground:prebuilt-typescript',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: new RegExp(`^${PACKAGE}$`) },
      async handler() {
        id ??= minifiedCompiler().then(({ name, source }) => {
          this.emitFile({ type: 'asset', fileName: `assets/${name}`, source });
          return `./${name}`;
        });
        return { id: await id, external: true };
      },
    },
  };
}
