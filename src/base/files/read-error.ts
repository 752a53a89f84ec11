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
  /** The file is binary, or its encoding is neither UTF-8 nor UTF-16 with a byte order mark. */
  | { readonly type: 'not-text' };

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
    case 'not-text':
      return 'the file is binary or has an unsupported encoding. If it is text, save it as UTF-8';
  }
}
