/**
 * CodeMirror as a controlled component. It lives in a shadow root, where it adopts its styles
 * instead of adding a style element that the Content Security Policy would block.
 */

import { isolateHistory } from '@codemirror/commands';
import { forEachDiagnostic, setDiagnostics, type Diagnostic } from '@codemirror/lint';
import {
  Annotation,
  Compartment,
  type EditorState,
  type Extension,
  type Text,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useImperativeHandle, useRef, type JSX, type Ref } from 'react';
import type { LanguageConnection, TypeWarning } from '#protocol/build-raft/language.ts';
import { formatCode } from '#web/features/build-raft/editor/language-features.ts';
import {
  markLines,
  NO_MARKS,
  type LineMarks,
} from '#web/features/build-raft/editor/marked-line.ts';

export interface CodeProblem {
  readonly message: string;
  readonly line: number | undefined;
  readonly column?: number | undefined;
}

export interface CodeViewHandle {
  /** Moves the cursor and the focus to a line. */
  readonly goToLine: (line: number) => void;
}

export interface EditableHandle extends CodeViewHandle {
  readonly format: (service: LanguageConnection) => void;
}

interface CodeViewProps {
  readonly code: string;
  /** May change, such as with the language. The text and its undo history are kept. */
  readonly extensions: Extension;
  readonly onChange?: (code: string) => void;
  readonly marks?: LineMarks | undefined;
  readonly problem?: CodeProblem | undefined;
  /** While they are undefined, the previous warnings stay and move with the text. */
  readonly warnings?: readonly TypeWarning[] | undefined;
  readonly ref?: Ref<EditableHandle>;
}

const configuration = new Compartment();
const fromProps = Annotation.define<true>();

const lineAt = (doc: Text, line: number) => doc.line(Math.max(1, Math.min(line, doc.lines)));

function diagnosticsFor(doc: Text, problem: CodeProblem | undefined): readonly Diagnostic[] {
  if (problem?.line === undefined) return [];
  const { from, to, text } = lineAt(doc, problem.line);
  const offset = problem.column === undefined ? text.search(/\S|$/) : problem.column - 1;
  // An error at the end of a line underlines the last character.
  const start = Math.max(from, Math.min(from + offset, to - 1));
  return [{ from: start, to, severity: 'error', message: problem.message }];
}

function warningsFor(
  state: EditorState,
  warnings: CodeViewProps['warnings'],
): readonly Diagnostic[] {
  if (warnings !== undefined)
    return warnings.map((warning) => ({ ...warning, severity: 'warning' }));
  const previous: Diagnostic[] = [];
  forEachDiagnostic(state, (diagnostic, from, to) => previous.push({ ...diagnostic, from, to }));
  return previous.filter(({ severity }) => severity === 'warning');
}

export function CodeView({
  code,
  extensions,
  onChange,
  marks = NO_MARKS,
  problem,
  warnings,
  ref,
}: CodeViewProps): JSX.Element {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const report = useEffectEvent((text: string) => onChange?.(text));
  const create = useEffectEvent(
    (root: ShadowRoot) =>
      new EditorView({
        root,
        parent: root,
        doc: code,
        extensions: [
          configuration.of(extensions),
          EditorView.updateListener.of(({ docChanged, state, transactions }) => {
            if (docChanged && !transactions.some((each) => each.annotation(fromProps)))
              report(state.doc.toString());
          }),
        ],
      }),
  );
  useEffect(() => {
    if (host.current === null) return undefined;
    const created = create(host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' }));
    view.current = created;
    return () => created.destroy();
  }, []);
  useEffect(() => {
    view.current?.dispatch({ effects: configuration.reconfigure(extensions) });
  }, [extensions]);
  useEffect(() => {
    if (view.current === undefined) return;
    const { state } = view.current;
    const insert = state.toText(code);
    if (insert.eq(state.doc)) return;
    view.current.dispatch({
      changes: { from: 0, to: state.doc.length, insert },
      selection: { anchor: Math.min(state.selection.main.head, insert.length) },
      annotations: [fromProps.of(true), isolateHistory.of('full')],
    });
  }, [code]);
  const shown = useRef({ code, marks });
  useEffect(() => {
    const before = shown.current;
    shown.current = { code, marks };
    if (view.current === undefined || (code !== before.code && marks === before.marks)) return;
    // Marks that an edit or an undo brings back must not scroll away from the cursor.
    markLines(view.current, code === before.code ? marks : { ...marks, focus: undefined });
  }, [code, marks]);
  useEffect(() => {
    if (view.current === undefined) return;
    const { state } = view.current;
    const diagnostics = [...diagnosticsFor(state.doc, problem), ...warningsFor(state, warnings)];
    view.current.dispatch(setDiagnostics(state, diagnostics));
  }, [problem, warnings]);
  useImperativeHandle(ref, () => ({
    format: (service) => {
      if (view.current !== undefined) void formatCode(view.current, service);
    },
    goToLine: (target) => {
      if (view.current === undefined) return;
      const { from, text } = lineAt(view.current.state.doc, target);
      const anchor = from + text.search(/\S|$/);
      view.current.dispatch({ selection: { anchor }, scrollIntoView: true });
      view.current.focus();
    },
  }));
  return <div ref={host} className="raft-code" />;
}
