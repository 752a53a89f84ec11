/** Errors in reading a user-supplied file, before its content is parsed. */

/** File size limit, both before and after decompression. */
export const FILE_BYTES_MAX = 64 * 1024 * 1024;
/** Size limit for log files. */
export const LOG_BYTES_MAX = 512 * 1024 * 1024;

export type FileReadError =
  | { readonly type: 'empty' }
  /** `max` is in bytes. `unpacked` is true if the decompressed content exceeds the limit. */
  | { readonly type: 'too-large'; readonly max: number; readonly unpacked: boolean }
  /** A configuration exceeds its own limit of `max` bytes, which is lower than that of a log. */
  | { readonly type: 'configuration-too-large'; readonly max: number }
  /** A truncated or corrupt gzip file. */
  | { readonly type: 'damaged-gzip' }
  /** The file is compressed, but must not be. */
  | { readonly type: 'compressed' }
  /**
   * The text is not valid Unicode. Holds the first invalid byte, its 1-based line and the likely
   * encoding.
   */
  | {
      readonly type: 'code-page';
      readonly line: number;
      readonly byte: number;
      readonly codePage: CodePage;
    }
  /** The file contains a control character that does not occur in text. */
  | { readonly type: 'not-text'; readonly line: number };

/** `western` covers Windows-1252 and similar code pages. */
export type CodePage = 'western' | 'gb18030' | 'utf-8' | 'utf-16' | 'utf-32';

const CODE_PAGES: Readonly<Record<CodePage, string>> = {
  western: 'a Windows code page such as Windows-1252',
  gb18030: 'GB18030 (GBK)',
  'utf-8': 'UTF-8, but damaged there',
  'utf-16': 'UTF-16, but damaged',
  'utf-32': 'UTF-32, but damaged',
};

const MIB = 1024 * 1024;

/** Formats a file error in English, for terminal and CLI output. */
export function formatFileReadError(problem: FileReadError): string {
  switch (problem.type) {
    case 'empty':
      return 'the file is empty';
    case 'too-large':
      return `${problem.unpacked ? 'unpacked, the file is' : 'the file is'} larger than ${problem.max / MIB} MiB`;
    case 'configuration-too-large':
      return `the file is larger than ${problem.max / MIB} MiB, which is the limit for a configuration`;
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
