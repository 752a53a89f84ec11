/** Parses the options and request items of `http`. Forms that are not simulated are refused. */

import { elementAt } from '#base/assert.ts';
import { ownValue } from '#base/text/own-value.ts';
import { scanJson, type JsonNode } from '#etcd/api/json/scan.ts';
import type { Header } from '#terminal/http/curl-state.ts';
import type { ReadInput } from '#terminal/http/input-files.ts';
import { formEncode } from '#terminal/http/url.ts';

/** A mistake in the arguments. */
export class HttpieError extends Error {}

export const SHORT: Readonly<Record<string, string>> = {
  v: 'verbose',
  h: 'headers',
  b: 'body',
  f: 'form',
  j: 'json',
  a: 'auth',
  p: 'print',
  q: 'quiet',
  s: 'style',
  S: 'stream',
  I: 'ignore-stdin',
};
export const WITH_VALUE = new Set(
  'auth print style verify cert cert-key pretty raw timeout'.split(' '),
);
export const SWITCHES = new Set([...Object.values(SHORT), 'help', 'check-status', 'ignore-netrc']);

export interface HttpieArguments {
  /** By long name. A switch has an empty value. */
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

export function parseHttpie(words: readonly string[]): HttpieArguments {
  const options = new Map<string, string>();
  const operands: string[] = [];
  const left = [...words];
  for (let word = left.shift(); word !== undefined && word !== '--'; word = left.shift()) {
    if (!/^-./.test(word)) {
      operands.push(word);
      continue;
    }
    const isLong = word.startsWith('--');
    const [given = '', glued] = isLong
      ? word.split(/=(.*)/s)
      : [word.slice(0, 2), word.length > 2 ? word.slice(2) : undefined];
    const name = isLong ? given.slice(2) : (ownValue(SHORT, given.slice(1)) ?? '');
    if (WITH_VALUE.has(name)) {
      const value = (isLong ? glued : glued?.replace(/^=/, '')) ?? left.shift();
      if (value === undefined) throw new HttpieError(`${given} needs a value`);
      options.set(name, value);
    } else if (SWITCHES.has(name) && !(isLong && glued !== undefined)) {
      options.set(name, '');
      if (glued !== undefined) left.unshift(`-${glued}`);
    } else throw new HttpieError(`option ${isLong ? word : given} is not supported here`);
  }
  return { options, operands: [...operands, ...left] };
}

/** Splits the operands `[METHOD] URL [ITEM…]`. */
export function splitOperands(operands: readonly string[]): {
  readonly method: string | undefined;
  readonly address: string | undefined;
  readonly items: readonly string[];
} {
  const hasMethod = operands.length > 1 && /^[A-Za-z]+$/.test(elementAt(operands, 0));
  const [address, ...items] = hasMethod ? operands.slice(1) : operands;
  return { method: hasMethod ? operands[0] : undefined, address, items };
}

export interface RequestItems {
  readonly query: string[];
  /** An undefined value removes a default header. */
  readonly headers: (readonly [Header[0], string | undefined])[];
  readonly fields: (readonly [string, JsonNode])[];
  /** The content of `@file`. */
  body: string | undefined;
}

const ITEM = /^((?:\\.|[^\\:=@;])*)(:=@|==@|:=|==|=@|:@|[=:@;])(.*)$/s;
const unescaped = (text: string): string => text.replaceAll(/\\([:=@;])/g, '$1');

export function readItems(items: readonly string[], read: ReadInput): RequestItems {
  const request: RequestItems = { query: [], headers: [], fields: [], body: undefined };
  for (const item of items) {
    const [, escapedName = '', separator, rest = ''] = ITEM.exec(item) ?? [];
    const name = unescaped(escapedName);
    if (separator === undefined || (separator === ';' && rest !== ''))
      throw new HttpieError(`${item}: not a request item`);
    if (separator === '@' && name !== '')
      throw new HttpieError(`${item}: uploads are not supported here: use ${name}=@${rest}`);
    const isFile = separator.endsWith('@');
    const value = isFile ? read(unescaped(rest)) : unescaped(rest);
    if (value === undefined) throw new HttpieError(`${item}: cannot read the file`);
    const line = isFile ? value.replace(/(?<!\n)\n+$/, '') : value;
    if (separator === '@') request.body = value;
    else if (separator === ';') request.headers.push([name, '']);
    else if (separator.startsWith('=='))
      request.query.push(`${formEncode(name)}=${formEncode(line)}`);
    else if (separator.startsWith('='))
      request.fields.push([name, { type: 'string', text: value, raw: '' }]);
    else if (separator.startsWith(':=')) request.fields.push([name, jsonOf(item, value)]);
    else request.headers.push([name, line === '' ? undefined : line.trim()]);
  }
  return request;
}

function jsonOf(item: string, text: string): JsonNode {
  const scanned = scanJson(text);
  if (scanned.type !== 'ok') throw new HttpieError(`${item}: the value is not valid JSON`);
  return scanned.node;
}

/** Quotes a string as Python does, in ASCII. */
const quote = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

function formatJson(node: JsonNode): string {
  switch (node.type) {
    case 'object':
      return `{${node.entries.map(([name, value]) => `${quote(name)}: ${formatJson(value)}`).join(', ')}}`;
    case 'array':
      return `[${node.items.map(formatJson).join(', ')}]`;
    case 'string':
      return quote(node.text);
    case 'number':
      return node.text;
    case 'bool':
      return String(node.value);
    case 'null':
      return 'null';
  }
}

export function jsonBody(fields: RequestItems['fields']): string {
  const [nested] = fields.find(([name]) => /^$|[[\]]/.test(name)) ?? [];
  if (nested !== undefined)
    throw new HttpieError(`"${nested}": nested fields are not supported here: use name:=JSON`);
  return formatJson({ type: 'object', entries: [...new Map(fields)] });
}

export const formBody = (fields: RequestItems['fields']): string =>
  fields
    .map(([name, node]) => {
      if (node.type !== 'string' && node.type !== 'number')
        throw new HttpieError(`${name}: a form field must be a string or a number`);
      return `${formEncode(name)}=${formEncode(node.text)}`;
    })
    .join('&');
