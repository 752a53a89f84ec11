/** Tests for incident analysis using small handwritten logs. */
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

import { LOG_BYTES_MAX } from '#base/files/read-error.ts';
import { eventLine } from '#analysis/incident/event-line.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { analyzeIncident } from '#analysis/incident/analyze.ts';
import { utf8 } from '#base/bytes.ts';

const [A, B, C] = ['a1', 'b2', 'c3'];

/** Builds a log in 3.6's console format from pairs of seconds and messages. */
const log = (name: string, ...lines: readonly (readonly [number, string])[]) => ({
  name: `${name}.log`,
  bytes: utf8(
    lines
      .map(
        ([second, text]) =>
          `2024-05-06T07:08:${second.toFixed(3).padStart(6, '0')}Z\tinfo\tetcdserver/server.go:1\t${text}\n`,
      )
      .join(''),
  ),
});

const named = (name: string, id: string): string =>
  `published local member to cluster through raft\t{"local-member-id": "${id}", "local-member-attributes": "{Name:${name} ClientURLs:[http://10.0.0.1:2379]}"}`;

const timeline = (...logs: readonly ReturnType<typeof log>[]): readonly string[] =>
  analyzeAll(logs).events.map((event) => eventLine(event).slice(17));

const lost = (id: string, error: string): string =>
  `peer became inactive (message send to peer failed)\t{"peer-id": "${id}", "error": "failed to read (${error})"}`;

