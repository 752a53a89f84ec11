/** Implements `wget` for member URLs, as used in images without curl. */

import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { ALREADY_INSTALLED } from '#terminal/shell/commands/stub-commands.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { printError } from '#terminal/shell/exec-context.ts';

const OF_CURL = {
  T: '-m',
  U: '-A',
  'connect-timeout': '--connect-timeout',
  header: '-H',
  method: '-X',
  'post-data': '-d',
  'body-data': '-d',
  'ca-certificate': '--cacert',
  certificate: '--cert',
  'private-key': '--key',
};
const LONG =
  'quiet=q output-document=O timeout=T tries=t spider header: method: post-data: body-data: ca-certificate: certificate: ' +
  'private-key: no-check-certificate no-verbose no-proxy verbose=v continue=c inet4-only=4 no-cache no-cookies no-config no-hsts ' +
  'no-dns-cache no-http-keep-alive show-progress progress: retry-connrefused waitretry: wait: dns-timeout: connect-timeout: ' +
  'read-timeout=T user-agent=U';
const CURL_HTTP_ERROR = 22;
const [NETWORK_FAILURE, SERVER_ERROR] = [4, 8];

export const wget: ShellCommand = function* (frame, args) {
  if (!args.some((word) => /^(?:https?:\/\/)?[^/]+:\d+(?:\/|$)/.test(word))) {
    yield* printError(
      frame,
      `wget: nothing is fetched from the network: ${ALREADY_INSTALLED}; curl and http talk to the members\n`,
    );
    return 0;
  }
  const { flags, all, rest } = readOptions(
    'wget',
    args.filter((arg) => arg !== '-nv'),
    'qvc4U:O:T:t:',
    LONG,
  );
  const [url = ''] = rest;
  if (rest.length > 1) throw unsupported('wget', 'a second address', 'use a loop');
  const output = flags.has('spider')
    ? '/dev/null'
    : (flags.get('O') ?? /:\d.*\/([^/]+)$/.exec(url)?.[1] ?? 'index.html');
  const passed = Object.entries(OF_CURL).flatMap(([letter, flag]) =>
    all(letter).flatMap((value) => [flag, value]),
  );
  const switches = `-fsL${flags.has('q') ? '' : 'S'}${flags.has('no-check-certificate') ? 'k' : ''}`;
  const code = yield* frame.command(
    ['command', 'curl', switches, ...passed, ...(output === '-' ? [] : ['-o', output]), url],
    frame,
  );
  return code === 0 ? 0 : code === CURL_HTTP_ERROR ? SERVER_ERROR : NETWORK_FAILURE;
};
