/** The subset of curl used in etcd's documentation and tutorials. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import {
  encodeLossless,
  EMPTY_BYTES,
  concatBytes,
  decodeLossless,
  type Bytes,
} from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { isTargetText } from '#base/text/http-syntax.ts';
import type { Serializable } from '#base/serializable.ts';
import type { FileResponse } from '#terminal/file-request.ts';
import type { ConnectionFailure } from '#base/tls/handshake.ts';
import type {
  CallEvent,
  Connection,
  Program,
  ProgramEffect,
  ProgramEvent,
  ProgramStart,
  ProgramStep,
} from '#terminal/program.ts';
import {
  addressOf,
  bytesLine,
  CONNECTED_TIMER,
  hostOf,
  open,
  portOf,
} from '#terminal/http/curl-request.ts';
import { bufferPipeOutput, saveToOutputFile } from '#terminal/http/curl-output.ts';
import { RETRY_TIMER, waitToRetry, warning } from '#terminal/http/curl-retry.ts';
import {
  err,
  UNCHECKED_FILE,
  headerOf,
  out,
  step,
  type CurlState,
} from '#terminal/http/curl-state.ts';
import { withInputFiles, type ReadInput } from '#terminal/http/input-files.ts';
import { writeOut } from '#terminal/http/curl-write-out.ts';
import { parseUrlGlob, urlAt, type UrlGlobResult } from '#terminal/http/url-glob.ts';
import { parseCurl, type CurlOptions } from '#terminal/http/curl-options.ts';
import {
  contentOf,
  curlTlsConfig,
  certFileRequests,
  MORE_DETAILS,
  certOptionOf,
  type TlsConfigResult,
} from '#terminal/http/curl-tls.ts';
import { parseUrl, redirectTarget, statusLine, type Url } from '#terminal/http/url.ts';

const DEADLINE_TIMER = 1;
const HTTP_ERROR = 22;
const httpError = ({ status }: CurlState): string => `The requested URL returned error: ${status}`;
const WRITE_ERROR = 23;
const UNTRUSTED = 60;
const NO_TLS = 35;
const EMPTY_REPLY = 52;
const BAD_URL = 'URL using bad/illegal format or missing URL';
const REDIRECTS_MAX = 50;

/** Returns curl's final error line, unless it is silenced. */
const errorOutput = (
  { silent, showError }: CurlOptions,
  code: number,
  message: string,
): readonly ProgramEffect[] =>
  silent && !showError
    ? []
    : [err(`curl: (${code}) ${message}\n${code === UNTRUSTED ? MORE_DETAILS : ''}`)];

/** Ends a transfer with an error. */
function fail(
  state: CurlState,
  code: number,
  message: string,
  before: readonly ProgramEffect[] = [],
): ProgramStep {
  const { options, connection } = state;
  const wasOpened = state.endpoint !== '';
  return step(
    {
      ...state,
      failure: message,
      unsaid: '',
      connection: wasOpened ? { number: connection.number + 1, endpoint: undefined } : connection,
    },
    [
      ...before,
      ...(options.verbose && wasOpened
        ? [err(`${state.unsaid}* ${message}\n* Closing connection ${connection.number}\n`)]
        : []),
      ...errorOutput(options, code, message),
      ...(wasOpened ? [{ type: 'cancel', call: state.call } as const] : []),
      { type: 'exit', code },
    ],
  );
}

function start(s: ProgramStart, read: ReadInput): ProgramStep {
  const parsed = parseCurl(s.argv.slice(1), read);
  if (parsed.type === 'exit')
    return step(null, [
      ...(parsed.stdout === '' ? [] : [out(parsed.stdout)]),
      ...(parsed.stderr === '' ? [] : [err(parsed.stderr)]),
      { type: 'exit', code: parsed.code },
    ]);
  const { options } = parsed;
  const questions = certFileRequests(options);
  const state: CurlState = {
    ...FRESH,
    options,
    ...(hasCorrection(s, 'httpChecks') && { version: parsed.version }),
    turn: { target: 0, item: 0 },
    place: { url: '', discard: false, output: undefined },
    connection: { number: 0, endpoint: undefined },
    terminal: s.columns > 0,
    call: 0,
    startedMicros: s.now,
    held: s.columns > 0 || options.noBuffer ? undefined : EMPTY_BYTES,
    files: {},
    awaited: questions.length,
  };
  const begun =
    questions.length > 0 ? step(state, questions) : proceed(startTransfer(state, s.now), s.now);
  return {
    ...begun,
    effects: [...parsed.warnings.map((text) => err(warning(text))), ...begun.effects],
  };
}

