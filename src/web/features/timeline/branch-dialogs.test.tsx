import type { JSX } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it, vi } from 'vitest';
import type { BranchComparison, ComparedMember } from '#protocol/branch-comparison.ts';
import type { BranchView } from '#protocol/controller.ts';
import { BranchRow } from '#web/features/timeline/BranchesDialog.tsx';
import { ComparisonResult } from '#web/features/timeline/CompareDialog.tsx';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { frame, testPlayground, update } from '#web/store/testing/test-playground.ts';

const HEAD = 3_300_000;
const FORK = 2_014_000;
const ORIGINAL: BranchView = {
  id: 1,
  name: '',
  parent: undefined,
  forkedAt: 0,
  head: 3_000_000,
  current: false,
};
/** As sent at the fork, before it grew to `HEAD`. */
const CURRENT = { ...ORIGINAL, id: 2, parent: 1, forkedAt: FORK, head: FORK, current: true };

function render(element: JSX.Element): string {
  const playground = testPlayground();
  playground.actions.receive(update({ frame: frame({ now: HEAD, head: HEAD }) }));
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
  return renderToStaticMarkup(
    <PlaygroundContext value={{ playground, ticker }}>{element}</PlaygroundContext>,
  );
}

describe('the branch list', () => {
  it('ends the current branch at the present, and the others where they were left', () => {
    expect(render(<BranchRow branch={CURRENT} depth={0} />)).toContain('2.014 s to 3.300 s');
    expect(render(<BranchRow branch={ORIGINAL} depth={0} />)).toContain('0.000 s to 3.000 s');
  });

  it("shows a branch's first action", () => {
    const branch = { ...CURRENT, firstAction: 'play kill etcd-2' };
    expect(render(<BranchRow branch={branch} depth={0} />)).toContain('play kill etcd-2');
  });
});

describe('the comparison', () => {
  const STOPPED: ComparedMember = {
    alive: false,
    role: undefined,
    data: 'readable',
    term: 2,
    commit: 4,
    applied: 4,
    lastIndex: 4,
    revision: 1,
  };
  const compared = (changed: Partial<BranchComparison>, current = CURRENT): string =>
    render(
      <ComparisonResult
        comparison={{ a: 1, b: 2, at: 3_000_000, divergence: undefined, members: [], ...changed }}
        pair={[ORIGINAL, current]}
      />,
    );

  it('draws the current branch up to the present', () => {
    expect(compared({})).toBe(compared({}, { ...CURRENT, head: HEAD }));
  });

  it.each([
    [FORK, 'They diverge at 2.014 s.'],
    [HEAD, 'The branches are identical up to 3.000 s.'],
  ])('shows a differing action at %i µs as a command line', (at, summary) => {
    const html = compared({ divergence: { a: undefined, b: { at, line: 'play kill etcd-2' } } });
    expect(html).toContain(summary);
    expect(html).toMatch(
      /No further action.*Branch 2 \(current\).*<code translate="no">play kill etcd-2<\/code>/,
    );
  });

  it('marks a frozen member, and entries that only look the same', () => {
    const txn = { term: 2, kind: 'normal', label: 'txn' } as const;
    const entries = [{ name: '9', a: txn, b: txn }];
    const rest = { member: 'etcd-1', entries, entriesCount: 1, keys: [], keysCount: 0 };
    const html = compared({
      members: [{ ...rest, a: { ...STOPPED, alive: true }, b: { ...STOPPED, alive: 'frozen' } }],
    });
    expect(html).toMatch(/<td>yes<\/td><td>frozen<\/td>.*\(different content\)/);
  });

  it('says that data cannot be read, even if nothing else differs', () => {
    const same = { entries: [], keys: [], entriesCount: 0, keysCount: 0 };
    const html = compared({
      members: [{ ...same, member: 'etcd-1', a: STOPPED, b: { ...STOPPED, data: 'unreadable' } }],
    });
    expect(html).toContain('The data of etcd-1 cannot be read on Branch 2,');
    expect(html).toContain('<td>none</td>');
  });
});
