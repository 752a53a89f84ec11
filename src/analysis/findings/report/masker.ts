/** Replaces addresses, host names and key names with numbered placeholders. */

import { escapeRegExp } from '#base/text/escape-regexp.ts';

type Kind = 'ip' | 'loopback' | 'host' | 'member' | 'key';

/** Names that identify nobody, and that a reader needs to understand a finding. */
const GENERIC = /^(?:localhost|default|etcd|0\.0\.0\.0|::|[\da-f]{14,16}|\d+)$/i;

const IPV4 = /(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?!\.?\d)/;
/** Either eight groups or a `::`, which excludes times of day. */
const IPV6 =
  /(?<![\w:])(?:(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?:[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})?::(?:ffff:(?:\d{1,3}\.){3}\d{1,3}|[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})?)(?!\w)/;
const DOTTED_NAME = /(?<![\w.-])(?:[a-z\d][a-z\d-]{0,62}\.){1,12}[a-z]{2,24}(?![\w(-]|\.\w)/g;
/** Dotted names that are files, systemd units or Go packages. */
const NOT_A_HOST =
  /\.(?:go|lua|timer|log|txt|gz|json|ya?ml|conf|env|sh|service|crt|key|pem|csr|db|wal|snap|tmp|etcd|bak|old|broken|sock)$|^(?:raft\.node|go\.etcd\.io|etcd\.io|github\.com|go\.uber\.org|(?:google\.)?golang\.org)$/;
/** Places where even a name without dots is a host. The group may be a list. */
const HOST_CONTEXTS: readonly RegExp[] = [
  /(?:https?|unixs?):\/\/(?:[^\s/@]{1,400}@)?([\w.-]+)/g,
  // A name in --initial-cluster, as opposed to a setting whose value is a URL.
  /(?:^|[=,"']|cluster:? )(\w[\w.-]{0,252})(?<!urls?|endpoints?|discovery|proxy|initial.cluster)=https?:/gi,
  /\b(?:lookup|UnknownHostException:|resolve host:?|ENOTFOUND|EAI_AGAIN|parse domain:?|server:(?= \S+, request)|Learner(?= \S+ stalled)) ([\w.-]+)/g,
  /(?:dial tcp |ECONNREFUSED |refused: )([\w.-]+)(?:\/|:\d{1,5}\b(?!:[\w:]))/g,
  /\bhost=u?'([\w.-]+)/g,
  /(?<![\w.-])([\w.-]{1,253})(?: port \d| could not be resolved|\/[\d.]{7,15}:\d)/g,
  /(?<![\w.-])([a-z][\w.-]{0,252}):\d{0,2}(?:2379|2380)\b/gi,
  /certificate is valid for ((?:[\w.*-]{1,253}, ){1,100}not [\w.-]+)/g,
  /(?:wanted to match |(?:server-?name|hostname)\\?"?[ :=]\\?")([\w.-]+)/gi,
  /dns-?names\\?"?[ :=]\[([^\]]{1,2000})/gi,
];
/** A key in a request's protobuf text, in JSON or as a field, or a key of Kubernetes. */
const KEY =
  /(?<=(?<![\w-])(?:key|range_(?:begin|end)|Path(?=:))\\{0,3}"?[:=]\\{0,3}")(?:[^"\\]|\\{1,4}[^"\\])+|(?<=(?<![\w-])(?:key|range_(?:begin|end))[:=])[^\s"\\;][^\s;]*|(?<![\w.-])\/registry\/[^\s"\\]*/g;
const ADDRESS = new RegExp(`${IPV6.source}|${IPV4.source}`, 'gi');
const WHOLE_ADDRESS = new RegExp(`^(?:${ADDRESS.source})$`, 'i');

function hostsIn(text: string): string[] {
  const rest = text.replaceAll(KEY, '');
  const inContext = HOST_CONTEXTS.flatMap((context) =>
    [...rest.matchAll(context)].flatMap(([, list = '']) => list.match(/\w[\w.-]*/g) ?? []),
  );
  const dotted = (rest.match(DOTTED_NAME) ?? []).filter((name) => !NOT_A_HOST.test(name));
  return [...inContext, ...dotted]
    .map((name) => (name.endsWith('.') ? name.slice(0, -1) : name))
    .filter((name) => name !== 'not' && !WHOLE_ADDRESS.test(name));
}

/** Mutable: remembers each placeholder, so that the same name always gets the same one. */
export class Masker {
  readonly #placeholders = new Map<string, string>();
  readonly #counts = new Map<Kind, number>();
  readonly #kinds = new Map<string, Kind>();
  readonly #pattern: RegExp;

  /**
   * @param texts all text to be masked, since one line may reveal that a word in another is a host
   * @param memberNames these are usually host names too
   */
  constructor(texts: readonly string[], memberNames: readonly string[]) {
    const hosts = texts.flatMap(hostsIn);
    const members = memberNames.filter((name) => !/[:/]/.test(name) && !WHOLE_ADDRESS.test(name));
    for (const name of hosts) this.#kinds.set(name.toLowerCase(), 'host');
    for (const name of members) this.#kinds.set(name.toLowerCase(), 'member');
    const names = [...this.#kinds.keys()]
      .filter((name) => !GENERIC.test(name))
      .toSorted((a, b) => b.length - a.length)
      // A one-letter name must not replace the article "a".
      .map((name) => escapeRegExp(name) + (name.length === 1 ? '(?=[:=]|$)' : ''));
    const known = names.length === 0 ? [] : [`(?<![a-z\\d])(?:${names.join('|')})(?![a-z\\d])`];
    this.#pattern = new RegExp([`(${KEY.source})`, ...known, ADDRESS.source].join('|'), 'gi');
  }

  mask(text: string): string {
    return text.replaceAll(this.#pattern, (found, key: string | undefined) => {
      if (key !== undefined) return this.maskKey(key);
      const name = found.toLowerCase();
      if (GENERIC.test(name)) return found;
      const addressKind = /^(?:127\.|::1$)/.test(name) ? 'loopback' : 'ip';
      return this.#placeholder(this.#kinds.get(name) ?? addressKind, name);
    });
  }

  /** Also replaces a name that no other text reveals, such as one taken from a file's name. */
  maskMember(member: string): string {
    const name = member.toLowerCase();
    if (GENERIC.test(name) || WHOLE_ADDRESS.test(name)) return this.mask(member);
    return this.#placeholder(this.#kinds.get(name) ?? 'member', name);
  }

  maskKey(key: string): string {
    return this.#placeholder('key', key);
  }

  #placeholder(kind: Kind, name: string): string {
    const known = this.#placeholders.get(`${kind} ${name}`);
    if (known !== undefined) return known;
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    this.#placeholders.set(`${kind} ${name}`, `${kind}-${count}`);
    return `${kind}-${count}`;
  }
}
