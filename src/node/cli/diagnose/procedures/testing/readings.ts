/** How the operator understands each step. A reading does what the step's English text says. */

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { StepId } from '#analysis/findings/procedures/steps.ts';
import { majorityOf } from '#base/majority.ts';
import { COMPARISON_READINGS } from '#node/cli/diagnose/procedures/testing/comparison-readings.ts';
import {
  nothingToDo,
  type Desk,
  type Objection,
  type Reading,
  type Response,
} from '#node/cli/diagnose/procedures/testing/desk.ts';
import {
  hashesOf,
  hasOneHash,
  isMismatch,
  numbersOf,
  rowsOf,
  type Row,
} from '#node/cli/diagnose/procedures/testing/etcdctl-output.ts';
import { HASH_READINGS } from '#node/cli/diagnose/procedures/testing/hash-readings.ts';
import type { Machine, Outcome } from '#node/cli/diagnose/procedures/testing/machine.ts';
import { OLD_KEY, type Site } from '#node/cli/diagnose/procedures/testing/site.ts';

const notYet = (reason: string): Objection => ({ reason });

const stop = (reason: string, alternative?: Objection['alternative']): Objection => ({
  reason,
  isFinal: true,
  ...(alternative !== undefined && { alternative }),
});

const failure = ({ output }: Outcome): Objection =>
  notYet(output.trim().split('\n').at(-1)?.slice(0, 200) ?? '');

/** Repeats the command until its outcome is acceptable. */
const inspect =
  (read: (outcome: Outcome, desk: Desk) => Response | Promise<Response>): Reading =>
  (desk) =>
    desk.insist(async () => read(await desk.run(), desk));

/** Repeats the command until it succeeds, and then reads its output. */
const read = (use: (output: string, desk: Desk) => Response): Reading =>
  inspect((outcome, desk) => (outcome.isOk ? use(outcome.stdout, desk) : failure(outcome)));

function note({ values }: Desk, name: string, value: string | undefined): Response {
  if (value === undefined) return notYet(`the output does not show <${name}>`);
  values.set(name, value);
  return undefined;
}

/** Repeats the command until it succeeds, or fails in a way that shows that it is not needed. */
const request =
  (notNeeded?: RegExp, values?: Record<string, string>): Reading =>
  (desk) =>
    desk.insist(async () => {
      const outcome = await desk.run(undefined, values);
      return outcome.isOk || notNeeded?.test(outcome.output) === true
        ? undefined
        : failure(outcome);
    });

/** Runs the command once on each machine to which it applies. */
const local =
  (applies: (machine: Machine) => boolean = () => true): Reading =>
  async (desk) => {
    for (const machine of desk.on.filter(applies)) {
      const outcome = await desk.run(machine);
      if (!outcome.isOk) return failure(outcome);
    }
    return undefined;
  };

const byHand =
  (act: (machine: Machine, desk: Desk) => Promise<void> | void): Reading =>
  async (desk) => {
    for (const machine of desk.on) await act(machine, desk);
    return undefined;
  };

const hasWalDir = ({ flags, walDir }: Machine): boolean => 'wal-dir' in flags && existsSync(walDir);

const awaitStop: Reading = (desk) =>
  desk.insist(async () => {
    const outcomes = await Promise.all(desk.on.map((machine) => desk.run(machine)));
    return outcomes.every(({ output }) => output === '') ? undefined : notYet('etcd still runs');
  });

const configure = byHand(async (machine, { site, values }) => {
  let cluster = values.get('printed-cluster') ?? site.initialCluster;
  for (const other of site.machines) {
    const misnamed = `${machine.name}=${other.peerUrl}`;
    if (other === machine || !cluster.includes(misnamed)) continue;
    cluster = cluster.replace(misnamed, `${other.name}=${other.peerUrl}`);
    values.set('misnamed', other.name);
  }
  machine.configure({ 'initial-cluster': cluster, 'initial-cluster-state': 'existing' });
});

// Status tables

