import { marked } from 'marked';
import { describe, expect, it } from 'vitest';

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import type { Diagnosis, Values } from '#analysis/findings/diagnosis.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { BARE_SETUP, bareFinding } from '#analysis/findings/testing/bare-diagnosis.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

/** Its steps have a warning, and a command with the value `otherPeerUrl`. */
const RULE = 'start-no-cluster-to-join';

const ADVICE: AdviceCatalog = {
  ...englishAdvice,
  rules: {
    ...englishAdvice.rules,
    [RULE]: {
      title: ['{member} cannot reach {otherPeerUrl}.', '{member} has a problem.'],
      what: ['The error is `{otherPeerUrl}`.', 'The key is {key}.'],
      steps: {
        requestMemberList: 'Test it.',
        joinCluster: 'Join it.',
        restoreIfLost: 'Restore it.',
        createCluster: { text: 'Remove it.', warning: 'Data is lost.' },
      },
    },
  },
};

function diagnosisOf(lines: readonly string[], values: Values = {}): Diagnosis {
  const file = { kinds: ['log'], formats: ['zap JSON'], version: '3.5.9' } as const;
  const counts = { lines: 40, notUnderstood: 3, otherPrograms: 0 };
  const urls = { peerUrls: ['https://10.8.0.2:2380'], clientUrls: [] };
  const flags = { 'initial-cluster-token': 'plum-7' };
  const finding = bareFinding('network', { rule: RULE });
  const evidence = lines.map((text, at) => ({ file: 0, line: at + 1, time: 0, text, count: 2 }));
  return {
    files: [{ name: '/home/kim/oak-2.log', ...file, ...counts }],
    members: [{ name: 'oak-2', id: 'a1b2', version: '3.5.9', hasLog: true, flags, ...urls }],
    findings: [{ ...finding, member: 'oak-2', values, evidence }],
    setup: BARE_SETUP,
    timeline: undefined,
    configuredCluster: undefined,
  };
}

const report = (mask: boolean, lines: readonly string[], values?: Values) =>
  markdownReport(diagnosisOf(lines, values), ADVICE, { mask });

/** Returns a line as the report quotes it. */
const quoted = (mask: boolean, line: string) =>
  /00:00:00 UTC (.*) \(× 2\)/.exec(report(mask, [line]))?.[1];

it('lists the findings, evidence, members and files', () => {
  const text = report(false, ['dial failed']);
  expect(text).toContain('### Cause: oak-2 has a problem.');
  expect(text).toContain('/home/kim/oak-2.log:1 00:00:00 UTC dial failed (× 2)');
  expect(text).toContain('- **Warning**: Data is lost.\n\n  Remove it.');
  expect(text).toContain('`oak-2` · ID `a1b2` · etcd 3.5.9 · `https://10.8.0.2:2380`');
  expect(text).toContain('zap JSON · etcd 3.5.9 · 40 lines, 3 not understood');
});

it.each([
  '```\n# heading\n<img src=x>',
  '` <img src=x> `` ![a](b) [a](b) *a* www.example.com',
  '\r````\r<img src=x>\u001B[2J',
])('keeps %j as text', (text) => {
  const tags = (value: string) => {
    const html = marked.parse(report(false, [value], { otherPeerUrl: value }), { async: false });
    return html.match(/<(?!code)\w+/g);
  };
  expect(tags(text)).toEqual(tags('plain'));
});

it.each([
  'request "ID:7 Method:"PUT" Path:"/a" Val:"plum "pie" with result x" " with result "" took too long (3s) to execute',
  'request "ID:7 Method:"PUT" Path:"/a" PrevValue:"plum" " with result "" took too long (3s) to execute',
  'apply request took too long took=3s request=ID:7 Method:"PUT" Path:"/a/very/lo…end of plum"',
  'request "header:<ID:7 > put:<key:"a" value:"plum" > " took too long (3s) to execute',
])('removes the stored value from %s', (line) => {
  expect(quoted(false, line)).toContain('REDACTED');
  expect(quoted(false, line)).not.toMatch(/plum|pie/);
});

