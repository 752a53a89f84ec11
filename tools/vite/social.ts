import type { Plugin } from 'vite';

/**
 * Adds link preview tags. They require absolute URLs, which a static build does not know, so set
 * `SITE_URL` (such as https://example.org/etcd-playground/). Without it, the tags are omitted.
 */
export function socialPicture(siteUrl: string | undefined): Plugin {
  return {
    name: 'playground:social-picture',
    apply: 'build',
    transformIndexHtml: () => {
      if (siteUrl === undefined || siteUrl === '') return [];
      const at = (name: string): string =>
        new URL(name, siteUrl.endsWith('/') ? siteUrl : `${siteUrl}/`).href;
      const tags: readonly (readonly [string, string])[] = [
        ['og:type', 'website'],
        ['og:url', at('./')],
        ['og:title', 'etcd playground'],
        [
          'og:description',
          'A simulated etcd cluster that runs in your browser. Inject faults and watch Raft recover.',
        ],
        ['og:image', at('social.png')],
        ['og:image:width', '1200'],
        ['og:image:height', '630'],
        [
          'og:image:alt',
          'A simulated three-member etcd cluster with one member down, a request in flight, and a timeline below',
        ],
      ];
      const meta = tags.map(([property, content]) => ({
        tag: 'meta',
        attrs: { property, content },
        injectTo: 'head' as const,
      }));
      return [
        ...meta,
        {
          tag: 'meta',
          attrs: { name: 'twitter:card', content: 'summary_large_image' },
          injectTo: 'head' as const,
        },
      ];
    },
  };
}