const isOfSubject = (row: Row, { state }: Desk): boolean =>
  row['ENDPOINT'] === state.subject?.clientUrl;

const othersWithLeader = (rows: readonly Row[], desk: Desk): Row[] =>
  rows.filter((row) => !isOfSubject(row, desk) && row['ERRORS']?.includes('no leader') !== true);

const indexOf = (row: Row): number => Number(row['RAFT INDEX']);

const confirmFailed: Reading = (desk) =>
  desk.insist(async () => {
    const { site, state, values } = desk;
    const { stdout } = await desk.run(undefined, { endpoints: site.endpoints });
    const rows = rowsOf(stdout);
    state.subject ??= site.machines.find((one) => !stdout.includes(one.clientUrl));
    if (state.subject === undefined) return stop('no member has failed');
    const others = othersWithLeader(rows, desk);
    const healthy = site.machines.find((one) => one.clientUrl === others[0]?.['ENDPOINT']);
    if (healthy === undefined || others.length < majorityOf(site.machines.length))
      return { reason: 'no majority has a leader', alternative: 'rebuild-from-member' };
    const own = rows.find((row) => isOfSubject(row, desk));
    if (own?.['ERRORS'] === '' && others.every((row) => indexOf(row) < indexOf(own) + 100)) {
      const list = await site.request(healthy, 'member list -w table');
      if (!list.isOk) return failure(list);
      if (entryOf(list.stdout, desk)?.['ID'] === own['ID']) return stop('the member is healthy');
    }
    values.set('healthy-ids', others.map((row) => row['ID']).join());
    return note(desk, 'healthy-endpoint', healthy.clientUrl);
  });

const findOddHash = inspect(({ stdout }, desk) => {
  const { site, state } = desk;
  const rows = hashesOf(stdout);
  const majority = majorityOf(site.machines.length);
  const agreeing = rows.filter(
    (row) => rows.filter((one) => one.hash === row.hash).length >= majority,
  );
  if (agreeing.length === 0)
    return isMismatch(stdout)
      ? { reason: 'no majority agrees', alternative: 'rebuild-from-member' }
      : notYet('the hashes cannot be compared');
  const odd = site.machines.filter(
    (one) => !agreeing.some((row) => row.endpoint === one.clientUrl),
  );
  state.subject = odd.find((one) => one === state.subject) ?? odd[0];
  if (state.subject === undefined) return stop('no member differs');
  return note(desk, 'healthy-endpoint', agreeing[0]?.endpoint);
});

/** The operator keeps the largest cluster that has its last key. */
const chooseCluster = inspect(async ({ stdout }, desk) => {
  const { site, state, values } = desk;
  const get = `--command-timeout=2s get ${values.get('last-key')}`;
  const outcomes = await Promise.all(site.machines.map((one) => site.request(one, get)));
  const withKey = site.machines.filter((_, at) => outcomes[at]?.stdout !== '');
  const clusterOf = ({ clientUrl }: Machine): string => {
    const status = stdout.split('"Endpoint"').find((one) => one.includes(`"${clientUrl}"`)) ?? '';
    return [numbersOf(status, 'cluster_id'), numbersOf(status, 'leader')].join();
  };
  // The applications write to every member that works. If several clusters do, the key decides.
  const working = site.machines.filter((_, at) => outcomes[at]?.isOk === true);
  const isServing = working.length >= majorityOf(site.machines.length);
  const candidates = withKey.length === 0 && isServing ? working : withKey;
  const [kept] = candidates
    .map((one) => candidates.filter((other) => clusterOf(other) === clusterOf(one)))
    .toSorted((a, b) => b.length - a.length);
  if (kept === undefined)
    return { reason: 'no quorum has the last key', alternative: 'rebuild-from-member' };
  const moving = site.machines.filter((one) => !kept.includes(one));
  state.subject = moving.find((one) => one === state.subject) ?? moving[0];
  if (state.subject === undefined) return stop('no member must move');
  return (
    note(desk, 'healthy-endpoint', kept[0]?.clientUrl) ??
    note(desk, 'other-endpoint', state.subject.clientUrl)
  );
});

