import { describe, expect, it } from 'vitest';

import { decodeRunSpec, encodeRunSpec, newRunSpec } from '#sim/commands/spec.ts';
import { formatPlayNew } from '#sim/run/format-play-new.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

const until = (condition: string): string => `play until '${condition}' --within 10s`;

/** Runs lines after etcd-1 has won term 1 and written x, and returns their output. */
function afterWrite(flags: string, ...lines: readonly string[]): string {
  const { failure, printed } = runScenarioLines(
    `play new --preset paper ${flags}`,
    until('term = 0 on all and last = 0 on all'),
    'play timeout 1',
    until('leader and term = 1 on all and commit = 1 on all'),
    'etcdctl put x fig',
    until('applied = 2 on all'),
    ...lines,
  );
  expect(failure).toBeUndefined();
  return printed;
}

describe('the paper preset', () => {
  it.each(['3.4.23', '3.5', '3.6', '3.7'])(
    'writes no internal entries but no-ops on %s',
    (profile) => {
      const printed = afterWrite(
        `--profile ${profile}`,
        'play kill all --power-loss',
        'play restart all',
        'play timeout 2',
        'play run 8s',
        until('last = 3 on all and entry 3 = 2 on all and key "x" = "fig" on all'),
        'etcdctl member list',
      );
      expect(printed.match(/, started, etcd-\d, http\S+, http/g)).toHaveLength(5);
    },
  );

  it.each(['', 'play trim all'])('adds and removes members after "%s"', (line) => {
    afterWrite(
      '--nodes 3',
      'play run 6s',
      line,
      'etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680',
      'play start etcd-4',
      until('voters = 4 on all and applied = 4 on all'),
      'play run 1s; play kill etcd-4; play restart etcd-4; play run 6s',
      'at etcd-4: etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)',
      until('dead etcd-2 and voters = 3 on all and last = 5 on all'),
    );
  });

  it('refuses a wiped member, unless all were wiped', () => {
    afterWrite(
      '--nodes 3',
      'play wipe 2; play restart 2; play run 1s',
      until('dead etcd-2'),
      'play wipe all; play restart 1; play run 10ms; play restart 2 3',
      until('leader and last = 1 on all'),
    );
  });

  it('does not serve an older revision after a power loss', () => {
    afterWrite(
      '--nodes 3',
      'play disk 2 --tear 0; play isolate 2; play kill 2 --power-loss; play restart 2',
      'play run 50ms; play kill 2; play restart 2',
      '&read at etcd-2: etcdctl get x --consistency=s',
      'play run 100ms',
      until('applied = 1 on etcd-2 and outcome read = running'),
      'play heal',
      'wait read',
      'expect fig',
    );
  });

  it('gives no entry term 0 if a new cluster is forced before the first election', () => {
    const { failure } = runScenarioLines(
      'play new --preset paper',
      'play run 10ms; play kill all; play start 1 --force-new-cluster',
      until('leader and voters = 1 and entry 1 = 1 on etcd-1'),
    );
    expect(failure).toBeUndefined();
  });

  it('recovers with --force-new-cluster', () => {
    afterWrite(
      '',
      'play run 1s; etcdctl put y pear; play kill all; play start 1 --force-new-cluster',
      until('leader and voters = 1'),
      'etcdctl get x',
      'expect fig',
    );
  });

  it('sends entries one by one with --max-append-entries 1', () => {
    afterWrite(
      '--max-append-entries 1',
      'play kill 5; etcdctl put x pear; etcdctl put x kiwi; play restart 5',
      until('last = 3 on etcd-5'),
      until('last = 4 on etcd-5'),
    );
  });

  it('does no extra work for a long election timeout if a leader is elected at once', () => {
    const traceBytes = (timeout: string): number =>
      runScenarioLines(
        `play new --preset paper --election-timeout ${timeout}`,
        'play timeout 1',
        'play run 500ms',
      ).sim.traceHash().bytes;
    expect(traceBytes('300s')).toBeLessThan(1.1 * traceBytes('1s'));
  });

  it.each([
    ['', 'leaders = 2'],
    ['--reject-stale-terms', 'leaders = 1 and role = follower on etcd-1'],
  ])('with flags "%s", a leader that is cut off from its successor ends with %s', (flags, end) => {
    afterWrite(
      flags,
      'play link 1 <> 2 --cut',
      'play timeout 2',
      'play run 500ms',
      `play until '${end}' --within 1ms`,
    );
  });

  it('acknowledges an entry even if the same Ready rejects a stale leader', () => {
    afterWrite(
      '--nodes 3 --reject-stale-terms',
      'play link 1 <> 2 --cut',
      "play link 3 '>' 1 --cut",
      'play timeout 2',
      until('commit = 3 on etcd-2'),
      'play disk 3 --latency 300ms',
      'at etcd-2: etcdctl put y 1 &',
      'play run 50ms',
      // This entry and the stale leader's heartbeats arrive during the first write.
      'at etcd-2: etcdctl put y 2 &',
      'play run 100ms',
      // A resent entry would be acknowledged again.
      "play link 2 '>' 3 --cut",
      until('commit = 5 on etcd-2'),
    );
  });

  it('records --reject-stale-terms only if it is set', () => {
    const hashOf = (flags: string): string =>
      runScenarioLines(`play new --preset paper ${flags}`).hash;
    expect(hashOf('--reject-stale-terms=false')).toBe(hashOf(''));
  });

  it.each([
    ['--paper', '--preset paper --reject-stale-terms --paper-elections'],
    ['--paper --paper-elections=false', '--preset paper --reject-stale-terms'],
    ['--paper --reject-stale-terms=false', '--preset paper --paper-elections'],
    ['--paper=false', ''],
  ])('treats "%s" as "%s", also in scripts and links', (short, long) => {
    const { sim, hash } = runScenarioLines(`play new ${short}`);
    expect(runScenarioLines(`play new ${long}`).hash).toBe(hash);
    expect(runScenarioLines(formatPlayNew(sim.seed, sim.options)).hash).toBe(hash);
    const stored = decodeRunSpec(encodeRunSpec(newRunSpec(sim.seed, sim.options)));
    expect(JSON.stringify(stored)).toContain(JSON.stringify(sim.options));
  });

  it.each([1, 2, 3, 7])(
    'elects within one timeout despite an outdated candidate (seed %d)',
    (seed) => {
      afterWrite(
        `--paper --nodes 3 --seed ${seed}`,
        'play kill 3',
        'etcdctl put x pear',
        'play kill 1',
        'play restart 3',
        'play run 900ms',
        'play timeout 3',
        "play until 'role = leader on etcd-2' --within 1100ms",
      );
    },
  );

  it('keeps overriding flags in scripts and links', () => {
    const { sim, hash } = runScenarioLines(
      'play new --prevote --preset paper --max-append-entries 2 --reject-stale-terms',
    );
    expect(sim.options).toMatchObject({ nodes: 5, preVote: true, checkQuorum: false });
    expect(runScenarioLines(formatPlayNew(sim.seed, sim.options)).hash).toBe(hash);
    const stored = decodeRunSpec(encodeRunSpec(newRunSpec(sim.seed, sim.options)));
    // Field order is part of the trace.
    expect(JSON.stringify(stored)).toContain(JSON.stringify(sim.options));
  });

  it.each([
    ['--preset book', 'must be paper, not "book"'],
    ['--preset paper --empty', 'remove --preset'],
    ['--paper --empty', 'remove --paper'],
    ['--max-append-entries 0', 'at least 1'],
  ])('rejects %s', (flags, message) => {
    expect(runScenarioLines('play new', `play new ${flags}`).failure).toContain(message);
  });
});