describe('masking', () => {
  it.each([
    ['dial tcp 10.8.0.2:2380 from 10.8.0.21.', 'dial tcp ip-1:2380 from ip-2.'],
    ['[fd00:4::1a]:2380 fe80::1 [::1]:2379', '[ip-2]:2380 ip-3 [loopback-1]:2379'],
    ['2001:db8:0:1:2:3:4:5 ::ffff:10.1.1.1', 'ip-2 ip-3'],
    ['lookup elm on 10.8.0.2:53, elm is gone', 'lookup host-1 on ip-1:53, host-1 is gone'],
    ['https://db.corp.example:2380 DB.corp.example', 'https://host-1:2380 host-1'],
    ['oak-2.etcd.prod.svc oak-2 oak-21', 'host-1 member-1 oak-21'],
    [
      'certificate is valid for elm, localhost, not fir',
      'certificate is valid for host-1, localhost, not host-2',
    ],
    ['key:"/a/b c" range_end:"/a/c" key:"/a/b c"', 'key:"key-1" range_end:"key-2" key:"key-1"'],
    [String.raw`request="key:\"/a/b\" "`, String.raw`request="key:\"key-1\" "`],
    ['{key:app/29; range_begin:a; range_end:; }', '{key:key-1; range_begin:key-2; range_end:; }'],
    ['Method:"PUT" Path:"/1/app"', 'Method:"PUT" Path:"key-1"'],
    [
      'ETCD_INITIAL_CLUSTER=elm=http://10.8.0.2:2380, "ETCD_LISTEN_PEER_URLS=http://localhost"',
      'ETCD_INITIAL_CLUSTER=host-1=http://ip-1:2380, "ETCD_LISTEN_PEER_URLS=http://localhost"',
    ],
    ['read /registry/secrets/shop/db key:"/cut/of', 'read key-1 key:"key-2'],
  ])('turns %s into %s', (line, expected) => {
    expect(quoted(true, line)).toBe(expected);
  });

  it('keeps times, versions, source files and wildcard addresses', () => {
    const line =
      '12:30:45 3.5.16 wal/wal.go:805 0.0.0.0:2379 [::]:2380 took 1.5s raft.node: etcd.service';
    expect(quoted(true, line)).toBe(line);
  });

  it('uses the same placeholders in titles, commands and file names', () => {
    const text = report(true, ['10.8.0.2'], {
      otherPeerUrl: 'https://10.8.0.2:2380',
      key: 'orders',
    });
    expect(text).toContain('member-1 cannot reach `https://ip-1:2380`.');
    expect(text).toContain('curl https://ip-1:2380');
    expect(text).toContain('file-1-member-1.log:1 00:00:00 UTC ip-1');
    expect(text).not.toMatch(/oak|kim|10\.8|orders/);
  });
});

describe.each([false, true])('with mask=%s', (mask) => {
  it.each([
    'ETCD_ROOT_PASSWORD=hunter2',
    'ETCD_ROOT_PASSWORD: hunter2',
    'ETCD_INITIAL_CLUSTER_TOKEN="a hunter2"',
    "password: 'a hunter2'",
    'password: hunter2',
    '--initial-cluster-token hunter2 --name a',
    'initial-cluster-token: hunter2',
    '{"token":"hunter2"}',
    String.raw`authenticate:<name:\"root\" password:\"hunter2\" simple_token:\"hunter2\" >`,
    'invalid auth token token=hunter2',
    'invalid auth token: hunter2.41',
    'etcdctl --user root:hunter2 get a',
    'root:hunter2@tcp(elm:3306)/state',
    'https://root:hunter2@10.0.0.1:2379',
    'Authorization: Bearer hunter2hunter2',
    'failed to parse eyJhunter2.hunter2.hunter2',
    'https://discovery.etcd.io/hunter2',
    'the cluster plum-7 differs',
  ])('removes the secret from %s', (line) => {
    const text = report(mask, [line], { otherPeerUrl: line });
    expect(text).not.toMatch(/hunter2|plum-7/);
    expect(text).toContain('REDACTED');
  });

  it('keeps error messages that only mention passwords or tokens', () => {
    const line = 'invalid user ID or password: retrying; failed to parse a JWT token: expired';
    expect(quoted(mask, line)).toBe(line);
  });
});
