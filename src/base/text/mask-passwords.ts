/** Hides the passwords in a command that the page shows. */

import {
  CURL_LOGIN_OPTION,
  PASSWORD_NAME,
  secretKindOf,
  URL_PASSWORD,
} from '#base/text/secret-names.ts';

const MASK = '***';

type Mask = (value: string) => string;

const afterColon: Mask = (login) => login.replace(/:.+/s, `:${MASK}`);

/** In a script, the quotes of a JSON field can be escaped. */
const JSON_FIELD = new RegExp(
  String.raw`((?:${PASSWORD_NAME})(\\?)"\s*:\s*\2")(?:(?!\2")(?:\2\\\2.|[^"\\]))+`,
  'gi',
);

/** Hides the passwords that are recognizable in any text. */
export const maskText: Mask = (text) =>
  text
    .replace(JSON_FIELD, `$1${MASK}`)
    .replace(URL_PASSWORD, `$1${MASK}`)
    .replace(/(authorization\s*:\s*basic +)[\w+/=]+/gi, `$1${MASK}`);

function maskOfName(name: string): Mask | undefined {
  const kind = secretKindOf(name);
  if (kind === undefined) return undefined;
  return kind === 'login' ? afterColon : (value) => value && MASK;
}

/** Returns an environment variable's value without its password. */
export const maskVariable = (name: string, value: string): string =>
  (maskOfName(name) ?? maskText)(value);

/**
 * Each client's other options whose value has a password after a colon. The second group is the
 * value, if it is in the same word.
 */
const OWN_OPTIONS: ReadonlyMap<string, RegExp> = new Map([
  ['etcdctl', /^(--?u|-username)(=.*)?$/s],
  ['curl', new RegExp(`^(${CURL_LOGIN_OPTION}|-[sSkv]*E|--cert$)(.+)?$`, 's')],
  ['http', /^(-[vhbfjqSI]*a|--auth(?==|$))(.+)?$/s],
]);
const CLIENT = /(?:^|\/)(etcdctl|curl|http)$/;
/** etcdctl's subcommands that run another command without a `--` before it. */
const RUNS_COMMAND = /^(?:lock|exec-watch)$/;
/** curl's options whose value can look like a URL without a scheme. */
const TEXT_OPTION = /^(?:-\w*[dHAe]|--(?:data[\w-]*|json|header))$/;
const BARE_URL_PASSWORD = /^([^\s/:@"{]*:)[^\s/]+(?=@[\w.:[\]-]+(?:[/?']|$))/;

/** Mutable; reads the words of one command line in order. */
class WordMasker {
  #client = '';
  #previous = '';
  /** Set if the previous word was an option with a secret value. */
  #pending: Mask | undefined;
  #hasFlags = true;
  #hasUrl = false;
  /** The part of `etcdctl user add` that has been read. */
  #subcommand: '' | 'user' | 'user add' = '';

  /** @param quote the shell quote that the word starts with */
  next(word: string, quote = ''): string {
    const pending = this.#pending;
    this.#pending = undefined;
    const text = word.slice(quote.length);
    const shown = pending?.(word) ?? quote + (this.#flag(text) ?? this.#operand(text));
    if (pending === undefined) this.#advance(word);
    this.#previous = word;
    return shown;
  }

  #flag(word: string): string | undefined {
    if (!this.#hasFlags) return undefined;
    const own = OWN_OPTIONS.get(this.#client)?.exec(word) ?? undefined;
    const [, flag, value] = own ?? /^(--[\w-]+(?:=|$))(.+)?$/s.exec(word) ?? [];
    if (flag === undefined) return undefined;
    const mask = own === undefined ? maskOfName(flag.replace('=', '')) : afterColon;
    if (value !== undefined) return flag + (mask ?? maskText)(value);
    if (!flag.endsWith('=')) this.#pending = mask;
    return word;
  }

  #operand(word: string): string {
    if (this.#subcommand === 'user add' && this.#previous !== '--endpoints')
      return afterColon(word);
    if (this.#client === '' && /^(?:-[a-z]*c|eval)$/.test(this.#previous)) return maskLine(word);
    const field = this.#client === 'http' ? /^(\w+)(:?=)(.*)$/s : /^([A-Z_\d]+)(=)(.*)$/s;
    const [, name, sign = '', value = ''] = field.exec(word) ?? [];
    if (name !== undefined) return name + sign + maskVariable(name, value);
    const canBeUrl =
      this.#client === 'curl'
        ? !TEXT_OPTION.test(this.#previous)
        : this.#client === 'http' && !this.#hasUrl;
    this.#hasUrl ||= /[:/]/.test(word);
    return maskText(canBeUrl ? word.replace(BARE_URL_PASSWORD, `$1${MASK}`) : word);
  }

  #advance(word: string): void {
    const [, client] = this.#client === '' ? (CLIENT.exec(word) ?? []) : [];
    const isParent =
      this.#client === 'etcdctl' && this.#subcommand === '' && RUNS_COMMAND.test(word);
    if (client !== undefined || isParent) {
      this.#client = client ?? '';
      this.#hasFlags = true;
      this.#hasUrl = false;
      this.#subcommand = '';
    } else if (word === '--' && this.#client === 'etcdctl') {
      this.#client = '';
      this.#hasFlags = false;
    } else if (word === 'user') this.#subcommand ||= word;
    else if (word === 'add' && this.#subcommand === 'user') this.#subcommand = 'user add';
  }
}

export function maskPasswords(argv: readonly string[]): readonly string[] {
  const masker = new WordMasker();
  return argv.map((word) => masker.next(word));
}

/**
 * An operator, or a shell word with its quotes. The last quote can be open, because long lines are
 * cut. Double quotes around `$(…)` are ignored, so that the command inside is read.
 */
const TOKEN =
  /[;|&()\n]+|(?:\$'(?:\\.|[^'\\])*'?|'[^']*'?|"(?:\\.|(?!\$\()[^"\\])*(?:"|$)|\\.|[^\s;|&()])+/gs;

/** Hides the passwords in a command line, and keeps its layout. */
export function maskLine(line: string): string {
  let masker = new WordMasker();
  return maskText(line).replace(TOKEN, (token) => {
    if (/^[;|&()\n]/.test(token)) {
      masker = new WordMasker();
      return token;
    }
    const shown = masker.next(token, /^\$?['"]/.exec(token)?.[0]);
    const [quote = ''] = /['"]/.exec(shown) ?? [];
    return shown !== token && shown.endsWith(MASK) ? shown + quote : shown;
  });
}