const findRevision = inspect(({ stdout }, desk) => {
  const [lowest] = numbersOf(stdout, 'revision').toSorted((a, b) => Number(a) - Number(b));
  return note(desk, 'revision', lowest);
});

const noteLeader = inspect(({ stdout }, desk) => {
  const rows = rowsOf(stdout);
  const followers = rows.filter((row) => row['IS LEADER'] === 'false');
  desk.values.set('followers', followers.map((row) => row['ENDPOINT']).join(' '));
  note(desk, 'follower-id', followers[0]?.['ID']);
  return note(desk, 'leader-endpoint', rows.find((row) => !followers.includes(row))?.['ENDPOINT']);
});

const findLeader: Reading = async (desk) => {
  if (desk.site.machines.some((one) => !one.isRunning)) await desk.repairOther();
  return noteLeader(desk);
};

// Member lists

/** Returns the member's row. An unstarted one has no name, and its URL may be mistyped. */
function entryOf(output: string, { site, state: { subject } }: Desk): Row | undefined {
  const rows = rowsOf(output);
  const urls = [...site.machines, site.newcomer].map((one) => one?.peerUrl);
  return (
    rows.find((row) => row['PEER ADDRS'] === subject?.peerUrl) ??
    rows.find((row) => row['NAME'] === subject?.name) ??
    rows.find((row) => row['NAME'] === '' && !urls.includes(row['PEER ADDRS']))
  );
}

const confirmEntry = (object: (row: Row) => Response): Reading =>
  read((output, desk) => {
    const row = entryOf(output, desk);
    if (row === undefined) return stop('the member is not listed');
    return object(row) ?? note(desk, 'member-id', row['ID']);
  });

const confirmNotListed = read((output, desk) => {
  const row = entryOf(output, desk);
  if (row === undefined) return undefined;
  if (row['IS LEARNER'] === 'true') return stop('the member is a learner', 'readd-learner');
  if (row['STATUS'] === 'started') return stop('the member is listed', 'replace-member');
  return row['PEER ADDRS'] === desk.state.subject?.peerUrl
    ? note(desk, 'added-as', 'voter')
    : stop('the URL is mistyped', 'remove-unstarted-member');
});

const unlessAdded =
  (reading: Reading): Reading =>
  (desk) =>
    desk.values.has('added-as') ? nothingToDo(desk) : reading(desk);

const NOT_LISTED = 'none';

const removeIfListed: Reading = async (desk) => {
  const { values } = desk;
  const id = values.get('member-id');
  if (id !== undefined && values.get('healthy-ids')?.includes(id) === true)
    return stop('the ID is that of a healthy member');
  return id === NOT_LISTED ? undefined : request(/member not found/)(desk);
};

const addOnce: Reading = (desk) => {
  let hasTimedOut = false;
  return inspect(async (outcome) => {
    const { isOk, output } = outcome;
    const { site, state, values } = desk;
    hasTimedOut ||= /deadline exceeded|timed out/.test(output);
    // On a busy machine, a request can time out and still take effect.
    if (hasTimedOut && output.includes('already exists') && state.subject !== undefined) {
      const asked = site.machines.find((one) => one.clientUrl === values.get('healthy-endpoint'));
      return note(desk, 'new-member-id', asked && (await site.idOf(state.subject, asked)));
    }
    if (!isOk) return { ...failure(outcome), isFinal: output.includes('too many learner') };
    note(desk, 'new-member-id', /Member +(\w+) added/.exec(output)?.[1]);
    return note(desk, 'printed-cluster', /^ETCD_INITIAL_CLUSTER="(.*)"/m.exec(output)?.[1]);
  })(desk);
};

async function leaderOf(site: Site): Promise<string | undefined> {
  const running = site.machines.filter((one) => one.isRunning).map((one) => one.clientUrl);
  const { stdout } = await site.request(
    site.machine(1),
    'endpoint status -w table',
    running.join(),
  );
  return rowsOf(stdout).find((row) => row['IS LEADER'] === 'true')?.['ENDPOINT'];
}

