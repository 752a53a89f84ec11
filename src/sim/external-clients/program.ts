/**
 * `outside-client ENDPOINT AGENT ADDRESS` is the simulated proxy for one connection of an external
 * program. Its stdin describes that program's actions (`input.ts`). Responses reach the connection
 * directly through the simulator's listener (`clients.ts`).
 */

import { assertDefined } from '#base/assert.ts';
import {
  defineProgram,
  type Program,
  type ProgramEffect,
  type ProgramStep,
} from '#terminal/program.ts';
import { fromUtf8Between, utf8 } from '#base/bytes.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';
import { readExternalInput, type ExternalInput } from '#sim/external-clients/input.ts';
import { UNKNOWN_API_VERSION } from '#etcd/server/contract/step.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** `begun` holds an incomplete line. */
interface State {
  readonly endpoint: string;
  readonly begun: string;
}

function effectsOf(endpoint: string, input: ExternalInput): readonly ProgramEffect[] {
  const { call } = input;
  switch (input.do) {
    case 'call': {
      const { method, body, token = '', requireLeader, open } = input;
      const plain: ProgramEffect = {
        type: 'open',
        call,
        endpoint,
        method,
        body,
        token,
        apiVersion: input.apiVersion ?? UNKNOWN_API_VERSION,
        paced: true,
      };
      const opened = requireLeader === true ? { ...plain, requireLeader } : plain;
      return open === true ? [opened] : [opened, { type: 'half-close', call }];
    }
    case 'http': {
      const { method, target, headers, body } = input;
      return [{ type: 'open-http', call, endpoint, method, target, headers, body, paced: true }];
    }
    case 'message':
      return [{ type: 'send', call, body: input.body }];
    case 'half-close':
    case 'cancel':
      return [{ type: input.do, call }];
    case 'take':
      return [{ type: 'take', call, bytes: input.bytes }];
  }
}

/**
 * Returns the step that the program takes on the encoded inputs, without decoding them again.
 * Returns undefined if they would continue an incomplete line.
 */
export function stepOnInputs(
  state: Serializable,
  inputs: readonly ExternalInput[],
): ProgramStep | undefined {
  const { endpoint, begun } = fromSerializable<State>(state);
  if (begun !== '') return undefined;
  const [first] = inputs;
  if (first !== undefined && inputs.length === 1)
    return { state, effects: effectsOf(endpoint, first) };
  const effects: ProgramEffect[] = [];
  for (const input of inputs) for (const effect of effectsOf(endpoint, input)) effects.push(effect);
  return { state, effects };
}

/** The data of one `stdin` command, and the program's step on it. See {@link stepOnInputs}. */
interface InputPiece {
  readonly data: string;
  readonly step: (state: Serializable) => ProgramStep | undefined;
}

/**
 * Splits encoded inputs into pieces of at most `size` characters. Lines are ASCII except for header
 * values, which contain no surrogate pairs, so splitting is safe.
 * @param text one line for each of the inputs
 */
export function splitInputs(
  text: string,
  inputs: readonly ExternalInput[],
  size: number,
): readonly InputPiece[] {
  const pieces: InputPiece[] = [];
  let lineStart = 0;
  let lineCount = 0;
  for (let from = 0; from < text.length; from += size) {
    const data = text.slice(from, from + size);
    const before = text.slice(lineStart, from);
    const firstLine = lineCount;
    for (let at = data.indexOf('\n'); at >= 0; at = data.indexOf('\n', at + 1)) {
      lineStart = from + at + 1;
      lineCount++;
    }
    const completed = inputs.slice(firstLine, lineCount);
    const after = text.slice(lineStart, from + size);
    pieces.push({
      data,
      step: (state) => {
        const { endpoint, begun } = fromSerializable<State>(state);
        if (begun !== before) return undefined;
        const effects = completed.flatMap((input) => effectsOf(endpoint, input));
        return { state: { endpoint, begun: after }, effects };
      },
    });
  }
  return pieces;
}

const exit = (state: State, code: number): ProgramStep<State> => ({
  state: { ...state },
  effects: [{ type: 'exit', code }],
});

export const externalProgram: Program = defineProgram<State>({
  start: ({ argv }) => ({ state: { endpoint: argv[1] ?? '', begun: '' }, effects: [] }),
  step: (state, event) => {
    if (event.type === 'stdin-end') return exit(state, 0);
    if (event.type === 'signal') return exit(state, 130);
    if (event.type !== 'stdin') return { state, effects: [] };
    const data = fromUtf8Between(event.data, 0, event.data.length);
    // A long line arrives in many pieces. Scan each piece only once.
    if (!data.includes('\n'))
      return { state: { endpoint: state.endpoint, begun: state.begun + data }, effects: [] };
    const lines = `${state.begun}${data}`.split('\n');
    const begun = assertDefined(lines.pop(), 'last line');
    const effects = lines.flatMap((line): readonly ProgramEffect[] => {
      const input = readExternalInput(line);
      return input === undefined
        ? [
            {
              type: 'stderr',
              data: utf8(`${EXTERNAL_PROGRAM}: not understood: ${line.slice(0, 200)}\n`),
            },
          ]
        : effectsOf(state.endpoint, input);
    });
    return { state: { endpoint: state.endpoint, begun }, effects };
  },
});
