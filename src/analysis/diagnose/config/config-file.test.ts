import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readConfiguration } from '#analysis/diagnose/config/read-config.ts';
import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';

const read = (name: string): string => readFileSync(`testdata/etcd/${name}`, 'utf8');
const diagnosisOf = (text: string) => diagnoseText({ 'etcd.yml': text });
const findingsOf = (text: string) => diagnosisOf(text).findings;
const rulesIn = (text: string): string[] => findingsOf(text).map(({ rule }) => rule);
const BAD_TIMING = 'heartbeat-interval: 500\nelection-timeout: 1000\n';

describe('a comment that looks like a root prompt', () => {
  it('does not hide the findings of a file', () => {
    const text = read('reported/comment-first.yaml');
    expect(rulesIn(text)).toEqual([]);
    expect(rulesIn(text + BAD_TIMING)).toEqual(['config-timing']);
  });

  const FILES = [
    ['name: a\ndata-dir: /d\n', BAD_TIMING],
    ['ETCD_NAME=a\nETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380\n', 'ETCD_HEARTBEAT_INTERVAL=500\n'],
    ['[Service]\n', 'ExecStart=/usr/bin/etcd --heartbeat-interval 500\n'],
    ['services:\n  a:\n    image: etcd\n', '    command: etcd --heartbeat-interval 500\n'],
  ];
  it.each([
    '# etcd configuration file',
    '# etcd --config-file etcd.yml',
    '# docker compose up',
    '# systemctl restart etcd after a change',
    '# etcdctl needs the same address',
  ])('is a comment anywhere in a file: %s', (comment) => {
    for (const [head = '', tail = ''] of FILES)
      for (const prompt of ['', '$ cat file\n', '# cat file\n']) {
        const text = `${prompt}${comment}\n${head}${comment}\n${tail}`;
        expect(diagnosisOf(text), text).toMatchObject({
          findings: [{ rule: 'config-timing' }],
          members: [{}],
        });
      }
  });

  it('is a prompt if the command starts with a redirection', () => {
    expect(rulesIn('# etcd 2>&1 --heartbeat-interval 500\n')).toEqual(['config-timing']);
  });

  it.each([
    'ETCD_NAME=a\nETCD_DATA_DIR=/d\n',
    'name: a\ndata-dir: /d\n',
    '# /etc/systemd/system/etcd.service\n[Service]\nExecStart=/usr/bin/etcd \\\n  --name a\n',
  ])('is a prompt after the end of a file that root printed: %j', (file) => {
    const command = '# etcd --name b --heartbeat-interval 500\n';
    for (const before of ['', '# systemctl stop etcd\n'])
      for (const cat of ['cat', 'systemctl cat', 'docker exec e cat', 'kubectl exec p -- cat'])
        for (const typed of [command, command.replace('b ', 'b \\\n  ')]) {
          const text = `${before}# ${cat} file\n${file}${typed}`;
          expect(rulesIn(text), text).toEqual(['config-timing']);
        }
    expect(rulesIn(`$ cat file\n${file}${command}`)).toEqual([]);
  });

  it('is a prompt if a unit follows an environment file', () => {
    const text =
      '# cat /etc/default/etcd\nETCD_NAME=a\nETCD_HEARTBEAT_INTERVAL=500\n# systemctl cat etcd\n' +
      '[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart=/usr/bin/etcd\n';
    expect(rulesIn(text)).toEqual(['config-timing']);
  });

  it('is a prompt if the output of a command follows a file and is valid YAML too', () => {
    const text =
      '# cat a.yml\ndata-dir: /d\n# etcd --version\netcd Version: 3.5.16\nGit SHA: abc\n';
    expect(diagnosisOf(text).files[0]?.formats).toEqual(['plain text', 'etcd.conf.yml']);
  });

  it.each(['cat', 'kubectl exec pod -- cat'])(
    'is a prompt before each file that %s prints',
    (cat) => {
      const text = ['a', 'b'].map((name) => `# ${cat} ${name}.yml\nname: ${name}\ndata-dir: /d\n`);
      expect(diagnosisOf(text.join('')).members.map(({ name }) => name)).toEqual(['a', 'b']);
    },
  );
});

