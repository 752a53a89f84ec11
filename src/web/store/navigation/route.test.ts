import { describe, expect, it } from 'vitest';
import { formatRoute, PAGES, parseRoute, type Route } from '#web/store/navigation/route.ts';

const parse = (query: string): Route | undefined => parseRoute(new URLSearchParams(query));

describe('parseRoute', () => {
  it.each<[string, Route]>([
    ['', { page: 'playground' }],
    ['?lesson=quorum&embed', { page: 'playground' }],
    ['?page=course', { page: 'course' }],
    ['?page=docs/', { page: 'docs' }],
    ['?page=docs//guide/terminal/', { page: 'docs', path: 'guide/terminal' }],
    ['?page=docs%2Fguide%2Fx&section=y', { page: 'docs', path: 'guide/x', section: 'y' }],
  ])('reads "%s"', (query, route) => {
    expect(parse(query)).toStrictEqual(route);
  });

  it.each(['', 'none', 'Docs', '/docs', 'constructor'])('rejects the page "%s"', (page) => {
    expect(parse(`?page=${page}`)).toBeUndefined();
  });
});

describe('formatRoute', () => {
  it('gives the playground an empty query', () => {
    expect(formatRoute('?page=docs/guide/x&section=y', { page: 'playground' })).toBe('');
  });

  it('keeps unrelated parameters and leaves slashes readable', () => {
    expect(formatRoute('?scope=a&lesson=x&beat=2', { page: 'analyze', path: 'logs' })).toBe(
      '?scope=a&page=analyze/logs',
    );
  });

  it('includes a lesson only on the playground, and counts its steps from 1', () => {
    const lesson = { name: 'x', stepIndex: 0 };
    expect(formatRoute('', { page: 'playground' }, lesson)).toBe('?lesson=x&beat=1');
    // An earlier step of this lesson was cut.
    expect(formatRoute('', { page: 'playground' }, { name: 'partitions', stepIndex: 5 })).toBe(
      '?lesson=partitions&beat=7',
    );
    expect(formatRoute('', { page: 'course' }, lesson)).toBe('?page=course');
  });

  it.each<Route>([
    ...PAGES.map((page) => ({ page })),
    { page: 'docs', path: 'a b/%2F&c', section: '任期 #1&=' },
  ])('is reversed by parseRoute for %j', (route) => {
    expect(parse(formatRoute('?page=examples&section=old', route))).toStrictEqual(route);
  });
});
