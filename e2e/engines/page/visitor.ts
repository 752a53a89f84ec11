/**
 * A visitor of the site in a frame of this page: finds things by their names, presses them, and waits by what the site
 * shows.
 */

import { faultsOf } from '../../support/page-faults.ts';

const LOOK_MILLIS = 50;
/** Against what hangs; a busy machine may take many times what a quiet one does. */
const LIMIT_MILLIS = 60_000;

const SITE = new URL('/etcd-playground/', location.href).href;

export interface Leader {
  readonly name: string;
  readonly term: number;
}

export class User {
  #frame = document.createElement('iframe');

  get #document(): Document {
    const { contentDocument } = this.#frame;
    if (contentDocument === null) throw new Error('the frame has no page');
    return contentDocument;
  }

  /** Waits until a look at the site finds something. */
  async until<T>(what: string, look: () => T | undefined | false): Promise<T> {
    const began = performance.now();
    for (;;) {
      const found = look();
      if (found !== undefined && found !== false) return found;
      if (performance.now() - began > LIMIT_MILLIS)
        throw new Error(`waited for ${what}; the site says: ${this.#document.body.innerText}`);
      await new Promise((resolve) => setTimeout(resolve, LOOK_MILLIS));
    }
  }

  /** Opens the site, or a link to a run of it. @returns wall ms from the start of the navigation to the first leader */
  async open(address: string = SITE): Promise<number> {
    // A frame of its own for each: where a frame has been is a part of the tab's history.
    this.#frame.remove();
    this.#frame = document.createElement('iframe');
    this.#frame.src = address;
    document.body.append(this.#frame);
    return this.arrive();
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

  /** Waits for a leader of a later term than the given one. */
  leader(after = 0): Promise<Leader> {
    return this.until(`a leader after term ${after}`, () => {
      const headline =
        this.#document.querySelector('header [role="status"]')?.getAttribute('aria-label') ?? '';
      const [, name = '', term = '0'] = /^(\S+) leads term (\d+)\./.exec(headline) ?? [];
      return Number(term) > after && { name, term: Number(term) };
    });
  }

  /** Waits until a member's name on the stage says what it is to say. */
  member(name: string, says: RegExp): Promise<Element> {
    return this.until(`${name} to be ${String(says)}`, () =>
      [...this.#document.querySelectorAll('[role="button"]')].find((each) => {
        const label = each.getAttribute('aria-label') ?? '';
        return label.startsWith(`${name}, `) && says.test(label);
      }),
    );
  }

  async press(name: string): Promise<void> {
    const button = await this.until(`the button ${name}`, () =>
      [...this.#document.querySelectorAll('button')].find(
        (each) =>
          !each.disabled &&
          (each.getAttribute('aria-label') ?? each.innerText).trim().startsWith(name),
      ),
    );
    button.click();
  }

  async choose(member: string): Promise<void> {
    (await this.member(member, /./)).dispatchEvent(new MouseEvent('click', { bubbles: true }));
  }

  /** Waits until nothing is cut off or covered in a window of that size, px. */
  async fits(width: number, height: number): Promise<void> {
    Object.assign(this.#frame.style, { width: `${width}px`, height: `${height}px` });
    const view = this.#document.defaultView;
    if (view === null) throw new Error('the frame has no window');
    await this.until(
      `a window of ${width} × ${height}`,
      () => view.innerWidth === width && view.innerHeight === height,
    );
    // The drawings follow their new size.
    await new Promise((resolve) =>
      view.requestAnimationFrame(() => view.requestAnimationFrame(resolve)),
    );
    let faults: readonly string[] = [];
    await this.until(
      'a whole layout',
      () => (faults = faultsOf({ fits: true }, view)).length === 0,
    ).catch(() => {
      throw new Error(`at ${width} × ${height}: ${faults.join('; ')}`);
    });
  }

  /** Types a line into the terminal. */
  async type(line: string): Promise<void> {
    const input = await this.field('Command line');
    // React hears only of what it did not write itself.
    const prototype = Object.getPrototypeOf(input) as object; // as said above
    Reflect.set(prototype, 'value', line, input);
    input.dispatchEvent(new InputEvent('input', { bubbles: true }));
    await this.until('the typed line', () => input.value === line);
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

  /** Waits for a text in a part of the page. */
  async reads(selector: string, text: RegExp): Promise<string> {
    return this.until(`${selector} to say ${String(text)}`, () => {
      const all = [...this.#document.querySelectorAll<HTMLElement>(selector)]
        .map((each) => each.innerText)
        .join('\n');
      return text.exec(all)?.[0];
    });
  }

  get notices(): string {
    return this.#document.querySelector<HTMLElement>('.notice')?.innerText ?? '';
  }

  /** Virtual seconds that the page shows. */
  get seconds(): number {
    const tape = this.#document.querySelector('[role="slider"][aria-valuetext]');
    return Number.parseFloat(tape?.getAttribute('aria-valuetext') ?? '');
  }
}
