/**
 * Command lines for one key. Each passes the exact bytes, both in the playground and in bash with
 * the real etcdctl.
 */

import { decodeLossless, type Bytes } from '#base/bytes.ts';
import { hexEscapes } from '#base/text/byte-escapes.ts';
import { goQuoteBytes } from '#base/text/go-quote.ts';
import { shellWord } from '#protocol/data/byte-text.ts';

/** Builds an etcdctl command line from words that are already quoted. */
type Etcdctl = (...words: readonly string[]) => string;

const DASH = 0x2d;

/** Returns a Go string literal without any character that a here-document would expand. */
const goLiteral = (bytes: Bytes): string =>
  `"${decodeLossless(bytes).replace(/[^\w ./:=,-]+/g, hexEscapes)}"`;

const endOfFlags = (operands: readonly Bytes[]): readonly string[] =>
  operands.some((operand) => operand[0] === DASH) ? ['--'] : [];

const putWords = (lease: string): readonly string[] =>
  lease === '' ? ['put'] : ['put', `--lease=${lease}`];

function commandLine(
  etcdctl: Etcdctl,
  command: readonly string[],
  operands: readonly Bytes[],
): string {
  const words = [...command, ...endOfFlags(operands)];
  if (!operands.some((operand) => operand.includes(0)))
    return etcdctl(...words, ...operands.map(shellWord));
  // An argument ends at its first NUL, so it would name a different key. `etcdctl txn` reads
  // escapes from its input.
  const delimiter = command.some((word) => word.includes('$')) ? 'EOF' : "'EOF'";
  return `${etcdctl('txn')} <<${delimiter}\n\n${[...words, ...operands.map(goLiteral)].join(' ')}\n\n\nEOF`;
}

/** @param lease a lease ID in hex, a shell variable such as `$ID`, or empty for no lease */
export const putLine = (etcdctl: Etcdctl, key: Bytes, value: Bytes, lease = ''): string =>
  commandLine(etcdctl, putWords(lease), [key, value]);

/** A put that is based on one version of its key. */
export interface ConditionalPut {
  readonly key: Bytes;
  readonly value: Bytes;
  /** A lease ID in hex, or empty for no lease. */
  readonly lease: string;
  /** The expected mod revision, or 0 if the key must not exist. */
  readonly modRevision: number;
}

/** Builds a transaction that puts the key only if it has the expected mod revision. */
export function compareAndSwapLine(
  etcdctl: Etcdctl,
  { key, value, lease, modRevision }: ConditionalPut,
): string {
  const operands = [key, value];
  const compare = `mod(${goQuoteBytes(key)}) = "${modRevision}"`;
  const put = [...putWords(lease), ...endOfFlags(operands), ...operands.map(goQuoteBytes)];
  return `${etcdctl('txn')} <<'EOF'\n${compare}\n\n${put.join(' ')}\n\n\nEOF`;
}

/** Returns whether a put's command contains its value without any escapes. */
export const showsValueVerbatim = (line: string, value: string): boolean =>
  [` ${value}`, ` '${value}'`, ` "${value}"\n\n\nEOF`].some((end) => line.endsWith(end));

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
