import { gzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { detectFileType } from '#base/files/file-type.ts';
import { utf8 } from '#base/bytes.ts';

const kindOf = (text: string): string => {
  const given = detectFileType(utf8(text));
  return given.type === 'other' ? given.kind : given.type;
};

describe('detectFileType', () => {
  it.each([
    ['run', '{\n "etcd-playground run": 1,\n "engine": "1"'],
    ['run', '{"at":1,"etcd-playground trace":1}'],
    ['run', 'https://example.org/etcd/#run=abc&head=1.2\n'],
    ['run', 'run=abc'],
    ['script', 'play new\n'],
    ['script', '# a comment\n\n@3s play kill 1\n'],
    // File contents written by a script must not affect its detected type.
    ['script', 'cat > etcd.yml <<EOF\nname: a\ndata-dir: b\nEOF\netcd --config-file etcd.yml\n'],
    ['script', 'echo "{:type :invoke}"\n'],
    ['script', 'Dear reader,\n'],
    ['lesson', '# ours\nlesson: The life of one write\n'],
    ['history', '{:type :invoke, :f :read, :value nil, :process 0, :time 1, :index 0}\n'],
    ['history', '[{:process 0, :type :ok, :f :write, :value 3}\n {:process 1, :type :info}]'],
    ['history', '0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n'],
    [
      'history',
      'INFO [2024-03-01 10:00:00,123] jepsen worker 0 - jepsen.util 0\t:invoke\t:cas\t[1 2]\n',
    ],
    ['history', '{"client":"c1","begin":0,"end":12,"op":"put","key":"x","value":"1"}\n'],
    ['history', '{"process":0,"type":"invoke","f":"read","value":null}\n'],
    ['history', '[\n  {\n    "client": "c1",\n    "begin": 0,\n    "op": "put"\n  }\n]'],
    [
      'member-log',
      JSON.stringify({
        log: '{"level":"info","caller":"embed/etcd.go:1","msg":"x"}\n',
        stream: 'stderr',
      }),
    ],
    ['member-log', '{\n  "level": "info",\n  "caller": "embed/etcd.go:1",\n  "msg": "x"\n}\n'],
    [
      'member-log',
      'time,pod,message\n1,a,"{""level"":""info"",""caller"":""embed/etcd.go:1"",""msg"":""x""}"\n',
    ],
    [
      'member-log',
      '{ "_PID" : "8", "SYSLOG_IDENTIFIER" : "etcd", "MESSAGE" : "etcd Version: 3.4.23" }\n',
    ],
    [
      'member-log',
      '{"level":"info","ts":"2024-03-01T10:00:00.000Z","caller":"etcdmain/etcd.go:73","msg":"Running: "}\n',
    ],
    ['member-log', 'Mar 01 10:00:00 host etcd[1]: {"level":"warn","ts":"2024","msg":"x"}\n'],
    ['member-log', '2020-02-05 11:14:46.063 I | etcdmain: etcd Version: 3.4.3\n'],
    ['member-log', '24-03-01T10:00:00.0Z","caller":"embed/config.go:689","msg":"Running"}\n'],
    ['member-log', 'Dec 18 22:31:25 etcd-2 etcd[1204]: etcd Version: 3.4.23\n'],
    ['member-log', '2024-05-06T07:08:09.000Z\tinfo\tetcdserver/server.go:1\tready to serve\n'],
    [
      'configuration',
      "# This is the configuration file for the etcd server.\n\nname: 'default'\n\ndata-dir:\n",
    ],
    ['configuration', '{"name": "a",\n "listen-client-urls": "http://127.0.0.1:2379"}'],
    ['script', '# pg1\nETCD_NAME="pg1"\n'],
    ['script', 'export ETCD_INITIAL_CLUSTER=a=http://a:2380\n'],
    ['configuration', 'services:\n  a:\n    image: etcd\n    healthcheck: {test: etcdctl get a}\n'],
    ['configuration', '---\n# Source: etcd\napiVersion: v1\nkind: Pod\n'],
    ['configuration', '[Service]\nExecStart=/usr/bin/etcd\n'],
    ['script', 'etcd --name a --listen-peer-urls http://10.0.0.1:2380\n'],
    ['configuration', 'etcd --name a --listen-peer-urls http://10.0.0.1:2380 &\n'],
    ['script', 'for m in a; do\netcd --name $m --initial-cluster $ALL &\ndone\n'],
    ['configuration', 'etcd --initial-cluster $ALL &\netcdctl member list\nwait\n'],
    ['script', 'etcd --initial-cluster $ALL &\netcdctl member list\n'],
    ['script', 'export ETCD_NAME=a\nplay kill all\n'],
    ['script', 'services:\n  web:\n    image: nginx\n'],
    ['image', '<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>'],
    ['page', '<!DOCTYPE html><html></html>'],
    ['document', '%PDF-1.7\n'],
    ['data', '{"a": [1, 2]}'],
    ['problem', 'a\u0000b'],
    ['run', '{"etcd-playground runs": 1, "runs": [{"name": "\u007f"}]}'],
    ['member-log', 'Dec 18 22:31:25 etcd-2 etcd[1204]: etcd Version: 3.4.23\n\0\0\0\0'],
  ])('detects %s: %j', (kind, text) => {
    expect(kindOf(text)).toBe(kind);
  });

  it('handles gzipped, binary and empty files', () => {
    expect(detectFileType(gzipSync(utf8('play new\n')))).toEqual({
      type: 'script',
      text: 'play new\n',
    });
    const bolt = new Uint8Array(4096);
    bolt.set([0xed, 0xda, 0x0c, 0xed], 16);
    expect(detectFileType(bolt)).toEqual({ type: 'other', kind: 'snapshot' });
    expect(detectFileType(Uint8Array.of(0x50, 0x4b, 3, 4, 0))).toEqual({
      type: 'other',
      kind: 'archive',
    });
    expect(detectFileType(utf8(''))).toEqual({ type: 'problem', problem: { type: 'empty' } });
  });
});

// These cases never finish if a pattern backtracks.
it.each(['\n', ' \t\n', '\r\n', '\n\n# note\n'])(
  'detects the type after a thousand lines of %j',
  (line) => {
    const texts = [
      'etcdctl put a 1\n',
      'lesson: A\n',
      'data-dir: /var/lib/etcd\n',
      '[{"type": "invoke", "process": 1}]',
      'hello\n',
    ];
    expect(texts.map((text) => kindOf(line.repeat(1000) + text))).toEqual([
      'script',
      'lesson',
      'configuration',
      'history',
      'script',
    ]);
  },
);
