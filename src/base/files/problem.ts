/** What can be wrong with a file that somebody brings, before anybody looks at what it says. */

/** Bytes of a file, and of what a compressed one holds. */
export const FILE_BYTES_MAX = 64 * 1024 * 1024;
/** The same of logs. */
export const LOG_BYTES_MAX = 512 * 1024 * 1024;

export type FileProblem =
  | { readonly type: 'empty' }
  /** `max`: bytes; `unpacked`: it is the content of a compressed file that is too large. */
  | { readonly type: 'too-large'; readonly max: number; readonly unpacked: boolean }
  /** Compressed by gzip, and cut off or damaged. */
  | { readonly type: 'damaged-gzip' }
  /** Compressed, where it must not be. */
  | { readonly type: 'compressed' }
  /** Text that is not in Unicode: the first byte that says so (`line` from 1), and what it probably is. */
  | {
      readonly type: 'code-page';
      readonly line: number;
      readonly byte: number;
      readonly codePage: CodePage;
    }
  /** No text at all: a character that no text holds. */
  | { readonly type: 'not-text'; readonly line: number };

/** `western`: Windows-1252 and its like. */
export type CodePage = 'western' | 'gb18030' | 'utf-8' | 'utf-16' | 'utf-32';

const CODE_PAGES: Readonly<Record<CodePage, string>> = {
  western: 'a Windows code page such as Windows-1252',
  gb18030: 'GB18030 (GBK)',
  'utf-8': 'UTF-8, but damaged there',
  'utf-16': 'UTF-16, but damaged',
  'utf-32': 'UTF-32, but damaged',
};

const MIB = 1024 * 1024;

/** In English: for terminals and commands. */
export function problemText(problem: FileProblem): string {
  switch (problem.type) {
    case 'empty':
      return 'the file is empty';
    case 'too-large':
      return `${problem.unpacked ? 'unpacked, the file is' : 'the file is'} larger than ${problem.max / MIB} MiB`;
    case 'damaged-gzip':
      return 'the file is compressed (gzip), but truncated or damaged';
    case 'compressed':
      return 'the file is compressed (gzip): unpack it first';
    case 'code-page':
      return `line ${problem.line}: byte 0x${problem.byte.toString(16)} is not valid UTF-8. The text is probably in ${CODE_PAGES[problem.codePage]}: save it as UTF-8`;
    case 'not-text':
      return `line ${problem.line}: not a text file`;
  }
}
