import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { findProblems } from '#analysis/diagnose/config/checks/table.ts';
import { detectConfigFormat } from '#analysis/diagnose/config/read-config.ts';
import {
  clusterOf,
  command,
  compose,
  confFile,
  envFile,
  localScript,
  read,
  statefulSet,
  type Files,
} from '#analysis/diagnose/config/testing/sample-configs.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const unit = (lines: string): string => `[Unit]\nDescription=etcd\n\n[Service]\n${lines}\n`;
const wrapped = (line: string): string => line.replaceAll(' --', ' \\\n  --');
const each = (line: (name: string) => string): string => ['a', 'b', 'c'].map(line).join('\n');
const local = (name: string): string =>
  `etcd --name ${name} --listen-peer-urls http://127.0.0.1:${name.charCodeAt(0)}80 --listen-client-urls http://127.0.0.1:${name.charCodeAt(0)}79 --advertise-client-urls http://127.0.0.1:${name.charCodeAt(0)}79`;

describe('healthy configurations', () => {
  it.each<[title: string, names: string, input: string | Files]>([
    [
      'export, comments and CRLF',
      'a',
      `#[Member]\n${envFile('a').replaceAll('ETCD_', 'export ETCD_').replaceAll('\n', ' # ok\r\n')}`,
    ],
    [
      'variables that refer to others',
      'b',
      `IP=10.7.0.2\n${envFile('b', { 'initial-advertise-peer-urls': 'http://${IP}:2380' })}`,
    ],
    [
      'the output of member add',
      'c',
      envFile('c', {
        'listen-peer-urls': undefined,
        'listen-client-urls': undefined,
        'initial-cluster-state': 'existing',
      }),
    ],
    [
      'a Jinja template',
      'etcd',
      envFile('a', {
        name: '{{ inventory_hostname }}',
        'initial-cluster': '{% for h in hosts %}{{ h }}=http://{{ h }}:2380,{% endfor %}',
      }),
    ],
    [
      'placeholders',
      'a',
      envFile('a', {
        'listen-peer-urls': 'http://<node-ip>:2380',
        'listen-client-urls': 'http://10.7.x.x:2379',
      }),
    ],
    ['a unit with continuations', 'a', unit(`ExecStart=/usr/bin/${wrapped(command('a'))}`)],
    ['a unit with %H', 'etcd', unit(`ExecStart=/usr/bin/${command('a', { name: '%H' })}`)],
    [
      'a unit without its environment file',
      'etcd',
      unit(
        'EnvironmentFile=/etc/etcd.env\nExecStart=/usr/bin/etcd --name ${NAME} --listen-client-urls https://0.0.0.0:2379',
      ),
    ],
    [
      'one unit for three machines',
      'a b c',
      {
        'etcd.service': unit(
          'EnvironmentFile=-/etc/default/%p\nExecStart=/usr/bin/etcd $DAEMON_ARGS',
        ),
        'a.env': envFile('a'),
        'b.env': envFile('b'),
        'c.env': envFile('c'),
      },
    ],
    [
      'a unit that adds the certificates',
      'a',
      {
        'etcd.service': unit(
          'EnvironmentFile=/opt/etcd.conf\nExecStart=/opt/etcd --cert-file=/c --key-file=/k',
        ),
        'etcd.conf': envFile('a', {
          'listen-client-urls': 'https://0.0.0.0:2379',
          'advertise-client-urls': 'https://10.7.0.1:2379',
        }),
      },
    ],
    [
      'a drop-in that replaces the command',
      'b',
      {
        'etcd.service': unit(`ExecStart=/bin/${command('a')}`),
        'override.conf': `[Service]\nExecStart=\nExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /bin/${command('b')}"`,
      },
    ],
    [
      'a unit with --config-file',
      'a',
      {
        'etcd.service': unit('ExecStart=/bin/etcd --config-file /etc/etcd.yml'),
        'etcd.yml': confFile('a'),
      },
    ],
    ['several files as YAML documents', 'a b', `---\n${confFile('a')}---\n${confFile('b')}`],
    [
      'two independent members',
      'kv1 kv2',
      {
        a: 'ETCD_NAME=kv1\nETCD_LISTEN_PEER_URLS=http://localhost:2380',
        b: 'ETCD_NAME=kv2\nETCD_LISTEN_PEER_URLS=http://localhost:2380',
      },
    ],
    ['JSON', 'a', '{"name": "a", "data-dir": "/data", "heartbeat-interval": 200}'],
    [
      'empty keys and TLS sections',
      'a',
      `${confFile('a', { 'wal-dir': '', discovery: '', 'listen-client-urls': 'https://0.0.0.0:2379', 'advertise-client-urls': 'https://a:2379' })}client-transport-security:\n  cert-file: /c\n  key-file: /k\nlog-outputs: [stderr]\n`,
    ],
    [
      'Compose with a client',
      'a b c',
      `${compose()}  init:\n    image: quay.io/coreos/etcd\n    command: etcdctl put a b\n  ui:\n    image: evildecay/etcdkeeper\n`,
    ],
    [
      'Compose with sh -c and defaults',
      'x',
      'services:\n  kv:\n    image: etcd\n    entrypoint: [sh, -c]\n    command:\n      - exec etcd --name ${NAME:-x} --listen-peer-urls http://$$(hostname -i):2380\n',
    ],
    [
      'Compose with env_file',
      'a',
      {
        'compose.yml': 'services:\n  kv:\n    image: quay.io/coreos/etcd\n    env_file: kv.env\n',
        'kv.env': envFile('a'),
      },
    ],
    [
      'Bitnami with its defaults',
      'kv',
      'services:\n  kv:\n    image: bitnami/etcd\n    environment: {ALLOW_NONE_AUTHENTICATION: yes, ETCD_NAME: kv, ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379"}\n',
    ],
    [
      'a variable and its flag in 3.3',
      'a b c',
      compose(undefined, 'environment: [ETCD_DATA_DIR=/data]', 'v3.3.25'),
    ],
    [
      'flags of several versions',
      'a',
      command('a', {
        'ca-file': '/ca',
        'feature-gates': 'LeaseCheckpoint=true',
        'log-output': 'stderr',
      }),
    ],
    ['a StatefulSet with a wrapper script', 'kv-0 kv-1 kv-2', statefulSet(3)],
    [
      'a ClusterConfiguration',
      'control-plane',
      'kind: ClusterConfiguration\netcd:\n  local:\n    extraArgs:\n      - {name: heartbeat-interval, value: "200"}\n      - {name: listen-client-urls, value: "https://0.0.0.0:2379"}\n',
    ],
    [
      'docker run for each machine',
      'a b c',
      each(
        (name) =>
          `sudo docker run -d -p 2379:2379 -p 2380:2380 -v /data:/data --name etcd gcr.io/etcd-development/etcd:v3.5.0 /usr/local/bin/${command(name)}`,
      ),
    ],
    [
      'a tutorial with THIS_NAME',
      'a b c',
      each((name) => `THIS_NAME=${name}\n${command(name, { name: '${THIS_NAME}' })} &`),
    ],
    ['ssh', 'a b c', each((name) => `ssh root@${name} "nohup ${command(name)} &"`)],
    ['a prompt and lost backslashes', 'a', `$ ${command('a').replaceAll(' --', '\n  --')}`],
    [
      'ps',
      'a',
      `UID PID PPID C STIME TTY TIME CMD\netcd 812 1 2 09:14 ? 00:01:07 /usr/bin/${command('a')} --snapsh`,
    ],
    [
      'a Procfile',
      'a b c',
      `${each((name) => `${name}: bin/${local(name)}`)}\nproxy: bin/etcd grpc-proxy start`,
    ],
    ['loops, functions and arithmetic', 'm1 m2 m3', localScript()],
    ['a restart', 'm1 m2 m3', `${localScript()}kill %1\nstart 1\n`],
    [
      'arrays',
      'a b',
      `N=(a b)\nfor i in "\${!N[@]}"; do etcd --name \${N[$i]} --listen-peer-urls http://127.0.0.1:238$i; done`,
    ],
    [
      'a here-document',
      'etcd',
      `NAME=$(hostname -s)\ncat <<EOF | sudo tee /etc/systemd/system/etcd.service\n${unit(`ExecStart=/bin/${command('a', { name: '${NAME}' }).replaceAll(' --', ' \\\\\n --')}`)}EOF\n`,
    ],
    [
      'a host name that may resolve to the listed address',
      'a',
      envFile('a', { 'initial-advertise-peer-urls': 'http://a.example.com:2380' }),
    ],
    [
      'a list in another order',
      'a b',
      {
        a: envFile('a'),
        b: envFile('b', { 'initial-cluster': clusterOf().split(',').toReversed().join(',') }),
      },
    ],
    [
      'a member that joined later',
      'a b',
      {
        a: envFile('a', { 'initial-cluster': 'a=http://10.7.0.1:2380' }),
        b: envFile('b', { 'initial-cluster-state': 'existing' }),
      },
    ],
  ])('reads %s without a problem', (_title, names, input) => {
    const members = read(input);
    expect(members.map(({ name }) => name).join(' ')).toBe(names);
    expect(findProblems(members).map(({ id, values }) => [id, values])).toEqual([]);
  });
});

