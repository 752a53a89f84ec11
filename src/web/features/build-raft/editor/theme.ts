/** The editor's look. Custom properties reach into its shadow root, so it follows the theme. */

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const highlighting = HighlightStyle.define([
  { tag: [tags.keyword, tags.null, tags.bool], color: 'var(--violet)' },
  { tag: [tags.string, tags.regexp], color: 'var(--prompt)' },
  { tag: tags.number, color: 'var(--plum)' },
  { tag: [tags.typeName, tags.className], color: 'var(--blue)' },
  { tag: tags.comment, color: 'var(--ink2)' },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: '650' },
]);

const tint = (color: string, percent: number): string =>
  `color-mix(in srgb, var(${color}) ${percent}%, transparent)`;
const BORDER = '1px solid var(--control)';

const layout = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--card)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    fontFamily: 'var(--mono)',
    fontVariantLigatures: 'none',
    lineHeight: '1.6',
    overflow: 'auto',
  },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
  '.cm-content ::selection': { backgroundColor: tint('--focus', 28) },
  '.cm-gutters': { backgroundColor: 'var(--card)', color: 'var(--ink2)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 8px 0 12px' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLine': { backgroundColor: tint('--ink', 5) },
  '.cm-line.cm-shaded-line': {
    backgroundColor: tint('--focus', 7),
    boxShadow: `inset 3px 0 0 ${tint('--focus', 45)}`,
  },
  '.cm-line-note': {
    padding: '0 8px 2px 24px',
    backgroundColor: 'var(--highlight-ground)',
    boxShadow: 'inset 3px 0 0 var(--highlight)',
    fontFamily: 'var(--sans)',
    fontWeight: '600',
  },
  '.cm-line-note::before': { content: '"↑ " / ""' },
  '.cm-line-note-above::before': { content: '"↓ " / ""' },
  '&.cm-editor .cm-line.cm-marked-line': {
    backgroundColor: 'var(--highlight-ground)',
    boxShadow: 'inset 3px 0 0 var(--highlight)',
  },
  '&.cm-focused .cm-matchingBracket': { backgroundColor: tint('--focus', 18) },
  '.cm-searchMatch': { backgroundColor: tint('--highlight', 25) },
  '.cm-searchMatch-selected': { outline: '2px solid var(--highlight)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--red)',
    textUnderlineOffset: '3px',
  },
  '.cm-lintRange-warning': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--highlight)',
    textUnderlineOffset: '3px',
  },
  '.cm-diagnostic-warning': { borderLeftColor: 'var(--highlight)' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--red)' },
  '.cm-tooltip': { backgroundColor: 'var(--card)', border: BORDER, borderRadius: '6px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    backgroundColor: 'var(--ink)',
    color: 'var(--card)',
  },
  '.cm-tooltip-hover, .cm-tooltip-lint': { maxWidth: 'min(480px, 80vw)', overflowWrap: 'anywhere' },
  '.cm-symbol-info': {
    padding: '6px 10px',
    maxHeight: '220px',
    overflow: 'auto',
    whiteSpace: 'pre-wrap',
  },
  '.cm-symbol-info code': { fontFamily: 'var(--mono)', fontVariantLigatures: 'none' },
  '.cm-symbol-info p': { margin: '6px 0 0' },
  '.cm-tooltip.cm-completionInfo': { maxWidth: '300px', padding: '0' },
  '.cm-panels': { backgroundColor: 'var(--sunk)', color: 'var(--ink)', zIndex: '1' },
  '.cm-panels-bottom': { borderTop: '1px solid var(--hair)' },
  '.cm-panel.cm-search label': { fontSize: 'inherit' },
  '.cm-panel.cm-search [name=close]': { color: 'inherit', padding: '4px 8px' },
  '.cm-textfield, .cm-button, .cm-button:active': {
    background: 'var(--card)',
    color: 'inherit',
    border: BORDER,
    borderRadius: '6px',
    font: 'inherit',
  },
});

export const editorTheme: Extension = [layout, syntaxHighlighting(highlighting)];
