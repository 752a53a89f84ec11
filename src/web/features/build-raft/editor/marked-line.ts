/** Marks the lines behind a failure, and shades those that ran in the selected event. */

import { StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  WidgetType,
  type BlockInfo,
  type DecorationSet,
} from '@codemirror/view';

export interface LineMarks {
  readonly marked: readonly number[];
  readonly shaded: readonly number[];
  readonly note?: { readonly line: number; readonly text: string } | undefined;
  /** The line to bring into view. */
  readonly focus?: number | undefined;
}

export const NO_MARKS: LineMarks = { marked: [], shaded: [] };

export const onlyLine = (line: number): LineMarks => ({ marked: [line], shaded: [], focus: line });

class Note extends WidgetType {
  private readonly text: string;
  private readonly isAbove: boolean;

  constructor(text: string, isAbove: boolean) {
    super();
    this.text = text;
    this.isAbove = isAbove;
  }

  override eq(other: Note): boolean {
    return other.text === this.text && other.isAbove === this.isAbove;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'cm-line-note';
    element.classList.toggle('cm-line-note-above', this.isAbove);
    element.textContent = this.text;
    return element;
  }
}

const MARK = Decoration.line({ class: 'cm-marked-line' });
const SHADE = Decoration.line({ class: 'cm-shaded-line' });
const setMarks = StateEffect.define<DecorationSet>();

/** Marks describe the code that ran, so any edit removes them. */
export const markedLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setMarks))?.value ?? (docChanged ? Decoration.none : marks),
  provide: (field) => EditorView.decorations.from(field),
});

const hasLine = (doc: Text, line: number): boolean => line >= 1 && line <= doc.lines;

const noteAnchor = (doc: Text, line: number): number =>
  doc.line(Math.min(line + 1, doc.lines)).from;

function decorationsFor(doc: Text, { marked, shaded, note }: LineMarks): DecorationSet {
  const ranges = [...new Set([...marked, ...shaded])]
    .filter((line) => hasLine(doc, line))
    .map((line) => (marked.includes(line) ? MARK : SHADE).range(doc.line(line).from));
  if (note !== undefined && hasLine(doc, note.line)) {
    // At the end of a line, a widget makes typing there swallow the line break. The note therefore
    // comes before the next line, or before its own if that is the last.
    const widget = new Note(note.text, note.line === doc.lines);
    ranges.push(
      Decoration.widget({ widget, block: true, side: -1 }).range(noteAnchor(doc, note.line)),
    );
  }
  return Decoration.set(ranges, true);
}

/** Replaces the marks. It scrolls only the editor, so that the replay stays in view. */
export function markLines(view: EditorView, marks: LineMarks): void {
  const { doc } = view.state;
  view.dispatch({ effects: setMarks.of(decorationsFor(doc, marks)) });
  if (marks.focus === undefined || !hasLine(doc, marks.focus)) return;
  const { from } = doc.line(marks.focus);
  const to = marks.note?.line === marks.focus ? noteAnchor(doc, marks.focus) : from;
  const blockAt = (at: number): BlockInfo => view.lineBlockAt(Math.min(at, view.state.doc.length));
  view.requestMeasure({
    read: () => ({ top: blockAt(from).top, bottom: blockAt(to).bottom }),
    // A note changes the height, so CodeMirror restores its scroll position after measuring.
    write: ({ top, bottom }, { scrollDOM }) =>
      queueMicrotask(() => {
        const { scrollTop, clientHeight } = scrollDOM;
        if (top < scrollTop || bottom > scrollTop + clientHeight - 16)
          scrollDOM.scrollTop = top - clientHeight / 2;
      }),
  });
}