describe('analyzeIncident', () => {
  it('reports no extra start when journal timestamps have only whole seconds', () => {
    const lines = [
      "[WARNING] Deprecated '--logger=capnslog' flag is set",
      '2024-05-06 07:08:01.726296 I | etcdmain: etcd Version: 3.4.23',
      '2024-05-06 07:08:01.726874 I | embed: name = first',
      '2024-05-06 07:08:01.745852 I | etcdserver: starting member a1 in cluster ff',
    ];
    for (const time of ['2024-05-06T07:08:01+0000', 'May  6 07:08:01']) {
      const text = lines.map((line) => `${time} host etcd[8]: ${line}\n`).join('');
      expect(timeline({ name: 'etcd.log', bytes: utf8(text) }), time).toEqual([
        '01.726Z start first',
      ]);
    }
  });

  it('adds no second alarm for a line that is cut in the type', () => {
    const raised = `alarm raised\t{"alarm": "NOSPACE", "from": "${A}"}`;
    const cut = 'alarm raised\t{"alarm": "NOSPACE>';
    const first = log('first', [1, named('first', A)], [2, raised]);
    const second = log('second', [1, named('second', B)], [2, cut]);
    expect(timeline(first, second).filter((line) => line.includes('alarm'))).toEqual([
      '02.000Z alarm first NOSPACE raised',
    ]);
  });

  it.each([
    ['alarm disarmed action:DEACTIVATE memberID:161 alarm:NOSP', 'NOSP'],
    [`alarm raised\t{"alarm": "3", "from": "${A}"}`, '3'],
  ])('shows the type of an alarm as it was logged: %s', (line, type) => {
    const events = timeline(log('first', [1, named('first', A)], [2, line]));
    expect(events.find((event) => event.includes('alarm'))).toContain(`first ${type}`);
  });

  it('points to the message lines in logs reformatted by jq', () => {
    const entry = {
      level: 'info',
      ts: '2024-05-06T07:08:09.101Z',
      caller: 'etcdserver/zap_raft.go:77',
      msg: 'a1 became leader at term 7',
    };
    const text = `{\n${JSON.stringify(entry, null, 2)}\n${JSON.stringify({ ...entry, msg: 'x' }, null, 2)}\n`;
    const { events } = analyzeAll([{ name: 'etcd.log', bytes: utf8(text) }]);
    expect(events.map(({ what, lines }) => [what, lines])).toEqual([
      ['leader', [{ file: 0, line: 6 }]],
    ]);
  });

  it('reports a kill when peers see a connection break and the log ends abruptly', () => {
    const first = log(
      'first',
      [1, named('first', A)],
      [2, `${A} became leader at term 5`],
      [9, 'compact tree index'],
    );
    const second = log(
      'second',
      [1, named('second', B)],
      [2.01, `raft.node: ${B} elected leader ${A} at term 5`],
      [20, lost(A, 'unexpected EOF')],
    );
    expect(timeline(first, second)).toEqual(['02.000Z leader first term 5', '20.000Z kill first']);
  });

  it("only suggests a kill when that member's log is missing", () => {
    const second = log(
      'second',
      [1, named('second', B)],
      [2, `raft.node: ${B} elected leader ${A} at term 5`],
      [20, lost(A, 'unexpected EOF')],
    );
    expect(timeline(second)).toEqual([`02.000Z leader ${A} term 5`, `20.000Z ? kill ${A}`]);
  });

  it('distinguishes a crash from a clean stop, citing both the cause and the election', () => {
    const first = log(
      'first',
      [1, named('first', A)],
      [2, `${A} became leader at term 5`],
      [9, 'panic: no space left on device'],
    );
    const { events, successions } = analyzeAll([
      first,
      log('second', [1, named('second', B)], [11, `${B} became leader at term 6`]),
    ]);
    expect(events[1]).toMatchObject({ what: 'stop', isCrash: true });
    expect(successions[1]).toMatchObject({
      cause: { type: 'crashed' },
      lines: [
        { file: 0, line: 3 },
        { file: 1, line: 2 },
      ],
    });
  });

  it('keeps failed elections separate when there was a leader in between', () => {
    const [asks, follows] = [
      `${A} is starting a new election at term 5`,
      `raft.node: ${A} elected leader ${B} at term 5`,
    ];
    expect(
      analyzeAll([log('first', [1, asks], [2, asks], [3, follows], [50, asks])]).elections.map(
        ({ tries }) => tries,
      ),
    ).toEqual([2, 1]);
  });

  it('distinguishes a frozen leader from one with a slow disk', () => {
    const late = `leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk\t{"to": "${B}", "exceeded-duration": "4.8s"}`;
    const leader = [1, named('first', A)] as const;
    expect(timeline(log('first', leader, [9, late]))).toEqual([
      '04.000Z freeze first',
      '09.000Z thaw first',
    ]);
    expect(
      timeline(log('first', leader, [9, late], [9.1, 'slow fdatasync\t{"took": "5s"}'])),
    ).toEqual(['04.000Z disk-slow first']);
  });

  it('reports membership changes once and ignores those replayed on startup', () => {
    const configuration = (id: string, ids: readonly string[]): string =>
      `${id} switched to configuration voters=(${ids.map((one) => parseInt(one, 16)).join(' ')})`;
    const first = log(
      'first',
      [1, configuration(A, [A, B])],
      [2, named('first', A)],
      [5, configuration(A, [A, B, C])],
      [8, configuration(A, [A, C])],
    );
    const second = log(
      'second',
      [1, configuration(B, [A, B])],
      [2, named('second', B)],
      [5.01, configuration(B, [A, B, C])],
    );
    expect(timeline(first, second)).toEqual([
      `05.000Z member-add ${C}`,
      '08.000Z member-remove second',
    ]);
    const third = log(
      'third',
      [9, 'restarting local member\t{"local-member-id": "c3"}'],
      [9.1, configuration(C, [A])],
      [9.2, configuration(C, [A, C])],
      [9.3, named('third', C)],
    );
    expect(timeline(third)).toEqual(['09.000Z start third']);
  });

  it('rejects files that are not etcd logs and identifies their kind', () => {
    const problem = (text: string): unknown => {
      const steps = analyzeIncident([{ name: 'x', bytes: utf8(text) }], 2024);
      let step = steps.next();
      while (step.done !== true) step = steps.next();
      return step.value.type === 'error' ? step.value.problem : undefined;
    };
    expect(problem('')).toEqual({ type: 'empty' });
    expect(problem(' \r\n')).toEqual({ type: 'empty' });
    expect(
      problem(
        '{"level":"info","ts":"2024-05-06T07:08:09Z","caller":"proxy/main.go:3","msg":"started"}\n',
      ),
    ).toEqual({
      type: 'no-log',
      kind: undefined,
    });
    expect(problem('2024/05/06 07:08:09 listening\npanic: index out of range\n')).toMatchObject({
      type: 'no-log',
    });
    expect(problem('<!DOCTYPE html><html></html>')).toEqual({ type: 'no-log', kind: 'page' });
  });

  it('reads incrementally so that the caller can show progress and cancel', FULL_RUN_ONLY, () => {
    const line = `${JSON.stringify({ level: 'info', ts: '2024-05-06T07:08:09Z', caller: 'mvcc/index.go:1', msg: 'compact tree index' })}\n`;
    const bytes = utf8(line.repeat(Math.ceil(3_000_000 / line.length)));
    const steps = analyzeIncident([{ name: 'a.log', bytes }], 2024);
    const seen: number[] = [];
    for (let step = steps.next(); step.done !== true; step = steps.next())
      seen.push(step.value.characters);
    expect(seen.length).toBeGreaterThan(2);
    expect(seen.at(-1)).toBe(bytes.length);
    expect(LOG_BYTES_MAX).toBeGreaterThan(100_000_000);
  });
});

describe("a member's lane", () => {
  it('shows a fault in place of the roles that the member logs during it', () => {
    const asks = (term: number): string => `${B} is starting a new election at term ${term}`;
    const first = log(
      'first',
      [1, named('first', A)],
      [2, `${A} became leader at term 5`],
      [30, 'compact tree index'],
    );
    const second = log(
      'second',
      [1, named('second', B)],
      [2.01, `raft.node: ${B} elected leader ${A} at term 5`],
      [10, asks(5)],
      [10.1, `${B} became pre-candidate at term 5`],
      [12, asks(5)],
      [12.1, `${B} became pre-candidate at term 5`],
      [14, asks(5)],
      [20, `raft.node: ${B} elected leader ${A} at term 5`],
    );
    const lane = analyzeAll([first, second]).lanes.find(({ member }) => member === 'second');
    expect(lane?.spans.map(({ role }) => role)).toEqual(['follower', 'cut', 'follower']);
  });
});
