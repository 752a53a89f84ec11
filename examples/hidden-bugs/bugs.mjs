// Four faulty programs that pass on a healthy playground. They need the etcd3 package.
//
//   etcd-playground --headless --chaos -- node bugs.mjs order
//   etcd-playground --headless --fast -- node bugs.mjs stale|timeout|watch --expose
//
// "watch" also needs --snapshot-count=1 --experimental-snapshot-catchup-entries=1 before the "--".

import { setTimeout as sleep } from 'node:timers/promises';
import { Etcd3 } from 'etcd3';

const [name, flag] = process.argv.slice(2);
const endpoints = process.env.ETCDCTL_ENDPOINTS.split(',');
const clients = endpoints.map((hosts) => new Etcd3({ hosts }));
const [etcd1, , etcd3] = clients;

/** Runs a `play` command, but only with `--expose`. */
async function fault(body) {
  if (flag !== '--expose') return;
  const url = `${process.env.ETCD_PLAYGROUND_CONTROL}/play`;
  const { ok, error } = await (await fetch(url, { method: 'POST', body })).json();
  if (!ok) throw new Error(error);
}

/** Exits with 3 for a wrong result, to tell it apart from other errors. */
function check(correct, message) {
  if (correct) return;
  console.error(message);
  process.exit(3);
}

/** Sends a second write without awaiting the first. */
async function order() {
  for (let i = 0, checked = 0; checked < 30; i++) {
    // A new client does not back off because of earlier faults.
    const etcd = new Etcd3({ hosts: endpoints[i % 3] });
    const put = (value) => etcd.put(`job/${i}`).value(value).exec();
    const state = await Promise.all([put('started'), put('done')])
      .then(() => etcd.get(`job/${i}`).string())
      .catch(() => 'unknown');
    etcd.close();
    check(state !== 'started', 'The first write overwrote the second.');
    // After an error, wait for the cluster to recover and try a new key.
    if (state === 'unknown') await sleep(200);
    else checked++;
  }
}

/** Expects a serializable read to return the latest write. */
async function stale() {
  await fault('link leader > followers --latency 500ms');
  for (let i = 0; i < 30; i++) {
    await clients[i % 3].put('version').value(i);
    const version = await clients[(i + 1) % 3].get('version').serializable(true).number();
    check(version === i, 'The read missed the write before it.');
  }
}

/** Assumes that a write that timed out did not happen. */
async function timeout() {
  for (let i = 0; i < 5; i++) {
    await etcd1.put('order').value('new');
    await fault('disk all --latency 5s');
    const write = etcd1
      .put('order')
      .value('paid')
      .options({ deadline: Date.now() + 3000 });
    const expected = await write.then(
      () => 'paid',
      () => 'new',
    );
    await fault('heal --all');
    await fault('run 5s');
    check((await etcd1.get('order')) === expected, 'The write that timed out was applied.');
  }
}

/** Keeps a cache up to date with a watch, but does not reload it when the watch fails. */
async function watch() {
  const watcher = await etcd3.watch().key('config').create();
  const cache = new Promise((resolve) => {
    watcher.on('put', ({ value }) => resolve(String(value))).on('error', () => resolve('old'));
  });
  await fault('partition etcd-3');
  await etcd1.put('config').value('new');
  const { header } = await etcd1.put('other').value('');
  await etcd1.kv.compact({ revision: header.revision });
  await fault('heal');
  check((await cache) === 'new', 'The watch ended, and the cache missed an update.');
}

const program = { order, stale, timeout, watch }[name];
if (!program) throw new Error('Usage: node bugs.mjs order|stale|timeout|watch [--expose]');
await program();
process.exit();
