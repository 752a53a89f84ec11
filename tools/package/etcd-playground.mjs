#!/usr/bin/env node
/**
 * The package's executable. It runs the bundle built from `src/node/cli/etcd-playground.ts` at pack
 * time.
 */
import { createRequire } from 'node:module';

// Importing a built-in module would also load the parts of it that Node otherwise defers.
const require = createRequire(import.meta.url);
const { existsSync } = require('node:fs');

const built = '../../dist-node/etcd-playground.cjs';

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`etcd-playground: Node ${process.versions.node} is too old: 26 or later is needed`);
  process.exitCode = 1;
} else if (!existsSync(new URL(built, import.meta.url))) {
  console.error(
    'etcd-playground: this checkout has not been built. Run: node tools/package/prepare.mjs --now',
  );
  process.exitCode = 1;
} else require(built);
