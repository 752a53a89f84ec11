/** Completion, hover and formatting from the language service. */

import { autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { localCompletionSource } from '@codemirror/lang-javascript';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, keymap, type EditorView } from '@codemirror/view';
import { ownValue } from '#base/text/own-value.ts';
import type { LanguageConnection, SymbolInfo } from '#protocol/build-raft/language.ts';

type ApiDocs = Readonly<Record<string, string>>;

/** A language that translates the API leaves out the English documentation of everything else. */
function documentationOf(
  { documentation, isStudentComment, apiName = '' }: SymbolInfo,
  docs: ApiDocs,
): string {
  if (isStudentComment || Object.keys(docs).length === 0)
    return documentation.replaceAll(/(?<!\n)\n(?![\n-])/g, ' ');
  return ownValue(docs, apiName) ?? '';
}

function element(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function renderInfo(info: SymbolInfo, docs: ApiDocs): HTMLElement {
  const text = documentationOf(info, docs);
  const dom = element('div', element('code', info.signature));
  dom.className = 'cm-symbol-info';
  if (text !== '')
    dom.append(
      element(
        'p',
        ...text.split('`').map((part, at) => (at % 2 === 1 ? element('code', part) : part)),
      ),
    );
  return dom;
}

function completionSource({ request }: LanguageConnection, docs: ApiDocs): CompletionSource {
  return async (context) => {
    const { state, pos, explicit } = context;
    const before = state.sliceDoc(Math.max(0, pos - 2), pos);
    // A closing quote must not open the list, or Enter would accept an entry.
    if (!explicit && !/(?:[\w$.]|[\s([=:]['"])$/.test(before)) return null;
    const source = state.doc.toString();
    const found = await request((remote) => remote.complete(source, pos));
    if (found === undefined) return null;
    if (!explicit && found.from === pos && /\w$/.test(before)) return null;
    const options = found.options.map(({ label, rank }) => ({
      label,
      boost: -rank,
      info: async () => {
        const info = await request((remote) => remote.describe(source, pos, label));
        return info === undefined ? null : renderInfo(info, docs);
      },
    }));
    return { from: found.from, options, validFor: /^[\w$]*$/ };
  };
}

export async function formatCode(view: EditorView, { request }: LanguageConnection): Promise<void> {
  const { doc } = view.state;
  const changes = await request((remote) => remote.format(doc.toString()));
  if (changes !== undefined && view.state.doc === doc)
    view.dispatch({ changes, annotations: isolateHistory.of('full') });
}

/** Without the service, only the names that the code declares are completed. */
export function languageFeatures(
  service: LanguageConnection | undefined,
  docs: ApiDocs,
): Extension {
  if (service === undefined)
    return autocompletion({ override: [localCompletionSource], icons: false });
  const format = (view: EditorView, event: KeyboardEvent): boolean => {
    // On a Mac, Alt changes the event's `key`.
    const isShortcut =
      event.code === 'KeyF' && event.shiftKey && event.altKey && !event.ctrlKey && !event.metaKey;
    if (isShortcut) void formatCode(view, service);
    return isShortcut;
  };
  return [
    autocompletion({ override: [completionSource(service, docs)], icons: false }),
    hoverTooltip(
      async ({ state }, at) => {
        const info = await service.request((remote) => remote.hover(state.doc.toString(), at));
        // A misspelled name has the bare type `any`, which adds nothing to its warning.
        if (info === undefined || info.signature === 'any') return null;
        return { pos: info.from, end: info.to, create: () => ({ dom: renderInfo(info, docs) }) };
      },
      { hideOnChange: true },
    ),
    keymap.of([{ any: format }]),
  ];
}
