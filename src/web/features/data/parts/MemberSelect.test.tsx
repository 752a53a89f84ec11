import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { sampleMember } from '#web/shared/testing/samples.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

it('tells a removed member from one that is down', () => {
  const playground = testPlayground();
  const members = [
    sampleMember(1, { life: 'dead' }),
    sampleMember(2, { life: 'dead', ended: 'removed' }),
  ];
  playground.actions.receive(update({ frame: frame({ members }) }));
  // Static rendering reads the initial state.
  vi.spyOn(playground.store, 'getInitialState').mockImplementation(playground.store.getState);
  const ticker = {
    subscribe: () => () => undefined,
    now: () => 0,
    still: () => true,
    beforePaint: () => () => undefined,
    isBusy: () => false,
    stagger: (run: () => void) => run(),
  };
  const html = renderToStaticMarkup(
    <PlaygroundContext value={{ playground, ticker }}>
      <MemberSelect />
    </PlaygroundContext>,
  );
  expect(html).toContain('etcd-1 · down');
  expect(html).toContain('etcd-2 · removed');
});
