/** Runs the page's components in a simulated window, which has no layout and no wall clock. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { compileFunction } from 'node:vm';
import { GlobalWindow, type Element } from 'happy-dom';
import { assert } from '#base/assert.ts';
import type { Playground } from '#web/store/playground.ts';
import type { mountApp } from './mount-app.ts';

/** The size of every element that measures itself, in px. */
const SIZE = { clientWidth: 900, clientHeight: 480 };
/** Timers fire in rounds, which are far enough apart for every throttle. */
const ROUND_MILLIS = 5000;
const ROUNDS_MAX = 200;
const ignore = (): void => undefined;

/** Mutable. It sets no globals, since test files share a process. */
export class AppWindow {
  readonly #window = new GlobalWindow({
    width: 1440,
    height: 900,
    // The SVG then has everything that a canvas would paint, and members do not glide.
    settings: { device: { prefersReducedMotion: 'reduce' } },
  });
  readonly #mountApp: typeof mountApp;
  readonly #timers = new Map<number, (now: number) => void>();
  readonly #errors: unknown[] = [];
  #lastTimer = 0;
  #now = 0;
  #mounted: { readonly playground: Playground; readonly unmount: () => void } | undefined;

  /** @param script the result of `bundleApp` */
  constructor(script: string) {
    const window = this.#window;
    const start = (run: (now: number) => void): number => {
      this.#timers.set(++this.#lastTimer, run);
      return this.#lastTimer;
    };
    const cancel = (id: number): void => void this.#timers.delete(id);
    const clock = {
      setImmediate: start,
      setTimeout: start,
      // An interval fires once, or the page would never come to rest.
      setInterval: start,
      requestAnimationFrame: start,
      clearTimeout: cancel,
      clearInterval: cancel,
      cancelAnimationFrame: cancel,
      performance: { now: () => this.#now },
    };
    Object.assign(window, clock);
    Object.assign(window.document, {
      fonts: Object.assign(new EventTarget(), { ready: Promise.resolve() }),
    });
    // happy-dom has no popovers, which the glossary's tooltip needs.
    Object.assign(window.HTMLElement.prototype, { showPopover: ignore, hidePopover: ignore });
    for (const [name, value] of Object.entries(SIZE))
      Object.defineProperty(window.HTMLElement.prototype, name, { value, configurable: true });
    const names = Object.getOwnPropertyNames(window).filter(
      (name) => !(name in globalThis) || name in clock || name === 'navigator',
    );
    const run = compileFunction(`${script}\nreturn app.mountApp;`, names, { filename: 'app.js' });
    const globals = names.map((name): unknown => Reflect.get(window, name));
    // The script is the bundle of that function.
    this.#mountApp = Reflect.apply(run, undefined, globals) as typeof mountApp;
  }

  /**
   * Returns the page's body once it has stopped changing. Throws if a component fails.
   * @param queries the page's calls to the controller that are still running
   */
  async render(playground: Playground, queries: ReadonlySet<Promise<unknown>>): Promise<Element> {
    if (this.#mounted?.playground !== playground) {
      this.#mounted?.unmount();
      const unmount = this.#mountApp(playground, (error) => this.#errors.push(error));
      this.#mounted = { playground, unmount };
    }
    await nextTurn();
    for (let round = 0; this.#timers.size + queries.size > 0; round++) {
      assert(round < ROUNDS_MAX, 'the page comes to rest');
      this.#now += ROUND_MILLIS;
      for (const [id, run] of new Map(this.#timers)) if (this.#timers.delete(id)) run(this.#now);
      await Promise.allSettled(queries);
      await nextTurn();
    }
    if (this.#errors.length > 0) throw this.#errors.splice(0)[0];
    return this.#window.document.body;
  }
}
