/**
 * Gzipped size budgets for the built site.
 *
 * The first budget covers the scripts that index.html loads immediately, and matters most to users.
 * The second covers the scripts, styles and fonts that all threads load until the first leader. The
 * remaining code loads on demand. The other budgets guard against accidental growth, and leave
 * about 10% of room.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from './setup.mjs';

const DIST = join(ROOT, 'dist');
const INDEX = join(DIST, 'index.html');

const html = existsSync(INDEX) ? readFileSync(INDEX, 'utf8') : '';
const entry = [...html.matchAll(/(?:src|href)="\.\/(assets\/[^"]+\.js)"/g)].map((match) =>
  join(DIST, match[1]),
);
const scripts = existsSync(join(DIST, 'assets'))
  ? readdirSync(join(DIST, 'assets')).filter((name) => name.endsWith('.js'))
  : [];
const workers = scripts
  .filter((name) => /-(?:worker|thread)-/.test(name))
  .map((name) => join(DIST, 'assets', name));
const STATIC_IMPORT = /(?:from|import)\s*["'`]\.\/([^"'`]+\.js)["'`]/g;
const ANY_IMPORT = /(?:from|import|import\()\s*["'`]\.\/([^"'`]+\.js)["'`]/g;
/** Returns a script and its transitive imports. */
function withImports(path, found = new Set(), imports = ANY_IMPORT) {
  if (found.has(path) || !existsSync(path)) return found;
  found.add(path);
  for (const [, name] of readFileSync(path, 'utf8').matchAll(imports))
    withImports(join(DIST, 'assets', name), found, imports);
  return found;
}
const named = (...names) =>
  workers.filter((path) => names.some((name) => path.includes(`${name}-`)));
const [controller, ...later] = withImports(named('simulation-thread')[0] ?? '');
const beside = named('simulation-worker', 'node-worker', 'member-thread').flatMap((path) => [
  ...withImports(path),
]);
const ofCluster = controller === undefined ? [] : [controller, ...beside];
const diagnosisJob = scripts
  .filter((name) => name.startsWith('diagnose-files-'))
  .map((name) => join(DIST, 'assets', name));
const assets = (pattern) =>
  (existsSync(join(DIST, 'assets')) ? readdirSync(join(DIST, 'assets')) : [])
    .filter((name) => pattern.test(name))
    .map((name) => join(DIST, 'assets', name));
/** The simulation worker loads these right after the first frame (src/runtime/controller.ts). */
const ofCommands = later
  .filter((path) => /^(?:calls|commands)-/.test(basename(path)))
  .flatMap((path) => [...withImports(path, new Set(), STATIC_IMPORT)]);
const untilFirstLeader = new Set([
  ...entry,
  ...assets(/^first-screen-.*\.css$|\.woff2$/),
  ...ofCluster,
  ...ofCommands,
]);
const ofBuildRaftPage = assets(/^(?:BuildRaftPage|solution-runner)-.*\.js$/);
const ofSolutionWorker = [
  ...named('solution-worker').flatMap((path) => [...withImports(path)]),
  ...assets(/^emscripten-module-.*\.wasm$/),
];
const ofLanguageService = assets(/^typescript-.*\.js$/);
const ofPuzzles = named('puzzle-worker').flatMap((path) => [...withImports(path)]);
const practiceJob = assets(/^generate-.*\.js$/);
const largeJobs = [...diagnosisJob, ...practiceJob];
const others = workers
  .filter(
    (path) =>
      ![...ofCluster, ...ofSolutionWorker, ...ofLanguageService, ...ofPuzzles].includes(path),
  )
  .flatMap((path) => [...withImports(path, new Set(largeJobs))])
  .filter((path) => !largeJobs.includes(path));
const ofJob = (job) =>
  job.flatMap((path) => [...withImports(path)]).filter((path) => !others.includes(path));

/**
 * size-limit takes glob patterns relative to this file, and those cannot contain Windows
 * separators.
 */
const patterns = (paths) => paths.map((path) => `../dist/assets/${basename(path)}`);

export default [
  {
    name: 'page entry',
    path: entry.length > 0 ? patterns(entry) : ['../dist/index.html'],
    gzip: true,
    limit: '200 KiB',
  },
  ...(ofCluster.length > 0
    ? [
        {
          name: 'all threads until the first leader',
          path: patterns([...untilFirstLeader]),
          gzip: true,
          limit: '1100 KiB',
        },
        { name: 'cluster workers', path: patterns(ofCluster), gzip: true, limit: '493 KiB' },
      ]
    : []),
  ...(later.length > 0
    ? [
        {
          name: 'lazy chunks of the simulation worker',
          path: patterns(later),
          gzip: true,
          limit: '351 KiB',
        },
      ]
    : []),
  ...(others.length > 0
    ? [{ name: 'other workers', path: patterns(others), gzip: true, limit: '30 KiB' }]
    : []),
  ...(others.length > 0
    ? [{ name: 'diagnosis job', path: patterns(ofJob(diagnosisJob)), gzip: true, limit: '188 KiB' }]
    : []),
  ...(scripts.length > 0
    ? [
        { name: 'puzzle worker', path: patterns(ofPuzzles), gzip: true, limit: '66 KiB' },
        { name: 'practice job', path: patterns(ofJob(practiceJob)), gzip: true, limit: '56 KiB' },
        { name: 'Build Raft page', path: patterns(ofBuildRaftPage), gzip: true, limit: '236 KiB' },
        {
          name: 'Build Raft language service',
          path: patterns(ofLanguageService),
          gzip: true,
          limit: '1230 KiB',
        },
        {
          name: 'Build Raft worker and sandbox',
          path: patterns(ofSolutionWorker),
          gzip: true,
          limit: '400 KiB',
        },
      ]
    : []),
];
