/** A byte pipe between tasks. */

import { concatBytes, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';

/** Buffer size at which the writer blocks. */
const PIPE_BYTES_FULL = 64 * 1024;
/** Hard limit on the buffer, needed because simulated processes do not block on their reader. */
const PIPE_BYTES_MAX = 16 * 1024 * 1024;

export const PIPE_OVERFLOWED: TerminalNote = {
  id: 'pipe-overflowed',
  values: { mebibytes: PIPE_BYTES_MAX / 2 ** 20 },
};

/** Shared by its writers and its reader. */
export class Pipe {
  #chunks: Bytes[] = [];
  #bytes = 0;
  #ended = false;
  #broken = false;
  /** Whether data was dropped because the reader fell too far behind. */
  overflowed = false;
  /** Whether `read -s` or `stty -echo` hides the text that the user types into this pipe. */
  isEchoOff = false;

  /** Creates an ended pipe that contains `data`. */
  static of(data: Bytes): Pipe {
    const pipe = new Pipe();
    pipe.write(data);
    pipe.end();
    return pipe;
  }

  get isReadable(): boolean {
    return this.#bytes > 0 || this.#ended;
  }

  get isWritable(): boolean {
    return this.#bytes < PIPE_BYTES_FULL || this.#broken;
  }

  /** Whether the reader has closed the pipe. */
  get isBroken(): boolean {
    return this.#broken;
  }

  /** Whether the pipe has ended and been drained. */
  get isAtEnd(): boolean {
    return this.#ended && this.#bytes === 0;
  }

  get isEnded(): boolean {
    return this.#ended;
  }

  write(data: Bytes): void {
    if (this.#broken || this.#ended || data.length === 0) return;
    if (this.#bytes + data.length > PIPE_BYTES_MAX) {
      this.overflowed = true;
      return;
    }
    this.#chunks.push(data);
    this.#bytes += data.length;
  }

  /** Closes the write end. */
  end(): void {
    this.#ended = true;
  }

  /** Closes the read end, discarding buffered and future data. */
  close(): void {
    this.#broken = true;
    this.#chunks = [];
    this.#bytes = 0;
  }

  /** Takes all buffered data, which may be empty. */
  take(): Bytes {
    const [first = EMPTY_BYTES] = this.#chunks;
    const data = this.#chunks.length < 2 ? first : concatBytes(this.#chunks);
    this.#chunks = [];
    this.#bytes = 0;
    return data;
  }

  /** Takes the next line, including its newline, or all buffered data if there is no newline. */
  takeLine(): Bytes {
    const data = this.take();
    const end = data.indexOf(10) + 1;
    if (end > 0) this.unread(data.slice(end));
    return end > 0 ? data.slice(0, end) : data;
  }

  /** Pushes data back to the front of the pipe. */
  unread(data: Bytes): void {
    if (data.length === 0) return;
    this.#chunks.unshift(data);
    this.#bytes += data.length;
  }
}