const promote: Reading = (desk) =>
  desk.insist(async () => {
    const endpoints = desk.site.user === '' ? undefined : await leaderOf(desk.site);
    const outcome = await desk.run(undefined, endpoints === undefined ? {} : { endpoints });
    const isDone = outcome.isOk || /can only promote a learner member$/m.test(outcome.output);
    return isDone ? undefined : failure(outcome);
  });

const promoteOthers = inspect(async (outcome, desk) => {
  if (!outcome.isOk) return failure(outcome);
  const { site } = desk;
  const own = entryOf(outcome.stdout, desk)?.['ID'];
  const other = rowsOf(outcome.stdout).find(
    (row) => row['IS LEARNER'] === 'true' && row['ID'] !== own,
  );
  if (other === undefined) return undefined;
  if (other['STATUS'] !== 'started') return stop('another member is a learner');
  await site.request(site.machine(1), `member promote ${other['ID']}`, await leaderOf(site));
  return notYet('another member is a learner');
});

const confirmNoLearner: Reading = async (desk) => {
  const objection = await promoteOthers(desk);
  if (objection?.reason.includes('is a learner') !== true) return objection;
  await desk.repairOther();
  return promoteOthers(desk);
};

const add: Reading = async (desk) => {
  const { site, values } = desk;
  const objection = await addOnce(desk);
  const reason = objection?.reason ?? '';
  if (reason.includes('too many learner')) {
    const run = () =>
      site.request(site.machine(1), 'member list -w table', values.get('healthy-endpoint'));
    await confirmNoLearner({ ...desk, run });
  } else if (reason.includes('unhealthy cluster')) await desk.repairOther();
  else return objection;
  return addOnce(desk);
};

function bytesOf(row: Row): number {
  const [amount, unit = ''] = row['DB SIZE']?.split(' ') ?? [];
  return Number(amount) * 1000 ** ['B', 'kB', 'MB', 'GB'].indexOf(unit);
}

const checkRoom = inspect(async (outcome, { site }) => {
  const sizes = rowsOf(outcome.stdout).map(bytesOf);
  if (sizes.length === 0) return failure(outcome);
  const size = Math.max(...sizes);
  for (const machine of site.machines) {
    if (size < 0.8 * Number(machine.flags['quota-backend-bytes'] ?? 2 ** 31)) continue;
    machine.configure({ 'quota-backend-bytes': `${Math.round(2 * size)}` });
    await machine.stop('SIGTERM');
    await machine.supervise();
  }
  return undefined;
});

const checkTolerance = inspect(async (outcome, { site, values }) => {
  if (!outcome.isOk) return failure(outcome);
  const rows = rowsOf(outcome.stdout);
  const isWell = (row: Row): boolean =>
    row['STATUS'] === 'started' && row['IS LEARNER'] === 'false';
  const misnamed = site.machines.find(({ name }) => name === values.get('misnamed'));
  if (misnamed !== undefined && rows.every(isWell)) {
    values.delete('misnamed');
    await misnamed.stop('SIGTERM');
    await misnamed.supervise();
    return notYet(`${misnamed.name} is restarting`);
  }
  const absent = site.machines.find(
    ({ name, peerUrl }) =>
      !rows.some((row) => row['NAME'] === name && row['PEER ADDRS'] === peerUrl),
  );
  if (absent !== undefined) return notYet(`${absent.name} is not listed with its URL`);
  return rows.every(isWell) ? undefined : notYet('a member is unstarted or a learner');
});

// Restores

const confirmOutage: Reading = async (desk) => {
  const { machines } = desk.site;
  const outcomes = await Promise.all(
    machines.map((one) => desk.run(one, { 'member-endpoint': one.clientUrl })),
  );
  const count = outcomes.filter(({ stdout }) => stdout !== '').length;
  return count >= majorityOf(machines.length) ? stop('the cluster works') : undefined;
};

const isRaftSnapshot = (file: string): boolean => file.endsWith('.snap');

