// Measures how real etcdctl behaves when the first of its endpoints fails, and prints one row per
// fault, phase and command. testdata/etcd/failover.txt describes the method.
//   node measure-failover.mjs DIRECTORY_WITH_ETCD_AND_ETCDCTL FAULT BASE_PORT
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const [bin, fault, basePort] = process.argv.slice(2);
const TRIALS = { before: 8, during: 4 };
const MEMBERS = [0, 1, 2];
const port = (kind, member) =>
  Number(basePort) + 10 * ['client', 'peer', 'clientProxy', 'peerProxy'].indexOf(kind) + member;
const url = (kind, member) => `http://127.0.0.1:${port(kind, member)}`;
const base64 = (text) => Buffer.from(text).toString('base64');
const directory = mkdtempSync(`${tmpdir()}/failover-`);
const children = [];
process.on('SIGTERM', () => process.exit(1));
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

async function api(path, body = {}, member = 1) {
  for (;;) {
    const request = { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`${url('client', member)}/v3/${path}`, request).catch(() => null);
    if (response?.ok) return response.json();
    await sleep(500);
  }
}

async function until(condition, seconds) {
  for (let step = 0; step < seconds * 10 && !condition(); step++) await sleep(100);
}

/** Starts a TCP proxy that awaits `inspect` before it forwards each chunk from the caller. */
function proxy(from, to, inspect) {
  return createServer((caller) => {
    const server = connect(to, '127.0.0.1');
    const link = { close: () => [caller, server].map((socket) => socket.destroy()) };
    for (const socket of [caller, server]) socket.on('error', link.close).on('close', link.close);
    let queue = Promise.resolve();
    caller.on('data', (chunk) => {
      queue = queue
        .then(() => inspect(chunk.toString('latin1'), link))
        .then(() => server.write(chunk));
    });
    server.on('data', (chunk) => (queue = queue.then(() => caller.write(chunk))));
  }).listen(from, '127.0.0.1');
}

