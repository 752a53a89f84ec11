/** Marks the lines behind a failure, and shades those that ran in the selected event. */

import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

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
  constructor(private readonly text: string) {
    super();
  }

  override eq(other: Note): boolean {
    return other.text === this.text;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'cm-line-note';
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

function decorationsFor(doc: Text, { marked, shaded, note }: LineMarks): DecorationSet {
  const ranges = [...new Set([...marked, ...shaded])]
    .filter((line) => hasLine(doc, line))
    .map((line) => (marked.includes(line) ? MARK : SHADE).range(doc.line(line).from));
  if (note !== undefined && hasLine(doc, note.line)) {
    const widget = Decoration.widget({ widget: new Note(note.text), block: true, side: 1 });
    ranges.push(widget.range(doc.line(note.line).to));
  }
  return Decoration.set(ranges, true);
}

/** Replaces the marks. It scrolls only the editor, so that the replay stays in view. */
export function markLines(view: EditorView, marks: LineMarks): void {
  const { doc } = view.state;
  view.dispatch({ effects: setMarks.of(decorationsFor(doc, marks)) });
  if (marks.focus === undefined || !hasLine(doc, marks.focus)) return;
  const { from } = doc.line(marks.focus);
  view.requestMeasure({
    read: () => view.lineBlockAt(Math.min(from, view.state.doc.length)),
    // A note changes the height, so CodeMirror restores its scroll position after measuring.
    write: ({ top, bottom }, { scrollDOM }) =>
      queueMicrotask(() => {
        const { scrollTop, clientHeight } = scrollDOM;
        if (top < scrollTop || bottom > scrollTop + clientHeight - 16)
          scrollDOM.scrollTop = top - clientHeight / 2;
      }),
  });
}
