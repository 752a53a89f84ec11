/**
 * Installs the package into a temporary folder, once from a tarball built as in the Dockerfile and
 * once from a git URL (the last commit). Checks that each installation serves the page, runs a
 * cluster for a client and runs every subcommand, then removes it. The tarball also has to pass the
 * guide's Vitest example. `--no-git` leaves out the git URL, which repeats the whole build.
 */
import { once } from 'node:events';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { spawn } from 'cross-spawn';
import { cleanUp } from '../../src/node/files/busy-files.mjs';
import { ROOT } from '../setup.mjs';
import { NOTICES_FILE } from '../vite/notices.mjs';

/** Runs a command and returns its output. Throws on an unexpected exit code. */
async function capture(command, args, cwd, expectedCode = 0) {
  const child = spawn(command, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr, [code]] = await Promise.all([
    readAll(child.stdout),
    readAll(child.stderr),
    once(child, 'close'),
  ]);
  if (code !== expectedCode)
    throw new Error(`${command} ${args.join(' ')} exited with code ${code}\n${stdout}${stderr}`);
  return { stdout, stderr };
}

const run = async (...args) => (await capture(...args)).stdout;

const npm = (args, cwd, expectedCode) =>
  capture('npm', [...args, '--no-audit', '--no-fund', '--loglevel=warn'], cwd, expectedCode);

/** Checks the manifest as well as npm's warnings, because older versions of npm do not warn. */
function checkNoInstallScripts(installed, warnings) {
  if (/(?:install|allow)[ -]?scripts?/i.test(warnings)) throw new Error(`npm warned:\n${warnings}`);
  const { scripts } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'));
  const found = ['preinstall', 'install', 'postinstall', 'prepare'].filter(
    (name) => name in scripts,
  );
  if (found.length > 0) throw new Error(`the package has install scripts: ${found.join(', ')}`);
}

function checkCodeCache(installed) {
  if (!readdirSync(join(installed, 'dist-node')).some((name) => name.endsWith('.cache')))
    throw new Error('the package has no code cache');
}

/** The page finds its sample logs with a glob, so it also builds without them. */
function checkSampleLogs(installed) {
  const assets = readdirSync(join(installed, 'dist', 'assets'));
  const missing = ['etcd-1', 'etcd-2', 'etcd-3'].filter(
    (log) => !assets.some((name) => name.startsWith(`${log}-`)),
  );
  if (missing.length > 0) throw new Error(`the site has no sample log of ${missing.join(', ')}`);
}

/** Packages that the notices must list: some from the page, a worker, a font and the command. */
const NOTICED = {
  site: ['etcd', 'react', 'unbash', '@fontsource-variable/inter'],
  command: ['etcd', 'cross-spawn', 'sirv', 'ws'],
};

function checkNotices(part, text) {
  const missing = NOTICED[part].filter((name) => !text.includes(`=\n${name} `));
  if (missing.length > 0)
    throw new Error(`the notices of the ${part} do not list ${missing.join(', ')}`);
}

/** Puts a key through the cluster's JSON gateway and reads it back. */
const CLIENT = `
const [endpoint] = process.env.ETCDCTL_ENDPOINTS.split(',');
const ask = async (method, body) => (await fetch(endpoint + '/v3/kv/' + method, { method: 'POST', body: JSON.stringify(body) })).json();
await ask('put', { key: 'YQ==', value: 'Yg==' });
const { kvs } = await ask('range', { key: 'YQ==' });
if (kvs[0].value !== 'Yg==') throw new Error(JSON.stringify(kvs));
console.log('put and read');
`;