const confirmDatabase: Reading = async (desk) => {
  const outcomes = await Promise.all(desk.on.map((one) => desk.run(one)));
  if (outcomes.some(({ stdout }) => /\/snap\/db$/m.test(stdout))) return undefined;
  const withWal = desk.on.find(
    ({ database }, at) =>
      outcomes[at]?.stdout.includes('.wal') === true &&
      !(existsSync(dirname(database)) && readdirSync(dirname(database)).some(isRaftSnapshot)),
  );
  if (withWal !== undefined)
    return { ...stop('only a WAL has the last key', 'replay-wal'), subject: withWal };
  const earlier = `key/${OLD_KEY}`;
  if (desk.values.get('last-key') === earlier) return stop('no file has the key', 'restore-backup');
  desk.values.set('last-key', earlier);
  return confirmDatabase(desk);
};

const chooseDatabase: Reading = async (desk) => {
  const usable: { path: string; revision: number }[] = [];
  for (const path of desk.copies.filter((one) => one.endsWith('/member/snap/db'))) {
    const { isOk, stdout } = await desk.run(undefined, { 'database-copy': path });
    if (isOk) usable.push({ path, revision: Number(rowsOf(stdout)[0]?.['REVISION']) });
  }
  const [best] = usable.toSorted((a, b) => b.revision - a.revision);
  return best === undefined
    ? stop('no copy is usable', 'restore-backup')
    : note(desk, 'database-copy', best.path);
};

const checkRestored = read((output, desk) => {
  const leaders = numbersOf(output, 'leader');
  const isOne =
    new Set(numbersOf(output, 'cluster_id')).size === 1 &&
    new Set(leaders).size === 1 &&
    leaders.length === numbersOf(output, 'cluster_id').length;
  if (!isOne) return notYet('the members do not share a cluster and a leader');
  return note(desk, 'healthy-endpoint', /"Endpoint":"([^"]+)"/.exec(output)?.[1]);
});

