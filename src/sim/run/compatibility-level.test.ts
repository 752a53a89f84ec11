import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

const released = (name: string): string =>
  readFileSync(
    new URL(`../../../e2e/released/version-uncorrected-1/${name}.play`, import.meta.url),
    'utf8',
  );
const RELEASED_HASH = 'ee95d3b0b6f89f7159d2af47dec6cd770fa5ace919376f617cf5143807fb119f';
const RANGE = 'curl -si 127.0.0.1:2379/v3/kv/range';

const run = (flags: string, ...lines: readonly string[]) =>
  runScenarioLines(`play new --nodes 1 ${flags}`, 'play until leader', ...lines);

describe('the compatibility level', () => {
  it.each([
    ['uncorrected', RELEASED_HASH],
    ['compaction', '1dda33e7de9e59573e05d8e5f916766b1d6be24cdb7afb2ac46e536d62818ca1'],
  ])('is 0 in the released %s.play, even after it is saved again', (name, expected) => {
    const { sim, hash } = runScenarioLines(released(name));
    expect(hash).toBe(expected);
    expect(runScenarioLines(formatRunAsScenario(sim)).hash).toBe(expected);
  });

  it('is the newest in a handwritten scenario, and is saved with the run', () => {
    const { sim, hash } = runScenarioLines(...released('uncorrected').split('\n').slice(1));
    expect(hash).not.toBe(RELEASED_HASH);
    expect(formatRunAsScenario(sim)).toContain(`--compatibility-level=${NEWEST_LEVEL}`);
    expect(runScenarioLines(formatRunAsScenario(sim)).hash).toBe(hash);
  });

  it('does not change the trace of a run that hits no correction', () => {
    const lines = [
      'play kill default; play restart default; play until leader',
      'etcdctl put a 1',
      'curl -s 127.0.0.1:2379/metrics',
    ];
    const { failure, hash } = run('', ...lines);
    expect(failure).toBeUndefined();
    expect(run('--compatibility-level 0', ...lines).hash).toBe(hash);
  });

  it('cannot be higher than the newest', () => {
    expect(run(`--compatibility-level ${NEWEST_LEVEL + 1}`).failure).toContain(
      `must be from 0 to ${NEWEST_LEVEL}`,
    );
  });
});

describe('a new run', () => {
  it.each(['3.4', '3.5', '3.6', '3.7'])(
    'notifies a watch after each idle interval on %s',
    (name) => {
      const { printed } = run(
        `--profile ${name} -- --experimental-watch-progress-notify-interval=1s`,
        `&w curl -sN 127.0.0.1:2379/v3/watch -d '{"create_request":{"key":"YQ==","progress_notify":true}}'`,
        'play run 3500ms',
        'etcdctl put a 1',
        'play run 3s',
      );
      const revisions = [...printed.matchAll(/"revision":"(\d)","raft_term":"\d"\}\}\}/g)];
      // The fourth of the six intervals has an event instead.
      expect(revisions.map((match) => Number(match[1]))).toEqual([1, 1, 1, 2, 2]);
    },
  );

  // etcd 3.4.23 and 3.5.16 compact revision 1 again in each period.
  it.each([
    ['--profile 3.4', 4],
    ['--profile 3.5', 4],
    ['--profile 3.6', 1],
    ['--compatibility-level 0', 1],
  ])('with %s compacts an idle store in %d of four periods', (flag, count) => {
    const { printed } = runScenarioLines(
      `play new --empty ${flag}`,
      '&server etcd --logger zap --auto-compaction-retention 5s',
      'play run 21s',
    );
    expect(printed.match(/completed auto periodic compaction/g), printed).toHaveLength(count);
  });

  it.each(['3.4', '3.5'])("counts requests by their client's API version on %s", (name) => {
    const { printed } = run(
      `--profile ${name}`,
      'etcdctl put a 1; etcdctl get a',
      `${RANGE} -d '{}'`,
      String.raw`${RANGE} -d '{}' -H 'Grpc-Metadata-Client-Api-Version: a"b\c'`,
      'curl -s 127.0.0.1:2379/metrics',
    );
    expect(printed.match(/\{client_api_version.*/g)).toEqual([
      `{client_api_version="${name}",type="unary"} 2`,
      String.raw`{client_api_version="a\"b\\c",type="unary"} 1`,
      '{client_api_version="unknown",type="unary"} 1',
    ]);
  });

  it.each([
    ['3.4', '', true],
    ['3.5', '', false],
    ['3.5', "-H 'TE: trailers'", true],
  ])('frames a gateway error like etcd %s %s', (name, header, hasTrailer) => {
    const { printed } = run(`--profile ${name}`, `${RANGE} -d '{}' ${header}`);
    expect(printed.includes('}Grpc-Trailer-Content-Type')).toBe(hasTrailer);
    expect(printed.includes('Content-Length')).toBe(!hasTrailer);
  });
});

describe('level 4', () => {
  it.each(['lease-countdown-stops-at-zero', 'watch-progress-as-json'])(
    'passes %s.play, unlike level 3',
    (name) => {
      const file = new URL(`../../../testdata/etcd-differences/${name}.play`, import.meta.url);
      const text = readFileSync(file, 'utf8');
      expect(runScenarioLines(text).failure).toBeUndefined();
      const earlier = text.replace('play new', 'play new --compatibility-level 3');
      expect(runScenarioLines(earlier).failure).toContain('expect');
    },
  );

  it('counts below -1 while an expired lease cannot be revoked', () => {
    const { printed } = run(
      '',
      "id=$(etcdctl lease grant 2 | cut -d' ' -f2)",
      'play disk leader --latency 20s',
      'sleep 5.5; etcdctl lease timetolive $id',
    );
    expect(printed).toContain('granted with TTL(2s), remaining(-3s)');
  });

  // Recorded from etcdctl 3.5.16, which prints the notification once for each watch.
  it.each([
    ['json', /^(?:progress notify: 1\n\{"Header":.*"Events":\[\],.*\}\n){2}Error: error reading/m],
    ['fields', /^(?:progress notify: 1\n"ClusterID".*\n.*\n.*\n"RaftTerm" : 2\n){2}Error: error/m],
    ['table', /^progress notify: 1\nError: table not supported as output format/m],
  ])('prints the progress of two watches with -w %s', (format, output) => {
    const input = "echo 'watch a'; echo 'watch b'; sleep 1; echo progress; sleep 1";
    expect(run('', `(${input}) | etcdctl watch -i -w ${format}`).printed).toMatch(output);
  });
});
