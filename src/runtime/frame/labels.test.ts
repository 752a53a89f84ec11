import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PROFILES } from '#base/etcd-version.ts';
import { anyCharacters, startsOf } from '#base/testing/any-text.ts';
import { readRequest } from '#runtime/client-panel/read-request.ts';
import { subcommandOf } from '#runtime/frame/command-line.ts';
import { activityOf } from '#runtime/frame/labels.ts';
import { commandLineOf } from '#terminal/command-line.ts';
import { etcdctlCompletions } from '#terminal/etcdctl-program.ts';
import { V2_GLOBALS } from '#terminal/etcdctl-v2/program.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { globalFlags } from '#terminal/etcdctl/global-flags.ts';
import * as curl from '#terminal/http/curl-options.ts';
import * as httpie from '#terminal/http/httpie-arguments.ts';
import { PROGRAMS } from '#terminal/programs.ts';

type Words = readonly string[];

const split = (line: string): Words => line.split(' ');
const request = (argv: Words) => readRequest({ name: 'main.1', argv, env: {} }, []);

/** Values that look like a subcommand or a flag are the easiest to misread. */
const VALUES: Readonly<Record<FlagSpec['type'], Words>> = {
  bool: ['true', 'false'],
  string: ['del', 'root:secret', '--prefix', '--'],
  strings: ['del', 'a:1,b:2'],
  int: ['7'],
  int64: ['7'],
  duration: ['2s'],
};

function spellings({ name, shorthand, type }: FlagSpec): readonly Words[] {
  const names = [`--${name}`, ...(shorthand === undefined ? [] : [`-${shorthand}`])];
  const joined = names.flatMap((flag) => VALUES[type].map((value) => [`${flag}=${value}`]));
  if (type === 'bool') return [...joined, ...names.map((flag) => [flag])];
  return [
    ...joined,
    ...names.flatMap((flag) => VALUES[type].map((value) => [flag, value])),
    ...(shorthand === undefined ? [] : VALUES[type].map((value) => [`-${shorthand}${value}`])),
  ];
}

/** Returns the line with the flag at each position after the program and before any `--`. */
function placements(line: Words, flag: Words): readonly Words[] {
  const end = line.includes('--') ? line.indexOf('--') : line.length;
  return Array.from({ length: end }, (_, at) => line.toSpliced(at + 1, 0, ...flag));
}

/** Returns the lines whose label differs, so that a failure lists all of them. */
const mislabeled = (lines: readonly Words[], label: string): Words =>
  lines
    .filter((argv) => activityOf(argv) !== label)
    .map((argv) => `${argv.join(' ')} → ${activityOf(argv)}`);

const GLOBALS = [...new Map(PROFILES.flatMap(globalFlags).map((f) => [f.name, f])).values()];

describe.each(GLOBALS)('the global flag --$name', (spec) => {
  const lines = (line: string): readonly Words[] =>
    spellings(spec).flatMap((flag) => placements(split(`etcdctl ${line}`), flag));

  it('is left out of the label in every spelling and position', () => {
    for (const label of [
      'put a 1',
      'put a 1 --lease=1',
      'get fruit --consistency=s',
      'lease grant 5',
      'put -- a -1',
      'watch a -- echo changed',
    ])
      expect(mislabeled(lines(label), label)).toEqual([]);
  });

  it('is left out of the command that a lock runs', () => {
    const nested = lines('put a 1').map((argv) => ['etcdctl', 'lock', 'm', '--', ...argv]);
    expect(mislabeled(nested, 'lock m -- etcdctl put a 1')).toEqual([]);
  });

  it('does not change the subcommand or the request', () => {
    expect(new Set(lines('lease grant 5').map(subcommandOf))).toEqual(new Set(['lease grant']));
    const changesOutput = ['write-out', 'hex', 'debug'].includes(spec.name);
    for (const argv of lines('get a'))
      expect(request(argv)?.input, argv.join(' ')).toEqual(
        changesOutput ? undefined : { method: 'get', key: 'a', prefix: false, serializable: false },
      );
  });
});

it('leaves out every global flag of the v2 etcdctl', () => {
  const lines = V2_GLOBALS.flatMap(({ names, type }) =>
    names
      .flatMap((name) => [`-${name}`, `--${name}`])
      .flatMap((flag) => (type === 'bool' ? [flag, `${flag}=true`] : [`${flag} 2s`, `${flag}=2s`]))
      .map((flag) => split(`etcdctl ${flag} set /a 1 --ttl 5`)),
  );
  expect(mislabeled(lines, 'set /a 1 --ttl=5')).toEqual([]);
});

describe('an HTTP request is labeled by its URL alone', () => {
  const URL = 'http://127.0.0.1:2379/v3/kv/put';
  /** Values for the options that do not accept a number. */
  const ACCEPTED: Readonly<Record<string, string>> = {
    user: 'root:secret',
    proxy: '',
    resolve: 'a:1:127.0.0.1',
    'cert-type': 'PEM',
    'key-type': 'PEM',
  };

  it.each([
    ['curl', curl],
    ['http', httpie],
  ] as const)('with every option of %s', (program, { SHORT, SWITCHES, WITH_VALUE }) => {
    const names = [...WITH_VALUE, ...SWITCHES].filter((name) => !/^(url|help|version)$/.test(name));
    const flags = names.flatMap((name): readonly Words[] => {
      const short = Object.keys(SHORT).filter((letter) => SHORT[letter] === name);
      const forms = [`--${name}`, ...short.flatMap((letter) => [`-${letter}`, `-v${letter}`])];
      if (!WITH_VALUE.has(name)) return forms.map((form) => [form]);
      const value = ACCEPTED[name] ?? '2';
      return [
        ...forms.map((form) => [form, value]),
        ...(value === '' ? [] : short.map((letter) => [`-${letter}${value}`])),
        ...(program === 'http' ? [[`--${name}=${value}`]] : []),
      ];
    });
    const lines = flags.flatMap((flag) => placements([program, URL], flag));
    expect(mislabeled(lines, URL)).toEqual([]);
  });
});