const READINGS: Partial<Record<StepId, Reading>> = {
  findHealthy: inspect(({ stdout }, desk) =>
    note(desk, 'healthy-endpoint', othersWithLeader(rowsOf(stdout), desk)[0]?.['ENDPOINT']),
  ),
  findMember: read((output, desk) =>
    note(desk, 'member-id', entryOf(output, desk)?.['ID'] ?? NOT_LISTED),
  ),
  findRevision,
  findSharedRevision: findRevision,
  chooseCluster,
  findLeader,

  confirmFailed,
  confirmDown: async (desk) =>
    (await desk.run()).output.includes(`${desk.on[0]?.clientUrl} is healthy`)
      ? stop('the member is healthy')
      : undefined,
  findOddHash,
  confirmNoLearner,
  confirmOutage,
  confirmDatabase,
  confirmNotListed,
  confirmUnstarted: confirmEntry((row) =>
    row['STATUS'] === 'unstarted' ? undefined : stop('the member has started'),
  ),
  confirmLearner: confirmEntry((row) =>
    row['IS LEARNER'] === 'true' ? undefined : stop('the member is not a learner'),
  ),
  confirmVoter: (desk) =>
    confirmEntry((row) => {
      if (row['IS LEARNER'] === 'true') return stop('the member is a learner', 'readd-learner');
      const url = desk.values.get('new-peer-url') ?? desk.state.subject?.peerUrl;
      return row['PEER ADDRS'] === url ? stop('the URL is right') : undefined;
    })(desk),
  confirmWholeWal: async (desk) => {
    const { stdout } = await desk.run();
    const isWhole = !/\.snap$/m.test(stdout) && /^0{16}-0{16}\.wal$/m.test(stdout);
    return isWhole ? undefined : stop('the WAL is incomplete');
  },
  preferReplay: async ({ site }) =>
    site.machines.length === 1 ? stop('it is the only member', 'replay-wal') : undefined,
  confirmOnlyMember: async ({ site }) =>
    site.machines.length === 1 ? undefined : stop('there are other members'),
  tryOlderSnapshots: async (desk) => {
    const { stdout } = await desk.run();
    return stdout.includes('"Count"')
      ? note(desk, 'snap-files', stdout)
      : stop('the copy does not start', 'rebuild-from-member');
  },
  confirmRecovered: async (desk) =>
    (await desk.run()).stdout.includes(OLD_KEY)
      ? undefined
      : stop('the copy lacks the old key', 'rebuild-from-member'),
  moveSnapshotsAside: async (desk) => {
    for (const file of desk.values.get('snap-files')?.match(/\S+\.snap/g) ?? []) {
      const outcome = await desk.run(undefined, { 'snap-file': file });
      if (!outcome.isOk) return failure(outcome);
    }
    return undefined;
  },
  confirmFull: inspect(({ stdout }) => {
    if (stdout.includes('CORRUPT')) return stop('there is a CORRUPT alarm');
    if (rowsOf(stdout).length === 0) return notYet('no member responds');
    return stdout.includes('NOSPACE') ? undefined : stop('the database is not full');
  }),

  saveSnapshot: read((output, desk) =>
    note(desk, 'saved-snapshot', /Snapshot saved at (\S+)/.exec(output)?.[1]),
  ),
  saveOtherCluster: async (desk) => {
    const { subject } = desk.state;
    // `snapshot save` waits forever for a member that runs but does not serve.
    if (subject && (await desk.site.request(subject, 'endpoint status')).isOk) await desk.run();
    return undefined;
  },
  copyWal: local(hasWalDir),

  ...COMPARISON_READINGS,

  dropForceFlag: byHand((_, { site }) => {
    for (const machine of site.machines)
      if ('force-new-cluster' in machine.flags) machine.configure({ 'force-new-cluster': 'false' });
  }),
  // A site has no running clients, and its machines can read each other's files.
  stopClients: nothingToDo,
  restartClients: nothingToDo,
  shareChosen: nothingToDo,
  confirmPodStopped: awaitStop,
  confirmStopped: awaitStop,
  stopByHand: byHand((machine) => machine.setEnabled(false)),
  startByHand: byHand((machine) => machine.setEnabled(true)),

  removeMember: removeIfListed,
  removeIfListed,
  addLearner: unlessAdded(add),
  addVoter: unlessAdded(add),
  configure,
  configurePod: configure,
  moveDataAside: local(({ dataDir }) => existsSync(join(dataDir, 'member'))),
  moveWalAside: local(hasWalDir),
  promote: unlessAdded(promote),
  updatePeerUrl: request(),
  useNewPeerUrl: byHand(async (machine, { values }) => {
    const url = values.get('new-peer-url') ?? machine.peerUrl;
    machine.configure({
      'listen-peer-urls': url,
      'initial-advertise-peer-urls': url,
      'initial-cluster': machine.flag('initial-cluster').replace(machine.peerUrl, url),
    });
    await machine.stop('SIGTERM');
    machine.setEnabled(true);
  }),
  proveVoter: request(),

  chooseDatabase,
  useRestoredWal: local(({ flags }) => 'wal-dir' in flags),

  compact: request(/has been compacted/),
  defragmentFollowers: async (desk) => {
    for (const url of desk.values.get('followers')?.match(/\S+/g) ?? []) {
      const objection = await request(undefined, { 'follower-endpoint': url })(desk);
      if (objection !== undefined) return objection;
    }
    return undefined;
  },
  moveLeader: request(/no leader endpoint given/),
  defragmentFormerLeader: request(),
  checkRoom,
  listAlarms: read((output) =>
    output.includes('CORRUPT') ? stop('there is a CORRUPT alarm') : undefined,
  ),
  disarm: request(),

  compareHashes: read((output) => (hasOneHash(output) ? undefined : notYet('the hashes differ'))),
  ...HASH_READINGS,
  checkRestored,
  checkTolerance,
};

/** A step without a reading of its own is a command that must succeed on each machine. */
export const readingOf = (id: StepId): Reading => READINGS[id] ?? local();
