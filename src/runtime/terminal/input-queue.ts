import type { PastedCommand } from '#terminal/paste/split-commands.ts';

export type QueuedInput =
  | { readonly type: 'typed'; readonly text: string }
  /** Pasted text stays unread until its turn, because either the shell or a program may get it. */
  | { readonly type: 'paste'; readonly text: string }
  | ({ readonly type: 'command' } & PastedCommand);

/** Maximum number of queued lines and pastes. */
export const QUEUE_MAX = 100;

/** The input that waits for a terminal's foreground command. */
export class InputQueue {
  /** The remaining commands of the current paste, last first. They run before everything else. */
  #commands: QueuedInput[] = [];
  #later: QueuedInput[] = [];
  /** How many of the later inputs came before the text that was typed into the current command. */
  #olderCount = 0;

  get isFull(): boolean {
    return this.#later.length >= QUEUE_MAX;
  }

  get all(): readonly QueuedInput[] {
    return [...this.#commands.toReversed(), ...this.#later];
  }

  get hasUnreadPaste(): boolean {
    return this.#later.some(({ type }) => type === 'paste');
  }

  get hasCommands(): boolean {
    return this.#commands.length > 0;
  }

  get hasPasted(): boolean {
    return this.hasCommands || this.hasUnreadPaste;
  }

  add(input: QueuedInput): void {
    if (input.type === 'command') this.#commands.unshift(input);
    else this.#later.push(input);
  }

  addCommands(commands: readonly PastedCommand[]): void {
    this.#commands = [
      ...commands
        .map(({ text, input }) => ({ type: 'command', text, input }) as const)
        .toReversed(),
      ...this.#commands,
    ];
  }

  /** Keeps the place of text that is typed into a command, in case that does not read it. */
  holdPlace(): void {
    if (!this.hasUnreadPaste) this.#olderCount = this.#later.length;
  }

  /** Queues the typed lines that the last command did not read. */
  unread(lines: readonly string[]): void {
    const older = this.#later.splice(0, this.#olderCount);
    const typed = lines.map((text) => ({ type: 'typed', text }) as const);
    this.#later = [...older, ...typed, ...this.#later];
  }

  takeForShell(): QueuedInput | undefined {
    this.#olderCount = 0;
    return this.#commands.pop() ?? this.#later.shift();
  }

  /** Takes the oldest unread paste. The commands of the current one are never a program's input. */
  takePaste(): string | undefined {
    const at = this.#later.findIndex(({ type }) => type === 'paste');
    return at < 0 ? undefined : this.#later.splice(at, 1)[0]?.text;
  }

  /** Removes and returns the remaining commands of the current paste. */
  dropCommands(): readonly string[] {
    return this.#commands
      .splice(0)
      .map(({ text }) => text)
      .toReversed();
  }

  clear(): void {
    this.#commands = [];
    this.#later = [];
  }
}
