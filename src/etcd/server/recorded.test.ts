import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { concatBytes, fromUtf8 } from '#base/bytes.ts';
import { NO_EVENT } from '#base/brand.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = new URL('../../../testdata/responses/', import.meta.url);
/** Recordings spell out the method and full path of anything but a gateway POST. */
const METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD', 'POST', 'PUT', 'DELETE']);
/** How long the recorder waited before keeping a partial response. */
const RECORDER_TIMEOUT_MICROS = 1500 * MS;

/** Replays one recorded request. `=name` saves the response's token and `@name` sends it. */
function replayRequest(c: TestCluster, request: string, tokens: Map<string, string>): string {
  const [first = '', ...rest] = request.split(' ');
  const isPlain = METHODS.has(first);
  const isMarked = first.startsWith('@') || first.startsWith('=');
  const [path = '', ...body] = isPlain || isMarked ? rest : [first, ...rest];
  const token = first.startsWith('@') ? (tokens.get(first.slice(1)) ?? first.slice(1)) : undefined;
  const headers = token === undefined ? [] : [['Authorization', token] as const];
  const text = body.length === 0 && !isPlain ? '{}' : body.join(' ');
  const id = c.http(0, isPlain ? first : 'POST', isPlain ? path : `/v3/${path}`, text, headers);
  const record = c.record(id);
  const end = c.now + RECORDER_TIMEOUT_MICROS;
  while (record.end === undefined && c.now < end) c.instant();
  if (record.end === undefined) c.item(0, { type: 'call-cancel', id, cause: NO_EVENT });
  c.run(5 * MS);
  const answer = fromUtf8(concatBytes(record.messages));
  const found = /"token":"([^"]*)"/.exec(answer);
  if (first.startsWith('=') && found !== null) tokens.set(first.slice(1), found[1] ?? '');
  const shown = first.startsWith('=') ? answer.replace(/"token":"[^"]*"/, '"token":"T"') : answer;
  return `${record.head?.status} ${shown.replace(/\n+$/, '')}`;
}

describe('a single member matches responses recorded from 3.4.23', () => {
  it.each(nonEmpty(listFolder(FOLDER), 'recordings'))('%s', (file) => {
    const c = new TestCluster({ nodes: 1, config: { profile: '3.4.23' } }).boot();
    const tokens = new Map<string, string>();
    const exchanges = readFileSync(new URL(file, FOLDER), 'utf8')
      .split(/\n(?=[A-Za-z@=])/)
      .filter((text) => text.trim() !== '' && !text.startsWith('#'));
    for (const exchange of nonEmpty(exchanges, `requests in ${file}`)) {
      const [request = '', ...answer] = exchange.replace(/\n+$/, '').split(' => ');
      expect(`${request} => ${replayRequest(c, request, tokens)}`).toBe(
        `${request} => ${answer.join(' => ')}`,
      );
    }
  });
});
