/** Resumes a curl process from before engine 17, which kept `-d @file` apart from other data. */

import { concatBytes, decodeLossless, type Bytes } from '#base/bytes.ts';
import type { CurlState } from '#terminal/http/curl-state.ts';
import type { ProgramEvent } from '#terminal/program.ts';

export type StoredCurlState = CurlState & {
  readonly input?: Bytes | undefined;
  readonly options: { readonly dataFromInput?: boolean; readonly dataBinary?: boolean };
};

export const awaitsOlderInput = ({ input, options, call }: StoredCurlState): boolean =>
  input !== undefined && options.dataFromInput === true && call === 0;

/** Collects the input, and moves it to `options.data` once it is complete. */
export function upgradeCurlState(state: StoredCurlState, event: ProgramEvent): StoredCurlState {
  const { input, options } = state;
  if (input === undefined) return state;
  if (awaitsOlderInput(state) && event.type !== 'stdin-end')
    return event.type === 'stdin' ? { ...state, input: concatBytes([input, event.data]) } : state;
  const text = decodeLossless(input);
  const start = options.dataBinary === true ? text : text.replaceAll(/[\r\n]/g, '');
  const data = options.data === undefined ? undefined : start + options.data;
  return { ...state, input: undefined, options: { ...options, data } };
}