it.each([
  ['an environment file', `# a\n\n${envFile('a')}`, 9],
  ['a unit', unit(`ExecStart=/bin/${wrapped(command('a'))}`), 12],
  ['a configuration file', confFile('a'), 7],
  ['a script', `#!/bin/sh\n${wrapped(command('a'))}`, 9],
  ['a script within a manifest', statefulSet(1), 33],
])('finds the line of a setting in %s', (_title, text, line) => {
  const [member] = read(text);
  expect(member?.flags['initial-cluster']).toMatch(/^[\w-]+=http:.*,.*,.*:2380$/);
  expect(member?.origins['initial-cluster']?.line).toBe(line);
});

const EXCERPTS = 'testdata/diagnose/excerpts';

it.each([
  ...nonEmpty(listFolder(EXCERPTS), 'excerpts').map((name) =>
    readFileSync(`${EXCERPTS}/${name}`, 'utf8'),
  ),
  `$ ${command('a')}\n2021-03-04 05:06:07.080910 C | etcdmain: no space left on device`,
  'etcd is down again.\netcd does not start.',
  'etcdctl --endpoints a:2379 member list',
])('does not take a log or prose for a configuration (%#)', (text) => {
  expect(detectConfigFormat({ file: 0, fileName: 'pasted', firstLine: 1, text })).toBeUndefined();
});

it.each([
  ['endless recursion', 'f() { f; f; }; f; etcd --name a'],
  ['a doubling value', `x=ab\n${'x=$x$x\n'.repeat(60)}etcd --name $x`],
  ['nested loops', `${'for i in {1..40}; do '.repeat(6)}etcd --name a &${' done;'.repeat(6)}`],
  ['nested substitutions', `etcd --name ${'$(echo '.repeat(2000)}a${')'.repeat(2000)}`],
  ['nested wrappers', `${'sudo docker run x '.repeat(5000)}etcd --name a`],
  ['nested YAML', `services: ${'['.repeat(5000)} etcd`],
  [
    'multiplying aliases',
    `a0: &a0 [etcd]\n${Array.from({ length: 40 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]\n`).join('')}`,
  ],
  ['a billion replicas', statefulSet(1e9)],
])('stays within its limits for %s', (_title, text) => {
  expect(read(text).length).toBeLessThanOrEqual(100);
});
