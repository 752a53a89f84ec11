/**
 * Installs the package outside of the checkout, from its tarball and from a git address, and lets each do its main job:
 * serve the page, and run a cluster for a client of its own. What is installed from git is the last commit. It lies in
 * the system's folder for temporary files, and is removed.
 */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { once } from 'node:events';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { ROOT } from '../setup.mjs';

const IS_WINDOWS = process.platform === 'win32';
const npm = (args, cwd) =>
  promisify(execFile)('npm', [...args, '--no-audit', '--no-fund', '--loglevel=error'], { cwd, encoding: 'utf8', shell: IS_WINDOWS });

/** Puts a key with the cluster's JSON gateway and reads it back. */
const CLIENT = `
const [endpoint] = process.env.ETCDCTL_ENDPOINTS.split(',');
const ask = async (method, body) => (await fetch(endpoint + '/v3/kv/' + method, { method: 'POST', body: JSON.stringify(body) })).json();
await ask('put', { key: 'YQ==', value: 'Yg==' });
const { kvs } = await ask('range', { key: 'YQ==' });
if (kvs[0].value !== 'Yg==') throw new Error(JSON.stringify(kvs));
console.log('put and read');
`;

/** Serves the page, asks for it, and ends it. */
async function tryPage(command) {
  const server = spawn(command, ['--no-open', '--port', '0'], { stdio: ['ignore', 'pipe', 'inherit'], shell: IS_WINDOWS });
  const exited = once(server, 'exit');
  let printed = '';
  for await (const text of server.stdout) {
    printed += text;
    if (/http:\S+/.test(printed)) break;
  }
  const [address] = /http:\S+/.exec(printed) ?? [];
  if (address === undefined) throw new Error(`no address in ${JSON.stringify(printed)}`);
  const page = await (await fetch(address)).text();
  const script = /src="(\.\/assets\/[^"]+\.js)"/.exec(page)?.[1];
  const answer = script === undefined ? undefined : await fetch(new URL(script, address));
  server.kill();
  await exited;
  if (answer?.status !== 200) throw new Error(`the page at ${address} has no script`);
}

async function tryInstalled(name, source) {
  const folder = join(work, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  await npm(['install', '--prefer-offline', source], folder);
  const command = join(folder, 'node_modules', '.bin', 'etcd-playground');
  const said = execFileSync(
    command,
    ['--headless', '--nodes', '1', '--client-port', '0', '--', process.execPath, join(work, 'client.mjs')],
    {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
      shell: IS_WINDOWS,
    },
  );
  if (said !== 'put and read\n') throw new Error(`the client said ${JSON.stringify(said)}`);
  await tryPage(command);
  console.log(`ok: ${name}`);
}

async function tryTarball() {
  const { stdout } = await npm(['pack', '--json', '--pack-destination', work], ROOT);
  const [{ filename }] = JSON.parse(stdout.replace(/^[^]*?(?=\[\s*\{)/, ''));
  await tryInstalled('from-tarball', join(work, filename));
}

async function tryGit() {
  // npm fetches the repository twice, with all the history that it has.
  const repository = join(work, 'last-commit.git');
  await promisify(execFile)('git', ['clone', '--quiet', '--bare', '--depth=1', pathToFileURL(ROOT).href, repository]);
  await tryInstalled('from-git', `git+${pathToFileURL(repository).href}`);
}

const work = mkdtempSync(join(tmpdir(), 'etcd-playground-'));
try {
  writeFileSync(join(work, 'client.mjs'), CLIENT);
  // Side by side: one builds while the other installs. Both must have ended before the folder is removed.
  const tries = [tryTarball(), tryGit()];
  await Promise.allSettled(tries);
  await Promise.all(tries);
} finally {
  rmSync(work, { recursive: true, force: true });
}
