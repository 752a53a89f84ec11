/** Renders states of the store with the page's own components, in one language. */

import type { Element } from 'happy-dom';
import { assertDefined } from '#base/assert.ts';
import type { SimController } from '#protocol/controller.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import type { AppWindow } from './app-window.ts';
import type { ReadLanguage } from './read-text.ts';

let script: Promise<string> | undefined;
/** A window is slow to start, so successive pages share it. */
const windows = new Map<ReadLanguage, AppWindow>();

/** Vite and happy-dom take seconds to load, which a check of the data alone can save. */
async function openWindow(): Promise<AppWindow> {
  script ??= (await import('./bundle-app.ts')).bundleApp();
  const code = await script;
  const { AppWindow } = await import('./app-window.ts');
  return new AppWindow(code);
}

/** Mutable. The components stay mounted between states, so one that fails to update is noticed. */
export class RenderedPage {
  readonly language: ReadLanguage;
  readonly #playground: Playground;
  readonly #queries = new Set<Promise<unknown>>();

  constructor(controller: SimController, language: ReadLanguage) {
    const get =
      (_: SimController, name: keyof SimController) =>
      (...args: readonly unknown[]): Promise<unknown> => {
        const query: Promise<unknown> = Promise.resolve(
          Reflect.apply(controller[name], controller, args),
        ).finally(() => this.#queries.delete(query));
        this.#queries.add(query);
        return query;
      };
    this.language = language;
    this.#playground = testPlayground({ controller: new Proxy(controller, { get }) });
  }

  async render(state: PlaygroundState): Promise<Element> {
    const { language } = this;
    const window = windows.get(language) ?? (await openWindow());
    windows.set(language, window);
    const { clock, store } = this.#playground;
    clock.anchor({ ...assertDefined(state.frame, 'a frame'), rate: 0 }, 0);
    // Most examples start with the log closed.
    store.setState({ ...state, language, openPanels: { ...state.openPanels, log: true } });
    return window.render(this.#playground, this.#queries);
  }
}
