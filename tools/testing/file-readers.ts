/** Every reader of user files, with valid samples for the fuzzer to start from. */
import { readFileSync } from 'node:fs';
import { deflateRawSync, gunzipSync, gzipSync } from 'node:zlib';
import { recordings } from '#node/cli/incident/testing/recorded.ts';
import { detectFileType } from '#base/files/file-type.ts';
import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';
import { toDisplayHistory } from '#analysis/jepsen/display-history.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { readRealSnapshot } from '#runtime/share/real-snapshot.ts';
import { diagnose } from '#analysis/diagnose/diagnose.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';
import { EXAMPLES } from '#analysis/reachability/examples.ts';
import { checkReachability } from '#analysis/reachability/check.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import { encodeRunSpec } from '#sim/commands/spec.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { readProgressFile } from '#web/store/saved/progress-file.ts';

export interface FileReader {
  readonly name: string;
  readonly samples: readonly Buffer[];
  /**
   * Returns whether the file was accepted. A reader reports bad input as a value and never throws.
   */
  readonly accepts: (file: Buffer) => boolean;
}

const fixture = (path: string): Buffer => readFileSync(new URL(`../../${path}`, import.meta.url));
const texts = (...samples: readonly string[]): Buffer[] =>
  samples.map((sample) => Buffer.from(sample));

const RUN = fixture('e2e/released/version-1/everything.run.json');
const LESSON = fixture('testdata/lessons/26-leases.play');

const SCENARIO = `# A comment
play new --nodes 1 --seed 7
at 2s: etcdctl put key 'value'
&watcher etcdctl watch --prefix key
for i in 1 2; do echo "$((i + 1)) \${i:-none}" | grep -E '[0-9]+'; done
echo '{"a":[1]}' | jq -c '.a[0]'
play until term > 0
`;

const HISTORIES = texts(
  `[{:type :invoke, :process 0, :f :write, :value [1 "a"], :time 1700000000000000001} ; comment
 {:type :ok, :process 0, :f :write, :value [1 "a"]}
 #jepsen.history.Op{:type :invoke, :process 1, :f :read, :value [1 nil]}
 {:type :ok, :process 1, :f :read, :value [1 "b"]}]`,
  `INFO jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO jepsen.util - 0\t:info\t:cas\t[1 2]\t:timed-out\nINFO jepsen.util - 1\t:invoke\t:read\tnil\nINFO jepsen.util - 1\t:ok\t:read\tnil\n`,
  `{"type":"invoke","process":0,"f":"write","value":[3]}\n{"type":"ok","process":0,"f":"write","value":[3]}\n`,
  `[{"client":"a","begin":1700000000000000001,"end":1700000000000000002,"op":"put","key":"x","value":"1"},
{"client":"b","begin":1700000000000000003,"end":1700000000000000004,"op":"get","key":"x","value":null}]`,
);

const LOGS = texts(
  ...recordings
    .slice(0, 2)
    .map(({ logs }) => (logs[0]?.text ?? '').split('\n').slice(0, 60).join('\n')),
  `2024-05-06 07:08:09.123456 I | etcdserver: published {Name:a ClientURLs:[http://a:2379]} to cluster cdf818194e3a8c32
raft2024/05/06 07:08:10 INFO: 8e9e05c52164694d became leader at term 2
2024-05-06 07:08:11.123456 E | rafthttp: failed to read 91bc3c398fb3c146 on stream MsgApp v2 (unexpected EOF)
May  6 07:08:12 host etcd[12]: 8e9e05c52164694d became follower at term 3
a.log:7:2024-05-06T07:08:13.000Z\tinfo\traft/raft.go:77\t8e9e05c52164694d became candidate at term 4\t{"a": "b"}
{"log":"raft2024/05/06 07:08:14 INFO: 8e9e05c52164694d became leader at term 4\\n","time":"2024-05-06T07:08:14Z"}
`,
);

function acceptsLog(bytes: Buffer): boolean {
  const steps = diagnose([{ name: 'member.log', bytes }], 2024);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value.type === 'ok';
}

function acceptsSketch(file: Buffer): boolean {
  const read = parseSketch(file.toString());
  if (read.type === 'ok') checkReachability(read.drawing, 100);
  return read.type === 'ok';
}

/**
 * The bytes inside a link. Mutating these reaches the decoder, which compression would otherwise
 * shield.
 */
function linkPayload(): Buffer {
  const read = parseSharedRun(RUN.toString());
  if (read.type === 'error') throw new Error(read.message);
  return Buffer.from(encodeRunSpec(read.run.spec));
}

const linkTo = (payload: Buffer): string =>
  `https://example.com/#run=${deflateRawSync(payload).toString('base64url')}`;
const acceptsRun = (text: Buffer | string): boolean =>
  parseSharedRun(text.toString()).type === 'ok';

const LINK = Buffer.from(`${linkTo(linkPayload())}&head=5.${'0'.repeat(64)}&view.stage=ring`);

export const FILE_READERS: readonly FileReader[] = [
  {
    name: 'file type detection',
    samples: [
      ...texts(SCENARIO),
      gzipSync(SCENARIO),
      Buffer.from(`\ufeff${SCENARIO}`, 'utf16le'),
      LESSON,
      RUN,
      LINK,
      ...HISTORIES,
    ],
    accepts: (file) => detectFileType(file).type !== 'problem',
  },
  {
    name: 'scenarios',
    samples: texts(SCENARIO),
    accepts: (file) => loadScenario('a.play', file.toString(), PROGRAMS, 500).type === 'ok',
  },
  {
    name: 'lessons',
    samples: [LESSON],
    accepts: (file) => readLesson(file.toString()).type === 'ok',
  },
  {
    name: 'puzzles',
    samples: [fixture('content/puzzles/two-leaders.puzzle')],
    accepts: (file) => readPuzzle(file.toString()).type === 'ok',
  },
  { name: 'run files', samples: [RUN], accepts: acceptsRun },
  { name: 'links', samples: [LINK], accepts: acceptsRun },
  {
    name: 'link payloads',
    samples: [linkPayload()],
    accepts: (payload) => acceptsRun(linkTo(payload)),
  },
  {
    name: 'progress files',
    samples: texts(
      '{"etcd-playground course":1,"last":"a","lessons":{"a":{"beat":2,"done":false,"answers":{"1":0}}}}',
    ),
    accepts: (file) => readProgressFile(file.toString()).type === 'ok',
  },
  { name: 'logs', samples: LOGS, accepts: acceptsLog },
  {
    name: 'histories',
    samples: HISTORIES,
    accepts: (file) => toDisplayHistory(checkHistoryFile(file.toString())).type !== 'error',
  },
  { name: 'state sketches', samples: texts(...Object.values(EXAMPLES)), accepts: acceptsSketch },
  {
    name: 'snapshots',
    // Without the trailing SHA-256, which would reject every mutation.
    samples: [gunzipSync(fixture('src/runtime/share/testdata/etcd-3.5.db.gz')).subarray(0, -32)],
    accepts: (file) => readRealSnapshot(file, EMPTY_BYTES).type === 'ok',
  },
];
