/**
 * Finds out whether a run holds something that its owner may not want to share. Every export
 * contains all commands.
 */

import { CURL_LOGIN_OPTION, secretKindOf } from '#base/text/secret-names.ts';

/** `real-data`: the run began as a copy or snapshot of a real cluster. */
export type SensitiveKind = 'credentials' | 'real-data';

/** The fields of a recorded command that can hold the user's text. */
interface RecordedCommand {
  readonly type: string;
  readonly process?: string;
  readonly argv?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string | undefined;
  readonly data?: string;
  readonly text?: string;
}

/** A header, a JSON field, user information in a URL, or a key file. */
const IN_TEXT =
  /authorization ?:|password\\?"\s*:\s*\\?"[^"\\]|:\/\/[^\s/@"]+@|PRIVATE KEY-----\s+M/i;
const TOKEN_FLAG = /^--(?:oauth2-bearer|auth-jwt-token)(?:=|$)/;
const CURL_LOGIN = new RegExp(`^${CURL_LOGIN_OPTION}`);
const VARIABLE =
  /^(?:\w{0,40}(?:passw|secret)\w{0,40}|ETCDCTL_(?:USER|USERNAME|AUTH_JWT_TOKEN))=[^=]/i;
const USER_AT_HOST = /^[^/:@]+:[^/@]*@/;
/**
 * In the JSON lines that record an external client. Request bodies are base64 there, so the method
 * has to tell.
 */
const IN_EXTERNAL_CALL =
  /Auth\/(?:Authenticate|UserAdd|UserChangePassword)"|\/auth\/(?:authenticate|user\/add|user\/changepw)|"PUT","target":"\/v2\/auth\/users\/|"token":"[^"]|\["authorization",/i;
/**
 * Input arrives in pieces, and a match may span two of them. Longer than any match of the fixed
 * texts above.
 */
const OVERLAP = 64;
/** The first command of a copy (see `keysToScenario`). A run has no other record of its origin. */
const COPY = 'curl -s http://127.0.0.1:2379/v3/kv/txn -d {"success":[{"request_put":{"key":"';

/** Whether these etcdctl arguments set a password, which may follow on standard input. */
function setsPassword(words: readonly string[]): boolean {
  const command = words.findIndex((word) => /^(?:user|put|get|del|watch)$/.test(word));
  if (
    words[command] !== 'user' ||
    words.some((word) => /^(?:--no-password(?:=true)?|--help|-h)$/.test(word))
  )
    return false;
  return words.slice(command).some((word) => word === 'add' || word === 'passwd');
}

const isSecretFlag = (word: string): boolean =>
  secretKindOf(/^--([\w-]+)(?:=|$)/.exec(word)?.[1] ?? '') !== undefined;

function commandHasCredentials(command: string): boolean {
  const words = command.split(/[\s'"`(]+/);
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  if (has(VARIABLE) || has(TOKEN_FLAG) || words.some(isSecretFlag)) return true;
  if (words.includes('etcdctl') && (has(/^-u(?:=|$)/) || setsPassword(words))) return true;
  if (words.includes('curl') && (has(CURL_LOGIN) || has(USER_AT_HOST))) return true;
  return words.includes('http') && (has(/^(?:-a|--auth)(?:=|$)/) || has(USER_AT_HOST));
}

/** Arguments, input and files can all be shell scripts, so each is read as one. */
const hasCredentials = (text: string): boolean =>
  IN_TEXT.test(text) || text.split(/[\n;|&]/).some(commandHasCredentials);

/** Mutable; reads the commands of one run in order. */
export class SensitiveContent {
  readonly #found = new Set<SensitiveKind>();
  /** The end of the input so far, for each external client that is still connected. */
  readonly #external = new Map<string, string>();
  #isFirst = true;

  get found(): readonly SensitiveKind[] {
    return [...this.#found];
  }

  add(command: RecordedCommand): void {
    if (this.#isFirst && command.argv?.join(' ').startsWith(COPY) === true)
      this.#found.add('real-data');
    this.#isFirst = false;
    if (!this.#found.has('credentials') && this.#hasCredentials(command))
      this.#found.add('credentials');
  }

  #hasCredentials(command: RecordedCommand): boolean {
    const { type, process = '', argv = [], env = {}, stdin = '', data = '', text = '' } = command;
    if (type === 'launch' || type === 'start-member') return IN_TEXT.test(JSON.stringify(command));
    if (argv[0] === 'outside-client') this.#external.set(process, '');
    const before = this.#external.get(process);
    if (before === undefined) {
      const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
      return [argv.join(' '), ...variables, stdin, data, text].some(hasCredentials);
    }
    const input = before + stdin + data;
    if ('end' in command && command.end === true) this.#external.delete(process);
    else this.#external.set(process, input.endsWith('\n') ? '' : input.slice(-OVERLAP));
    return IN_EXTERNAL_CALL.test(input);
  }
}

export function sensitiveContent(
  commands: readonly { readonly command: RecordedCommand }[],
): readonly SensitiveKind[] {
  const content = new SensitiveContent();
  for (const { command } of commands) content.add(command);
  return content.found;
}

const DESCRIPTIONS: Readonly<Record<SensitiveKind, string>> = {
  credentials: 'credentials (passwords, tokens or private keys)',
  'real-data': 'keys and values from a real cluster',
};

/** Returns the warning that a command prints for an export; `kinds` must not be empty. */
export const sensitiveWarning = (name: string, kinds: readonly SensitiveKind[]): string =>
  `Warning: ${name} contains ${kinds.map((kind) => DESCRIPTIONS[kind]).join(' and ')}. It is not encrypted.`;