function startMember(member, members, state) {
  const flags = {
    name: `m${member}`,
    'data-dir': `${directory}/${member}`,
    'listen-client-urls': url('client', member),
    'advertise-client-urls': url('client', member),
    'listen-peer-urls': url('peer', member),
    'initial-advertise-peer-urls': url('peerProxy', member),
    'initial-cluster': members.map((other) => `m${other}=${url('peerProxy', other)}`).join(','),
    'initial-cluster-state': state,
    'heartbeat-interval': 300,
    'election-timeout': 3000,
    'unsafe-no-fsync': true,
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const child = spawn(`${bin}/etcd`, args, { stdio: 'ignore' });
  children.push(child);
  return child;
}

function etcdctl(connection, args) {
  const child = spawn(`${bin}/etcdctl`, [...connection, '--command-timeout=10s', ...args]);
  const run = { child, out: '', err: '' };
  child.stdout.on('data', (chunk) => (run.out += chunk));
  child.stderr.on('data', (chunk) => (run.err += chunk));
  children.push(child);
  return run;
}

// Member 0 is the first endpoint. It joins last, so it is never the leader.
let firstId = '';
let isCut = false;
const peerLinks = new Set();
for (const member of MEMBERS) {
  proxy(port('peerProxy', member), port('peer', member), (text, link) => {
    if (member === 0 || (firstId && text.includes(`X-Server-From: ${firstId}`)))
      peerLinks.add(link);
    if (isCut && peerLinks.has(link)) link.close();
  });
}
for (const member of [1, 2]) startMember(member, [1, 2], 'new');
await api('kv/put', { key: base64('stored'), value: base64('value') });
const added = await api('cluster/member/add', {
  peerURLs: [url('peerProxy', 0)],
  isLearner: fault === 'learner',
});
firstId = BigInt(added.member.ID).toString(16);
const first = startMember(0, MEMBERS, 'existing');
await api('maintenance/status', {}, 0);

const held = new Set();
let beginFault;
const faultBegan = new Promise((resolve) => (beginFault = resolve));
const clientProxies = MEMBERS.map((member) =>
  proxy(port('clientProxy', member), port('client', member), async (text) => {
    if (member !== 0 && text.startsWith('PRI')) await sleep(4000);
    const key = /during-(put|get)-\d+/.exec(text)?.[0];
    if (member !== 0 || !key) return;
    held.add(key);
    await faultBegan;
  }),
);
first.on('exit', () => clientProxies[0].close());

const grant = async (TTL) => (await api('lease/grant', { TTL })).ID;
const exists = async (key) => 'kvs' in (await api('kv/range', { key: base64(key) }));
const watch = (flags) => async (connection, key) => {
  const run = etcdctl(connection, [...flags, 'watch', key]);
  return {
    run,
    poke: () => api('kv/put', { key: base64(key), value: base64('seen') }),
    works: () => run.out.includes('seen'),
  };
};
const COMMANDS = {
  watch: watch([]),
  'watch-keepalive-time-0': watch(['--keepalive-time=0']),
  'watch-keepalive-time-90s': watch(['--keepalive-time=90s']),
  'watch-keepalive-timeout-90s': watch(['--keepalive-timeout=90s']),
  'keep-alive': async (connection) => {
    const ID = await grant(30);
    const run = etcdctl(connection, ['lease', 'keep-alive', BigInt(ID).toString(16)]);
    return { run, works: async () => Number((await api('lease/timetolive', { ID })).TTL) > 0 };
  },
  lock: async (connection, key) => {
    const run = etcdctl(connection, ['lock', key]);
    return { run, works: () => run.out !== '' && exists(run.out.trim()) };
  },
  'lock-wait': async (connection, key) => {
    const ID = await grant(600);
    await api('lock/lock', { name: base64(key), lease: ID });
    const run = etcdctl(connection, ['lock', key]);
    return {
      run,
      poke: () => api('lease/revoke', { ID }),
      works: () => run.out !== '' && exists(run.out.trim()),
    };
  },
  put: async (connection, key) => {
    const run = etcdctl(connection, ['put', key, 'value']);
    return { run, works: () => run.out === 'OK\n' };
  },
  get: async (connection, key) => {
    const run = etcdctl(connection, ['get', key, 'z']);
    return { run, works: () => run.out.includes('stored') };
  },
};

const trials = [];
async function launch(phase, commands) {
  const kind = phase === 'during' ? 'clientProxy' : 'client';
  const connection = [`--endpoints=${MEMBERS.map((member) => url(kind, member)).join(',')}`];
  // On a busy machine, a keep-alive could otherwise give up before the fault begins.
  if (phase === 'during') connection.push('--dial-timeout=10s');
  for (let trial = 0; trial < TRIALS[phase]; trial++) {
    for (const command of commands) {
      const key = `${phase}-${command}-${trial}`;
      trials.push({ phase, command, ...(await COMMANDS[command](connection, key)) });
      // Starting all at once can stall a small machine for longer than etcdctl's timeouts.
      if (phase === 'before' || !['put', 'get'].includes(command)) await sleep(400);
    }
  }
}

if (fault !== 'learner') {
  const streams = Object.keys(COMMANDS).slice(0, -2);
  await launch(
    'during',
    streams.filter((name) => fault === 'frozen' || !name.startsWith('watch-')),
  );
  await sleep(12_000);
  await launch('during', ['put', 'get']);
  await until(() => held.size === 2 * TRIALS.during, 5);
  console.error(`${fault}: ${held.size} requests are in flight to the first endpoint`);
}
if (fault === 'dead') first.kill('SIGKILL');
if (fault === 'frozen') first.kill('SIGSTOP');
if (fault === 'removed') await api('cluster/member/remove', { ID: added.member.ID });
if (fault === 'dead' || fault === 'removed')
  await until(() => first.exitCode !== null || first.signalCode, 30);
if (fault === 'leaderless') {
  isCut = true;
  for (const link of peerLinks) link.close();
}
beginFault();
while (fault === 'leaderless' && (await api('maintenance/status', {}, 0)).leader) await sleep(500);
await launch('before', ['put', 'get', 'watch', 'keep-alive', 'lock']);
await sleep(30_000);
for (const trial of trials) await trial.poke?.();
await sleep(15_000);

const rows = new Map();
for (const { phase, command, run, works } of trials) {
  const exited = run.child.exitCode !== null;
  const outcome = (await works()) ? 'works' : exited ? 'exits' : 'stalls';
  const row = `${fault} ${phase} ${command}`;
  const counts = rows.get(row) ?? { works: 0, exits: 0, stalls: 0 };
  counts[outcome]++;
  rows.set(row, counts);
  console.error(
    row,
    outcome,
    run.child.exitCode,
    JSON.stringify(run.out.slice(-120)),
    JSON.stringify(run.err.slice(-900)),
  );
}
for (const [row, counts] of rows) console.log(row, ...Object.values(counts));
process.exit(0);
