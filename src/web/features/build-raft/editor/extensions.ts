/** The editor's behavior. */

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { nextDiagnostic } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { markedLine } from '#web/features/build-raft/editor/marked-line.ts';
import { editorTheme } from '#web/features/build-raft/editor/theme.ts';

export const COMMON: Extension = [
  lineNumbers(),
  highlightSpecialChars(),
  bracketMatching(),
  search(),
  typescriptLanguage,
  editorTheme,
  markedLine,
  // Ctrl+Enter runs the tests.
  keymap.of([...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'), ...searchKeymap]),
];

export const READ_ONLY: Extension = [EditorState.readOnly.of(true), EditorView.lineWrapping];

/**
 * Replaces a selection with typed text. Left to itself, Chrome would copy the selection's color
 * into an inline style, which violates the Content Security Policy.
 */
function typeOverSelection({ inputType, data, cancelable }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  if (inputType !== 'insertText' || data === null || !cancelable || empty) return false;
  const insert = () =>
    state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  const handlers = state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
  return true;
}

/** Tab indents. After Escape it moves the focus instead, which CodeMirror provides. */
export const EDITING: Extension = [
  history(),
  EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
  indentOnInput(),
  closeBrackets(),
  highlightActiveLine(),
  keymap.of([
    ...closeBracketsKeymap,
    ...historyKeymap,
    { key: 'Tab', run: acceptCompletion },
    { key: 'F8', run: nextDiagnostic },
    indentWithTab,
  ]),
];
