import { describe, expect, it } from 'vitest';
import { socialPicture } from './social.ts';

/** Returns the tags that the plugin injects for a site URL. */
function tagsFor(siteUrl: string | undefined): unknown {
  const { transformIndexHtml } = socialPicture(siteUrl);
  // This plugin uses the plain function form of the hook.
  return typeof transformIndexHtml === 'function'
    ? Reflect.apply(transformIndexHtml, undefined, [])
    : undefined;
}

describe('link preview image', () => {
  it.each(['https://example.org/etcd-playground', 'https://example.org/etcd-playground/'])(
    'uses an absolute URL when built for %s',
    (site) => {
      expect(tagsFor(site)).toContainEqual({
        tag: 'meta',
        attrs: { property: 'og:image', content: 'https://example.org/etcd-playground/social.png' },
        injectTo: 'head',
      });
      expect(tagsFor(site)).toContainEqual({
        tag: 'meta',
        attrs: { name: 'twitter:card', content: 'summary_large_image' },
        injectTo: 'head',
      });
    },
  );

  it('is omitted when the site URL is unknown', () => {
    expect(tagsFor(undefined)).toEqual([]);
  });
});