/** Returns the first address that a server prints. */
async function addressOf(server) {
  let printed = '';
  for await (const text of server.stdout) {
    printed += text;
    const [address] = /http:\S+(?=\s)/.exec(printed) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error(`no address in ${JSON.stringify(printed)}`);
}

/** Serves the page and fetches its script and its notices. */
async function tryPage(installed) {
  // Bypasses the shim: on Windows, killing the shim would leave the server running.
  const command = join(installed, 'tools', 'package', 'etcd-playground.mjs');
  const server = spawn(process.execPath, [command, '--no-open', '--port', '0'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(server, 'exit');
  try {
    const address = await addressOf(server);
    const page = await (await fetch(address)).text();
    const script = /src="(\.\/assets\/[^"]+\.js)"/.exec(page)?.[1];
    const answer = script === undefined ? undefined : await fetch(new URL(script, address));
    if (answer?.status !== 200) throw new Error(`the page at ${address} has no script`);
    await answer.arrayBuffer();
    checkNotices('site', await (await fetch(new URL(NOTICES_FILE, address))).text());
  } finally {
    server.kill();
    await exited;
  }
}

async function tryDiagnose(command, folder) {
  writeFileSync(join(folder, 'alarms.txt'), 'memberID:1311768467463790320 alarm:NOSPACE\n');
  const said = await run(command, ['diagnose', 'alarms.txt'], folder);
  if (!said.startsWith('finding quota-full '))
    throw new Error(`unexpected diagnosis: ${JSON.stringify(said)}`);
}

/** Checks a file in the sandbox, and a program that exits after the handshake. */
async function tryCheckRaft(command, folder) {
  const check = async (expectedCode, ...solution) => {
    const args = ['check-raft', '--step', '1', '--seeds', '1', '--json', ...solution];
    return JSON.parse(await run(command, args, folder, expectedCode));
  };
  const { status } = await check(0, join(ROOT, 'testdata', 'build-raft', 'correct', 'example.ts'));
  writeFileSync(join(folder, 'quits.mjs'), 'console.log(JSON.stringify({ protocol: 1 }));');
  const { rule } = await check(1, '--', process.execPath, 'quits.mjs');
  if (status !== 'passed' || rule !== 'invalid-behavior')
    throw new Error(`unexpected verdicts: ${status}, ${rule}`);
}

const INPUTS = {
  'kill.play': 'play new --nodes 1\nplay until leader\nplay kill default\nplay run 10ms\n',
  'gzip.play': 'echo packed | gzip | gunzip | tr a-z A-Z\n',
  'history.jsonl': '{"client":"a","begin":0,"end":1,"op":"put","key":"x","value":"1"}\n',
  'state.txt': 'S1 leader 2: 2\nS2: 2\nS3: 2\n',
};

/** The arguments of each remaining subcommand, and what it must print. */
const SUBCOMMANDS = [
  [['scenario', 'kill.play', '--check'], /^0 violations$/m],
  // The compression library loads on demand.
  [['scenario', 'gzip.play'], /PACKED/],
  [['scenario', join(ROOT, 'content', 'lessons', 'what-is-etcd.play')], /^ {2}1 +[\d.]+ s /m],
  // Two jobs make it start worker processes.
  [['chaos', '--seeds', '1..2', '--for', '1s', '--jobs', '2'], /^2 seeds, 0 violations$/m],
  [['incident', join(ROOT, 'testdata', 'real-logs', '02-leader-killed')], / leader /],
  [['linearizable', 'history.jsonl'], /^history\.jsonl: linearizable$/m],
  [['possible', 'state.txt'], /^possible$/m],
  [['decided', 'kill.play', 'dead default', '--replays', '20'], /^dead default: true from /],
];

async function trySubcommands(command, folder) {
  for (const [name, text] of Object.entries(INPUTS)) writeFileSync(join(folder, name), text);
  for (const [args, expected] of SUBCOMMANDS) {
    const said = await run(command, args, folder);
    if (!expected.test(said))
      throw new Error(`unexpected output of ${args.join(' ')}: ${JSON.stringify(said)}`);
  }
}

async function tryInstalled(name, source, ...flags) {
  const folder = join(work, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  const { stderr } = await npm(['install', '--prefer-offline', ...flags, source], folder);
  const installed = join(folder, 'node_modules', 'etcd-playground');
  if (source.endsWith('.tgz')) checkNoInstallScripts(installed, stderr);
  checkCodeCache(installed);
  checkSampleLogs(installed);
  const command = join(folder, 'node_modules', '.bin', 'etcd-playground');
  const client = [process.execPath, join(work, 'client.mjs')];
  const said = await run(
    command,
    ['--headless', '--nodes', '1', '--client-port', '0', '--', ...client],
    folder,
  );
  if (said !== 'put and read\n')
    throw new Error(`unexpected client output: ${JSON.stringify(said)}`);
  checkNotices('command', readFileSync(join(installed, 'dist-node', NOTICES_FILE), 'utf8'));
  await tryPage(installed);
  await tryDiagnose(command, folder);
  await tryCheckRaft(command, folder);
  await trySubcommands(command, folder);
  console.log(`ok: ${name}`);
}

/** Uses the API from TypeScript. As `.cts` it compiles to `require`, and as `.mts` to `import`. */
const TYPED_CLIENT = `
import { startCluster, type Cluster } from 'etcd-playground';
void startCluster({ nodes: 2 }).then(async (cluster: Cluster) => {
  // @ts-expect-error The types must not be missing.
  const leader: number = await cluster.leader();
  console.log(leader);
  await cluster.stop();
});
`;

async function tryApi(folder) {
  const tool = (path, ...args) =>
    run(process.execPath, [join(ROOT, 'node_modules', path), ...args], folder);
  // Linking the example's other dependencies is much faster than installing them.
  for (const name of ['vitest', 'etcd3'])
    symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name), 'junction');
  await cp(join(ROOT, 'examples', 'vitest'), folder, { recursive: true });
  await tool('vitest/vitest.mjs', 'run');

  const sources = ['typed.cts', 'typed.mts'];
  for (const source of sources) writeFileSync(join(folder, source), TYPED_CLIENT);
  await tool('typescript/bin/tsc', '--strict', '--module', 'node16', ...sources);
  const said = await run(process.execPath, ['typed.cjs'], folder);
  if (!/^etcd-[12]$/m.test(said)) throw new Error(`unexpected leader: ${JSON.stringify(said)}`);
  console.log('ok: API');
}

