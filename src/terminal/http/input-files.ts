/** Lets a program read the files that its arguments name, or standard input, before it starts. */

import { concatBytes, decodeLossless, EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { fromSerializable, isPlainRecord, type Serializable } from '#base/serializable.ts';
import type { Program, ProgramEvent, ProgramStart, ProgramStep } from '#terminal/program.ts';

export const STANDARD_INPUT = '/dev/stdin';

/** Returns a file's content, or undefined if it cannot be read. */
export type ReadInput = (path: string) => string | undefined;

/** A program whose `start` is repeated until every file that it reads has been loaded. */
interface ReadingProgram extends Omit<Program, 'start'> {
  start(start: ProgramStart, read: ReadInput): ProgramStep;
}

type Loading = {
  readonly start: { readonly [Field in keyof ProgramStart]: ProgramStart[Field] };
  readonly loaded: readonly (readonly [path: string, content: Bytes | undefined])[];
  readonly loading: string;
  readonly stdin: Bytes;
  readonly hasStdinEnded: boolean;
};

const INPUT_FILE = 1;

const loadingOf = (state: Serializable): Loading | undefined =>
  isPlainRecord(state) && 'loading' in state ? fromSerializable<Loading>(state) : undefined;

export function withInputFiles(program: ReadingProgram): Program {
  function attempt(state: Omit<Loading, 'loading'>): ProgramStep {
    const loaded = new Map([['/dev/null', EMPTY_BYTES], ...state.loaded]);
    if (state.hasStdinEnded) loaded.set(STANDARD_INPUT, state.stdin);
    let loading: string | undefined;
    const started = program.start(state.start, (path) => {
      if (!loaded.has(path)) loading ??= path;
      const content = loaded.get(path);
      // Standard input can be read only once.
      if (path === STANDARD_INPUT) loaded.set(path, EMPTY_BYTES);
      return content && decodeLossless(content);
    });
    if (loading === undefined) return started;
    const request = { type: 'read', path: loading } as const;
    return {
      state: { ...state, loading },
      effects: loading === STANDARD_INPUT ? [] : [{ type: 'file', file: INPUT_FILE, request }],
    };
  }

  function load(state: Loading, event: ProgramEvent, start: Loading['start']): ProgramStep {
    switch (event.type) {
      case 'stdin':
        return { state: { ...state, stdin: concatBytes([state.stdin, event.data]) }, effects: [] };
      case 'stdin-end': {
        const ended = { ...state, start, hasStdinEnded: true };
        return state.loading === STANDARD_INPUT ? attempt(ended) : { state: ended, effects: [] };
      }
      case 'file': {
        const content = event.answer.type === 'data' ? event.answer.data : undefined;
        return attempt({ ...state, start, loaded: [...state.loaded, [state.loading, content]] });
      }
      case 'signal':
        return { state, effects: [{ type: 'exit', code: event.signal === 'INT' ? 130 : 143 }] };
      default:
        return { state, effects: [] };
    }
  }

  return {
    ...program,
    start: (start) => attempt({ start, loaded: [], stdin: EMPTY_BYTES, hasStdinEnded: false }),
    step(state, event, now) {
      const loading = loadingOf(state);
      return loading === undefined
        ? program.step(state, event, now)
        : load(loading, event, { ...loading.start, now });
    },
    reads(state) {
      const loading = loadingOf(state);
      return loading === undefined
        ? program.reads?.(state) === true
        : loading.loading === STANDARD_INPUT;
    },
  };
}
