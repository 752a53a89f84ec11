/** Parses the curl options commonly used with etcd. Other options are rejected by name. */

import type { HttpVersion } from '#base/text/http-syntax.ts';
import { ownValue } from '#base/text/own-value.ts';
import {
  dataOf,
  headerLinesOf,
  writeOutFormatOf,
  type ArgumentSource,
} from '#terminal/http/curl-arguments.ts';
import type { ReadInput } from '#terminal/http/input-files.ts';

/** A URL, possibly with globs, and the destination of its responses, as plain data. */
export type CurlTarget = {
  readonly url: string;
  /** Whether responses are discarded. */
  readonly discard: boolean;
  /** The output file. `#1` expands to the value of the URL's first glob. */
  readonly output: string | undefined;
  /** `-O`: names the file after the last part of the URL. */
  readonly remoteName: boolean;
};

/** Parsed curl options, as plain data. */
export type CurlOptions = {
  readonly targets: readonly CurlTarget[];
  /** `-g`: treats `[1-9]` and `{a,b}` in URLs literally. */
  readonly globOff: boolean;
  readonly method: string | undefined;
  readonly headers: readonly string[];
  /** The data of all `-d` options, or undefined if there are none. */
  readonly data: string | undefined;
  readonly include: boolean;
  readonly head: boolean;
  readonly get: boolean;
  readonly follow: boolean;
  readonly silent: boolean;
  readonly showError: boolean;
  readonly fail: boolean;
  readonly verbose: boolean;
  /** `-N`: disables output buffering. */
  readonly noBuffer: boolean;
  readonly user: string | undefined;
  /** The files from `--cacert`, `--cert` and `--key`. */
  readonly cacert: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  /** `-k`: skips server certificate verification. */
  readonly insecure: boolean;
  readonly writeOut: string;
  /** Timeout in seconds, or 0 for none. */
  readonly maxTime: number;
  /** `-D`: the file for response headers, or `-` for standard output. */
  readonly dumpHeader?: string | undefined;
  /** `--fail-with-body`: fails on an HTTP error but still prints the body. */
  readonly failWithBody?: boolean;
  readonly retry?: CurlRetry | undefined;
  /** The values of `-A`, `-e` and `-b`. */
  readonly agent?: string | undefined;
  readonly referer?: string | undefined;
  readonly cookies?: readonly string[];
  /** `--max-redirs`. Negative for no limit. */
  readonly redirectsMax?: number | undefined;
  /** `--resolve`: each `HOST:PORT`, and the endpoint to use for it. */
  readonly resolved?: readonly (readonly [string, string])[];
  readonly pathAsIs?: boolean;
  readonly failEarly?: boolean;
  readonly createDirs?: boolean;
};

/** `--retry` and related options, as plain data. */
export type CurlRetry = {
  readonly times: number;
  /** 0 means exponential backoff starting at one second. */
  readonly delaySeconds: number;
  /** 0 means no limit. */
  readonly maxSeconds: number;
  readonly isRefusedToo: boolean;
  readonly isAlways: boolean;
};

export type CurlParse =
  | {
      readonly type: 'ok';
      readonly options: CurlOptions;
      readonly version: HttpVersion;
      readonly warnings: readonly string[];
    }
  | {
      readonly type: 'exit';
      readonly stdout: string;
      readonly stderr: string;
      readonly code: number;
    };

const HINT = "curl: try 'curl --help' or 'curl --manual' for more information\n";

