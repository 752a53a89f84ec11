/** Checks that secrets in the input stay out of the diagnosis and its report. */

import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput } from '#analysis/diagnose/testing/recordings.ts';
import { k3s, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { withoutSecrets } from '#analysis/findings/report/sanitize.ts';

const published = (input: Parameters<typeof diagnoseText>[0]): string =>
  JSON.stringify(withoutSecrets(diagnoseText(input)));

it.each(['password-in-endpoint.txt', 'secrets.log'])(
  'keeps the secrets of %s out of a report',
  (name) => {
    expect(published(adviceInput(name))).not.toContain('EXAMPLE-');
  },
);

describe.each(['ada:plum-7', 'ada:p@plum-7', 'ada:a,plum-7', 'plum-7'])(
  'the user information %s',
  (user) => {
    const url = `https://${user}@kv.example.com:2379`;

    it.each([
      `${url} is unhealthy: failed to commit proposal: context deadline exceeded`,
      `| ${url} | false | 5s | context deadline exceeded |`,
      k3s(1, `failed to connect to etcd at ${url}: connection refused`, 'fatal'),
      [
        zap(1, 'starting an etcd server', { name: 'a', 'advertise-client-urls': [url] }),
        zap(2, 'discovery failed', { level: 'fatal', error: 'walpb: crc mismatch' }),
      ].join('\n'),
      `ETCD_NAME=a\nETCD_LISTEN_CLIENT_URLS=${url}\nETCD_ADVERTISE_CLIENT_URLS=${url}`,
    ])('is dropped from %s', (text) => {
      const all = JSON.stringify(diagnoseText(`${text}\n`));
      expect(all).toContain('kv.example.com');
      expect(all).not.toContain('plum-7');
    });
  },
);

it.each([
  'etcd-s3-secret-key',
  'etcd-s3-access-key',
  'aws-secret-access-key',
  'aws-access-key-id',
  'etcd-s3-session-token',
  'client-secret',
  'api-key',
  'key-passphrase',
  'root-password',
])('redacts the value of %s in every notation', (name) => {
  const variable = name.toUpperCase().replaceAll('-', '_');
  const camel = name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  const notations = ['plum-7', '"a plum-7"', "'a plum-7'"].flatMap((value) =>
    [`--${name}=`, `--${name} `, `${variable}=`, `${name}: `].map((start) => start + value),
  );
  for (const text of [...notations, `{"${camel}":"plum-7"}`, `{'${variable}': 'plum-7'}`]) {
    const report = published(`${k3s(1, `etcd snapshot failed: ${text} end`, 'fatal')}\n`);
    expect(report, text).toContain('REDACTED');
    expect(report, text).not.toContain('plum-7');
  }
});

it.each([
  'etcdctl make-mirror --dest-user ada:plum-7',
  'etcdctl --username=ada:plum-7',
  'curl -suada:plum-7',
])('redacts the login in %s', (command) => {
  const report = published(`${k3s(1, `etcd snapshot failed: ${command} end`, 'fatal')}\n`);
  expect(report).toContain('ada:REDACTED');
});
