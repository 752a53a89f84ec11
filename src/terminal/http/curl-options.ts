/** Parses the curl options commonly used with etcd. Other options are rejected by name. */

import { elementAt } from '#base/assert.ts';
import { percentEncode } from '#terminal/http/url.ts';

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
  /** The `-d` values joined with `&`, or undefined if there are none. `@-` means standard input. */
  readonly data: string | undefined;
  readonly dataFromInput: boolean;
  /** The file from `-d @file`. */
  readonly dataFile: string | undefined;
  /** `--data-binary`: keeps line endings from a file or standard input. */
  readonly dataBinary: boolean;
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
  | { readonly type: 'ok'; readonly options: CurlOptions }
  | {
      readonly type: 'exit';
      readonly stdout: string;
      readonly stderr: string;
      readonly code: number;
    };

const HINT = "curl: try 'curl --help' or 'curl --manual' for more information\n";

/** Long option names by short option. */
const SHORT: Readonly<Record<string, string>> = {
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
const WITH_VALUE = new Set([
  'request',
  'data',
  'data-raw',
  'data-binary',
  'data-ascii',
  'data-urlencode',
  'json',
  'header',
  'user',
  'write-out',
  'output',
  'max-time',
  'connect-timeout',
  'user-agent',
  'url',
  'retry',
  'retry-delay',
  'retry-max-time',
  'dump-header',
  'noproxy',
  'proxy',
  'resolve',
  'referer',
  'cookie',
  'cookie-jar',
  'keepalive-time',
  'limit-rate',
  'max-redirs',
  'cacert',
  'cert',
  'key',
  'capath',
  'cert-type',
  'key-type',
  ...'ciphers tls13-ciphers curves tls-max expect100-timeout happy-eyeballs-timeout-ms'.split(' '),
]);
const SWITCHES = new Set([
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
 -d, --data <data>          send data, POST unless -X says otherwise
     --data-urlencode <d>   send data percent-encoded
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
  data: string[];
  file: string | undefined;
  headers: string[];
  values: Map<string, string>;
  switches: Set<string>;
}

function encodeData(text: string): string {
  const cut = text.indexOf('=');
  return cut < 0
    ? percentEncode(text)
    : `${text.slice(0, cut)}${cut === 0 ? '' : '='}${percentEncode(text.slice(cut + 1))}`;
}

function set(draft: Draft, name: string, value: string): void {
  if (
    (name === 'data' || name === 'data-binary' || name === 'data-ascii') &&
    /^@./.test(value) &&
    value !== '@-'
  ) {
    draft.file = value.slice(1);
    if (name === 'data-binary') draft.switches.add('binary');
  } else if (name === 'data-binary' && value === '@-') {
    draft.data.push(value);
    draft.switches.add('binary');
  } else if (
    name === 'data' ||
    name === 'data-raw' ||
    name === 'data-binary' ||
    name === 'data-ascii'
  )
    draft.data.push(value);
  else if (name === 'data-urlencode') draft.data.push(encodeData(value));
  else if (name === 'json') {
    draft.data.push(value);
    draft.headers.push('Content-Type: application/json', 'Accept: application/json');
  } else if (name === 'header') draft.headers.push(value);
  else if (name === 'url') draft.urls.push(value);
  else if (name === 'output') draft.outputs.push(value);
  else draft.values.set(name, value);
}

const unknown = (word: string): CurlParse => ({
  type: 'exit',
  stdout: '',
  stderr: `curl: option ${word}: is unknown\n${HINT}`,
  code: 2,
});
const needsValue = (word: string): CurlParse => ({
  type: 'exit',
  stdout: '',
  stderr: `curl: option ${word}: requires parameter\n${HINT}`,
  code: 2,
});

/** Parses the arguments after `curl`. */
export function parseCurl(words: readonly string[]): CurlParse {
  const draft: Draft = {
    urls: [],
    outputs: [],
    data: [],
    file: undefined,
    headers: [],
    values: new Map(),
    switches: new Set(),
  };
  for (let i = 0; i < words.length; i++) {
    const word = elementAt(words, i);
    if (!word.startsWith('-') || word === '-') {
      draft.urls.push(word);
      continue;
    }
    if (word.startsWith('--')) {
      const name = word.slice(2);
      if (WITH_VALUE.has(name)) {
        const value = words[++i];
        if (value === undefined) return needsValue(word);
        set(draft, name, value);
      } else if (name === 'remote-name') draft.outputs.push(undefined);
      else if (SWITCHES.has(name)) draft.switches.add(name);
      else return unknown(word);
      continue;
    }
    for (let k = 1; k < word.length; k++) {
      const name = SHORT[word.charAt(k)];
      if (name === undefined) return unknown(`-${word.charAt(k)}`);
      if (!WITH_VALUE.has(name)) {
        if (name === 'remote-name') draft.outputs.push(undefined);
        else draft.switches.add(name);
        continue;
      }
      const value = k + 1 < word.length ? word.slice(k + 1) : words[++i];
      if (value === undefined) return needsValue(`-${word.charAt(k)}`);
      set(draft, name, value);
      break;
    }
  }
  return finish(draft);
}

/** Pairs the nth URL with the nth `-o` or `-O`. */
function targetOf(url: string, index: number, { outputs }: Draft): CurlTarget {
  const output = outputs[index];
  return {
    url,
    discard: output === '/dev/null',
    output: output === '/dev/null' || output === '-' ? undefined : output,
    remoteName: index < outputs.length && output === undefined,
  };
}

/** Returns whether no options were given. */
const isEmpty = ({ outputs, data, file, headers, values, switches }: Draft): boolean =>
  outputs.length + data.length + headers.length + values.size + switches.size === 0 &&
  file === undefined;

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

function finish(draft: Draft): CurlParse {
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
    return {
      type: 'exit',
      stdout: '',
      stderr: `${isEmpty(draft) ? '' : 'curl: no URL specified!\n'}${HINT}`,
      code: 2,
    };
  const agent = values.get('user-agent');
  const fromInput = draft.data.includes('@-');
  const options: CurlOptions = {
    targets: draft.urls.map((url, i) => targetOf(url, i, draft)),
    globOff: switches.has('globoff'),
    method: values.get('request'),
    headers: agent === undefined ? draft.headers : [...draft.headers, `User-Agent: ${agent}`],
    data:
      draft.data.length === 0 && draft.file === undefined
        ? undefined
        : draft.data.filter((d) => d !== '@-').join('&'),
    dataFromInput: fromInput,
    dataFile: draft.file,
    dataBinary: switches.has('binary'),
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
  };
  return { type: 'ok', options };
}