/** Long option names by short option. */
export const SHORT: Readonly<Record<string, string>> = {
  s: 'silent',
  S: 'show-error',
  i: 'include',
  I: 'head',
  L: 'location',
  X: 'request',
  d: 'data',
  H: 'header',
  u: 'user',
  w: 'write-out',
  o: 'output',
  m: 'max-time',
  G: 'get',
  N: 'no-buffer',
  f: 'fail',
  k: 'insecure',
  E: 'cert',
  g: 'globoff',
  v: 'verbose',
  A: 'user-agent',
  D: 'dump-header',
  x: 'proxy',
  e: 'referer',
  b: 'cookie',
  c: 'cookie-jar',
  '0': 'http1.0',
  '6': 'ipv6',
  q: 'disable',
  Z: 'parallel',
  R: 'remote-time',
  O: 'remote-name',
  V: 'version',
  h: 'help',
  '4': 'ipv4',
  '#': 'progress-bar',
};
/** Options of the real curl that are refused, and what to use instead. */
const UNSUPPORTED: readonly (readonly [options: string, advice: string])[] = [
  ['-F --form --form-string', 'etcd does not need multipart forms: use --data-urlencode'],
  ['-T --upload-file', 'use -X PUT --data-binary @FILE'],
  ['--url-query', 'use -G --data-urlencode'],
  ['-K --config', 'give the options as arguments'],
  ['-n --netrc --netrc-file', 'use -u USER:PASSWORD'],
  ['-: --next', 'run curl again'],
];
const DATA_OPTIONS = 'data data-raw data-binary data-ascii data-urlencode json'.split(' ');
const NUMBER_OPTIONS = 'max-time connect-timeout retry retry-delay retry-max-time max-redirs'.split(
  ' ',
);
export const WITH_VALUE = new Set([
  'request',
  ...DATA_OPTIONS,
  'header',
  'user',
  'write-out',
  'output',
  ...NUMBER_OPTIONS,
  'user-agent',
  'url',
  'dump-header',
  'noproxy',
  'proxy',
  'resolve',
  'referer',
  'cookie',
  'cookie-jar',
  'keepalive-time',
  'limit-rate',
  'cacert',
  'cert',
  'key',
  'capath',
  'cert-type',
  'key-type',
  ...'ciphers tls13-ciphers curves tls-max expect100-timeout happy-eyeballs-timeout-ms'.split(' '),
]);
export const SWITCHES = new Set([
  ...Object.values(SHORT),
  'no-progress-meter',
  'http1.1',
  'http2',
  'tlsv1.2',
  'tlsv1.3',
  'compressed',
  'globoff',
  'retry-connrefused',
  'retry-all-errors',
  'fail-with-body',
  'fail-early',
  'create-dirs',
  'tcp-nodelay',
  'http2-prior-knowledge',
  'path-as-is',
  // Socket, handshake and display options that are not simulated or already match the default.
  ...'keepalive no-keepalive tcp-fastopen no-tcp-nodelay no-sessionid no-alpn no-npn false-start tlsv1 tlsv1.0 tlsv1.1'.split(
    ' ',
  ),
  ...'ssl-no-revoke ssl-revoke-best-effort styled-output no-styled-output progress-meter no-compressed tr-encoding basic'.split(
    ' ',
  ),
]);

const HELP = `Usage: curl [options...] <url>
     --cacert <file>        trust servers of this authority
 -E, --cert <file>          show this certificate; --key <file> has its key
 -D, --dump-header <file>   write the response's headers to a file
 -d, --data <data>          send data, POST unless -X says otherwise; @file reads a file
     --data-urlencode <d>   send [name]=content or [name]@file percent-encoded
 -f, --fail                 an HTTP error is an error; --fail-with-body prints its body too
 -g, --globoff             [1-9] and {a,b} in a URL mean themselves
 -G, --get                  put the data into the URL
 -H, --header <header>      send a header
 -I, --head                 ask for the headers only
 -i, --include              print the response's headers too
     --json <data>          send JSON
 -k, --insecure             trust every server
 -L, --location             follow redirects
 -m, --max-time <seconds>   give up after so long
 -N, --no-buffer            print at once, in a pipe too
 -O, --remote-name          write the answer to a file named as the URL ends
 -o, --output <file>        write the answer to a file
     --retry <times>        try again after a passing error; also --retry-delay, --retry-connrefused
 -s, --silent               no error messages
 -u, --user <user:password> basic authentication
 -v, --verbose              print what goes over the wire
 -w, --write-out <format>   print after the answer: %{http_code}, %{content_type}
 -X, --request <method>     the method
`;

interface Draft {
  urls: string[];
  /** The `-o` paths, with undefined for `-O`. */
  outputs: (string | undefined)[];
  data: string | undefined;
  cookies: string[];
  resolved: (readonly [string, string])[];
  warnings: string[];
  headers: string[];
  values: Map<string, string>;
  switches: Set<string>;
}

