#!/usr/bin/env node
/**
 * The package's executable. It runs the bundle built from `src/node/cli/etcd-playground.ts` at pack
 * time.
 */
import { existsSync } from 'node:fs';

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
const built = new URL('../../dist-node/etcd-playground.mjs', import.meta.url);

if (major < 20 || (major === 20 && minor < 19)) {
  console.error(
    `etcd-playground: Node ${process.versions.node} is too old: 20.19 or later is needed`,
  );
  process.exitCode = 1;
} else if (!existsSync(built)) {
  console.error(
    'etcd-playground: this checkout has not been built. Run: node tools/package/prepare.mjs --now',
  );
  process.exitCode = 1;
} else await import(built.href);
