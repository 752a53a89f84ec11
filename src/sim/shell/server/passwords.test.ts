/** Tests how passwords are read and changed. Expected results are from etcd 3.4.23 and 3.5.16. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PROFILES } from '#base/etcd-version.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const ROOT = 'etcdctl --user root:key';

function withUsers(options: ConstructorParameters<typeof ShellFixture>[0] = {}): ShellFixture {
  const lab = new ShellFixture({ profile: '3.5', ...options });
  lab.line('etcdctl user add root:key; etcdctl user add ann:old');
  return lab;
}

const post = (lab: ShellFixture, path: string, body: object): string =>
  lab.line(`curl -s 127.0.0.1:2379/v3/auth/${path} -d '${JSON.stringify(body)}'`).stdout;

function canLogIn(lab: ShellFixture, name: string, password: string): boolean {
  lab.line('etcdctl auth enable');
  return post(lab, 'authenticate', { name, password }).includes('"token"');
}

it.each([
  'login-prompt-keeps-spaces',
  'passwd-skips-leading-blanks',
  'changepw-with-a-broken-hash',
  'gateway-clears-a-password',
])('passes %s.play', (name) => {
  const file = new URL(`../../../../testdata/etcd-differences/${name}.play`, import.meta.url);
  expect(runScenarioLines(readFileSync(file, 'utf8')).failure).toBeUndefined();
});

describe('a piped password', () => {
  it.each([
    [String.raw`a b\nnext\n`, 'a'],
    [String.raw` \ta\tb\n`, 'a'],
    [String.raw`a\r\n`, 'a'],
    [String.raw`\ra\n`, 'a'],
    ['a', 'a'],
    ['', ''],
    [String.raw`\nnext\n`, ''],
    [String.raw`  \nnext\n`, ''],
    [String.raw`\r\nnext\n`, ''],
    [String.raw`a\xe3\x80\x80b\n`, 'a'],
    [String.raw`a\xc2\x85b\n`, 'a'],
    [String.raw`a\xef\xbb\xbfb\n`, 'a\uFEFFb'],
    [String.raw`a\xffb\n`, 'a\uFFFDb'],
  ])('is the first word of "%s"', (input, password) => {
    const lab = withUsers();
    lab.line(`printf '${input}' | etcdctl user add bob --interactive=false`);
    expect(canLogIn(lab, 'bob', password)).toBe(true);
  });

  it.each(PROFILES)('leaves the remaining input for the login prompt on %s', (profile) => {
    const lab = withUsers({ profile });
    lab.line('etcdctl auth enable');
    const passwd = 'etcdctl --user root user passwd ann --interactive=false';
    expect(lab.line(String.raw`printf 'a\nkey\n' | ${passwd}`).code).toBe(0);
    expect(lab.line(`echo b key | ${passwd}`).code).toBe(0);
    expect(canLogIn(lab, 'ann', 'b')).toBe(true);
  });

  it.each([
    [1, false],
    [2, true],
  ])('at level %d loses its carriage return at a prompt: %s', (compatibilityLevel, isLost) => {
    const lab = withUsers({ compatibilityLevel });
    lab.line(String.raw`printf 'a b\r\na b\r\n' | etcdctl user passwd ann`);
    expect(canLogIn(lab, 'ann', 'a b')).toBe(isLost);
  });
});

describe('a password change without a password', () => {
  it.each(PROFILES)('locks the user out unless the version is 3.4: %s', (profile) => {
    const lab = withUsers({ profile });
    expect(lab.line('echo | etcdctl user passwd ann --interactive=false').code).toBe(0);
    expect(canLogIn(lab, 'ann', '')).toBe(profile.startsWith('3.4'));
    expect(canLogIn(lab, 'ann', 'old')).toBe(false);
    lab.line(`echo new | ${ROOT} user passwd ann --interactive=false`);
    expect(canLogIn(lab, 'ann', 'new')).toBe(true);
  });

  it.each(['???', 'YQ', 'YQ=', '-_-_', 'YQ==YQ==', ' YQ==', '===='])(
    'rejects the hash "%s" and keeps the password',
    (hashedPassword) => {
      const lab = withUsers();
      expect(post(lab, 'user/changepw', { name: 'ann', hashedPassword })).toContain(
        'password was given for no password user',
      );
      expect(canLogIn(lab, 'ann', 'old')).toBe(true);
    },
  );

  it.each(['YQ==', 'YR==', 'Y\r\nQ=\n=', '\n', '/w=='])('stores the hash %j', (hashedPassword) => {
    const lab = withUsers();
    expect(post(lab, 'user/changepw', { name: 'ann', hashedPassword })).toContain('"header"');
    expect(['', 'a', 'old'].filter((each) => canLogIn(lab, 'ann', each))).toEqual([]);
  });

  it('ignores an invalid hash unless an existing user would get it', () => {
    const lab = withUsers();
    const hashedPassword = '???';
    lab.line('etcdctl user add cert --no-password');
    expect(post(lab, 'user/changepw', { name: 'cert', hashedPassword })).toContain('"header"');
    expect(post(lab, 'user/changepw', { name: 'none', hashedPassword })).toContain('not found');
    post(lab, 'user/changepw', { name: 'ann', password: 'new', hashedPassword });
    post(lab, 'user/add', { name: 'bob', hashedPassword });
    expect(canLogIn(lab, 'ann', 'new')).toBe(true);
    expect(canLogIn(lab, 'bob', '')).toBe(true);
  });
});
