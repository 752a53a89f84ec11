import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { asciiScripts } from './tools/vite/ascii.ts';
import { contentSecurityPolicy } from './tools/vite/csp.ts';
import { courseBuild } from './tools/vite/course.ts';
import { docsPages } from './tools/vite/docs.ts';
import { earlyEngine } from './tools/vite/early.ts';
import { translatedNotices } from './tools/vite/languages.ts';
import { linkPreview } from './tools/vite/social.ts';
import { thirdPartyNotices } from './tools/vite/notices.mjs';
import { offline } from './tools/vite/offline.ts';
import { REAL_PAGE, realPage } from './tools/vite/real-page.ts';
import { prebuiltTypeScript } from './tools/vite/typescript.ts';
import { unitTestConfig } from './tools/testing/vitest-config.ts';

/** Bundle each worker's startup code into one file to avoid a request waterfall. */
const WORKER_START = { name: 'start', tags: ['$initial' as const] };

/** The shell and programs always load together, and compress better as one file. */
const WORKER_COMMANDS = {
  name: 'commands',
  test: /src[\\/](?:sim[\\/]traffic[\\/]programs|runtime[\\/]terminal[\\/]shell)\.ts$/,
};

/**
 * Keeps the first screen's code in one file. Otherwise each module that it shares with a lazy chunk
 * gets a file of its own, and thirty small files compress much worse. The entry point stays apart,
 * because the page for real clusters shares this code and must not start the engine.
 */
const FIRST_SCREEN = {
  name: 'first-screen',
  test: /src[\\/]web[\\/](?:app[\\/](?:styles\.ts|layout[\\/]App\.tsx)|store[\\/]playground\.ts)$/,
};

const notices = thirdPartyNotices();

/**
 * The site is static and works under any path: `base` is relative, nothing is fetched from other
 * origins, and no isolation headers are needed. Workers are ES modules because the simulation
 * worker starts the member workers.
 */
export default defineConfig({
  base: './',
  plugins: [
    react(),
    courseBuild(),
    translatedNotices(),
    realPage(),
    docsPages(),
    asciiScripts(),
    earlyEngine(),
    contentSecurityPolicy(),
    linkPreview(process.env['SITE_URL']),
    notices.emit(),
    offline(),
  ],
  // The development server would find it only when the worker starts, and then reload the page.
  optimizeDeps: { include: ['typescript-service'] },
  worker: {
    format: 'es',
    plugins: () => [prebuiltTypeScript(), asciiScripts(), notices.collect()],
    rolldownOptions: {
      output: {
        codeSplitting: { groups: [WORKER_START, WORKER_COMMANDS] },
        // Vite drops these comments from the page's scripts, but not from workers.
        comments: { annotation: false, jsdoc: false },
      },
    },
  },
  build: {
    rolldownOptions: {
      input: ['index.html', REAL_PAGE],
      output: { codeSplitting: { groups: [FIRST_SCREEN] } },
    },
    target: 'es2023',
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1024,
    sourcemap: false,
  },
  test: unitTestConfig,
});
