/** Records client responses during a lesson step. */

import { splitPrefix } from '#protocol/course/command-prefix.ts';
import type { LessonClientResponse } from '#protocol/lesson.ts';
import { textStart } from '#base/text/shorten.ts';

/** Maximum responses per step. Older ones are dropped. */
const ANSWERS_MAX = 4;
/** Maximum length of one response. */
const CHARACTERS_MAX = 200;

/** Mutable. One per lesson run. */
export class ResponseRecorder {
  readonly #client: string;
  readonly #lines = new Map<string, string>();
  #answers: LessonClientResponse[] = [];

  /** @param client default client for commands that do not name one */
  constructor(client: string) {
    this.#client = client;
  }

  /** Called before a line runs. */
  line(text: string): void {
    const { client: name = this.#client, command } = splitPrefix(text.trim());
    if (/^(etcdctl|curl)\b/.test(command))
      this.#lines.set(name, command.replace(/ --endpoints=\S+/, ''));
    else this.#lines.delete(name);
  }

  hear(client: string, isError: boolean, text: string): void {
    const line = this.#lines.get(client);
    if (line === undefined) return;
    const last = this.#answers.at(-1);
    const goesOn = last?.client === client && last.line === line && last.isError === isError;
    const answer = textStart(`${goesOn ? last.answer : ''}${text}`, CHARACTERS_MAX);
    this.#answers = [
      ...(goesOn ? this.#answers.slice(0, -1) : this.#answers),
      { client, line, answer, isError },
    ].slice(-ANSWERS_MAX);
  }

  /** Returns the responses recorded since the last call. */
  take(): readonly LessonClientResponse[] {
    const taken = this.#answers;
    this.#answers = [];
    return taken;
  }
}
