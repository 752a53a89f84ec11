/** Hides the passwords in a command that the page shows to describe an event or a watcher. */

const MASK = '***';

const afterColon = (login: string): string => login.replace(/:.+/s, `:${MASK}`);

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
  return (
    FLAGS.get(previous ?? '')?.(word) ??
    word.replace(/("password"\s*:\s*")(?:\\.|[^"\\])+/, `$1${MASK}`)
  );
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
