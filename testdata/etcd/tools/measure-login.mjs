// Prints whether each long-running etcdctl command survives the loss of its auth token.
// testdata/etcd/login.txt describes the method.
//   node measure-login.mjs DIRECTORY_WITH_ETCD_AND_ETCDCTL FAULT BASE_PORT
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const [bin, fault, port] = process.argv.slice(2);
const [client, peer] = [0, 1].map((offset) => `http://127.0.0.1:${Number(port) + offset}`);
const directory = mkdtempSync(`${tmpdir()}/login-`);
const children = [];

function start(program, line) {
  const child = spawn(`${bin}/${program}`, line.split(' '), { env: { PATH: process.env.PATH } });
  const run = { child, stdout: '', stderr: '', closed: once(child, 'close') };
  for (const name of ['stdout', 'stderr']) child[name].on('data', (data) => (run[name] += data));
  child.stdin.on('error', () => {});
  children.push(run);
  return run;
}
const startEtcd = () =>
  start(
    'etcd',
    `--data-dir=${directory} --listen-client-urls=${client} --advertise-client-urls=${client} ` +
      `--listen-peer-urls=${peer} --initial-advertise-peer-urls=${peer} --bcrypt-cost=4 ` +
      `--initial-cluster=default=${peer} --auth-token-ttl=${fault === 'expiry' ? 5 : 300}`,
  );
const begin = (line) =>
  start('etcdctl', `--endpoints=${client} --dial-timeout=20s --user=root:pw ${line}`);
async function etcdctl(line) {
  const run = begin(line);
  const [code] = await run.closed;
  if (code !== 0) throw new Error(`${line}: ${run.stderr}`);
  return run.stdout;
}

try {
  const etcd = startEtcd();
  await sleep(4000);
  for (const line of ['user add root:pw', 'auth enable', 'put held/0 x']) await etcdctl(line);
  const lease = (await etcdctl('lease grant 30')).split(' ')[1];
  const runs = {
    watch: begin('watch key'),
    'watch-first': begin('watch -i'),
    'watch-second': begin('watch -i'),
    'keep-alive': begin(`lease keep-alive ${lease}`),
    'lock-command': begin('lock --ttl=60 job sleep 20'),
    lock: begin('lock --ttl=60 free'),
    'lock-wait': begin('lock --ttl=60 held'),
    elect: begin('elect seat me'),
    'elect-listen': begin('elect -l key'),
    'make-mirror': begin(`make-mirror --prefix=key --dest-prefix=copy --dest-user=root:pw ${client}`),
  };
  runs['watch-second'].child.stdin.write('watch other\n');
  await sleep(4000);
  await etcdctl('put unrelated x');
  await sleep(1000);
  if (fault === 'restart') {
    etcd.child.kill('SIGKILL');
    await sleep(2000);
    startEtcd();
  }
  await sleep(15_000);
  for (const name of ['watch-first', 'watch-second']) runs[name].child.stdin.write('watch key\n');
  for (const name of ['lock', 'elect']) runs[name].child.kill('SIGINT');
  runs['keep-alive'].stdout = '';
  await sleep(2000);
  for (const line of ['put key seen', 'put key/0 seen', 'del held/0']) await etcdctl(line);
  await sleep(12_000);
  runs['make-mirror'].stdout = await etcdctl('get copy');
  for (const [name, { child, stdout, stderr }] of Object.entries(runs)) {
    const works = /^(?:lock|lock-command|elect)$/.test(name)
      ? child.exitCode === 0
      : /seen|keepalived|held/.test(stdout);
    // etcdctl 3.4 cannot log in at a mirror's destination.
    if (stderr.includes('unknown flag')) continue;
    const error = /^(?:watch was|Error).*/m.exec(stderr)?.[0] ?? '';
    console.log(fault.padEnd(7), name.padEnd(12), works ? 'works' : `fails ${error}`);
  }
} finally {
  for (const { child } of children) child.kill('SIGKILL');
  await Promise.all(children.map(({ closed }) => closed));
  rmSync(directory, { recursive: true });
}
