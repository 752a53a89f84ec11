/** What clients are answered while a beat is played. */

import type { HeardAnswer } from '#protocol/lesson.ts';

/** Of one beat; earlier ones fall off. */
const ANSWERS_MAX = 4;
/** Of one answer. */
const CHARACTERS_MAX = 200;
/** A command of a lesson: who runs it, at which member, and the command. */
const COMMAND = /^(?!.*\n)(?:&(\S+)\s+)?(?:at\s+\S+\s*:\s*)?(.+)/;

/** Mutable; one for each lesson that is played. */
export class ResponseRecorder {
  readonly #client: string;
  readonly #lines = new Map<string, string>();
  #answers: HeardAnswer[] = [];

  /** @param client who runs commands without a name */
  constructor(client: string) {
    this.#client = client;
  }

  /** A line is about to be played. */
  line(text: string): void {
    const [, name = this.#client, command = ''] = COMMAND.exec(text.trim()) ?? [];
    if (/^(etcdctl|curl)\b/.test(command))
      this.#lines.set(name, command.replace(/ --endpoints=\S+/, ''));
    else this.#lines.delete(name);
  }

  hear(client: string, isError: boolean, text: string): void {
    const line = this.#lines.get(client);
    if (line === undefined) return;
    const last = this.#answers.at(-1);
    const goesOn = last?.client === client && last.line === line && last.isError === isError;
    const answer = `${goesOn ? last.answer : ''}${text}`.slice(0, CHARACTERS_MAX);
    this.#answers = [
      ...(goesOn ? this.#answers.slice(0, -1) : this.#answers),
      { client, line, answer, isError },
    ].slice(-ANSWERS_MAX);
  }

  /** What was answered since this was asked last. */
  take(): readonly HeardAnswer[] {
    const taken = this.#answers;
    this.#answers = [];
    return taken;
  }
}
