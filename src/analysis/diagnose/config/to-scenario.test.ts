import { readFileSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';

import { envFile, read, type Files } from '#analysis/diagnose/config/testing/sample-configs.ts';
import { configurationToScenario } from '#analysis/diagnose/config/to-scenario.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { isRunning } from '#base/process-status.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const FOLDER = 'testdata/diagnose/configs';

function sample(name: string): Files {
  const path = `${FOLDER}/${name}`;
  const paths = statSync(path).isDirectory()
    ? listFolder(path).map((one) => `${path}/${one}`)
    : [path];
  return Object.fromEntries(paths.map((one) => [one, readFileSync(one, 'utf8')]));
}

function play(text: string | undefined) {
  let printed = '';
  const { sim, failure } = playScenarioSync(
    {
      text: text ?? '',
      programs: PROGRAMS,
      print: () => {},
      output: (_name, _stderr, data) => void (printed += fromUtf8(data)),
    },
    createEtcdHost(),
  );
  expect(failure).toBeUndefined();
  expect(sim.core.slots.map(({ name }) => name)).not.toContain('default');
  return { printed, running: sim.core.slots.filter(isRunning) };
}

const start = (files: string | Files): ReturnType<typeof play> =>
  play(configurationToScenario(read(files)));

/** The sample, its running members, the settings of the last one, and what the scenario prints. */
const SAMPLES: readonly [string, string, object, RegExp][] = [
  [
    'systemd-env',
    'pg1 pg2 pg3',
    {
      heartbeatMicros: 1e6,
      electionMicros: 5e6,
      initialClusterToken: 'patroni-dcs',
      settings: { autoCompaction: { retentionMicros: 3.6e9 } },
    },
    /started \| +pg3 \| http:\/\/10.20.0.13:2380/,
  ],
  [
    'compose-bitnami.yml',
    'etcd1 etcd2 etcd3',
    { heartbeatMicros: 1e5, electionMicros: 1e6, initialClusterToken: 'gateway' },
    /started \| etcd3/,
  ],
  [
    'compose-quay.yml',
    'meta-a meta-b meta-c',
    { quotaBackendBytes: 2 ** 32, settings: { autoCompaction: { retentionRevisions: 2000 } } },
    /started \| meta-c/,
  ],
  [
    'kubeadm-static-pod.yaml',
    'cp-1',
    {
      snapshotCount: 10_000,
      settings: {
        clientCertAuth: true,
        peerClientCertAuth: true,
        metricsUrls: 'http://127.0.0.1:2381',
      },
    },
    /started \| cp-1 \| https:/,
  ],
  ['statefulset.yaml', 'kv-0 kv-1 kv-2', { snapshotCount: 20_000 }, /started \| kv-2/],
  [
    'start-cluster.sh',
    'n1 n2 n3',
    { clientUrls: ['http://127.0.0.1:32379'], initialClusterToken: 'local' },
    /started \| +n3/,
  ],
  ['start-one-line-each.sh', 'a b c', { clientUrls: ['http://127.0.0.1:3383'] }, /started \| +c/],
  [
    'conf-yml-short-election-timeout',
    'site1 site2',
    { heartbeatMicros: 3e5, electionMicros: 3e6 },
    /--election-timeout\[1000ms\] should be at least as 5 times as --heartbeat-interval\[300ms\]/,
  ],
  ['name-not-in-cluster.env', 'etcd01 etcd03', {}, /couldn't find local name \\"etcd-02\\"/],
  [
    'compose-each-lists-itself.yml',
    'dcs1 dcs2 dcs3',
    { initialCluster: [{ name: 'dcs3' }] },
    /dcs1 +leader.*\ndcs2 +leader.*\ndcs3 +leader/,
  ],
];

it.each(SAMPLES)('starts %s as %s', (name, names, settings, output) => {
  const { printed, running } = start(sample(name));
  expect(running.map((member) => member.name).join(' ')).toBe(names);
  expect(running.at(-1)?.config).toMatchObject(settings);
  expect(printed).toMatch(output);
});

it('covers every sample', () => {
  expect(SAMPLES.map(([name]) => name).toSorted()).toEqual(listFolder(FOLDER).toSorted());
});

it.each<[string, string | Files]>([
  ['one file of three', envFile('b')],
  ['an unknown name', envFile('b', { name: '$(hostname)' })],
  [
    'members that joined later',
    {
      a: envFile('a', { 'initial-cluster': 'a=http://10.7.0.1:2380' }),
      c: envFile('c', { 'initial-cluster-state': 'existing' }),
    },
  ],
  [
    'discovery',
    Object.fromEntries(
      ['a', 'b', 'c'].map((name) => [
        name,
        envFile(name, { 'initial-cluster': undefined, 'discovery-srv': 'example.com' }),
      ]),
    ),
  ],
])('starts the whole cluster from %s', (_title, files) => {
  expect(start(files).printed.match(/\| started \| +[abc] /g)).toHaveLength(3);
});

it('never runs a value as a command', () => {
  const { printed, running } = start(
    envFile('a', { 'initial-cluster-token': "x'; play kill all; '" }),
  );
  expect(running).toHaveLength(3);
  expect(printed).toContain('leader');
});

it('runs a start script whose one-line commands end in &', () => {
  const script = readFileSync(`${FOLDER}/start-one-line-each.sh`, 'utf8');
  const { printed } = play(`${script}sleep 1 & PID=$!\nwait $PID\nexpect-exit 0\n`);
  expect(printed.match(/:33\d\d is healthy/g)).toHaveLength(3);
});
