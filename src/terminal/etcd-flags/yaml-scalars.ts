/** Reads keys and unquoted values like etcd's parser, which follows YAML 1.1 only in part. */

import { isCollection, isMap, isScalar, isSeq, visit, type Document, type ScalarTag } from 'yaml';
import { goQuote } from '#base/text/go-quote.ts';

const NUMBER =
  /^(?=[-+.\d])[-+]?_*(?:0x[\da-fA-F_]+|0o[0-7_]+|0b[01_]+|(?:\.\d+|\d[\d_]*(?:\.[\d_]*)?)(?:[eE][-+]?\d+)?)$/;

/** Returns the value of an unquoted number such as `1_000`, `8e9` or the octal `010`. */
export function parseYamlNumber(text: string): number | undefined {
  if (!NUMBER.test(text)) return undefined;
  const magnitude = Number(text.replaceAll(/^[-+]|_/g, '').replace(/^0(?=[0-7]+$)/, '0o'));
  return text.startsWith('-') ? -magnitude : magnitude;
}

const tag = (name: string, test: RegExp, resolve: (text: string) => unknown): ScalarTag => ({
  tag: `tag:yaml.org,2002:${name}`,
  default: true,
  test,
  resolve,
});

/** Extends the failsafe schema. Dates and values such as `1:30` stay strings. */
export const ETCD_SCALARS: readonly ScalarTag[] = [
  tag('null', /^(?:~|null|Null|NULL)?$/, () => null),
  tag('bool', /^(?:[yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON)$/, () => true),
  tag('bool', /^(?:[nN]|[nN]o|NO|[fF]alse|FALSE|[oO]ff|OFF)$/, () => false),
  tag('int', NUMBER, parseYamlNumber),
  tag('float', NUMBER, parseYamlNumber),
];

/** Formats a node like Go's `%#v`. */
function goSyntax(node: unknown): string {
  if (isSeq(node)) return `[]interface {}{${node.items.map(goSyntax).join(', ')}}`;
  if (isMap(node)) {
    const pairs = node.items.map(({ key, value }) => `${goSyntax(key)}:${goSyntax(value)}`);
    return `map[interface {}]interface {}{${pairs.toSorted().join(', ')}}`;
  }
  const value: unknown = isScalar(node) ? node.value : null;
  if (value === null) return 'interface {}(nil)';
  return typeof value === 'string' ? goQuote(value) : JSON.stringify(value);
}

/** Throws if a key is a list or a mapping, as in an unfilled template such as `{{ name }}`. */
export function rejectCollectionKeys(document: Document): void {
  visit(document, {
    Pair: (_, { key }) => {
      if (isCollection(key)) throw new Error(`invalid map key: ${goSyntax(key)}`);
    },
  });
}