it.each([
  ['etcdctl put a 1 --lease 1', 'put a 1 --lease=1'],
  ['etcdctl --lease 1 put a 1', 'put --lease=1 a 1'],
  ['etcdctl get --prefix a', 'get --prefix a'],
  ['etcdctl compact 4', 'compact 4'],
  ['etcdctl txn -iwjson', 'txn -i'],
  ['etcdctl put -- a --endpoints', 'put -- a --endpoints'],
  ['etcdctl lock --ttl 5 m -- sh alice.sh', 'lock --ttl=5 m -- sh alice.sh'],
  ['etcdctl lock m etcdctl put a 1', 'lock m etcdctl put a 1'],
  ['etcdctl downgrade cancel', 'downgrade cancel'],
  ['etcdutl -w table snapshot status a.db', 'snapshot status a.db'],
  ['etcdutl defrag --data-dir d', 'defrag --data-dir=d'],
  ['etcd (join) http://a:1/token 1 a=http://a:2', 'discovery'],
  ['curl -m 2 --url localhost:2379/health', 'localhost:2379/health'],
  ['curl localhost', 'http://localhost'],
  ['http PUT :2379/v2/keys/a value=1', ':2379/v2/keys/a'],
  ['sleep 5', 'sleep 5'],
  ['load --endpoints=a:1 --rate=100 100/s', '100/s'],
])('labels `%s` as `%s`', (line, label) => {
  expect(activityOf(split(line))).toBe(label);
});

it.each([
  ['etcdctl user add ann:secret', 'user add ann'],
  ['etcdctl u a ann:secret', 'u a ann'],
  ['etcdctl user add ann --new-user-password secret', 'user add ann'],
  ['etcdctl -u root:secret user add ann:secret', 'user add ann'],
  ['etcdctl make-mirror --dest-user ann:secret --dest-password=secret b:1', 'make-mirror b:1'],
  ['etcdctl lock m -- sh -c secret', 'lock m -- sh'],
  ['etcdctl watch a -- env ETCDCTL_PASSWORD=secret etcdctl get a', 'watch a -- env'],
  ['etcdctl lock m -- curl -u root:secret a:1', 'lock m -- curl a:1'],
  ['etcdctl --pasword secret put a 1', ''],
  ['curl http://root:secret@a:1/health', 'http://a:1/health'],
  ['curl root:secret@a:1', 'a:1'],
  ['curl --unknown secret a:1', ''],
  ['http root:secret@a:1 password=secret', 'a:1'],
  ['http --unknown secret a:1', ''],
  ['sh -c secret', 'sh'],
])('hides the password in `%s`', (line, label) => {
  expect(activityOf(split(line))).toBe(label);
});

it('hides the value of every flag that is named after a password or a user', () => {
  const paths = (path: Words): readonly Words[] => [
    path,
    ...etcdctlCompletions('3.7', path)
      .commands.filter(() => path.length < 2)
      .flatMap((name) => paths([...path, name])),
  ];
  const labels = paths([]).flatMap((path) =>
    etcdctlCompletions('3.7', path)
      .flags.filter((name) => /password|user|jwt/.test(name))
      .map((name) => activityOf(['etcdctl', ...path, 'a', `--${name}=secret`])),
  );
  expect(labels).toContain('user add a');
  expect(labels.filter((label) => label.includes('secret'))).toEqual([]);
});

it('labels every program that is run without arguments', () => {
  for (const program of Object.keys(PROGRAMS))
    expect(['', program]).toContain(activityOf([program]));
});

it.each([
  ['etcdctl compact 5', 'compaction'],
  ['etcdctl p a 1', 'put'],
  ['etcdctl lease g 5', 'lease grant'],
  ['etcdctl lock m etcdctl put a 1', 'lock'],
  ['etcdctl put --help', ''],
  ['etcdctl rm /a', ''],
  ['etcdutl defrag --data-dir d', ''],
  ['curl put', ''],
])('finds that the subcommand of `%s` is "%s"', (line, subcommand) => {
  expect(subcommandOf(split(line))).toBe(subcommand);
});

it('reads the flags of a request in any spelling', () => {
  const argv = split('etcdctl --endpoints a:1 get a --consistency s --prefix=true --endpoints=b:2');
  expect(request(argv)?.input).toMatchObject({ key: 'a', prefix: true, serializable: true });
  expect(commandLineOf(argv)?.etcdctl?.endpoints).toEqual(['a:1', 'b:2']);
  expect(request(split('etcdctl get a --keys-only'))).toBeUndefined();
});

it('parses the command line of a running process only once', () => {
  const argv = split('etcdctl put a 1');
  expect(commandLineOf(argv)).toBe(commandLineOf(argv));
});

it("shortens a command's label to whole characters", async () => {
  await fc.assert(
    fc.property(anyCharacters, (characters) => {
      const label = activityOf(['etcdctl', 'put', 'k', characters.join('')]);
      expect(startsOf(characters)).toContain(label.replaceAll(/^put k ['"]?|['"…]$/g, ''));
    }),
  );
});