/** Handles a certificate file that has been read. */
function loaded(
  state: CurlState,
  role: NonNullable<ReturnType<typeof certOptionOf>>,
  answer: FileResponse,
  now: number,
): ProgramStep {
  const next = {
    ...state,
    files: { ...state.files, [role]: contentOf(answer) },
    awaited: state.awaited - 1,
  };
  return next.awaited > 0 ? step(next, []) : startTransfer(next, now);
}

/** Per-transfer state, reset before each transfer. */
const FRESH = {
  asGet: false,
  endpoint: '',
  isSecure: false,
  host: '',
  target: '',
  method: '',
  redirects: 0,
  status: 0,
  headers: [],
  unsaid: '',
  failure: '',
  received: 0,
  saved: EMPTY_BYTES,
  ending: undefined,
} as const;

/** Starts the current transfer. */
function startTransfer(before: CurlState, now: number): ProgramStep {
  const { options, turn } = before;
  const state: CurlState = { ...before, ...FRESH, startedMicros: now };
  const target = options.targets[turn.target];
  if (target === undefined) return step(state, [{ type: 'exit', code: 0 }]);
  const glob = globOf(options, turn.target);
  if (glob.type === 'error') {
    const { message, position } = glob;
    return fail(
      state,
      3,
      `${message} in URL position ${position}:\n${target.url}\n${' '.repeat(position - 1)}^`,
    );
  }
  const { url: address, values } = urlAt(glob.glob, turn.item);
  const named = target.remoteName ? remoteName(address) : target.output;
  const output = named?.replace(/#(\d+)/g, (whole, n: string) => values[Number(n) - 1] ?? whole);
  const at: CurlState = { ...state, place: { url: address, discard: target.discard, output } };
  const url = parseUrl(address, { keepsDots: options.pathAsIs === true });
  if (url.type === 'error') {
    if (url.reason !== 'scheme') return fail(at, 3, BAD_URL);
    return fail(at, 1, `Protocol "${url.scheme}" not supported or disabled in libcurl`);
  }
  const query = options.get ? (options.data ?? '') : '';
  if (state.version !== undefined && !isTargetText(url.url.target + query))
    return fail(at, 3, BAD_URL);
  const way = connectionTo(at, url.url);
  if (way.type === 'error') return fail(at, way.code, way.message);
  const timer: readonly ProgramEffect[] =
    options.maxTime > 0
      ? [
          {
            type: 'timer',
            timer: DEADLINE_TIMER,
            afterMicros: Math.round(options.maxTime * MICROS_PER_SECOND),
          },
        ]
      : [];
  const opened = open(at, url.url, way.offer);
  return step(opened.state, [...timer, ...opened.effects]);
}

const connectionTo = (
  { options, files }: CurlState,
  { isSecure }: Url,
):
  | Exclude<TlsConfigResult, { readonly type: 'ok' }>
  | { readonly type: 'ok'; readonly offer: Connection } =>
  isSecure ? curlTlsConfig(options, files) : { type: 'ok', offer: 'plain' };

const globOf = ({ targets, globOff }: CurlOptions, index: number): UrlGlobResult => {
  const url = targets[index]?.url ?? '';
  return globOff ? { type: 'ok', glob: { parts: [url], count: 1 } } : parseUrlGlob(url);
};

/**
 * Returns the next transfer, or undefined after the last. A failure before the request is sent
 * skips the rest of that URL's glob.
 */
function nextTransfer({ options, turn, endpoint }: CurlState): CurlState['turn'] | undefined {
  const glob = globOf(options, turn.target);
  if (endpoint !== '' && glob.type === 'ok' && turn.item + 1 < glob.glob.count)
    return { ...turn, item: turn.item + 1 };
  return turn.target + 1 < options.targets.length
    ? { target: turn.target + 1, item: 0 }
    : undefined;
}

/**
 * After a transfer, prints the `-w` output and starts the next one. curl exits with the last
 * transfer's code, or immediately on a signal.
 */
function proceed(next: ProgramStep, now: number): ProgramStep {
  let { state, effects } = next;
  for (;;) {
    const current = state as CurlState | null; // This is the state that this program returned.
    const end = effects.find((effect) => effect.type === 'exit');
    if (current === null || end === undefined || end.code >= SIGNAL_CODES)
      return { state, effects };
    const said = writeOut(current, now - current.startedMicros, end.code);
    const before = [...effects.filter((effect) => effect !== end), ...said];
    const again = waitToRetry(
      current,
      end.code,
      [...before, { type: 'cancel-timer', timer: DEADLINE_TIMER }],
      now,
    );
    if (again !== undefined) return again;
    const turn = nextTransfer(current);
    const isLast = turn === undefined || (end.code !== 0 && current.options.failEarly === true);
    if (isLast) return step(current, [...before, end]);
    const begun = startTransfer({ ...current, turn, tries: undefined }, now);
    ({ state } = begun);
    effects = [...before, ...begun.effects];
  }
}
const SIGNAL_CODES = 128;

/** Returns the `-O` file name, which is the last path segment. */
function remoteName(url: string): string {
  const name = url.replace(/[?#].*/, '').replace(/^.*\//s, '');
  return name === '' ? 'curl_response' : name;
}

type StoredCurlState = CurlState & {
  readonly input?: Bytes | undefined;
  readonly options: { readonly dataFromInput?: boolean; readonly dataBinary?: boolean };
};

/** Before engine 17, a curl process kept `-d @file` apart from other data. */
const awaitsOlderInput = ({ input, options, call }: StoredCurlState): boolean =>
  input !== undefined && options.dataFromInput === true && call === 0;

/** Collects the input, and moves it to `options.data` once it is complete. */
function upgradeCurlState(state: StoredCurlState, event: ProgramEvent): StoredCurlState {
  const { input, options } = state;
  if (input === undefined) return state;
  if (awaitsOlderInput(state) && event.type !== 'stdin-end')
    return event.type === 'stdin' ? { ...state, input: concatBytes([input, event.data]) } : state;
  const text = decodeLossless(input);
  const start = options.dataBinary === true ? text : text.replaceAll(/[\r\n]/g, '');
  const data = options.data === undefined ? undefined : start + options.data;
  return { ...state, input: undefined, options: { ...options, data } };
}

function onEvent(plain: Serializable, event: ProgramEvent, now: number): ProgramStep {
  const stored = plain as StoredCurlState | null; // This is the state that this program returned.
  if (stored === null) return step(null, []);
  const state = upgradeCurlState(stored, event);
  switch (event.type) {
    case 'stdin':
      return step(state, []);
    case 'stdin-end':
      return awaitsOlderInput(stored) ? startTransfer(state, now) : step(state, []);
    case 'signal':
      return step(state, [
        ...(state.unsaid === '' ? [] : [err(state.unsaid)]),
        { type: 'exit', code: event.signal === 'INT' ? 130 : 143 },
      ]);
    case 'timer': {
      if (event.timer === RETRY_TIMER) return startTransfer(state, now);
      if (event.timer === CONNECTED_TIMER)
        return step({ ...state, unsaid: '' }, state.unsaid === '' ? [] : [err(state.unsaid)]);
      const elapsed = Math.round((now - state.startedMicros) / 1000);
      return fail(
        state,
        28,
        `Operation timed out after ${elapsed} milliseconds with ${state.received} bytes received`,
      );
    }
    case 'file': {
      if (event.file === UNCHECKED_FILE) return step(state, []);
      const role = certOptionOf(event.file);
      if (role !== undefined) return loaded(state, role, event.answer, now);
      return written(state, event.answer);
    }
    case 'child':
      return step(state, []);
    case 'call':
      return event.call === state.call ? onCall(state, event.event) : step(state, []);
  }
}

/** Returns whether a host needs no DNS lookup. Member host names resolve implicitly. */
const isAddress = (host: string): boolean =>
  host === 'localhost' || /^[\d.]+$/.test(host) || host.startsWith('[');

function onCall(state: CurlState, event: CallEvent): ProgramStep {
  const { options } = state;
  switch (event.type) {
    case 'refused': {
      if (event.why !== undefined) return onConnectionFailure({ ...state, unsaid: '' }, event.why);
      const [host, port] = [hostOf(state.endpoint), portOf(state.endpoint)];
      if (!isAddress(host))
        return fail({ ...state, unsaid: '' }, 6, `Could not resolve host: ${host}`);
      const said = options.verbose
        ? [
            err(
              `* connect to ${addressOf(state.endpoint)} port ${port} failed: Connection refused\n`,
            ),
          ]
        : [];
      return fail(
        { ...state, unsaid: '' },
        7,
        `Failed to connect to ${host} port ${port} after 0 ms: Couldn't connect to server`,
        said,
      );
    }
    case 'broken':
      return state.status === 0
        ? fail(state, 52, 'Empty reply from server')
        : fail(state, 18, 'transfer closed with outstanding read data remaining');
    case 'http-head':
      return onHead({ ...state, status: event.status, headers: event.headers }, event.reason);
    case 'http-body':
      return onBody(state, event.body, event.last);
    case 'message':
    case 'end':
      if (state.version === undefined) return fail(state, 1, 'Received HTTP/0.9 when not allowed');
      return state.isSecure && state.version === '2'
        ? fail(state, 92, 'HTTP/2 stream 1 was not closed cleanly: PROTOCOL_ERROR (err 1)')
        : fail(state, EMPTY_REPLY, 'Empty reply from server');
  }
}

/** Handles a failed connection to an endpoint that is listening. */
function onConnectionFailure(state: CurlState, { code, message }: ConnectionFailure): ProgramStep {
  const hint = `# this port speaks plain http: use http://${state.place.url.replace(/^https:\/\//, '')}\n`;
  const failed = fail(state, code, code === EMPTY_REPLY ? 'Empty reply from server' : message);
  if (code !== NO_TLS || !state.terminal || !message.includes('SYSCALL')) return failed;
  return {
    ...failed,
    effects: failed.effects.flatMap((effect) =>
      effect.type === 'exit' ? [err(hint), effect] : [effect],
    ),
  };
}

const isRedirect = (state: CurlState): boolean =>
  state.options.follow &&
  [301, 302, 303, 307, 308].includes(state.status) &&
  headerOf(state, 'location') !== undefined;

function onHead(before: CurlState, reason: string | undefined): ProgramStep {
  const { options } = before;
  const { unsaid } = before;
  const state = { ...before, unsaid: '' };
  // Over TLS, members use HTTP/2, which has no reason phrase and uses lowercase header names.
  const first = state.isSecure ? `HTTP/2 ${state.status} ` : statusLine(state.status, reason);
  const head = `${first}\r\n${state.headers.map(([k, v]) => `${state.isSecure ? k.toLowerCase() : k}: ${v}\r\n`).join('')}`;
  const isRefused = options.fail && state.status >= 400;
  const effects: ProgramEffect[] = dumped(state, `${head}\r\n`);
  if (options.verbose)
    effects.push(
      err(
        unsaid +
          `${head}${isRefused ? '' : '\r\n'}`
            .replace(/^(?=.)/gm, '< ')
            .replace(/^\r\n/gm, '< \r\n'),
      ),
    );
  if (isRefused) return fail(state, HTTP_ERROR, httpError(state), effects);
  if ((options.include || options.head) && !state.place.discard) effects.push(out(`${head}\r\n`));
  return step(state, effects);
}

/** Writes headers for `-D`. The file gets those of every response. */
function dumped({ options, call }: CurlState, head: string): ProgramEffect[] {
  const path = options.dumpHeader;
  if (path === undefined || path === '/dev/null') return [];
  if (path === '-' || path === '/dev/stdout') return [out(head)];
  if (path === '/dev/stderr') return [err(head)];
  return [
    {
      type: 'file',
      file: UNCHECKED_FILE,
      request: { type: 'write', path, data: encodeLossless(head), append: call > 1 },
    },
  ];
}

function onBody(state: CurlState, body: Bytes, last: boolean): ProgramStep {
  const { options } = state;
  const { discard } = state.place;
  const { number } = state.connection;
  const isClosed = last && state.version !== undefined && headerOf(state, 'connection') === 'close';
  const connection = isClosed ? { number: number + 1, endpoint: undefined } : state.connection;
  const next = { ...state, connection, received: state.received + body.length };
  const effects: ProgramEffect[] = [];
  const shown = options.head ? '' : bytesLine(state, '{', body.length);
  if (shown !== '') effects.push(err(shown));
  if (body.length > 0 && !(discard || options.head || isRedirect(state))) effects.push(out(body));
  if (!last) return step(next, effects);
  if (options.verbose)
    effects.push(
      err(
        isClosed
          ? `* Closing connection ${number}\n`
          : `* Connection #${number} to host ${hostOf(state.endpoint)} left intact\n`,
      ),
    );
  if (isRedirect(state)) return follow(next, effects);
  // This is the only trailer that etcd sends, after a failed gateway call.
  if (options.include && !discard && headerOf(state, 'trailer') === 'Grpc-Trailer-Content-Type')
    effects.push(out('Grpc-Trailer-Content-Type: application/grpc\r\n'));
  if (options.failWithBody === true && state.status >= 400)
    return step(next, [
      ...effects,
      ...errorOutput(options, HTTP_ERROR, httpError(state)),
      { type: 'exit', code: HTTP_ERROR },
    ]);
  return step(next, [...effects, { type: 'exit', code: 0 }]);
}

function follow(state: CurlState, before: readonly ProgramEffect[]): ProgramStep {
  const { options } = state;
  const { redirectsMax = REDIRECTS_MAX } = options;
  if (redirectsMax >= 0 && state.redirects >= redirectsMax)
    return fail(state, 47, `Maximum (${redirectsMax}) redirects followed`, before);
  const url = redirectTarget(state, headerOf(state, 'location') ?? '');
  if (url.type === 'error') return fail(state, 3, BAD_URL, before);
  // After 301 and 302, curl drops the body, even if -X sets the method.
  const asGet = state.status !== 307 && state.status !== 308 && options.data !== undefined;
  const way = connectionTo(state, url.url);
  if (way.type === 'error') return fail(state, way.code, way.message, before);
  const opened = open(
    { ...state, redirects: state.redirects + 1, asGet: state.asGet || asGet, received: 0 },
    url.url,
    way.offer,
  );
  const to = `http${url.url.isSecure ? 's' : ''}://${url.url.host}${url.url.target}`;
  const shown = options.verbose ? [err(`* Issue another request to this URL: '${to}'\n`)] : [];
  return step(opened.state, [...before, ...shown, ...opened.effects]);
}

function written(state: CurlState, answer: FileResponse): ProgramStep {
  if (answer.type !== 'error') return step(state, [{ type: 'exit', code: state.ending ?? 0 }]);
  const quiet = state.options.silent && !state.options.showError;
  const warning = `Warning: Failed to open the file ${state.place.output ?? ''}: ${answer.message.slice(0, 1).toUpperCase()}${answer.message.slice(1)}\n`;
  return step(state, [
    ...(quiet
      ? []
      : [err(warning), err(`curl: (${WRITE_ERROR}) Failure writing output to destination\n`)]),
    { type: 'exit', code: WRITE_ERROR },
  ]);
}

/** The `curl` program. */
export const curl: Program = withInputFiles({
  start,
  step: (state, event, now) =>
    bufferPipeOutput(proceed(saveToOutputFile(onEvent(state, event, now), event), now), event),
  reads: (plain) => {
    const state = plain as StoredCurlState | null; // This is the state that this program returned.
    return state !== null && awaitsOlderInput(state);
  },
});
