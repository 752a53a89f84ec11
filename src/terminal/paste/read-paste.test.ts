import { describe, expect, it } from 'vitest';
import { readPaste } from '#terminal/paste/read-paste.ts';
import { findCommand } from '#terminal/shell/commands/command-table.ts';

const isKnown = (name: string) =>
  ['etcdctl', 'etcdutl', 'curl', 'http'].includes(name) || findCommand(name) !== undefined;
const read = (text: string, target = {}) => readPaste(text, { isKnown, ...target });
const meaning = (text: string) => {
  const { draft, commands } = read(text);
  return draft ?? commands.map((one) => one.text).join('\n');
};
const noteIds = (text: string) => read(text).notes.map(({ id }) => id);

describe('readPaste', () => {
  it.each([
    ['$ etcdctl put foo bar', 'etcdctl put foo bar'],
    ['# a comment', '# a comment'],
    ['root@depot:/srv/kv# ./etcdctl get name', './etcdctl get name'],
    ['[root@node1 ~]# etcdctl member list', 'etcdctl member list'],
    ['mei@mei-Laptop-14:~/work/kv_trial/rack1$ ./etcdctl member list', './etcdctl member list'],
    ['> $ etcdctl version', 'etcdctl version'],
    ['→ shop curl http://127.0.0.1:4001/v2/keys/sign', 'curl http://127.0.0.1:4001/v2/keys/sign'],
    ['curl -L <http://127.0.0.1:2379/version>', 'curl -L http://127.0.0.1:2379/version'],
    ['curl [x](http://127.0.0.1:2379/version)', 'curl http://127.0.0.1:2379/version'],
    ['etcdctl put “a b” ‘c’', 'etcdctl put "a b" \'c\''],
    ['etcdctl get foo –prefix', 'etcdctl get foo --prefix'],
    ['etcdctl\u00a0get\u00a0foo', 'etcdctl get foo'],
    ['$Env:ETCDCTL_API=3', 'export ETCDCTL_API=3'],
    ['set ETCDCTL_API=3', 'export ETCDCTL_API=3'],
    ['set -e', 'set -e'],
    ['echo $HOME', 'echo $HOME'],
    [
      '1  mei@lab-2-41-debian:~$ http http://127.0.0.1:2379/version',
      'http http://127.0.0.1:2379/version',
    ],
    ['1 etcdctl put a 1\n2 etcdctl get a', 'etcdctl put a 1\netcdctl get a'],
    ['1  for i in a b\n2  do\n3      echo $i\n4  done', 'for i in a b\ndo\n    echo $i\ndone'],
    [
      '$ etcdctl put foo bar\nOK\n$ etcdctl get foo\nfoo\nbar\n',
      'etcdctl put foo bar\netcdctl get foo',
    ],
    ['$ curl -L http://a \\\n  -X POST\n{"ok":1}\n', 'curl -L http://a \\\n  -X POST'],
    ['```shell\n$ etcdctl get a\n```', 'etcdctl get a'],
    ['curl -L http://a \\  \n\t-X POST', 'curl -L http://a \\\n\t-X POST'],
    ['etcdctl get a\r\netcdctl get b\r\n', 'etcdctl get a\netcdctl get b'],
    ['2  git clone https://x/etcd.git', 'git clone https://x/etcd.git'],
    ['lab $ ls\na\nlab $ unknown a', 'ls\nunknown a'],
    ['➜  etcdctl watch a', 'etcdctl watch a'],
    ['~/etcd ❯ etcdctl get a', 'etcdctl get a'],
    ['etcd $ etcdctl get a', 'etcdctl get a'],
    ['>etcdctl get a', 'etcdctl get a'],
    ['node1 # etcdctl put a 1\nOK', 'etcdctl put a 1'],
    ['.\\etcdctl.exe get a', './etcdctl.exe get a'],
    ['A=“b”,“c”', 'A="b","c"'],
    ['bash\n\u200bls\n(2) Next\n/* a */\npwd', 'ls\npwd'],
    ['$ http PUT\n  http://a/b c==d\nHTTP/1.1 200 OK', 'http PUT \\\n  http://a/b c==d'],
    ['etcdctl get /a --prefix\n> /a/b\n> 1\n>\n/a/c\nls', 'etcdctl get /a --prefix\nls'],
    ['etcdctl get a\n> log\n/opt/run', 'etcdctl get a\n> log\n/opt/run'],
    ['seq 3', 'seq 3'],
    ['3 blind mice', '3 blind mice'],
  ])('%j', (pasted, meant) => {
    expect(meaning(pasted)).toBe(meant);
  });

  it.each([
    ['etcdctl del a —prefix –w json -–hex', 'etcdctl del a --prefix -w json --hex', 'fixed-dashes'],
    ['etcdctl get a ‑‑keys‑only', 'etcdctl get a --keys-only', 'fixed-dashes'],
    ['tar –zxvf a.tgz', 'tar -zxvf a.tgz', 'fixed-dashes'],
    ['kubectl exec –it a – etcdctl', 'kubectl exec -it a -- etcdctl', 'fixed-dashes'],
    ['A="$(etcdctl get “a b”)"', 'A="$(etcdctl get "a b")"', 'fixed-quotes'],
    ['curl -d ‘{“key”: “YQ==”}’', `curl -d '{"key": "YQ=="}'`, 'fixed-quotes'],
    ['etcdctl del a\n  --prefix', 'etcdctl del a', 'skipped-options'],
    ['$ etcdctl put a 1\n--lease=1 \\\n  ls\n-w json', 'etcdctl put a 1', 'skipped-options'],
    ['etcdctl get a \\\n\n--prefix', 'etcdctl get a \\\n--prefix', 'fixed-continuation'],
    ['etcdctl get a \\ # all\n--prefix', 'etcdctl get a \\\n--prefix', 'fixed-continuation'],
    ['etcdctl del a \\   --prefix', 'etcdctl del a --prefix', 'fixed-continuation'],
    ['etcdctl del a //删除', 'etcdctl del a #删除', 'fixed-comment'],
    ['etcdctl get <your key>', 'etcdctl get <your key>', 'placeholder'],
    ['etcdctl put a 1\nOK\n+---+\n| a |\nls', 'etcdctl put a 1\nls', 'skipped-text'],
    ['curl a\n{\n  "date": [\n  ]\n}\nls', 'curl a\nls', 'skipped-text'],
    ['$ etcdctl get a\netcdctl del a', 'etcdctl get a', 'skipped-unprompted'],
    ['ls )\netcdctl del a', 'ls )', 'paste-dropped'],
    ['for i in 1; do\nls', 'for i in 1; do\nls', 'incomplete-paste'],
    ['package main\nfor {\n}', '', 'not-commands'],
    ['name: a\ndata-dir: b', '', 'not-commands'],
  ])('says how it read %j', (pasted, meant, note) => {
    expect([meaning(pasted), noteIds(pasted)]).toEqual([meant, [note]]);
  });

  it.each([
    '# etcdctl del a\netcdctl get a',
    '# etcdctl del a\n# 1\nls',
    '# etcdctl del a\nhelm list',
    '# etcdctl del a\nNever do this.',
    '# etcdctl del a \\\netcdctl get a\na',
    '# etcdctl del a\n$ etcdctl get a\na',
    '# etcdctl del a\n# etcdctl get a',
    './backup.sh # etcdctl del a\nls',
    'unknown # etcdctl del a\nls',
    '# etcdctl del a',
  ])('never uncomments the deletion in %j, even after Enter', (pasted) => {
    expect(meaning(pasted).replaceAll(/#.*/g, '')).not.toContain('del');
  });

  it.each([
    ['etcdctl del a –prefix', 'etcdctl del a --prefix'],
    ['etcdctl del a \\\n\n--prefix', 'etcdctl del a \\\n--prefix'],
    ['etcdctl del a \\ # all\n--prefix', 'etcdctl del a \\\n--prefix'],
    ['etcdctl lease revoke “1”', 'etcdctl lease revoke "1"'],
    ['cat “a” | etcdctl txn', 'cat "a" | etcdctl txn'],
    ['rm –rf a', 'rm -rf a'],
    ['bash “a.sh”', 'bash "a.sh"'],
    ['etcdctl txn -i\n\ndel “a”', 'etcdctl txn -i\n\ndel "a"'],
  ])('stops before the repaired removal in %j, and offers it', (pasted, offered) => {
    const { commands, notes } = read(`etcdctl put “a” 1\n${pasted}\nls`);
    expect(commands.map(({ text }) => text)).toEqual(['etcdctl put "a" 1']);
    expect(notes.at(-1)).toMatchObject({ id: 'repair-not-run', lines: [offered, 'ls'] });
    expect(read(`${offered}\nls`)).toMatchObject({ commands: { length: 2 }, notes: [] });
  });

  it.each([
    'ETCDCTL_API=3 etcdctl put k “v”',
    'etcdctl –endpoints=$E get k',
    'for i in 1 2; do\n\u00a0\u00a0etcdctl put k$i v\ndone',
  ])('runs the repaired %j, which cannot affect a later removal', (pasted) => {
    expect(read(`${pasted}\netcdctl del k`).commands).toHaveLength(2);
  });

  it.each([{ reader: 'etcdctl txn -i' }, { unfinished: 'etcdctl \\' }])(
    'does not complete %j with a repaired removal',
    (target) => {
      const { input, commands, notes } = read('del “a”\nls', target);
      expect([input, commands, notes.at(-1)?.id]).toEqual([[], [], 'repair-not-run']);
    },
  );

  it.each([
    'etcdctl --endpoints=$E\n  --command-timeout=9s snapshot save a-$(date +%F).db',
    'sudo ETCDCTL_API=3 etcdctl\n--cacert=a\n--key b\nsnapshot save a.db',
    'etcdutl snapshot restore\n  --data-dir /a\n  /opt/a.db',
    'docker exec etcd etcdctl get a\n  -w json | jq .',
    './etcd --name a\n  --data-dir b &',
    "curl http://a/v3/kv/range\n  -d '{}'",
  ])('rejoins %j', (pasted) => {
    expect(meaning(`${pasted}\nls`)).toBe(`${pasted.replaceAll('\n', ' \\\n')}\nls`);
    expect(noteIds(pasted)).toEqual(['fixed-continuation']);
  });

  it.each([
    'etcdctl\n  --debug del a',
    'etcdctl member rem 1\n  --debug',
    'etcdctl $C a\n  --prefix',
    'etcdctl get a\n  --prefix > keys\nxargs etcdctl del < keys',
    'curl http://a/v2/keys/a\n  -X DELETE',
    "curl $URL\n  -d '{}'",
    './etcd\n  --force-new-cluster',
    'etcdctl get a\n  --unknown',
    'curl localhost:2379/version\n-L follow redirects',
    'etcdctl member list\n-w table prints a table',
    'etcdctl endpoint status\n--cluster use all endpoints',
    'etcdctl get a\n--prefix reads every key',
    'etcdctl get a --print-value-only\n--debug',
    'etcdctl snapshot restore a.db\n--data-dir 数据目录',
  ])('does not rejoin %j', (pasted) => {
    expect(read(pasted).commands[0]?.text).toBe(pasted.split('\n')[0]);
    expect(noteIds(pasted)).toEqual(['skipped-options']);
  });

  it('offers an ambiguous read in the input line', () => {
    expect(read('# etcdctl member list \\\n  -w table')).toMatchObject({
      draft: 'etcdctl member list -w table',
      commands: [],
      notes: [{ id: 'removed-root-prompt' }],
    });
  });

  it.each([
    ['# etcdctl put a 1\nOK\n# etcdctl del a', ['etcdctl put a 1', 'etcdctl del a']],
    ['# cat > f <<EOF\nA=1\nEOF', ['cat > f <<EOF\nA=1\nEOF']],
  ])('takes # for a prompt in %j, which is not a script', (pasted, commands) => {
    expect(read(pasted).commands.map(({ text }) => text)).toEqual(commands);
  });

  it('passes text to a reading program unchanged', () => {
    const input = ['$ ls', '“a” –b', '', '# c'];
    expect(read(input.join('\r\n'), { reader: 'cat > f' })).toEqual({
      input,
      commands: [],
      notes: [],
    });
  });
});
