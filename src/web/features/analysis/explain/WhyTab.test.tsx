// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WhyTab } from '#web/features/analysis/explain/WhyTab.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { testPlayground, update } from '#web/store/testing/test-playground.ts';

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

const textOf = (selector: string) => document.querySelector(selector)?.textContent;

it('says that an answer is loading while its code is downloaded and while it is computed', async () => {
  const playground = testPlayground();
  playground.controller.why = () => new Promise(() => undefined);
  playground.actions.receive(update());
  playground.actions.explain(undefined);
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => act(() => root.unmount()));
  const ticker = createFrameTicker(playground.clock, AbortSignal.abort());
  await act(async () =>
    root.render(
      <PlaygroundContext value={{ playground, ticker }}>
        <WhyTab />
      </PlaygroundContext>,
    ),
  );
  expect(textOf('.why-explanation')).toContain('Loading…');
  await act(() => vi.dynamicImportSettled());
  expect(textOf('.why-answer')).toBe('Loading…');
});
