/**
 * Command lines for one key. Each passes the exact bytes, both in the playground and in bash with
 * the real etcdctl.
 */

import { decodeLossless, type Bytes } from '#base/bytes.ts';
import { hexEscapes } from '#base/text/byte-escapes.ts';
import { shellWord } from '#protocol/data/byte-text.ts';

/** Builds an etcdctl command line from words that are already quoted. */
type Etcdctl = (...words: readonly string[]) => string;

const DASH = 0x2d;

/** Returns a Go string literal without any character that a here-document would expand. */
const goLiteral = (bytes: Bytes): string =>
  `"${decodeLossless(bytes).replace(/[^\w ./:=,-]+/g, hexEscapes)}"`;

function commandLine(
  etcdctl: Etcdctl,
  command: readonly string[],
  operands: readonly Bytes[],
): string {
  const words = [...command, ...(operands.some((operand) => operand[0] === DASH) ? ['--'] : [])];
  if (!operands.some((operand) => operand.includes(0)))
    return etcdctl(...words, ...operands.map(shellWord));
  // An argument ends at its first NUL, so it would name a different key. `etcdctl txn` reads
  // escapes from its input.
  const delimiter = command.some((word) => word.includes('$')) ? 'EOF' : "'EOF'";
  return `${etcdctl('txn')} <<${delimiter}\n\n${[...words, ...operands.map(goLiteral)].join(' ')}\n\n\nEOF`;
}

/** @param lease a lease ID in hex, a shell variable such as `$ID`, or empty for no lease */
export const putLine = (etcdctl: Etcdctl, key: Bytes, value: Bytes, lease = ''): string =>
  commandLine(etcdctl, lease === '' ? ['put'] : ['put', `--lease=${lease}`], [key, value]);

export const deleteLine = (etcdctl: Etcdctl, key: Bytes): string =>
  commandLine(etcdctl, ['del'], [key]);

/**
 * `watch` runs the words after `--` as a command, so keys that cannot be plain arguments take other
 * routes.
 */
export function watchLine(etcdctl: Etcdctl, key: Bytes, flags: readonly string[]): string {
  if (key.includes(0)) {
    const request = ['watch', ...flags, goLiteral(key)].join(' ');
    // `cat` keeps the input open, because an interactive watch exits when its input ends.
    return `{ printf '%s\\n' '${request}'; cat; } | ${etcdctl('watch', '-i')}`;
  }
  return key[0] === DASH
    ? `ETCDCTL_WATCH_KEY=${shellWord(key)} ${etcdctl('watch', ...flags)}`
    : etcdctl('watch', ...flags, shellWord(key));
}
