/**
 * `testdata/http-clients.jsonl` holds a set-up line, then command lines with the requests and
 * output of the real curl 7.88.1, Wget 1.21.3 and HTTPie 3.2.4. Their server answered `ok`,
 * with the status that the path starts with, and redirected to `/next`.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import { decodePlain, encodePlain } from '#base/serializable.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import type { CallEvent, Program, ProgramStep } from '#terminal/program.ts';
import { PROGRAMS } from '#terminal/programs.ts';

interface Request {
  readonly line: string;
  readonly headers: readonly string[];
  /** One character per byte. */
  readonly body: string;
}

interface Recording {
  readonly command: string;
  readonly requests: readonly Request[];
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

const [{ setup }, ...RECORDINGS] = readFileSync(
  new URL('testdata/http-clients.jsonl', import.meta.url),
  'utf8',
)
  .trimEnd()
  .split('\n')
  .map((line): unknown => JSON.parse(line)) as [{ readonly setup: string }, ...Recording[]];

const START_TIMER = 99;
let requests: Request[] = [];

/** Answers a program's requests as the recording's server did. */
function withServer(name: string): Program {
  const program = assertDefined(PROGRAMS[name], name);
  let first: ProgramStep | undefined;
  const serve = ({ state, effects }: ProgramStep): ProgramStep => {
    const request = effects.find((effect) => effect.type === 'open-http');
    if (request === undefined) return { state: decodePlain(encodePlain(state)), effects };
    const { call, method, target, headers, body } = request;
    expect(request.endpoint).toBe('127.0.0.1:2379');
    requests.push({
      line: `${method} ${target}`,
      headers: headers.map((header) => header.join(': ')),
      body: String.fromCharCode(...body),
    });
    const status = Number(/^\/(\d{3})/.exec(target)?.[1] ?? 200);
    const location = status >= 300 && status < 400 ? [['Location', '/next'] as const] : [];
    const events: readonly CallEvent[] = [
      { type: 'http-head', status, headers: [...location, ['Content-Length', '3']] },
      { type: 'http-body', body: utf8(method === 'HEAD' ? '' : 'ok\n'), last: true },
    ];
    let next: ProgramStep = { state, effects: effects.filter((effect) => effect !== request) };
    for (const event of events) {
      if (next.effects.some(({ type }) => type === 'exit')) break;
      const after = serve(program.step(next.state, { type: 'call', call, event }, simTime(0)));
      next = { state: after.state, effects: [...next.effects, ...after.effects] };
    }
    return { ...next, effects: next.effects.filter(({ type }) => type !== 'cancel') };
  };
  return {
    ...program,
    // The shell also starts a program just to see whether it reads, so answer in a later step.
    start(start) {
      const { state, effects } = program.start(start);
      if (!effects.some(({ type }) => type === 'open-http')) return { state, effects };
      first = { state, effects };
      return { state, effects: [{ type: 'timer', timer: START_TIMER, afterMicros: 1 }] };
    },
    step: (state, event, now) =>
      serve(
        event.type === 'timer' && event.timer === START_TIMER
          ? assertDefined(first, 'a start')
          : program.step(state, event, now),
      ),
  };
}

const lab = new ShellFixture({}, { curl: withServer('curl'), http: withServer('http') });
lab.line(`U=http://127.0.0.1:2379; ${setup}`);

/** Leaves out the order of the headers, and those that only manage the connection. */
const essentials = ({ headers, ...request }: Request): Request => ({
  ...request,
  headers: headers
    .filter((header) => !/^(?:Accept-Encoding|Connection): |^Content-Length: 0$/.test(header))
    .map((header) => header.replace(/HTTPie\/.*/, 'HTTPie'))
    .toSorted(),
});

/** curl 7.88.1 writes the escapes of `-G` in lowercase, which means the same. */
const withUppercaseEscapes = (request: Request): Request => ({
  ...request,
  line: request.line.replaceAll(/%../g, (escape) => escape.toUpperCase()),
});

describe('matches the real program', () => {
  it.each(RECORDINGS)('$command', ({ command, requests: real, ...output }) => {
    requests = [];
    const { stdout, stderr, code } = lab.line(command);
    expect({ stdout, stderr, code }).toEqual(output);
    if (command.startsWith('curl')) expect(requests).toEqual(real.map(withUppercaseEscapes));
    else expect(requests.map(essentials)).toEqual(real.map(essentials));
  });
});

it.each([
  'curl -F a=b',
  'curl -T v',
  'curl -K v',
  'curl -u root',
  'curl -x 127.0.0.1:3128',
  'curl --cert-type DER',
  'curl --resolve name',
  'http -F',
  'http --session a',
  'http -a root',
  'http --print m',
  'http $U/ a[b]=c #',
  'http $U/ a@v #',
  'wget --post-file v',
])('refuses %s, and sends nothing', (command) => {
  requests = [];
  expect(lab.line(`${command} $U/`)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/not supported here|cannot ask for the password/),
  });
  expect(requests).toEqual([]);
});

it('wget --retry-connrefused waits for a member to start', () => {
  const own = new ShellFixture();
  const wget = 'wget -qO- --retry-connrefused http://127.0.0.1:2379/version';
  expect(own.line(`play kill default; ${wget} -t 2`).code).toBe(4);
  const { stdout } = own.line(`{ sleep 1.5; play restart default; } & ${wget}`);
  expect(stdout).toContain('etcdserver');
});

it('curl resumes from a state of engine 16 that waits for standard input', () => {
  const curl = assertDefined(PROGRAMS['curl'], 'curl');
  const argv = ['curl', '-d', 'b', '127.0.0.1:2379'];
  const now = simTime(0);
  const started = curl.start({ argv, env: {}, now, epochMillis: 0, columns: 0, profile: '3.5' });
  const state = started.state as { readonly options: object };
  const older = {
    ...state,
    call: 0,
    input: utf8(''),
    options: { ...state.options, dataFromInput: true },
  };
  expect(curl.reads?.(older)).toBe(true);
  const fed = curl.step(older, { type: 'stdin', data: utf8('a\n') }, now);
  expect(curl.step(fed.state, { type: 'stdin-end' }, now).effects).toMatchObject([
    { type: 'open-http', body: utf8('ab') },
  ]);
});
