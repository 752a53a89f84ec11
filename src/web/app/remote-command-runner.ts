/**
 * Runs the etcdctl commands behind the remote cluster page's controls. Commands that modify the
 * cluster wait for the user's confirmation.
 */

import { errorMessage } from '#base/error-message.ts';
import type {
  CancelReason,
  ChangeOutcome,
  EtcdctlResponse,
  EtcdctlQuery,
} from '#protocol/remote.ts';
import type { TerminalEvent } from '#protocol/controller.ts';
import type { PendingConfirmations } from '#web/features/remote/ConfirmCommand.tsx';

/** The same exit code as Ctrl-C. */
const NOT_SENT = 130;

/** An HTTP error from the page's server, or from a proxy in front of it. */
export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, text: string) {
    super(text);
    this.status = status;
  }
}

function outcomeOfError(error: unknown, isConfirmed: boolean): ChangeOutcome | undefined {
  if (error instanceof HttpError && error.status < 500)
    return error.status === 413 ? { type: 'too-large' } : undefined;
  return isConfirmed ? { type: 'unknown' } : undefined;
}

interface Waiting {
  readonly terminal: string;
  readonly line: string;
  readonly answer: (agreed: boolean) => void;
}

/** Queue of commands awaiting confirmation. */
export class RemoteCommandRunner implements PendingConfirmations {
  readonly #query: (query: EtcdctlQuery) => Promise<EtcdctlResponse>;
  readonly #emit: (events: readonly TerminalEvent[]) => void;
  readonly #listeners = new Set<() => void>();
  /** By terminal. A command can be canceled before its confirmation opens. */
  readonly #canceled = new Map<string, CancelReason>();
  #waiting: readonly Waiting[] = [];

  /** @param tell Receives each command's output and exit code. */
  constructor(
    ask: (query: EtcdctlQuery) => Promise<EtcdctlResponse>,
    emit: (events: readonly TerminalEvent[]) => void,
  ) {
    this.#query = ask;
    this.#emit = emit;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  readonly line = (): string | undefined => this.#waiting[0]?.line;

  readonly answer = (agreed: boolean): void => {
    const [first, ...others] = this.#waiting;
    this.#wait(others);
    first?.answer(agreed);
  };

  /** Keeps a terminal's change from being sent, unless the user has already confirmed it. */
  cancel(terminal: string, reason: CancelReason): void {
    this.#canceled.set(terminal, reason);
    const canceled = this.#waiting.find((one) => one.terminal === terminal);
    this.#wait(this.#waiting.filter((one) => one !== canceled));
    canceled?.answer(false);
  }

  readonly execute = async (terminal: string, line: string): Promise<void> => {
    let agreed = false;
    this.#canceled.delete(terminal);
    try {
      let answer = await this.#query({ type: 'line', line, agreed });
      if (answer.changes) {
        agreed =
          !this.#canceled.has(terminal) &&
          (await new Promise<boolean>((resolve) =>
            this.#wait([...this.#waiting, { terminal, line, answer: resolve }]),
          ));
        const reason = this.#canceled.get(terminal);
        answer = agreed
          ? await this.#query({ type: 'line', line, agreed })
          : { printed: [], code: NOT_SENT, changes: false, outcome: { type: 'not-sent', reason } };
      }
      const output = answer.printed.map(
        (printed) => ({ type: 'output', terminal, ...printed }) as const,
      );
      this.#emit([
        ...output,
        { type: 'exit', terminal, code: answer.code, outcome: answer.outcome },
      ]);
    } catch (error) {
      const text = errorMessage(error);
      this.#emit([
        { type: 'output', terminal, stderr: true, text },
        { type: 'exit', terminal, code: 1, outcome: outcomeOfError(error, agreed) },
      ]);
    }
  };

  #wait(waiting: readonly Waiting[]): void {
    this.#waiting = waiting;
    for (const listener of this.#listeners) listener();
  }
}