function set(draft: Draft, name: string, value: string, read: ReadInput): void {
  const source: ArgumentSource = {
    read,
    warn: (text) => {
      if (!draft.switches.has('silent')) draft.warnings.push(text);
    },
  };
  if (DATA_OPTIONS.includes(name)) {
    const before = draft.data === undefined ? '' : `${draft.data}${name === 'json' ? '' : '&'}`;
    draft.data = before + dataOf(name, value, source);
    if (name === 'json') draft.switches.add(name);
  } else if (name === 'header') draft.headers.push(...headerLinesOf(value, source));
  else if (name === 'write-out') draft.values.set(name, writeOutFormatOf(value, source));
  else if (name === 'url') draft.urls.push(value);
  else if (name === 'output') draft.outputs.push(value);
  else if (name === 'cookie') draft.cookies.push(value);
  else if (name === 'resolve') {
    const [, host, port, address] = RESOLVE.exec(value) ?? [];
    draft.resolved.push([`${host}:${port}`, `${address}:${port}`]);
  } else draft.values.set(name, value);
}

const RESOLVE = /^([\w.-]+):(\d+):([\d.]+|\[[\da-f:]+\])$/i;
const notSupported = (advice: string): string => `is not supported here: ${advice}`;

/** Returns why an option cannot have this value, if there is a reason. */
function problemOf(name: string, value: string): string | undefined {
  if (NUMBER_OPTIONS.includes(name)) {
    const form =
      name === 'max-time' || name === 'connect-timeout' ? /^-?(?:\d+(?:\.\d*)?|\.\d+)$/ : /^-?\d+$/;
    if (!form.test(value)) return 'expected a proper numerical parameter';
    if (Number(value) < 0 && name !== 'max-redirs')
      return 'expected a positive numerical parameter';
  }
  if (name === 'user' && !value.includes(':') && value !== '')
    return notSupported('curl cannot ask for the password, so use USER:PASSWORD');
  if (name === 'proxy' && value !== '') return notSupported('there are no proxies');
  if (name === 'resolve' && !RESOLVE.test(value)) return notSupported('use HOST:PORT:ADDRESS');
  if ((name === 'cert-type' || name === 'key-type') && value.toUpperCase() !== 'PEM')
    return notSupported('use PEM files');
  return undefined;
}

const usageError = (text: string): CurlParse => ({
  type: 'exit',
  stdout: '',
  stderr: text,
  code: 2,
});
const badOption = (word: string, problem: string): CurlParse =>
  usageError(`curl: option ${word}: ${problem}\n${HINT}`);

function unknown(word: string): CurlParse {
  const [, advice] = UNSUPPORTED.find(([options]) => options.split(' ').includes(word)) ?? [];
  return badOption(word, advice === undefined ? 'is unknown' : notSupported(advice));
}

/** Parses the arguments after `curl`. */
export function parseCurl(words: readonly string[], read: ReadInput): CurlParse {
  const draft: Draft = {
    urls: [],
    outputs: [],
    data: undefined,
    cookies: [],
    resolved: [],
    warnings: [],
    headers: [],
    values: new Map(),
    switches: new Set(),
  };
  const left = [...words];
  for (let word = left.shift(); word !== undefined && word !== '--'; word = left.shift()) {
    if (!word.startsWith('-') || word === '-') {
      draft.urls.push(word);
      continue;
    }
    const isLong = word.startsWith('--');
    const [option, rest] = isLong ? [word, ''] : [word.slice(0, 2), word.slice(2)];
    const name = isLong ? word.slice(2) : (ownValue(SHORT, word.charAt(1)) ?? '');
    if (WITH_VALUE.has(name)) {
      const value = rest === '' ? left.shift() : rest;
      if (value === undefined) return badOption(option, 'requires parameter');
      const problem = problemOf(name, value);
      if (problem !== undefined) return badOption(option, problem);
      set(draft, name, value, read);
      continue;
    }
    if (!SWITCHES.has(name)) return unknown(option);
    if (name === 'remote-name') draft.outputs.push(undefined);
    else draft.switches.add(name);
    if (rest !== '') left.unshift(`-${rest}`);
  }
  draft.urls.push(...left);
  return finish(draft, words.length === 0);
}

