/** Provides results to a waiting command once they are available. */

import { decodeLossless, EMPTY_BYTES, encodeLossless } from '#base/bytes.ts';
import type { RunnerState } from '#terminal/etcdctl/connection/run-state.ts';
import type { IoResult, IoRequest } from '#terminal/etcdctl/script.ts';

/** Removes and returns the result of an I/O request, or undefined if it is not ready. */
export function takeIoResult(s: RunnerState, ask: IoRequest): IoResult | undefined {
  switch (ask.type) {
    case 'call': {
      const [answer] = s.gathered;
      if (answer !== undefined) s.gathered = [];
      return answer;
    }
    case 'calls': {
      if (s.gathered.length < ask.endpoints.length) return undefined;
      const answers = s.gathered;
      s.gathered = [];
      return { type: 'calls', answers };
    }
    case 'input': {
      if (!s.inputEnded) return undefined;
      const data = s.input;
      s.input = EMPTY_BYTES;
      return { type: 'input', data };
    }
    case 'line':
      return takeLine(s);
    case 'word':
      return takeWord(s);
    case 'file': {
      const answer = s.fileAnswer;
      s.fileAnswer = undefined;
      return answer === undefined ? undefined : { type: 'file', answer };
    }
    case 'called': {
      const at = s.pending.findIndex(
        (a) => a.type === 'timer' || (a.type === 'called' && a.lane === ask.lane),
      );
      const answer = s.pending[at];
      if (answer !== undefined) s.pending = s.pending.toSpliced(at, 1);
      return answer;
    }
    case 'child': {
      const at = s.pending.findIndex((a) => a.type === 'child' && a.child === ask.child);
      const answer = s.pending[at];
      if (answer !== undefined) s.pending = s.pending.toSpliced(at, 1);
      return answer;
    }
    case 'next': {
      const [answer, ...rest] = s.pending;
      if (answer !== undefined) {
        s.pending = rest;
        return answer;
      }
      return ask.lines ? takeLine(s) : undefined;
    }
  }
}

/** Takes a complete line, or the remainder at end of input. */
function takeLine(s: RunnerState): IoResult | undefined {
  const end = s.input.indexOf(10);
  if (end >= 0) {
    const data = s.input.slice(0, end);
    s.input = s.input.slice(end + 1);
    return { type: 'line', data, end: false };
  }
  if (!s.inputEnded) return undefined;
  const data = s.input;
  s.input = EMPTY_BYTES;
  return { type: 'line', data, end: true };
}

/**
 * Takes a word like Go's `fmt.Scanf("%s")`, which skips blanks but not a newline, and also consumes
 * the character that ends the word.
 */
function takeWord(s: RunnerState): IoResult | undefined {
  if (!s.inputEnded && !s.input.includes(10)) return undefined;
  const [taken = '', word = ''] =
    /^[^\P{White_Space}\n]*(\P{White_Space}*)\p{White_Space}?/u.exec(decodeLossless(s.input)) ?? [];
  s.input = s.input.slice(encodeLossless(taken).length);
  // Go replaces each byte that is not valid UTF-8.
  return { type: 'input', data: encodeLossless(word.replaceAll(/\p{Surrogate}/gu, '\uFFFD')) };
}
