import type { HtmlTagDescriptor, Plugin } from 'vite';

const TITLE = 'etcd playground: see how Raft works';
const DESCRIPTION =
  'A simulated etcd cluster in your browser. Write a key, kill the leader, split the network, ' +
  'and watch Raft keep the data consistent.';
const IMAGE = 'social.png';
const IMAGE_ALT = 'A simulated three-member etcd cluster and its Raft log, with one member down';

function parseSiteUrl(siteUrl: string): URL {
  if (!/^https?:\/\//.test(siteUrl) || !URL.canParse(siteUrl))
    throw new Error(`SITE_URL must be an address such as https://example.org/path/: "${siteUrl}"`);
  return new URL(siteUrl.endsWith('/') ? siteUrl : `${siteUrl}/`);
}

const meta = (attrs: Record<string, string>): HtmlTagDescriptor => ({
  tag: 'meta',
  attrs,
  injectTo: 'head',
});

/**
 * Returns the description and the link preview tags. Open Graph requires absolute URLs, so without
 * the site's address the preview has only text.
 */
export function previewTags(siteUrl: string | undefined): HtmlTagDescriptor[] {
  const site = siteUrl === undefined || siteUrl === '' ? undefined : parseSiteUrl(siteUrl);
  const openGraph = {
    type: 'website',
    title: TITLE,
    description: DESCRIPTION,
    ...(site && {
      url: site.href,
      image: new URL(IMAGE, site).href,
      'image:width': '1200',
      'image:height': '630',
      'image:alt': IMAGE_ALT,
    }),
  };
  return [
    meta({ name: 'description', content: DESCRIPTION }),
    ...Object.entries(openGraph).map(([name, content]) =>
      meta({ property: `og:${name}`, content }),
    ),
    meta({ name: 'twitter:card', content: site === undefined ? 'summary' : 'summary_large_image' }),
  ];
}

/** Adds the tags to the playground's page. `siteUrl` is the site's public address, if known. */
export function linkPreview(siteUrl: string | undefined): Plugin {
  return {
    name: 'playground:link-preview',
    transformIndexHtml: (_html, { path }) => (path === '/index.html' ? previewTags(siteUrl) : []),
  };
}