/** Pairs the nth URL with the nth `-o` or `-O`. */
function targetOf(url: string, index: number, { outputs }: Draft): CurlTarget {
  const output = outputs[index];
  return {
    url,
    discard: output === '/dev/null',
    output: ['/dev/null', '/dev/stdout', '-'].includes(output ?? '') ? undefined : output,
    remoteName: index < outputs.length && output === undefined,
  };
}

const secondsOf = (values: Draft['values'], name: string): number =>
  Number(values.get(name) ?? '0') || 0;

function retryOf({ values, switches }: Draft): CurlRetry | undefined {
  const times = secondsOf(values, 'retry');
  if (times <= 0) return undefined;
  return {
    times,
    delaySeconds: secondsOf(values, 'retry-delay'),
    maxSeconds: secondsOf(values, 'retry-max-time'),
    isRefusedToo: switches.has('retry-connrefused') || switches.has('retry-all-errors'),
    isAlways: switches.has('retry-all-errors'),
  };
}

/** Adds the headers of `--json`, unless they are given. */
const headersOf = ({ headers, switches }: Draft): readonly string[] => [
  ...headers,
  ...(switches.has('json') ? ['Content-Type', 'Accept'] : [])
    .filter(
      (name) => !headers.some((line) => line.toLowerCase().startsWith(`${name.toLowerCase()}:`)),
    )
    .map((name) => `${name}: application/json`),
];

function finish(draft: Draft, hasNoArguments: boolean): CurlParse {
  const { switches, values } = draft;
  if (switches.has('help')) return { type: 'exit', stdout: HELP, stderr: '', code: 0 };
  if (switches.has('version'))
    return {
      type: 'exit',
      stdout: 'curl 7.88.1 (etcd playground)\nProtocols: http https\n',
      stderr: '',
      code: 0,
    };
  if (draft.urls.length === 0)
    return usageError(`${hasNoArguments ? '' : 'curl: no URL specified!\n'}${HINT}`);
  if (switches.has('head') && draft.data !== undefined && !switches.has('get'))
    return usageError(
      'Warning: You can only select one HTTP request method! You asked for both POST \nWarning: (-d, --data) and HEAD (-I, --head).\n',
    );
  if (values.has('capath') && !values.has('cacert') && !switches.has('insecure'))
    draft.warnings.push(`--capath ${notSupported('use --cacert')}`);
  if (draft.resolved.length > 0 && draft.urls.some((url) => /^https:/i.test(url)))
    draft.warnings.push(`--resolve with https ${notSupported('use the address of the member')}`);
  const options: CurlOptions = {
    targets: draft.urls.map((url, i) => targetOf(url, i, draft)),
    globOff: switches.has('globoff'),
    method: values.get('request'),
    headers: headersOf(draft),
    data: draft.data,
    include: switches.has('include'),
    head: switches.has('head'),
    get: switches.has('get'),
    follow: switches.has('location'),
    silent: switches.has('silent'),
    showError: switches.has('show-error'),
    fail: switches.has('fail'),
    verbose: switches.has('verbose'),
    noBuffer: switches.has('no-buffer'),
    user: values.get('user'),
    cacert: values.get('cacert'),
    cert: values.get('cert'),
    key: values.get('key'),
    insecure: switches.has('insecure'),
    writeOut: values.get('write-out') ?? '',
    maxTime: secondsOf(values, 'max-time'),
    dumpHeader: values.get('dump-header'),
    failWithBody: switches.has('fail-with-body'),
    retry: retryOf(draft),
    agent: values.get('user-agent'),
    referer: values.get('referer')?.replace(/;auto$/, ''),
    // Other values name cookie files, which stay empty because etcd sets no cookies.
    cookies: draft.cookies.filter((cookie) => cookie.includes('=')),
    redirectsMax: values.has('max-redirs') ? Number(values.get('max-redirs')) : undefined,
    resolved: draft.resolved,
    pathAsIs: switches.has('path-as-is'),
    failEarly: switches.has('fail-early'),
    createDirs: switches.has('create-dirs'),
  };
  const version = switches.has('http1.0') ? '1.0' : switches.has('http1.1') ? '1.1' : '2';
  return { type: 'ok', options, version, warnings: draft.warnings };
}
