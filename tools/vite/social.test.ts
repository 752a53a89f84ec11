import { describe, expect, it } from 'vitest';
import { previewTags } from './social.ts';

/** Returns the content of each tag by its name. */
const tagsFor = (siteUrl: string | undefined): Record<string, unknown> =>
  Object.fromEntries(
    previewTags(siteUrl).map(({ attrs = {} }) => [
      String(attrs['name'] ?? attrs['property']),
      attrs['content'],
    ]),
  );

describe('link previews', () => {
  it.each(['https://example.org/etcd-playground', 'https://example.org/etcd-playground/'])(
    'use absolute URLs when built for %s',
    (site) => {
      expect(tagsFor(site)).toMatchObject({
        'og:url': 'https://example.org/etcd-playground/',
        'og:image': 'https://example.org/etcd-playground/social.png',
        'twitter:card': 'summary_large_image',
      });
    },
  );

  it.each([undefined, ''])('have only text when the site URL is %j', (site) => {
    const namesBoth: unknown = expect.stringMatching(/etcd.*Raft/);
    expect(tagsFor(site)).toEqual({
      description: namesBoth,
      'og:type': 'website',
      'og:title': namesBoth,
      'og:description': namesBoth,
      'twitter:card': 'summary',
    });
  });

  it.each(['example.org/path', 'localhost:8080', 'https://'])('reject the site URL %s', (site) => {
    expect(() => previewTags(site)).toThrow('SITE_URL must be an address such as');
  });
});
