/**
 * The `http` command, with HTTPie's request syntax (`http PUT url name==value`) as used in
 * tutorials.
 */

import { ownValue } from '#base/text/own-value.ts';
import { elementAt } from '#base/assert.ts';
import { base64 } from '#base/text/base64.ts';
import { scanJson, type JsonNode } from '#etcd/api/json/scan.ts';
import { concatBytes, EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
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
  Program,
  ProgramEffect,
  ProgramEvent,
  ProgramStart,
  ProgramStep,
} from '#terminal/program.ts';
import { parseUrl, percentEncode, statusLine, withQuery } from '#terminal/http/url.ts';

type Header = readonly [string, string];
type HttpieState = {
  readonly head: boolean;
  readonly body: boolean;
  readonly pretty: boolean;
  readonly headers: readonly Header[];
  readonly status: number;
  readonly received: Bytes;
  readonly stream: boolean;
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
  'usage:\n    http [METHOD] URL [REQUEST_ITEM ...]\n\n  name==value   in the query      name=value   in the JSON body (with -f in a form)\n  name:=json    raw JSON          Name:value   a header\n  -v  the request too   -h  headers only   -b  body only   -f  form\n' +
  '  --verify=FILE, --verify=no   whose servers are trusted   --cert=FILE --cert-key=FILE   what is shown to them\n';

const step = (state: Serializable, effects: readonly ProgramEffect[]): ProgramStep => ({
  state,
  effects,
});
const out = (text: string): ProgramEffect => ({ type: 'stdout', data: utf8(text) });
const err = (text: string): ProgramEffect => ({ type: 'stderr', data: utf8(text) });

interface Items {
  readonly query: string[];
  readonly headers: Header[];
  /** Field names and their JSON values. */
  readonly body: (readonly [string, string])[];
  readonly form: string[];
}

/** Adds a request item to the query, headers or body. Returns false if it is invalid. */
function addItem(items: Items, text: string): boolean {
  const match = /^([^:=]+)(==|:=|=|:)([\s\S]*)$/.exec(text);
  if (match === null) return false;
  const [, name = '', separator, value = ''] = match;
  if (separator === '==') items.query.push(`${percentEncode(name)}=${percentEncode(value)}`);
  else if (separator === ':') items.headers.push([name, value]);
  else {
    items.body.push([name, separator === ':=' ? value : JSON.stringify(value)]);
    items.form.push(`${percentEncode(name)}=${percentEncode(value)}`);
  }
  return true;
}

const LONG: Readonly<Record<string, string>> = {
  '--verbose': '-v',
  '--headers': '-h',
  '--body': '-b',
  '--form': '-f',
  '--json': '-j',
  '--auth': '-a',
};

/** Extracts `-a USER:PASSWORD` from the arguments. */
function withoutAuth(all: readonly string[]): {
  readonly words: readonly string[];
  readonly auth: string | undefined;
} {
  const at = all.findIndex((word) => word === '-a' || word.startsWith('--auth='));
  if (at < 0) return { words: all, auth: undefined };
  const glued = all[at]?.startsWith('--auth=') === true;
  return {
    words: [...all.slice(0, at), ...all.slice(at + (glued ? 1 : 2))],
    auth: glued ? all[at]?.slice('--auth='.length) : all[at + 1],
  };
}

/** Extracts `--verify`, `--cert` and `--cert-key` from the arguments. */
function withoutCertificates(all: readonly string[]): {
  readonly words: readonly string[];
  readonly options: CertificateOptions;
} {
  const found = new Map<string, string>();
  const words: string[] = [];
  for (let i = 0; i < all.length; i++) {
    const [, name, glued] = /^--(verify|cert|cert-key)(?:=(.*))?$/s.exec(elementAt(all, i)) ?? [];
    if (name === undefined) words.push(elementAt(all, i));
    else found.set(name, glued ?? all[++i] ?? '');
  }
  const verify = found.get('verify') ?? 'yes';
  const isWord = /^(yes|true|no|false)$/i.test(verify);
  return {
    words,
    options: {
      insecure: /^(no|false)$/i.test(verify),
      cacert: isWord ? undefined : verify,
      cert: found.get('cert'),
      key: found.get('cert-key'),
    },
  };
}

function start(s: ProgramStart): ProgramStep {
  const { words: given, options } = withoutCertificates(s.argv.slice(1));
  const { words, auth } = withoutAuth(given.map((word) => ownValue(LONG, word) ?? word));
  const flags = new Set(words.filter((w) => /^-[vhbfj]+$/.test(w)).join(''));
  const plain = words.filter((w) => !w.startsWith('-'));
  const named = plain.length > 1 && /^[A-Za-z]+$/.test(elementAt(plain, 0));
  const [address, ...rest] = named ? plain.slice(1) : plain;
  if (address === undefined || words.includes('--help'))
    return step(null, [
      address === undefined ? err(USAGE) : out(USAGE),
      { type: 'exit', code: address === undefined ? 2 : 0 },
    ]);
  const items: Items = { query: [], headers: [], body: [], form: [] };
  for (const item of rest)
    if (!addItem(items, item))
      return step(null, [
        err(`http: error: ${item}: not a request item\n\n${USAGE}`),
        { type: 'exit', code: 2 },
      ]);
  const url = parseUrl(address.startsWith(':') ? `localhost${address}` : address);
  if (url.type === 'error')
    return step(null, [err(`http: error: InvalidURL: ${address}\n`), { type: 'exit', code: 1 }]);
  if (url.url.isSecure && s.hasTls !== true)
    return step(null, [
      err(`http: error: members speak http here: use ${address.replace(/^https/i, 'http')}\n`),
      { type: 'exit', code: 1 },
    ]);
  const form = flags.has('f');
  const body =
    items.body.length === 0
      ? EMPTY_BYTES
      : utf8(
          form
            ? items.form.join('&')
            : `{${items.body.map(([k, v]) => `${JSON.stringify(k)}: ${v}`).join(', ')}}`,
        );
  const method = named ? elementAt(plain, 0).toUpperCase() : items.body.length > 0 ? 'POST' : 'GET';
  const target = withQuery(url.url.target, items.query.join('&'));
  const type: readonly Header[] =
    body.length === 0
      ? []
      : [
          [
            'Content-Type',
            form ? 'application/x-www-form-urlencoded; charset=utf-8' : 'application/json',
          ],
          ['Content-Length', String(body.length)],
        ];
  const headers: readonly Header[] = [
    ['Host', url.url.host],
    ['User-Agent', 'HTTPie/3.2.1'],
    ['Accept', body.length > 0 && !form ? 'application/json, */*;q=0.5' : '*/*'],
    ...type,
    ...(auth === undefined ? [] : [['Authorization', `Basic ${base64(utf8(auth))}`] as const]),
    ...items.headers,
  ];
  const terminal = s.columns > 0;
  const state: HttpieState = {
    head: flags.has('h') || (!flags.has('b') && terminal),
    body: !flags.has('h'),
    pretty: terminal,
    headers: [],
    status: 0,
    received: EMPTY_BYTES,
    stream: target.includes('stream=true') || /\/v3(beta)?\/watch/.test(target),
  };
  const shown = flags.has('v')
    ? [
        out(
          `${method} ${target} HTTP/1.1\n${headers
            .map(([k, v]) => `${k}: ${v}\n`)
            .toSorted()
            .join('')}\n${body.length > 0 ? `${fromUtf8(body)}\n\n` : ''}\n`,
        ),
      ]
    : [];
  const request = {
    type: 'open-http',
    call: 1,
    endpoint: url.url.endpoint,
    method,
    target,
    headers,
    body,
  } as const;
  if (!url.url.isSecure) return step(state, [...shown, { ...request, connection: 'plain' }]);
  const questions = certFileRequests(options);
  const waiting: PendingRequest = {
    request: { ...request, endpoint: `https://${request.endpoint}` },
    options,
    files: {},
    left: questions.length,
  };
  const next =
    questions.length === 0
      ? dial({ ...state, waiting }, waiting)
      : step({ ...state, waiting }, questions);
  return { state: next.state, effects: [...shown, ...next.effects] };
}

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
  if (event.type !== 'call') return step(plain, []);
  const call = event.event;
  switch (call.type) {
    case 'http-head': {
      const headers = call.headers
        .map(([k, v]) => `${k}: ${v}\n`)
        .toSorted()
        .join('');
      return step(
        { ...state, headers: call.headers, status: call.status },
        state.head ? [out(`${statusLine(call.status)}\n${headers}\n`)] : [],
      );
    }
    case 'http-body': {
      if (state.stream && !call.last)
        return step(state, state.body ? [{ type: 'stdout', data: call.body }] : []);
      const received = concatBytes([state.received, call.body]);
      const next = { ...state, received };
      return call.last
        ? step(next, [
            ...(state.body && received.length > 0 ? [out(shownBody(next))] : []),
            { type: 'exit', code: 0 },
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
export const httpie: Program = { start, step: (state, event) => onEvent(state, event) };
