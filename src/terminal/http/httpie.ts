/**
 * The `http` command, with HTTPie's request syntax (`http PUT url name==value`) as used in
 * tutorials.
 */

import { hasCorrection } from '#base/compatibility-level.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { base64 } from '#base/text/base64.ts';
import { scanJson, type JsonNode } from '#etcd/api/json/scan.ts';
import {
  concatBytes,
  EMPTY_BYTES,
  encodeLossless,
  fromUtf8,
  utf8,
  type Bytes,
} from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { FileResponse } from '#terminal/file-request.ts';
import {
  contentOf,
  curlTlsConfig,
  certFileRequests,
  certOptionOf,
  type CertificateOptions,
  type CurlFiles,
} from '#terminal/http/curl-tls.ts';
import type {
  CallEvent,
  Program,
  ProgramEffect,
  ProgramEvent,
  ProgramStart,
  ProgramStep,
} from '#terminal/program.ts';
import type { Header } from '#terminal/http/curl-state.ts';
import {
  formBody,
  HttpieError,
  jsonBody,
  parseHttpie,
  readItems,
  splitOperands,
  type HttpieArguments,
  type RequestItems,
} from '#terminal/http/httpie-arguments.ts';
import { withInputFiles, type ReadInput } from '#terminal/http/input-files.ts';
import { credentialsOf, parseUrl, statusLine, withQuery } from '#terminal/http/url.ts';

type HttpieState = {
  readonly head: boolean;
  readonly body: boolean;
  readonly pretty: boolean;
  readonly headers: readonly Header[];
  readonly status: number;
  readonly received: Bytes;
  readonly stream: boolean;
  readonly checksStatus?: boolean;
  /** Whether a failed check prints a warning, because the user may not see the response. */
  readonly warns?: boolean;
  readonly timeoutSeconds?: number;
  /** The pending request while its certificate files are being read. */
  readonly waiting?: PendingRequest | undefined;
};
type PendingRequest = {
  readonly request: Omit<Extract<ProgramEffect, { readonly type: 'open-http' }>, 'connection'>;
  readonly options: CertificateOptions;
  readonly files: CurlFiles;
  readonly left: number;
};

const USAGE =
  'usage:\n    http [METHOD] URL [REQUEST_ITEM ...]\n\n  name==value   in the query      name=value   in the JSON body (with -f in a form)\n  name:=json    raw JSON          Name:value   a header\n  name=@file    from a file       @file        the whole body, like a pipe\n  --check-status   --ignore-stdin   --print=HBhb   --timeout=SECONDS\n  -v  the request too   -h  headers only   -b  body only   -f  form\n' +
  '  --verify=FILE, --verify=no   whose servers are trusted   --cert=FILE --cert-key=FILE   what is shown to them\n';

const step = (state: Serializable, effects: readonly ProgramEffect[]): ProgramStep => ({
  state,
  effects,
});
const out = (text: string): ProgramEffect => ({ type: 'stdout', data: utf8(text) });
const err = (text: string): ProgramEffect => ({ type: 'stderr', data: utf8(text) });

function certificateOptions({ options }: HttpieArguments): CertificateOptions {
  const verify = options.get('verify') ?? 'yes';
  return {
    insecure: /^(?:no|false)$/i.test(verify),
    cacert: /^(?:yes|true|no|false)$/i.test(verify) ? undefined : verify,
    cert: options.get('cert'),
    key: options.get('cert-key'),
  };
}

/** Returns the parts to print: `H` and `B` of the request, and `h` and `b` of the response. */
function printedParts({ options }: HttpieArguments, isTerminal: boolean): string {
  const parts = options.get('print');
  if (parts !== undefined && !/^[HBhb]*$/.test(parts))
    throw new HttpieError(`--print=${parts} is not supported here: choose from H, B, h and b`);
  if (options.has('quiet')) return '';
  if (parts !== undefined) return parts;
  if (options.has('headers')) return 'h';
  if (options.has('body')) return 'b';
  return options.has('verbose') ? 'HBhb' : isTerminal ? 'hb' : 'b';
}

function bodyOf({ options }: HttpieArguments, items: RequestItems): string | undefined {
  const encode = options.has('form') ? formBody : jsonBody;
  const fields = items.fields.length === 0 ? undefined : encode(items.fields);
  const [body, ...more] = [fields, items.body, options.get('raw')].filter(
    (one) => one !== undefined,
  );
  if (more.length > 0)
    throw new HttpieError(
      'Request body (from stdin, --raw or a file) and request data (key=value) cannot be mixed.',
    );
  return body;
}

