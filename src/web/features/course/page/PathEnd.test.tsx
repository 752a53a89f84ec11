import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { PathEnd } from '#web/features/course/page/PathEnd.tsx';

beforeEach(() => void vi.stubGlobal('location', { search: '' }));
afterEach(() => void vi.unstubAllGlobals());

/** Renders the end of a lesson for a new user, who is on the short path. */
function render(name: string): string {
  const ticker = {
    subscribe: () => () => undefined,
    now: () => 0,
    still: () => true,
    beforePaint: () => () => undefined,
    isBusy: () => false,
    stagger: (update: () => void) => update(),
  };
  return renderToStaticMarkup(
    <PlaygroundContext value={{ playground: testPlayground(), ticker }}>
      <PathEnd name={name} />
    </PlaygroundContext>,
  );
}

const linksIn = (html: string) => [...html.matchAll(/href="([^"]*)"/g)].map(([, href]) => href);

it('offers the recap, the extra lesson and the full course at the end of the short path', () => {
  const html = render('election-restriction');
  expect(html).toContain('This is the end of “Raft in 20 minutes”.');
  expect(linksIn(html)).toEqual(['?page=course/rules', '?lesson=figure-8', '?lesson=what-is-etcd']);
});

it('offers only the full course after the extra lesson', () => {
  const html = render('figure-8');
  expect(html).not.toContain('This is the end');
  expect(html).toContain('The full course');
  expect(linksIn(html)).toEqual(['?lesson=what-is-etcd']);
});

it.each(['split-votes', 'final-quiz'])('shows nothing after %s, which does not end it', (name) => {
  expect(render(name)).toBe('');
});
