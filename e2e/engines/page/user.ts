/**
 * Drives the site in an iframe as a user would: finds elements by name, clicks them and waits for
 * visible results.
 */

import { collectLayoutDefects } from '../../support/layout-defects.ts';

const POLL_MILLIS = 50;
/** Only catches hangs. A busy machine can be many times slower than an idle one. */
const LIMIT_MILLIS = 60_000;

const SITE = new URL('/etcd-playground/', location.href).href;

export interface Leader {
  readonly name: string;
  readonly term: number;
}

const nameOf = (button: HTMLElement): string =>
  (button.getAttribute('aria-label') ?? button.innerText).trim();

export class User {
  #frame = document.createElement('iframe');

  get #document(): Document {
    const { contentDocument } = this.#frame;
    if (contentDocument === null) throw new Error('the frame has no page');
    return contentDocument;
  }

  /** Polls `look` until it returns something other than undefined or false. */
  async until<T>(what: string, look: () => T | undefined | false): Promise<T> {
    const began = performance.now();
    for (;;) {
      const found = look();
      if (found !== undefined && found !== false) return found;
      if (performance.now() - began > LIMIT_MILLIS)
        throw new Error(`waited for ${what}; the site says: ${this.#document.body.innerText}`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
  }

  /**
   * Opens the site or a shared link.
   * @returns wall-clock milliseconds from the start of navigation to the first leader
   */
  async open(address: string = SITE): Promise<number> {
    this.#load(address);
    return this.arrive();
  }

  /** Opens a page of the site in a window of the given size, in px. */
  visit(query: string, width: number, height: number): void {
    this.#load(SITE + query);
    this.#setSize(width, height);
  }

  #setSize(width: number, height: number): void {
    Object.assign(this.#frame.style, { width: `${width}px`, height: `${height}px` });
  }

  #load(address: string): void {
    // Use a new iframe each time, because navigating an existing one adds to the tab's history.
    this.#frame.remove();
    this.#frame = document.createElement('iframe');
    this.#frame.src = address;
    document.body.append(this.#frame);
  }

  close(): void {
    this.#frame.remove();
  }

  /** Resolves in the task that shows the text, so that the site has no time to save afterward. */
  async atOnce(selector: string, text: RegExp): Promise<void> {
    const element = await this.find(selector);
    const shown = new Promise<void>((resolve) => {
      new MutationObserver(() => {
        if (text.test(element.textContent)) resolve();
      }).observe(element, { subtree: true, childList: true, characterData: true });
    });
    await Promise.race([shown, this.reads(selector, text)]);
  }

  /** Presses a button, and returns the file that the site offers for download. */
  async download(button: string): Promise<File> {
    let link: HTMLAnchorElement | undefined;
    const view = this.#document.defaultView;
    if (view === null) throw new Error('the frame has no window');
    view.HTMLAnchorElement.prototype.click = new Proxy(() => undefined, {
      apply: (_, clicked: HTMLAnchorElement) => void (link = clicked),
    });
    await this.press(button);
    const { href, download } = await this.until('a download', () => link);
    return new File([await (await fetch(href)).arrayBuffer()], download);
  }

  async upload(selector: string, file: File): Promise<void> {
    const input = await this.find(selector);
    const transfer = new DataTransfer();
    transfer.items.add(file);
    Object.assign(input, { files: transfer.files });
    input.dispatchEvent(new Event('change', { bubbles: true }));
  }

  async reload(): Promise<number> {
    const old = this.#document;
    this.#frame.contentWindow?.location.reload();
    await this.until('another page', () => this.#document !== old);
    return this.arrive();
  }

  async arrive(): Promise<number> {
    await this.leader();
    return Math.round(this.#frame.contentWindow?.performance.now() ?? 0);
  }

  /** Waits for a leader whose term is greater than `after`. */
  leader(after = 0): Promise<Leader> {
    return this.until(`a leader after term ${after}`, () => {
      const headline = this.#document.querySelector('.headline')?.getAttribute('aria-label') ?? '';
      const [, name = '', term = '0'] = /^(\S+) is leader in term (\d+)\./.exec(headline) ?? [];
      return Number(term) > after && { name, term: Number(term) };
    });
  }

  /** Waits until the member's accessible name matches the pattern. */
  member(name: string, says: RegExp): Promise<Element> {
    return this.until(`${name} to be ${String(says)}`, () =>
      [...this.#document.querySelectorAll('[role="button"]')].find((each) => {
        const label = each.getAttribute('aria-label') ?? '';
        return label.startsWith(`${name}, `) && says.test(label);
      }),
    );
  }

  /** Waits for an entry by its accessible name, because a narrow window shortens its label. */
  logEntry(member: string, says: string): Promise<Element> {
    const selector = `.log-card [data-entry^="${member} "][aria-label*="${says}"]`;
    return this.find(selector);
  }

  find(selector: string): Promise<Element> {
    return this.until(selector, () => this.#document.querySelector(selector) ?? undefined);
  }

  async press(name: string): Promise<void> {
    const button = await this.until(`the button ${name}`, () =>
      [...this.#document.querySelectorAll('button')].find(
        (each) =>
          !each.disabled && each.closest('.introduction') === null && nameOf(each).startsWith(name),
      ),
    );
    button.click();
  }

  /** Waits for a button in the element that matches the selector and contains the text. */
  buttonIn(selector: string, text: string, name: string): Promise<HTMLButtonElement> {
    return this.until(`the button ${name} in ${selector}`, () =>
      [...this.#document.querySelectorAll<HTMLButtonElement>(`${selector} button`)].find(
        (each) =>
          !each.disabled &&
          nameOf(each) === name &&
          each.closest(selector)?.textContent.includes(text),
      ),
    );
  }

  async pressIn(selector: string, text: string, name: string): Promise<void> {
    (await this.buttonIn(selector, text, name)).click();
  }

  async setSpeed(value: string): Promise<void> {
    const select = await this.field('Speed');
    select.value = value;
    select.dispatchEvent(new Event('change', { bubbles: true }));
  }

  has(selector: string): boolean {
    return this.#document.querySelector(selector) !== null;
  }

  async choose(member: string): Promise<void> {
    (await this.member(member, /./)).dispatchEvent(new MouseEvent('click', { bubbles: true }));
  }

  /** Sends pointer events to the element at a position in the window. */
  points(types: readonly string[], clientX: number, clientY: number): void {
    const init = { clientX, clientY, view: this.#document.defaultView, bubbles: true };
    for (const type of types)
      this.#document.elementFromPoint(clientX, clientY)?.dispatchEvent(new MouseEvent(type, init));
  }

  async resize(width: number, height: number): Promise<typeof window> {
    this.#setSize(width, height);
    const view = this.#document.defaultView;
    if (view === null) throw new Error('the frame has no window');
    await this.until(
      `a window of ${width} × ${height}`,
      () => view.innerWidth === width && view.innerHeight === height,
    );
    // Let the drawings adapt to the new size.
    await new Promise((resolve) =>
      view.requestAnimationFrame(() => view.requestAnimationFrame(resolve)),
    );
    return view;
  }

  /** Waits until `look` finds no defects, and otherwise reports the last ones. */
  async seesNo(what: string, look: (page: Document) => readonly string[]): Promise<void> {
    let defects: readonly string[] = [];
    await this.until(what, () => (defects = look(this.#document)).length === 0).catch(
      (cause: unknown) => {
        // Only the message reaches the test, and the cause has the page's text.
        throw new Error(`${what}: ${defects.join('; ')}\n${String(cause)}`, { cause });
      },
    );
  }

  /** Resizes the window (in px) and waits until nothing is clipped or covered. */
  async fits(width: number, height: number): Promise<void> {
    const view = await this.resize(width, height);
    await this.seesNo(`layout defects at ${width} × ${height}`, () =>
      collectLayoutDefects({ fits: true }, view),
    );
  }

  /** Runs a command in the terminal. */
  async type(line: string): Promise<void> {
    await this.enter(await this.field('Command line'), line);
  }

  /** Fills in a field and presses Enter. */
  async enter(input: Element, line: string): Promise<void> {
    // Use the native setter. React ignores input events for values set through its own.
    // An element's prototype is an object.
    const prototype = Object.getPrototypeOf(input) as object;
    Reflect.set(prototype, 'value', line, input);
    input.dispatchEvent(new InputEvent('input', { bubbles: true }));
    await this.until('the typed line', () => Reflect.get(input, 'value') === line);
    input.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }),
    );
  }

  field(label: string): Promise<HTMLInputElement> {
    return this.until(
      `the field ${label}`,
      () => this.#document.querySelector<HTMLInputElement>(`[aria-label="${label}"]`) ?? undefined,
    );
  }

  /** Waits for matching text in the elements that match the selector. */
  async reads(selector: string, text: RegExp): Promise<string> {
    return this.until(`${selector} to say ${String(text)}`, () => {
      const all = [...this.#document.querySelectorAll<HTMLElement>(selector)]
        .map((each) => each.innerText)
        .join('\n');
      return text.exec(all)?.[0];
    });
  }

  /** The size, seed and etcd version of the run. */
  get run(): string | undefined {
    return this.#document.querySelector('.run-summary')?.textContent;
  }

  get title(): string {
    return this.#document.title;
  }

  get notices(): string {
    return [...this.#document.querySelectorAll<HTMLElement>('.notice')]
      .map((each) => each.innerText)
      .join('\n');
  }

  /** The displayed virtual time, in seconds. */
  get seconds(): number {
    const timeline = this.#document.querySelector('[role="slider"][aria-valuetext]');
    return Number.parseFloat(timeline?.getAttribute('aria-valuetext') ?? '');
  }
}
