import { gzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { diagnoseFiles } from '#runtime/browser/jobs/diagnose-files.ts';

const log = (term: number): string =>
  `{"level":"info","ts":"2024-05-06T07:08:09.000Z","caller":"etcdserver/raft.go:1","msg":"a1 became leader at term ${term}"}\n`;
const HISTORY = '{:type :invoke, :f :read, :value nil, :process 0}\n';

const run = (...files: readonly (readonly [name: string, content: string | Uint8Array])[]) =>
  diagnoseFiles(
    files.map(([name, content]) => new File([content.slice()], name)),
    () => undefined,
  );

it('numbers files with the same name, and leaves out exact duplicates', async () => {
  const { diagnosis, refusals } = await run(
    ['etcd.log', log(2)],
    ['etcd.log', log(3)],
    ['etcd.log', log(2)],
  );
  expect(diagnosis?.files.map(({ name }) => name)).toEqual(['etcd.log', 'etcd (2).log']);
  expect(refusals).toEqual([undefined, undefined, { type: 'duplicate' }]);
});

it('diagnoses the usable files and says why each other one is not', async () => {
  const { diagnosis, refusals } = await run(
    ['empty.log', ''],
    ['shot.png', Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0)],
    ['cut.log.gz', gzipSync(utf8(log(2))).subarray(0, 40)],
    ['good.log', log(2)],
  );
  expect(diagnosis?.files.map(({ name }) => name)).toEqual(['empty.log', 'good.log']);
  expect(diagnosis?.timeline?.incident.files[0]?.isEmpty).toBe(true);
  expect(refusals).toEqual([
    undefined,
    { type: 'no-log', kind: 'image' },
    { type: 'damaged-gzip' },
    undefined,
  ]);
});

it('refuses logs that are all empty', async () => {
  const { refusals } = await run(['a.log', ''], ['b.log', '-- No entries --\n']);
  expect(refusals).toEqual([{ type: 'empty' }, { type: 'empty' }]);
});

it('names the size limit of a configuration', async () => {
  const { refusals } = await run(['etcd.yml', `data-dir: /d\n${'# note\n'.repeat(160_000)}`]);
  expect(refusals).toEqual([{ type: 'configuration-too-large', max: 1024 * 1024 }]);
});

it.each([
  ['pasted.txt', HISTORY],
  ['history.edn.gz', gzipSync(utf8(HISTORY))],
  ['mine.play', 'play new --nodes 5\n'],
  ['lesson.txt', 'lesson: Mine\n'],
  ['course.json', '{\n  "etcd-playground course": 2\n}\n'],
])('leaves %s to another part of the site', async (name, content) => {
  expect(await run([name, content])).toEqual({
    diagnosis: undefined,
    refusals: [{ type: 'opens-elsewhere' }],
  });
});
