/**
 * Groups modules that load together. By default, each module that two lazy parts share gets its own
 * file. Many small files compress badly, and each request costs several milliseconds of CPU time.
 */

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';

interface Chunk {
  readonly name: string;
  readonly test: (id: string) => boolean;
}

/** Returns a chunk of files in `src` and their imports, except for those in an earlier chunk. */
function chunk(name: string, files: readonly string[]): Chunk {
  const ids = files.map((file) =>
    normalizePath(fileURLToPath(new URL(`../../src/${file}`, import.meta.url))),
  );
  const missing = ids.find((id) => !existsSync(id));
  if (missing !== undefined) throw new Error(`chunk ${name} lists a missing file: ${missing}`);
  return { name, test: (id) => ids.includes(normalizePath(id)) };
}

/** Workers cannot preload modules, so each level of imports would cost a round trip. */
export const WORKER_CHUNKS = [
  { name: 'start', tags: ['$initial' as const] },
  chunk('commands', [
    'sim/traffic/programs.ts',
    'runtime/terminal/shell.ts',
    'runtime/share/parse-run.ts',
    'runtime/lessons/lesson-lines.ts',
    'runtime/lessons/read-picture.ts',
    'runtime/explain/context.ts',
  ]),
  chunk('open-lesson', ['runtime/course/open-lesson.ts']),
];

export const PAGE_CHUNKS = [
  // The entry point stays apart, because the page for real clusters must not start the engine.
  chunk('first-screen', [
    'web/app/styles.ts',
    'web/app/layout/App.tsx',
    'web/store/playground.ts',
    'web/app/offline-copy.ts',
    'web/app/sample-database.ts',
    'web/shared/hooks/frame-ticker.ts',
    'web/shared/fixed-seed.ts',
    'web/shared/history-entry.ts',
    'base/text/base64.ts',
    'protocol/saved-runs.ts',
  ]),
  // Lessons share the next four chunks with panels and pages that must not load the whole player.
  chunk('panel-parts', [
    'web/shared/components/TableHead.tsx',
    'web/features/objects/use-objects.ts',
    'web/features/data/parts/use-data.ts',
    'protocol/data/key-range.ts',
    'i18n/en/inspect.ts',
    'i18n/en/player.ts',
    'web/shared/course/puzzle-catalog.ts',
  ]),
  chunk('drawings', [
    'i18n/en/objects.ts',
    'web/features/objects/drawing/ObjectsDrawing.tsx',
    'web/features/log/fitted/FittedLog.tsx',
    'web/features/course/picture/picture-words.ts',
    'web/features/course/picture/drawing/member-text.ts',
    'analysis/reachability/examples.ts',
  ]),
  chunk('presenter', [
    'web/shared/hooks/scroll-to-new.ts',
    'web/shared/styles/prompt-panel.css',
    'web/app/layout/parts/PresenterTools.tsx',
  ]),
  chunk('course-parts', [
    'web/features/course/page/PathEnd.tsx',
    'web/features/course/glossary/use-course-terms.ts',
    'web/features/course/lesson-list.ts',
    'web/features/course/lecture/use-lecture-place.ts',
    'web/features/course/action-command.ts',
  ]),
  chunk('lesson-player', [
    'web/app/layout/layouts/GuidedLayout.tsx',
    'web/features/course/card/LessonPanel.tsx',
  ]),
];
