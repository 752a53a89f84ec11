/**
 * Converts the guide and the reference to element trees for the Docs page. The site never injects
 * HTML, so this uses Marked's tokens instead of its HTML output.
 */

import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import type {
  DocumentGroup,
  DocumentNode,
  DocumentSummary,
} from '#web/features/docs/document-tree.ts';

/** The files to render. Paths are relative to the repository, with forward slashes. */
export interface Sources {
  readonly read: (file: string) => string;
  readonly exists: (file: string) => boolean;
}

export interface RenderedDocument extends DocumentSummary {
  readonly content: readonly DocumentNode[];
}

export type RenderedGroup = DocumentGroup<RenderedDocument>;

interface Context {
  readonly sources: Sources;
  readonly file: string;
  readonly slugger: GithubSlugger;
}

const INDEX = 'docs/README.md';
/** The elements for tokens that only wrap other tokens. */
const CONTAINERS: Readonly<Record<string, string>> = {
  paragraph: 'p',
  list_item: 'li',
  blockquote: 'blockquote',
  strong: 'strong',
  em: 'em',
  del: 'del',
};
/** Scrolling with the keyboard requires the focus. */
const SCROLLABLE = { tabIndex: 0 };
const ENTITY = /&#?\w+;/;
const COMMENT = /^<!--.*-->\s*$/s;

/** Returns the route's path of a file, or undefined if the site does not include the file. */
const pathOf = (file: string): string | undefined =>
  /^docs\/((?:guide|reference)\/[^/]+)\.md$/.exec(file)?.[1];

const isA =
  <Type extends MarkedToken['type']>(type: Type) =>
  (token: Token): token is Extract<MarkedToken, { type: Type }> =>
    token.type === type;

const plainText = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => {
      if ('tokens' in token && token.tokens !== undefined) return plainText(token.tokens);
      return 'text' in token ? String(token.text) : '';
    })
    .join('');

/** Returns the anchors that GitHub gives to a document's headings. */
function anchorsOf(markdown: string): readonly string[] {
  const slugger = new GithubSlugger();
  const headings = lexer(markdown).filter(isA('heading'));
  return headings.map(({ tokens }) => slugger.slug(plainText(tokens)));
}

function renderHeading(
  { file, slugger }: Context,
  { depth, tokens }: Tokens.Heading,
  children: DocumentNode[],
): DocumentNode {
  const section = slugger.slug(plainText(tokens));
  const path = pathOf(file);
  const isLinked = depth > 1 && path !== undefined;
  return {
    tag: `h${depth}`,
    props: { 'data-section': section },
    children: isLinked ? [{ to: { page: 'docs', path, section }, children }] : children,
  };
}

/** Throws if the link's target does not exist. */
function renderLink(
  { sources, file }: Context,
  href: string,
  children: DocumentNode[],
): DocumentNode[] {
  if (/^https?:/.test(href))
    return [{ tag: 'a', props: { href, target: '_blank', rel: 'noreferrer' }, children }];
  const [relative = '', section] = decodeURIComponent(href).split('#');
  const target = relative === '' ? file : posix.join(posix.dirname(file), relative);
  if (!sources.exists(target)) throw new Error(`${file} links to a missing file: ${href}`);
  const path = pathOf(target);
  // The site does not know the repository's address, so it can only name the file.
  if (path === undefined)
    return [...children, ' (', { tag: 'code', children: [target] }, ' in the repository)'];
  if (section === undefined) return [{ to: { page: 'docs', path }, children }];
  if (!anchorsOf(sources.read(target)).includes(section))
    throw new Error(`${file} links to a missing heading: ${href}`);
  return [{ to: { page: 'docs', path, section }, children }];
}

function renderTable(context: Context, { header, rows }: Tokens.Table): DocumentNode {
  const row = (cells: readonly Tokens.TableCell[]): DocumentNode => ({
    tag: 'tr',
    children: cells.map((cell) => ({
      tag: cell.header ? 'th' : 'td',
      ...(cell.align === null ? {} : { props: { align: cell.align } }),
      children: renderTokens(context, cell.tokens),
    })),
  });
  const children = [
    { tag: 'thead', children: [row(header)] },
    { tag: 'tbody', children: rows.map(row) },
  ];
  return {
    tag: 'div',
    props: { className: 'docs-table', ...SCROLLABLE },
    children: [{ tag: 'table', children }],
  };
}

function renderToken(context: Context, token: Token): DocumentNode | DocumentNode[] {
  const children =
    'tokens' in token && token.tokens ? renderTokens(context, token.tokens) : undefined;
  const tag = CONTAINERS[token.type];
  if (children !== undefined) {
    if (tag !== undefined) return { tag, children };
    if (isA('heading')(token)) return renderHeading(context, token, children);
    if (isA('link')(token)) return renderLink(context, token.href, children);
    if (isA('text')(token)) return children;
  }
  if (isA('table')(token)) return renderTable(context, token);
  if (isA('list')(token)) {
    const items = renderTokens(context, token.items);
    if (!token.ordered) return { tag: 'ul', children: items };
    return { tag: 'ol', props: { start: token.start }, children: items };
  }
  if (isA('codespan')(token)) return { tag: 'code', children: [token.text] };
  if (isA('code')(token))
    return { tag: 'pre', props: SCROLLABLE, children: [{ tag: 'code', children: [token.text] }] };
  if (isA('escape')(token) || (isA('text')(token) && !ENTITY.test(token.text))) return token.text;
  if (token.type === 'space' || token.type === 'def' || COMMENT.test(token.raw)) return [];
  throw new Error(`${context.file} has Markdown that the Docs page cannot show: ${token.raw}`);
}

function renderTokens(context: Context, tokens: readonly Token[]): DocumentNode[] {
  return tokens.flatMap((token) => renderToken(context, token));
}

/** Renders the document that a row of the index links to, if the site includes it. */
function renderRow(sources: Sources, [page, contents]: Tokens.TableCell[]): RenderedDocument[] {
  const link = page?.tokens.find(isA('link'));
  if (link === undefined || contents === undefined)
    throw new Error(`each row in ${INDEX} needs a link and a description`);
  const file = posix.join(posix.dirname(INDEX), link.href);
  const path = pathOf(file);
  if (path === undefined) return [];
  const slugger = new GithubSlugger();
  return [
    {
      path,
      title: plainText(link.tokens),
      description: renderTokens({ sources, file: INDEX, slugger }, contents.tokens),
      content: renderTokens({ sources, file, slugger }, lexer(sources.read(file))),
    },
  ];
}

/** Renders the documents in the tables of the index, grouped by the heading above each table. */
export function renderDocs(sources: Sources): readonly RenderedGroup[] {
  const groups: RenderedGroup[] = [];
  let title = '';
  for (const token of lexer(sources.read(INDEX))) {
    if (isA('heading')(token)) title = plainText(token.tokens);
    if (!isA('table')(token)) continue;
    const documents = token.rows.flatMap((row) => renderRow(sources, row));
    if (documents.length > 0) groups.push({ title, documents });
  }
  return groups;
}
