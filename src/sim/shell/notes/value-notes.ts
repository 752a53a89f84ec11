/** Explains IDs, revisions, files and keys that exist only in a tutorial's own cluster. */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { CONNECTION_FLAG, flagText, type ClientLine } from '#sim/shell/notes/client-line.ts';

export const missingFolderNote = (path: string): TerminalNote => ({
  id: 'missing-directory',
  values: { path },
  lines: [quoteWords(['mkdir', '-p', path])],
});

export function valueNote(
  line: ClientLine,
  output: string,
  code: number,
): TerminalNote | undefined {
  const [command, operand = '', file] = line.words;
  const connection = line.flags
    .filter(({ name }) => !line.isHttp && CONNECTION_FLAG.test(name))
    .map(flagText);
  const etcdctl = (...words: readonly string[]): readonly string[] => [
    quoteWords(['etcdctl', ...connection, ...words]),
  ];
  if (code === 0 && command === 'get' && /^\/registry(?:\/|$)/.test(operand) && output === '')
    return { id: 'no-kubernetes-keys', lines: etcdctl('get', '', '--prefix', '--keys-only') };
  // The output of other successful commands is the user's data.
  if (code === 0 && command !== 'lease' && !(line.isHttp && output.includes('"code"')))
    return undefined;
  if (/requested lease not found|^lease \w+ (?:already expired|expired or revoked)/.test(output))
    return { id: 'unknown-lease', lines: etcdctl('lease', 'list') };
  if (/member not found|bad leader transferee|bad member ID/.test(output))
    return { id: 'unknown-member-id', lines: etcdctl('member', 'list') };
  if (output.includes('is a future revision'))
    return {
      id: 'future-revision',
      lines: etcdctl('endpoint', 'status', '-w', 'fields').map((text) => `${text} | grep Revision`),
    };
  if (output.includes('user name is empty'))
    return line.isHttp
      ? { id: 'needs-token' }
      : { id: 'needs-user', lines: [quoteWords(line.argv.toSpliced(1, 0, '--user=root'))] };
  if (command !== 'snapshot' || file === undefined) return undefined;
  const folder = /^(.+)\//.exec(file)?.[1];
  if (operand === 'save')
    return folder !== undefined && output.includes('no such file') && output.includes(file)
      ? missingFolderNote(folder)
      : undefined;
  if (output.includes(`${file}: no such file`)) {
    const prepare = folder === undefined ? [] : [quoteWords(['mkdir', '-p', folder])];
    return {
      id: 'missing-snapshot',
      values: { file },
      lines: [...prepare, ...etcdctl('snapshot', 'save', file)],
    };
  }
  return undefined;
}
