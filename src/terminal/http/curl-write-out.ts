/** curl's `-w` option. */

import { assertDefined } from '#base/assert.ts';
import { headerOf, type CurlState } from '#terminal/http/curl-state.ts';

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/**
 * @param time Virtual µs since the transfer started.
 * @param code curl's exit code.
 */
function valuesOf(state: CurlState, time: number, code: number): Readonly<Record<string, string>> {
  const seconds = (time / 1e6).toFixed(6);
  const status = String(state.status).padStart(3, '0');
  return {
    http_code: status,
    response_code: status,
    http_connect: '000',
    http_version: state.status === 0 ? '0' : state.isSecure ? '2' : '1.1',
    content_type: headerOf(state, 'content-type') ?? '',
    errormsg: state.failure,
    exitcode: String(code),
    filename_effective: state.place.output ?? '',
    method: state.method,
    num_connects: state.status === 0 ? '0' : '1',
    num_redirects: String(state.redirects),
    redirect_url:
      state.options.follow || state.status < 300 || state.status > 399
        ? ''
        : (headerOf(state, 'location') ?? ''),
    remote_ip:
      state.status === 0
        ? ''
        : state.endpoint.replace(/:\d+$/, '').replace('localhost', '127.0.0.1'),
    remote_port: state.status === 0 ? '0' : (/(?<!\d)\d+$/.exec(state.endpoint)?.[0] ?? '0'),
    scheme: state.status === 0 ? '' : state.isSecure ? 'HTTPS' : 'HTTP',
    size_download: String(state.received),
    size_upload: String(state.uploaded ?? 0),
    speed_download: time > 0 ? String(Math.floor((state.received * 1e6) / time)) : '0',
    time_connect: '0.000000',
    time_namelookup: '0.000000',
    time_appconnect: '0.000000',
    time_pretransfer: '0.000000',
    time_starttransfer: seconds,
    time_total: seconds,
    url: state.place.url,
    url_effective:
      /^[a-z]+:\/\//i.test(state.place.url) && state.redirects === 0
        ? state.place.url
        : `http://${state.host}${state.target}`,
    urlnum: String(state.turn.target),
    onerror: '',
    stderr: '',
    stdout: '',
  };
}

/** Returns the text to print after a transfer, plus errors for unknown variables. */
export function writeOut(
  state: CurlState,
  time: number,
  code: number,
): { readonly text: string; readonly complaints: string } {
  const values = valuesOf(state, time, code);
  const { writeOut: format } = state.options;
  let complaints = '';
  const text = format.replace(
    /%%|%\{(\w+)\}|\\([ntr])/g,
    (_, name: string | undefined, escape: string | undefined) => {
      if (escape !== undefined) return assertDefined(ESCAPES[escape], 'escape');
      if (name === undefined) return '%';
      if (!Object.hasOwn(values, name))
        complaints += `curl: unknown --write-out variable: '${name}'\n`;
      return values[name] ?? '';
    },
  );
  return { text, complaints };
}
