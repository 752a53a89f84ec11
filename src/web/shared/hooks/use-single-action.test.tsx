// @vitest-environment happy-dom
import { act, useRef, type JSX } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Button } from '#web/shared/components/Button.tsx';
import { Modal } from '#web/shared/components/Modal.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { useSingleAction } from '#web/shared/hooks/use-single-action.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

function Buttons({ onPress }: { readonly onPress: (id: string) => void }): JSX.Element {
  useSingleAction();
  const dialog = useRef<HTMLDialogElement>(null);
  const named = (id: string) => ({ id, children: id, onClick: () => onPress(id) });
  return (
    <>
      <Button {...named('step')} />
      <Button {...named('delete')} actsOnce />
      <Button {...named('erase')} variant="danger" />
      <Modal ref={dialog} label="Question" onClose={() => undefined}>
        <Button {...named('confirm')} />
      </Modal>
    </>
  );
}

// Each click is a button and the count that the browser reports, which is 0 for a key.
it.each([
  ['step 1, step 2, step 3', 'step step step'],
  ['delete 1, delete 2, step 3', 'delete'],
  ['erase 1, erase 2', 'erase'],
  ['delete 1, delete 1', 'delete delete'],
  ['delete 1, delete 0, delete 0', 'delete delete delete'],
  ['delete 1, step 1, step 2', 'delete step step'],
  ['step 1, confirm 2', 'step'],
  ['confirm 1, step 2', 'confirm'],
])('lets the clicks "%s" press "%s"', (clicks, expected) => {
  const playground = testPlayground();
  const ticker = createFrameTicker(playground.clock, AbortSignal.abort());
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => act(() => root.unmount()));
  const pressed: string[] = [];
  act(() =>
    root.render(
      <PlaygroundContext value={{ playground, ticker }}>
        <Buttons onPress={(id) => pressed.push(id)} />
      </PlaygroundContext>,
    ),
  );
  for (const [id, count] of clicks.split(', ').map((click) => click.split(' ')))
    document
      .querySelector(`#${id}`)
      ?.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: Number(count) }));
  expect(pressed.join(' ')).toBe(expected);
});