/** Copies the files that `COPY . .` in the Dockerfile would. */
async function copyDockerContext(destination) {
  const ignored = readFileSync(join(ROOT, 'tools/package/Dockerfile.dockerignore'), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));
  const pattern = ignored.find((line) => /[^\w./-]/.test(line));
  if (pattern !== undefined) throw new Error(`the ignore file has a pattern: ${pattern}`);
  const paths = new Set(ignored.map((line) => resolve(join(ROOT, line))));
  await cp(ROOT, destination, { recursive: true, filter: (path) => !paths.has(resolve(path)) });
}

/** Runs `npm pack`, and checks that it leaves the checkout's manifest unchanged. */
async function pack(checkout, destination, expectedCode) {
  const manifest = () => readFileSync(join(checkout, 'package.json'), 'utf8');
  const before = manifest();
  const args = ['pack', '--pack-destination', destination];
  await npm(args, checkout, expectedCode);
  if (manifest() !== before) throw new Error(`npm ${args.join(' ')} changed package.json`);
}

async function tryTarball() {
  const context = join(work, 'docker-context');
  await copyDockerContext(context);
  // Fails if a dependency has an install script that `allowScripts` in package.json does not list.
  await npm(['ci', '--prefer-offline', '--strict-allow-scripts'], context);
  await pack(context, join(work, 'missing'), 1);
  await pack(context, work, 0);
  // The output of `npm pack --json` differs between npm 11 and 12.
  const filename = readdirSync(work).find((name) => name.endsWith('.tgz'));
  if (filename === undefined) throw new Error('npm pack wrote no tarball');
  await tryInstalled('from-tarball', join(work, filename));
  await tryApi(join(work, 'from-tarball'));
}

async function tryGit() {
  // Use a shallow clone, because npm fetches the repository twice with its full history.
  const repository = join(work, 'last-commit.git');
  await run('git', [
    'clone',
    '--quiet',
    '--bare',
    '--depth=1',
    pathToFileURL(ROOT).href,
    repository,
  ]);
  await tryInstalled('from-git', `git+${pathToFileURL(repository).href}`, '--allow-git=root');
}

// The space catches unquoted paths.
const work = mkdtempSync(join(tmpdir(), 'etcd playground-'));
try {
  writeFileSync(join(work, 'client.mjs'), CLIENT);
  // Run both in parallel, so one builds while the other installs. Both must finish before the
  // folder is removed.
  const tries = process.argv.includes('--no-git') ? [tryTarball()] : [tryTarball(), tryGit()];
  await Promise.allSettled(tries);
  await Promise.all(tries);
} finally {
  await cleanUp(work);
}
