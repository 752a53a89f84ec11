import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listFolder } from '#node/files/list-folder.ts';
import type { DocumentNode } from '#web/features/docs/document-tree.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { renderDocs } from './docs-render.ts';

/** Formats a tree like HTML, which is easier to compare. */
function format(node: DocumentNode): string {
  if (typeof node === 'string') return node;
  const inner = node.children?.map(format).join('');
  if ('to' in node) return `<a href="${formatRoute('', node.to)}">${inner}</a>`;
  const props = Object.entries(node.props ?? {}).map(([name, value]) => ` ${name}="${value}"`);
  return `<${node.tag}${props.join('')}>${inner}</${node.tag}>`;
}

/** Renders a page of the guide, in a repository with two other documents. */
function render(markdown: string): string | undefined {
  const files: Readonly<Record<string, string>> = {
    'docs/README.md': '## Guide\n\n| Page | Contents |\n|---|---|\n| [A](guide/a.md) | First |',
    'docs/guide/a.md': markdown,
    'docs/reference/b.md': '# B\n\n## The `play` command',
    'docs/internals/c.md': '# C',
  };
  const groups = renderDocs({ read: (file) => files[file] ?? '', exists: (file) => file in files });
  return groups[0]?.documents[0]?.content.map(format).join('');
}

describe('a document', () => {
  it('has the same anchors as on GitHub', () => {
    const html = render('# A\n\n## `play kill`, *now*!\n\n## Q & A\n\n## Q & A');
    expect(html?.match(/(?<=data-section=")[^"]*/g)).toEqual([
      'a',
      'play-kill-now',
      'q--a',
      'q--a-1',
    ]);
  });

  it('links to headings through the query instead of the fragment', () => {
    const html = render('# A\n\n[b](../reference/b.md#the-play-command) [top](#a)');
    expect(html?.match(/(?<=href=")[^"]*/g)).toEqual([
      '?page=docs/reference/b&section=the-play-command',
      '?page=docs/guide/a&section=a',
    ]);
  });

  it('names a file that the site does not include', () => {
    expect(render('See [C](../internals/c.md#c).')).toBe(
      '<p>See C (<code>docs/internals/c.md</code> in the repository).</p>',
    );
  });

  it('has focusable code blocks and no comments', () => {
    expect(render('<!-- generated -->\n```sh\na & b\n```')).toBe(
      '<pre tabIndex="0"><code>a & b</code></pre>',
    );
  });

  it('keeps nested lists, and the alignment and escaped pipes of tables', () => {
    expect(render('2. **a**\n   - b')).toBe(
      '<ol start="2"><li><strong>a</strong><ul><li>b</li></ul></li></ol>',
    );
    expect(render('| a |\n|--:|\n| `b\\|c` |')).toContain(
      '<td align="right"><code>b|c</code></td>',
    );
  });

  it.each([
    ['[x](none.md)', 'links to a missing file: none.md'],
    ['[x](../internals/none.md)', 'links to a missing file'],
    ['[x](../reference/b.md#none)', 'links to a missing heading'],
    ['[x](#none)', 'links to a missing heading: #none'],
    ['play kill <member>', 'has Markdown that the Docs page cannot show: <member>'],
    ['![x](x.png)', 'has Markdown that the Docs page cannot show'],
    ['a &lt; b', 'has Markdown that the Docs page cannot show'],
  ])('is rejected if it contains %s', (markdown, message) => {
    expect(() => render(markdown)).toThrow(`docs/guide/a.md ${message}`);
  });
});

it('the Docs page includes every page of the guide and the reference', () => {
  const groups = renderDocs({ read: (file) => readFileSync(file, 'utf8'), exists: existsSync });
  const listed = groups.flatMap(({ documents }) => documents.map(({ path }) => `${path}.md`));
  const present = ['guide', 'reference'].flatMap((folder) =>
    listFolder(`docs/${folder}`).map((name) => `${folder}/${name}`),
  );
  expect(listed.toSorted()).toEqual(present.toSorted());
});