function requestHeaders(
  { options }: HttpieArguments,
  items: RequestItems,
  {
    host,
    auth,
    body,
  }: { readonly host: string; readonly auth: string | undefined; readonly body: Bytes },
): readonly Header[] {
  if (auth?.includes(':') === false)
    throw new HttpieError('http cannot ask for the password here, so use -a USER:PASSWORD');
  const isJson = !options.has('form') && (options.has('json') || body.length > 0);
  const formType = options.has('form')
    ? 'application/x-www-form-urlencoded; charset=utf-8'
    : undefined;
  const defaults: RequestItems['headers'] = [
    ['Host', host],
    ['User-Agent', 'HTTPie/3.2.1'],
    ['Accept', isJson ? 'application/json, */*;q=0.5' : '*/*'],
    ['Content-Type', isJson ? 'application/json' : formType],
    ['Content-Length', body.length > 0 ? String(body.length) : undefined],
    ['Authorization', auth && `Basic ${base64(encodeLossless(auth))}`],
  ];
  const given = new Set(items.headers.map(([name]) => name.toLowerCase()));
  return [...defaults.filter(([name]) => !given.has(name.toLowerCase())), ...items.headers].flatMap(
    ([name, value]) => (value === undefined ? [] : [[name, value] as const]),
  );
}

const headerLines = (headers: readonly Header[]): string =>
  headers
    .map(([name, value]) => `${name}: ${value}\n`)
    .toSorted()
    .join('');

const failure = (text: string, code: number): ProgramStep =>
  step(null, [err(text), { type: 'exit', code }]);

function start(s: ProgramStart, read: ReadInput): ProgramStep {
  try {
    return send(s, parseHttpie(s.argv.slice(1)), read);
  } catch (error) {
    if (!(error instanceof HttpieError)) throw error;
    return failure(`http: error: ${error.message}\n\n${USAGE}`, 2);
  }
}

