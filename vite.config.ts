import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { asciiScripts } from './tools/vite/ascii.ts';
import { contentCatalogs } from './tools/vite/catalogs.ts';
import { PAGE_CHUNKS, WORKER_CHUNKS } from './tools/vite/chunks.ts';
import { withoutClutter } from './tools/vite/clutter.ts';
import { contentSecurityPolicy } from './tools/vite/csp.ts';
import { courseBuild } from './tools/vite/course.ts';
import { docsPages } from './tools/vite/docs.ts';
import { earlyEngine } from './tools/vite/early.ts';
import { translatableJsx } from './tools/vite/jsx.ts';
import { translatedNotices } from './tools/vite/languages.ts';
import { linkPreview } from './tools/vite/social.ts';
import { thirdPartyNotices } from './tools/vite/notices.mjs';
import { offline } from './tools/vite/offline.ts';
import { REAL_PAGE, realPage } from './tools/vite/real-page.ts';
import { searchIndex } from './tools/vite/search.ts';
import { prebuiltTypeScript } from './tools/vite/typescript.ts';
import { reloadOnChange } from './tools/start/reload.ts';
import { unitTestConfig } from './tools/testing/vitest-config.ts';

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
    translatableJsx(),
    contentCatalogs(),
    withoutClutter(),
    courseBuild(),
    translatedNotices(),
    realPage(),
    docsPages(),
    searchIndex(),
    asciiScripts(),
    earlyEngine(),
    reloadOnChange(),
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
        codeSplitting: { groups: WORKER_CHUNKS },
        // Vite drops these comments from the page's scripts, but not from workers.
        comments: { annotation: false, jsdoc: false },
      },
    },
  },
  build: {
    rolldownOptions: {
      input: ['index.html', REAL_PAGE],
      output: { codeSplitting: { groups: PAGE_CHUNKS } },
    },
    target: 'es2023',
    // Every supported browser has module preloading.
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1024,
    sourcemap: false,
  },
  test: unitTestConfig,
});
