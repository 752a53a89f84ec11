/** curl's `-w` option. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { ownValue } from '#base/text/own-value.ts';
import { err, headerOf, out, type CurlState } from '#terminal/http/curl-state.ts';
import type { ProgramEffect } from '#terminal/program.ts';

const ESCAPES: Readonly<Record<string, string>> = {
  '%%': '%',
  '\\n': '\n',
  '\\t': '\t',
  '\\r': '\r',
};
/** Variables of the real curl whose values are not simulated. */
const UNSUPPORTED = new Set(
  'json header_json certs num_certs local_ip local_port size_header size_request time_redirect ssl_verify_result proxy_ssl_verify_result ftp_entry_path'.split(
    ' ',
  ),
);

/**
 * @param time Virtual µs since the transfer started.
 * @param code curl's exit code.
 */
function valuesOf(state: CurlState, time: number, code: number): Readonly<Record<string, string>> {
  const seconds = (time / MICROS_PER_SECOND).toFixed(6);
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
    num_headers: String(state.headers.length),
    num_redirects: String(state.redirects),
    redirect_url:
      state.options.follow || state.status < 300 || state.status > 399
        ? ''
        : (headerOf(state, 'location') ?? ''),
    referer: state.options.referer ?? '',
    remote_ip:
      state.status === 0
        ? ''
        : state.endpoint.replace(/:\d+$/, '').replace('localhost', '127.0.0.1'),
    remote_port: state.status === 0 ? '0' : (/(?<!\d)\d+$/.exec(state.endpoint)?.[0] ?? '0'),
    scheme: state.status === 0 ? '' : state.isSecure ? 'HTTPS' : 'HTTP',
    size_download: String(state.received),
    size_upload: String(state.uploaded ?? 0),
    speed_download:
      time > 0 ? String(Math.floor((state.received * MICROS_PER_SECOND) / time)) : '0',
    speed_upload:
      time > 0 ? String(Math.floor(((state.uploaded ?? 0) * MICROS_PER_SECOND) / time)) : '0',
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
  };
}

/** Returns the output after a transfer, including errors for unknown variables. */
export function writeOut(state: CurlState, time: number, code: number): readonly ProgramEffect[] {
  const values = valuesOf(state, time, code);
  const effects: ProgramEffect[] = [];
  let print: (text: string) => ProgramEffect = out;
  for (const part of state.options.writeOut.split(/(%%|%(?:header)?\{[^{}]*\}|\\.)/s)) {
    const [, header, name] = /^%(header)?\{(.*)\}$/s.exec(part) ?? [];
    let text = '';
    if (name === undefined) text = ownValue(ESCAPES, part) ?? part;
    else if (header !== undefined) text = headerOf(state, name.toLowerCase()) ?? '';
    else if (name === 'stdout' || name === 'stderr') print = name === 'stdout' ? out : err;
    else if (name === 'onerror') {
      if (code === 0) break;
    } else if (UNSUPPORTED.has(name))
      effects.push(err(`curl: --write-out variable '${name}' is not supported here\n`));
    else if (Object.hasOwn(values, name)) text = values[name] ?? '';
    else effects.push(err(`curl: unknown --write-out variable: '${name}'\n`));
    if (text !== '') effects.push(print(text));
  }
  return effects;
}