function send(s: ProgramStart, args: HttpieArguments, read: ReadInput): ProgramStep {
  const { options, operands } = args;
  if (options.has('help')) return step(null, [out(USAGE), { type: 'exit', code: 0 }]);
  const { method: named, address, items: rest } = splitOperands(operands);
  if (address === undefined) return failure(USAGE, 2);
  const items = readItems(rest, read);
  const parsed = parseUrl(address.replace(/^:\/\//, '').replace(/^:(?=\d)/, 'localhost:'));
  if (parsed.type === 'error') return failure(`http: error: InvalidURL: ${address}\n`, 1);
  const { url } = parsed;
  if (url.isSecure && s.hasTls !== true)
    return failure(
      `http: error: members speak http here: use ${address.replace(/^https/i, 'http')}\n`,
      1,
    );
  const text = bodyOf(args, items);
  const body = encodeLossless(text ?? '');
  const method = named?.toUpperCase() ?? (text === undefined ? 'GET' : 'POST');
  const target = withQuery(url.target, items.query.join('&'));
  const auth = options.get('auth') ?? credentialsOf(address);
  const headers = requestHeaders(args, items, { host: url.host, auth, body });
  const timeoutSeconds = Number(options.get('timeout') ?? 0);
  if (!(timeoutSeconds >= 0 && timeoutSeconds < Infinity))
    throw new HttpieError('--timeout needs a number of seconds');
  const parts = printedParts(args, s.columns > 0);
  const style = options.get('pretty') ?? (s.columns > 0 ? 'all' : 'none');
  const state: HttpieState = {
    head: parts.includes('h'),
    body: parts.includes('b'),
    pretty: style === 'all' || style === 'format',
    headers: [],
    status: 0,
    received: EMPTY_BYTES,
    stream: options.has('stream') || /stream=true|\/v3(?:beta)?\/watch/.test(target),
    checksStatus: options.has('check-status'),
    warns: s.columns === 0 || options.has('quiet'),
    timeoutSeconds,
  };
  const shown =
    (parts.includes('H') ? `${method} ${target} HTTP/1.1\n${headerLines(headers)}\n` : '') +
    (parts.includes('B') && body.length > 0 ? `${fromUtf8(body)}\n\n` : '');
  const before = [...(shown === '' ? [] : [out(`${shown}\n`)]), ...restartTimeout(state)];
  const request = {
    type: 'open-http',
    call: 1,
    endpoint: url.endpoint,
    method,
    target,
    headers,
    body,
    ...(hasCorrection(s, 'httpChecks') && ({ rawVersion: '1.1' } as const)),
  } as const;
  if (!url.isSecure) return step(state, [...before, { ...request, connection: 'plain' }]);
  const certificates = certificateOptions(args);
  const questions = certFileRequests(certificates);
  const waiting: PendingRequest = {
    request: { ...request, endpoint: `https://${request.endpoint}` },
    options: certificates,
    files: {},
    left: questions.length,
  };
  const next =
    questions.length === 0
      ? dial({ ...state, waiting }, waiting)
      : step({ ...state, waiting }, questions);
  return { state: next.state, effects: [...before, ...next.effects] };
}

/** `--timeout` limits the time without any data, not the whole request. */
const restartTimeout = ({ timeoutSeconds = 0 }: HttpieState): readonly ProgramEffect[] =>
  timeoutSeconds > 0
    ? [{ type: 'timer', timer: 1, afterMicros: Math.round(timeoutSeconds * MICROS_PER_SECOND) }]
    : [];

/** With `--check-status`, a 3xx, 4xx or 5xx status exits with its first digit. */
const exitCode = ({ checksStatus, status }: HttpieState): number =>
  checksStatus === true && status >= 300 ? Math.floor(status / 100) : 0;

/** Sends the request once all certificates are loaded. */
function dial(state: HttpieState, { request, options, files }: PendingRequest): ProgramStep {
  const way = curlTlsConfig(options, files);
  if (way.type === 'error')
    return step(state, [err(`http: error: OSError: ${way.message}\n`), { type: 'exit', code: 1 }]);
  return step({ ...state, waiting: undefined }, [{ ...request, connection: way.offer }]);
}

function onFile(state: HttpieState, file: number, answer: FileResponse): ProgramStep {
  const { waiting } = state;
  const role = certOptionOf(file);
  if (waiting === undefined || role === undefined) return step(state, []);
  const next = {
    ...waiting,
    files: { ...waiting.files, [role]: contentOf(answer) },
    left: waiting.left - 1,
  };
  return next.left === 0 ? dial(state, next) : step({ ...state, waiting: next }, []);
}

/** Formats JSON like HTTPie, with sorted keys and four-space indentation. */
function pretty(node: JsonNode, indent: string): string {
  const inner = `${indent}    `;
  switch (node.type) {
    case 'object': {
      const entries = node.entries.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
      return entries.length === 0
        ? '{}'
        : `{\n${entries.map(([k, v]) => `${inner}${JSON.stringify(k)}: ${pretty(v, inner)}`).join(',\n')}\n${indent}}`;
    }
    case 'array':
      return node.items.length === 0
        ? '[]'
        : `[\n${node.items.map((i) => inner + pretty(i, inner)).join(',\n')}\n${indent}]`;
    case 'string':
      return JSON.stringify(node.text);
    case 'number':
      return node.text;
    case 'bool':
      return String(node.value);
    case 'null':
      return 'null';
  }
}

function shownBody(state: HttpieState): string {
  const text = fromUtf8(state.received);
  if (!state.pretty) return text;
  const scanned = scanJson(text);
  return `${scanned.type === 'ok' ? pretty(scanned.node, '') : text}\n\n`;
}

function onEvent(plain: Serializable, event: ProgramEvent): ProgramStep {
  const state = plain as HttpieState | null; // This is the state that this program returned.
  if (state === null) return step(plain, []);
  if (event.type === 'signal')
    return step(state, [{ type: 'exit', code: event.signal === 'INT' ? 130 : 143 }]);
  if (event.type === 'file') return onFile(state, event.file, event.answer);
  if (event.type === 'timer')
    return failure(`http: error: Request timed out (${state.timeoutSeconds ?? 0}s).\n`, 2);
  if (event.type !== 'call') return step(plain, []);
  const next = onCall(state, event.event);
  return { ...next, effects: [...restartTimeout(state), ...next.effects] };
}

function onCall(state: HttpieState, call: CallEvent): ProgramStep {
  switch (call.type) {
    case 'http-head': {
      const headers = headerLines(call.headers);
      const next = { ...state, headers: call.headers, status: call.status };
      const status = statusLine(call.status, call.reason);
      const warning = err(`\nhttp: warning: ${status.replace('/1.1', '')}\n\n\n`);
      return step(next, [
        ...(state.warns === true && exitCode(next) !== 0 ? [warning] : []),
        ...(state.head ? [out(`${status}\n${headers}\n`)] : []),
      ]);
    }
    case 'http-body': {
      if (state.stream && !call.last)
        return step(state, state.body ? [{ type: 'stdout', data: call.body }] : []);
      const received = concatBytes([state.received, call.body]);
      const next = { ...state, received };
      return call.last
        ? step(next, [
            ...(state.body && received.length > 0 ? [out(shownBody(next))] : []),
            { type: 'exit', code: exitCode(next) },
          ])
        : step(next, []);
    }
    case 'refused': {
      const { why } = call;
      const kind =
        why === undefined
          ? 'ConnectionError: [Errno 111] Connection refused'
          : `SSLError: ${why.message}`;
      return step(state, [err(`http: error: ${kind}\n`), { type: 'exit', code: 1 }]);
    }
    default:
      return step(state, [
        err('http: error: ConnectionError: Connection aborted\n'),
        { type: 'exit', code: 1 },
      ]);
  }
}

/** The `http` program. */
export const httpie: Program = withInputFiles({
  start,
  step: (state, event) => onEvent(state, event),
  pipedInputOption: (argv) =>
    argv.some((word) => /^(?:--ignore-stdin|-[vhbfjqS]*I[vhbfjqS]*)$/.test(word))
      ? undefined
      : '--raw',
});
