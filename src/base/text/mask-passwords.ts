/** Hides the passwords in a command that the page shows. */

const MASK = '***';

const afterColon = (login: string): string => login.replace(/:.+/s, `:${MASK}`);

const inJson = (text: string): string =>
  text.replace(/("password"\s*:\s*")(?:\\.|[^"\\])+/, `$1${MASK}`);

/** How to hide each flag's value. */
const FLAGS: ReadonlyMap<string, (value: string) => string> = new Map([
  ['--user', afterColon],
  ['-u', afterColon],
  ['--password', () => MASK],
  ['--new-user-password', () => MASK],
]);

function maskWord(word: string, previous: string | undefined, isNewUser: boolean): string {
  const [, flag = '', value = ''] = /^(--[\w-]+)=(.*)$/s.exec(word) ?? [];
  const mask = FLAGS.get(flag);
  if (mask !== undefined) return `${flag}=${mask(value)}`;
  if (isNewUser && !word.startsWith('--')) return afterColon(word);
  return FLAGS.get(previous ?? '')?.(word) ?? inJson(word);
}

/** Returns an environment variable's value, masked like the flag that it stands for. */
export const maskVariable = (name: string, value: string): string =>
  FLAGS.get(
    name
      .replace(/^ETCDCTL_/, '--')
      .replaceAll('_', '-')
      .toLowerCase(),
  )?.(value) ?? value;

export function maskPasswords(argv: readonly string[]): readonly string[] {
  const add = argv.findIndex((word, at) => word === 'add' && argv[at - 1] === 'user');
  return argv.map((word, at) => maskWord(word, argv[at - 1], add >= 0 && at > add));
}

/** A shell word with its quotes. The last quote can be open, because long lines are cut. */
const QUOTED_WORD = /(?:\$'(?:\\.|[^'\\])*'?|'[^']*'?|\\.|\S)+/gs;

/** Hides the passwords in a command line that the page has built, and keeps its layout. */
export function maskLine(line: string): string {
  const text = inJson(line);
  const masked = maskPasswords(text.match(QUOTED_WORD) ?? []).values();
  return text.replace(QUOTED_WORD, (word) => {
    const shown = masked.next().value ?? word;
    const isQuoteCut = shown !== word && shown.endsWith(MASK) && shown.includes("'");
    return isQuoteCut ? `${shown}'` : shown;
  });
}
