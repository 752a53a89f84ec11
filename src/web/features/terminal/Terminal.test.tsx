// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, it, vi } from 'vitest';
import { Terminal } from '#web/features/terminal/Terminal.tsx';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('scrolls to a new tab only if the tabs overflow', () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const playground = testPlayground();
  const ticker = {
    subscribe: () => () => undefined,
    now: () => 0,
    still: () => true,
    beforePaint: () => () => undefined,
    isBusy: () => false,
    stagger: (update: () => void) => update(),
  };
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  const page = document.createElement('div');
  const root = createRoot(page);
  act(() =>
    root.render(
      <PlaygroundContext value={{ playground, ticker }}>
        <Terminal />
      </PlaygroundContext>,
    ),
  );
  act(() => playground.actions.openTerminal());
  expect(scroll).not.toHaveBeenCalled();
  Object.defineProperty(page.querySelector('[role="tablist"]'), 'scrollWidth', { value: 500 });
  act(() => playground.actions.openTerminal());
  expect(scroll).toHaveBeenCalledOnce();
  expect(scroll.mock.contexts[0]).toBe(page.querySelector('[role="tab"]:last-child'));
  act(() => root.unmount());
});
