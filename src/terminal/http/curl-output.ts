/** Redirects curl's output to a file or buffers it for a pipe. */

import { concatBytes, decodeLossless, EMPTY_BYTES } from '#base/bytes.ts';
import type { ProgramEffect, ProgramEvent, ProgramStep } from '#terminal/program.ts';
import {
  err,
  OUTPUT_FILE,
  out,
  step,
  UNCHECKED_FILE,
  type CurlState,
} from '#terminal/http/curl-state.ts';

/** Size of stdio's buffer for a pipe. */
const HELD_BYTES_MAX = 4096;

/** With `-o`, collects the output and writes it to the file before curl exits. */
export function saveToOutputFile(next: ProgramStep, event: ProgramEvent): ProgramStep {
  const state = next.state as CurlState | null; // This is the state that `onEvent` returned.
  const path = state?.place.output;
  if (state === null || path === undefined || event.type === 'file') return next;
  if (path === '/dev/stderr')
    return step(
      state,
      next.effects.map((each) => (each.type === 'stdout' ? err(decodeLossless(each.data)) : each)),
    );
  let { saved, ending } = state;
  const effects: ProgramEffect[] = [];
  for (const effect of next.effects) {
    if (effect.type === 'stdout') saved = concatBytes([saved, effect.data]);
    else if (effect.type === 'exit' && (effect.code === 0 || saved.length > 0)) {
      ending = effect.code;
      const folder = path.slice(0, path.lastIndexOf('/') + 1);
      if (state.options.createDirs === true && folder !== '')
        effects.push({
          type: 'file',
          file: UNCHECKED_FILE,
          request: { type: 'mkdir', path: folder, parents: true },
        });
      effects.push({
        type: 'file',
        file: OUTPUT_FILE,
        request: { type: 'write', path, data: saved, append: false },
      });
    } else effects.push(effect);
  }
  return step({ ...state, saved, ending }, effects);
}

/**
 * Buffers output to a pipe until curl exits or the buffer is full. A signal discards the buffer.
 */
export function bufferPipeOutput(next: ProgramStep, event: ProgramEvent): ProgramStep {
  const state = next.state as CurlState | null; // This is the state that `onEvent` returned.
  if (state?.held === undefined) return next;
  let held = state.held;
  const effects: ProgramEffect[] = [];
  for (const effect of next.effects) {
    if (effect.type === 'stdout') held = concatBytes([held, effect.data]);
    const flush =
      held.length > HELD_BYTES_MAX || (effect.type === 'exit' && event.type !== 'signal');
    if (flush && held.length > 0) {
      effects.push(out(held));
      held = EMPTY_BYTES;
    }
    if (effect.type !== 'stdout') effects.push(effect);
  }
  return step({ ...state, held }, effects);
}