describe('a file over the size limit of a configuration', () => {
  const padding = (mebibytes: number): string => `#${'x'.repeat(1022)}\n`.repeat(1024 * mebibytes);
  it.each([
    ['YAML', `data-dir: /d\n${padding(1)}`],
    ['YAML that follows comments', `${padding(1)}data-dir: /d\n`],
    ['YAML over the limit of a mixed file', `data-dir: /d\n${padding(3)}`],
    ['an environment file', `ETCD_NAME=a\n${padding(1)}`],
  ])('is refused with that limit if it is %s', (_name, text) => {
    expect(resultOf(text)).toMatchObject({
      problem: { type: 'configuration-too-large', max: 1024 * 1024 },
    });
  });

  it('is not called a configuration if it is prose', () => {
    expect(resultOf(`${'Dear reader, '.repeat(100)}\n`.repeat(900))).toMatchObject({
      problem: { type: 'no-log' },
    });
  });
});

describe('a value of the wrong type', () => {
  it('is found wherever etcd 3.5.16 rejects it', () => {
    const measured = read('config-types.txt')
      .split('\n')
      .filter((row) => /^[a-z]/.test(row));
    const rows = measured.map((row) => {
      const [line = ''] = row.split(' | ');
      const text = `data-dir: /d\n${line}\n`;
      const [member] = readConfiguration([{ file: 0, fileName: 'etcd.yml', firstLine: 1, text }]);
      const error = member?.startError ?? member?.errorBefore36;
      const found = /unmarshal (.*) into Go struct field (\S+) of type (.+)/.exec(
        error?.message ?? '',
      );
      return [line, ...(found?.slice(1) ?? ['accepted'])].join(' | ');
    });
    expect(rows).toEqual(measured);
  });

  it.each([
    [read('reported/retention-as-a-bare-number.yml'), 'of `auto-compaction-retention` in quotes'],
    [read('reported/log-outputs-as-a-string.yml'), 'Write `log-outputs` as a list'],
    ['data-dir: /d\nname: 1\n', 'of `name` in quotes'],
    ['data-dir: /d\nproxy: off\n', 'of `proxy` in quotes'],
    ['data-dir: /d\nlisten-peer-urls: [a, b]\n', 'Write `listen-peer-urls` as one string'],
    ['data-dir: /d\nquota-backend-bytes: 8GB\n', '`quota-backend-bytes` as a whole number'],
    ['data-dir: /d\npeer-transport-security:\n  auto-tls: "true"\n', 'Set `auto-tls` to `true`'],
    ['data-dir: /d\ngrpc-keepalive-timeout: 5s\n', 'whole number of nanoseconds'],
  ])('has a fix that names the key, and quotes its line: %#', (text, fix) => {
    const diagnosis = diagnosisOf(text);
    const options = { mask: false, labels: englishReport };
    expect(markdownReport(diagnosis, englishAdvice, options)).toContain(fix);
    const last = text.trimEnd().split('\n').length;
    expect(diagnosis.findings[0]?.evidence).toMatchObject([{ line: last }]);
  });

  it.each(['8e9', '8_589_934_592', '0x200000000'])('is not reported for the number %s', (size) => {
    expect(rulesIn(`data-dir: /d\nquota-backend-bytes: ${size}\n`)).not.toContain(
      'config-rejected',
    );
  });

  it('is uncertain for a duration that 3.6 accepts, and hides no other finding', () => {
    const text = 'data-dir: /d\ngrpc-keepalive-timeout: 5s\n';
    expect(findingsOf(text)).toMatchObject([{ rule: 'config-rejected', isCertain: false }]);
    expect(rulesIn(text + BAD_TIMING)).toEqual(['config-timing']);
    expect(findingsOf(`${text}name: 1\n`)).toMatchObject([{ isCertain: true }]);
  });
});
