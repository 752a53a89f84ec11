/** Renders components in happy-dom, with the real store, controller and simulated cluster. */

import type { JSX } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

const TICKER = {
  subscribe: () => () => undefined,
  now: () => 0,
  still: () => true,
  beforePaint: () => () => undefined,
  isBusy: () => false,
  stagger: (update: () => void) => update(),
};
const PATIENCE_MS = 20_000;

export async function openLivePage(content: JSX.Element) {
  const tab = new TestTab(new FakeStorage());
  const controller = createController(tab.environment);
  const playground = testPlayground({ controller });
  const { store, actions } = playground;
  await controller.boot({ fragment: '', scope: '' }, actions.receive);
  await controller.setSpeed({ type: 'fixed', rate: 10 });
  await controller.play();
  const until = async (holds: () => boolean): Promise<void> => {
    expect(await tab.passUntil(holds, 10_000_000)).toBe(true);
    await tab.passExactly(50_000);
  };
  await until(() => store.getState().frame?.headline.type === 'leader');
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  flushSync(() =>
    root.render(
      <PlaygroundContext value={{ playground, ticker: TICKER }}>{content}</PlaygroundContext>,
    ),
  );
  onTestFinished(() => {
    root.unmount();
    element.remove();
  });
  const eventually = <T,>(check: () => T): Promise<T> => vi.waitFor(check, PATIENCE_MS);
  const find = <T extends Element>(selector: string, matches: (one: T) => boolean): Promise<T> =>
    eventually(() =>
      assertDefined([...element.querySelectorAll<T>(selector)].find(matches), selector),
    );
  const field = (label: string) =>
    find<HTMLInputElement | HTMLSelectElement>('input, select', (one) =>
      (one.getAttribute('aria-label') ?? one.closest('label')?.textContent ?? '').startsWith(label),
    );
  return {
    store,
    actions,
    element,
    until,
    eventually,
    field,
    button: (name: string) =>
      find<HTMLButtonElement>(
        'button',
        (one) => (one.getAttribute('aria-label') ?? one.textContent) === name,
      ),
    shows: (text: string) => eventually(() => expect(element.textContent).toContain(text)),
    /** Waits for the commands of the Data tab. */
    settle: () => until(() => store.getState().data.runs.every(({ output }) => !output.busy)),
    /** Types a line in the main terminal, and waits for the prompt. */
    type: (line: string) => {
      actions.type('main', line);
      return until(() => !screenOf(store.getState().terminals, 'main').busy);
    },
    fill: async (label: string, value: string) => {
      const input = await field(label);
      // React ignores a value that is assigned to the element itself.
      Reflect.set(Object.getPrototypeOf(input), 'value', value, input);
      const type = input instanceof HTMLSelectElement ? 'change' : 'input';
      flushSync(() => input.dispatchEvent(new Event(type, { bubbles: true })));
      return input;
    },
  };
}
