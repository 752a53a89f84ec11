/** Uses the page's terminals as a reader of a tutorial does: by pasting and pressing Enter. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

/** Everything that a terminal showed in response to a paste. */
export interface Shown {
  readonly output: string;
  readonly notes: readonly TerminalNote[];
  /** The last exit code, or undefined if nothing ran or the command has not ended. */
  readonly code: number | undefined;
}

/** A higher rate needs fewer frames. */
const SPEED: PlaybackSpeed = { type: 'fixed', rate: 10 };

export class TerminalUser {
  readonly page: Page;
  readonly #speed: PlaybackSpeed;

  private constructor(page: Page, speed: PlaybackSpeed) {
    this.page = page;
    this.#speed = speed;
  }

  /** @param flags flags of `play new`, for a cluster other than the default one */
  static async open(flags = '', speed = SPEED): Promise<TerminalUser> {
    const readingMicros = speed.type === 'fastest' ? 150 : 0;
    const page = await new Page(new FakeStorage(), { readingMicros }).boot();
    const user = new TerminalUser(page, speed);
    if (flags !== '') await user.paste(`play new --seed 1 ${flags}`);
    await user.paste('play until leader');
    return user;
  }

  /** Pastes text, presses Enter if it stays in the input line, and waits for the prompt. */
  async paste(text: string, { terminal = 'main', seconds = 15 } = {}): Promise<Shown> {
    const { controller } = this.page;
    const from = this.page.terminal.length;
    await controller.setSpeed(this.#speed);
    const { draft = '', notes } = await controller.paste(terminal, text);
    if (draft !== '') await controller.input(terminal, `${draft}\n`, false);
    const shown = await this.#untilPrompt(terminal, from, seconds);
    return { ...shown, notes: [...notes, ...shown.notes] };
  }

  /** Presses Ctrl-C. */
  async interrupt(terminal = 'main'): Promise<Shown> {
    const from = this.page.terminal.length;
    await this.page.controller.interrupt(terminal);
    return this.#untilPrompt(terminal, from, 5);
  }

  /** Lets virtual time pass. */
  async wait(seconds: number, isDone = (): boolean => false): Promise<void> {
    const micros = seconds * MICROS_PER_SECOND;
    const end = this.page.frame.now + micros;
    await this.page.tab.passUntil(() => isDone() || this.page.frame.now >= end, micros);
  }

  async #untilPrompt(terminal: string, from: number, seconds: number): Promise<Shown> {
    const events = () => this.page.terminal.slice(from).filter((one) => one.terminal === terminal);
    const last = () => events().findLast(({ type }) => ['exit', 'entered', 'more'].includes(type));
    // A paste continues after `play new`, once the new run exists.
    do {
      await this.wait(seconds, () => ['exit', 'more'].includes(last()?.type ?? ''));
      if (last()?.type !== 'exit') break;
      await this.page.controller.setSpeed(this.#speed);
      await this.wait(0.2);
    } while (last()?.type === 'entered');
    const end = last();
    return {
      output: events()
        .map((one) => (one.type === 'output' ? one.text : ''))
        .join(''),
      notes: events().flatMap((one) => (one.type === 'note' ? [one.note] : [])),
      code: end?.type === 'exit' ? end.code : undefined,
    };
  }
}
