/** `wget` for the members' addresses, as images without curl use it. */

import { readOptions, type ShellCommand } from '#ctl/shell/commands/command.ts';
import { THERE } from '#ctl/shell/commands/explained.ts';
import { complain } from '#ctl/shell/frame.ts';

const LONG = {
  quiet: 'q',
  'output-document': 'O',
  timeout: 'T',
  tries: 't',
  spider: 's',
  header: 'H',
  method: 'X',
  'post-data': 'D',
  'body-data': 'D',
  'ca-certificate': 'A',
  certificate: 'E',
  'private-key': 'K',
  'no-check-certificate': 'k',
};
const OF_CURL = { T: '-m', H: '-H', X: '-X', D: '-d', A: '--cacert', E: '--cert', K: '--key' };
const CURL_HTTP_ERROR = 22;
const [NETWORK_FAILURE, SERVER_ERROR] = [4, 8];

export const wget: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions(args, 'qskO:T:t:H:X:D:A:E:K:', LONG);
  const url = rest.find((word) => /^(?:https?:\/\/)?[^/]+:\d+(?:\/|$)/.test(word));
  if (url === undefined) {
    yield* complain(frame, `wget: nothing is fetched from the network: ${THERE}; curl and http talk to the members\n`);
    return 0;
  }
  const output = flags.has('s') ? '/dev/null' : (flags.get('O') ?? /:\d+.*\/([^/]+)$/.exec(url)?.[1] ?? 'index.html');
  const passed = Object.entries(OF_CURL).flatMap(([letter, flag]) => all(letter).flatMap((value) => [flag, value]));
  const switches = `-fsL${flags.has('q') ? '' : 'S'}${flags.has('k') ? 'k' : ''}`;
  const code = yield* frame.command(['command', 'curl', switches, ...passed, ...(output === '-' ? [] : ['-o', output]), url], frame);
  return code === 0 ? 0 : code === CURL_HTTP_ERROR ? SERVER_ERROR : NETWORK_FAILURE;
};
