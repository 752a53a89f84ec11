/**
 * Decodes JSON requests like the etcd 3.6 gateway (grpc-gateway v2 with protojson). Duplicate
 * fields and type mismatches are rejected with their position. Unknown fields and enum names are
 * ignored.
 */

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { fromBase64 } from '#base/text/base64.ts';
import { ownValue } from '#base/text/own-value.ts';
import { ENUMS, MESSAGES } from '#etcd/api/gen/schema.ts';
import { zeroMessage, type DecodeResult, type ProtoMessage } from '#etcd/api/json/decode.ts';
import { scanJson } from '#etcd/api/json/scan.ts';
import type { FieldSchema } from '#etcd/api/schema.ts';

/**
 * Go protobuf uses a regular or a non-breaking space here, depending on the build. Debian's builds
 * use the latter.
 */
const PREFIX = 'proto:\u00a0';
const PLAIN_PREFIX = 'proto: ';

/** Never escapes this file. */
class ProtoJsonError extends Error {}

/** A JSON token's source text and offset. */
interface Token {
  readonly raw: string;
  readonly at: number;
}

const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\]]|[^\s{}[\]:,"]+/gy;
const BETWEEN = /[\s:,]*/gy;

/** Tokenizes the first value of already validated JSON, skipping `:` and `,`. */
class Tokens {
  readonly #text: string;
  #next: Token;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
    this.#next = this.#scan();
  }

  #scan(): Token {
    BETWEEN.lastIndex = this.#at;
    BETWEEN.exec(this.#text);
    const at = Math.max(this.#at, BETWEEN.lastIndex);
    TOKEN.lastIndex = at;
    const raw = TOKEN.exec(this.#text)?.[0] ?? '';
    this.#at = at + raw.length;
    return { raw, at };
  }

  get peek(): Token {
    return this.#next;
  }

  /** @throws Refusal if a string contains a lone surrogate */
  take(): Token {
    const token = this.#next;
    if (token.raw.includes('\\u')) this.#checkSurrogates(token);
    this.#next = this.#scan();
    return token;
  }

  /**
   * Checks that each surrogate is immediately followed by its pair. This reads the next six bytes
   * even if they extend past the string.
   */
  #checkSurrogates({ raw, at }: Token): void {
    for (let i = 1; i < raw.length - 1; i++) {
      if (raw[i] !== '\\') continue;
      i++;
      if (raw[i] !== 'u') continue;
      const first = Number.parseInt(raw.slice(i + 1, i + 5), 16);
      i += 4;
      if (first < 0xd800 || first > 0xdfff) continue;
      const next = utf8(this.#text.slice(at + i + 1, at + i + 7)).subarray(0, 6);
      if (next.length < 6) throw new ProtoJsonError(`${PREFIX}unexpected EOF`);
      const text = fromUtf8(next);
      const isPair = first < 0xdc00 && /^\\u[dD][c-fC-F]/.test(text);
      if (!isPair)
        throw new ProtoJsonError(
          `${PREFIX}syntax error (${this.place(at)}): invalid escape code ${goQuote(text)} in string`,
        );
      i += 6;
    }
  }

  /** Skips one value. */
  skip(): void {
    let depth = 0;
    do {
      const { raw } = this.take();
      if (raw === '{' || raw === '[') depth++;
      else if (raw === '}' || raw === ']') depth--;
    } while (depth > 0);
  }

  /** Formats a position as `line 1:9`, counting characters from the start of the value. */
  place(at: number): string {
    const before = this.#text.slice(0, at).split('\n');
    return `line ${before.length}:${[...elementAt(before, before.length - 1)].length + 1}`;
  }

  unexpected({ raw, at }: Token): never {
    throw new ProtoJsonError(`${PREFIX}syntax error (${this.place(at)}): unexpected token ${raw}`);
  }
}

/**
 * Decodes a request.
 * @param type full message name, such as `etcdserverpb.PutRequest`
 * @param text JSON; an empty string decodes to the zero message
 * @param isSpaced whether this build adds spaces to its JSON output
 */
export function messageFromProtoJson(type: string, text: string, isSpaced: boolean): DecodeResult {
  const scanned = scanJson(text);
  if (scanned.type === 'error')
    return scanned.message === 'EOF' ? { type: 'ok', message: zeroMessage(type) } : scanned;
  try {
    return { type: 'ok', message: readMessage(type, new Tokens(text.trimStart())) };
  } catch (error) {
    if (error instanceof ProtoJsonError)
      return {
        type: 'error',
        message: isSpaced ? error.message : error.message.replace(PREFIX, PLAIN_PREFIX),
      };
    throw error;
  }
}

const textOf = (token: Token): string => String(JSON.parse(token.raw));

function readMessage(type: string, tokens: Tokens): ProtoMessage {
  const out = zeroMessage(type);
  const open = tokens.take();
  if (open.raw !== '{') tokens.unexpected(open);
  const seen = new Set<string>();
  for (;;) {
    const token = tokens.take();
    if (token.raw === '}') return out;
    const name = textOf(token);
    const field = MESSAGES[type]?.find((one) => one.prop === name || one.name === name);
    if (field === undefined) {
      tokens.skip();
      continue;
    }
    if (seen.has(field.name))
      throw new ProtoJsonError(
        `${PREFIX}(${tokens.place(token.at)}): duplicate field ${token.raw}`,
      );
    seen.add(field.name);
    if (tokens.peek.raw === 'null') tokens.take();
    else if (field.repeated === true) out[field.prop] = readList(field, tokens);
    else if (field.oneof === undefined)
      out[field.prop] = readValue(field, tokens) ?? out[field.prop];
    else {
      if (out[field.oneof] !== undefined)
        throw new ProtoJsonError(
          `${PREFIX}(${tokens.place(token.at)}): error parsing ${token.raw}, oneof ${type}.${snake(field.oneof)} is already set`,
        );
      out[field.oneof] = { type: field.prop, value: readValue(field, tokens) };
    }
  }
}

const snake = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

function readList(field: FieldSchema, tokens: Tokens): readonly unknown[] {
  const open = tokens.take();
  if (open.raw !== '[') tokens.unexpected(open);
  const items: unknown[] = [];
  while (tokens.peek.raw !== ']') {
    const item = readValue(field, tokens);
    if (item !== undefined) items.push(item);
  }
  tokens.take();
  return items;
}

/** @returns undefined for an unknown enum name, which is treated as unset */
function readValue(field: FieldSchema, tokens: Tokens): unknown {
  if (field.kind === 'message') return readMessage(field.type, tokens);
  const token = tokens.take();
  const value = readScalar(field, token);
  if (value === INVALID)
    throw new ProtoJsonError(
      `${PREFIX}(${tokens.place(token.at)}): invalid value for ${field.kind} field ${field.prop}: ${token.raw}`,
    );
  return value;
}

const INVALID = Symbol('refused');

function readScalar(field: FieldSchema, token: Token): unknown {
  const isText = token.raw.startsWith('"');
  switch (field.kind) {
    case 'bool':
      return token.raw === 'true' ? true : token.raw === 'false' ? false : INVALID;
    case 'string':
      return isText ? textOf(token) : INVALID;
    case 'bytes':
      return isText ? readBytes(textOf(token)) : INVALID;
    case 'int64':
      return readInteger(token, -(2n ** 63n), 2n ** 63n - 1n);
    case 'uint64':
      return readInteger(token, 0n, 2n ** 64n - 1n);
    case 'uint32':
      return numberOr(readInteger(token, 0n, 2n ** 32n - 1n));
    case 'enum':
      return isText
        ? ownValue(ENUMS[field.type] ?? {}, textOf(token))
        : numberOr(readInteger(token, -(2n ** 31n), 2n ** 31n - 1n));
    case 'message':
      return INVALID;
  }
}

const numberOr = (value: bigint | typeof INVALID): number | typeof INVALID =>
  value === INVALID ? INVALID : Number(value);

/**
 * Decodes standard or URL-safe base64. Padding is expected only if the length is a multiple of
 * four. Line breaks are skipped but count toward that length.
 */
function readBytes(text: string): unknown {
  if (text === '') return EMPTY_BYTES;
  const standard = /[-_]/.test(text)
    ? /[+/]/.test(text)
      ? '!'
      : text.replaceAll('-', '+').replaceAll('_', '/')
    : text;
  const isPadded = text.length % 4 === 0;
  if (!isPadded && standard.includes('=')) return INVALID;
  const bare = standard.replace(/[\r\n]/g, '');
  const decoded = fromBase64(
    isPadded ? standard : bare.padEnd(Math.ceil(bare.length / 4) * 4, '='),
  );
  return decoded.type === 'ok' ? decoded.bytes : INVALID;
}

const NUMBER = /^(-?)(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([-+]?\d+))?$/;
/** No integer field has more digits than this. */
const EXPONENT_MAX = 20;

/** Parses an optionally quoted integer in any notation, including `1e3` and `5.0`. */
function readInteger(token: Token, low: bigint, high: bigint): bigint | typeof INVALID {
  const match = NUMBER.exec(token.raw.startsWith('"') ? textOf(token) : token.raw);
  if (match === null) return INVALID;
  const [, sign = '', whole = '', fraction = '', power = '0'] = match;
  const digits = `${whole}${fraction}`.replace(/^0+(?=\d)/, '');
  const shift = Number(power) - fraction.length;
  if (/^0+$/.test(digits)) return 0n;
  const isWhole = shift >= 0 || /^0+$/.test(digits.slice(shift));
  if (!isWhole || shift > EXPONENT_MAX || digits.length + shift <= 0) return INVALID;
  const value = BigInt(
    `${sign}${shift >= 0 ? digits.padEnd(digits.length + shift, '0') : digits.slice(0, shift)}`,
  );
  return value < low || value > high ? INVALID : value;
}
