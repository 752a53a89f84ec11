/** Type warnings, hover, completion and formatting for a solution. The code is never run. */

import ts from 'typescript-service';
import type { LanguageService, Span, SymbolInfo } from '#protocol/build-raft/language.ts';
import { annotate } from '#runtime/build-raft/language/annotated-source.ts';
import { isAboutOmittedFields } from '#runtime/build-raft/language/omitted-fields.ts';
import {
  API_FILE,
  createProject,
  type ProjectFiles,
} from '#runtime/build-raft/language/project.ts';

/**
 * The codes of "possibly null or undefined". Correct code such as `log.at(-1).term` gets them, and
 * the tests report a real case as an exception on the same line.
 */
const POSSIBLY_ABSENT = new Set([2531, 2532, 2533, 18_047, 18_048, 18_049]);
/** The codes from 7000 on report an implicit `any`, and 2683 does so for `this`. */
const asksForAnnotation = (code: number): boolean => (code >= 7000 && code < 8000) || code === 2683;

const FORMAT: ts.FormatCodeSettings = {
  ...ts.getDefaultFormatCodeSettings('\n'),
  indentSize: 2,
  tabSize: 2,
  insertSpaceAfterOpeningAndBeforeClosingEmptyBraces: false,
};

/** Leaves out the API's default type arguments, which the student never wrote. */
const shortenTypes = (text: string): string =>
  text.replaceAll(
    /(?<=State)<Record<string, any>(?:, Record<string, any>)?>|(?<=Context)<(?:any|Message)>/g,
    '',
  );

function qualifiedName(declaration: ts.Declaration): string {
  const owner = ts.findAncestor(
    declaration.parent,
    (node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node),
  );
  return [owner, declaration]
    .flatMap((node) => ts.getNameOfDeclaration(node)?.getText() ?? [])
    .join('.');
}

function symbolInfo(
  { displayParts, documentation }: ts.QuickInfo | ts.CompletionEntryDetails,
  symbol: ts.Symbol | undefined,
  checker: ts.TypeChecker | undefined,
): SymbolInfo {
  const isImported = symbol !== undefined && (symbol.flags & ts.SymbolFlags.Alias) !== 0;
  const declaration = (isImported ? checker?.getAliasedSymbol(symbol) : symbol)?.declarations?.[0];
  const file = declaration?.getSourceFile();
  const text = ts.displayPartsToString(documentation?.filter(({ kind }) => kind !== 'link'));
  return {
    // A prefix such as "(property)" is never translated.
    signature: shortenTypes(ts.displayPartsToString(displayParts)).replace(/^\([a-z ]+\) /, ''),
    documentation: text,
    // A destructured variable inherits the documentation of its property.
    isStudentComment:
      file?.isDeclarationFile === false && file.text.includes(text.replace(/\n[^]*/, '')),
    apiName: declaration && file?.fileName === API_FILE ? qualifiedName(declaration) : undefined,
  };
}

const nodeAt = (node: ts.Node, at: number): ts.Node =>
  ts.forEachChild(node, (child) =>
    child.pos <= at && at < child.end ? nodeAt(child, at) : undefined,
  ) ?? node;

export function createLanguageService(files: ProjectFiles): LanguageService {
  const { service, open } = createProject(files);
  const load = (source: string) => {
    const { text, isJavaScript, fromSource, toSource } = annotate(source);
    const file = open(text, isJavaScript);
    const spanOf = ({ start, length }: ts.TextSpan): Span => ({
      from: toSource(start),
      to: toSource(start + length),
    });
    return { file, fromSource, spanOf, checker: service.getProgram()?.getTypeChecker() };
  };
  const parses = (file: string): boolean => service.getSyntacticDiagnostics(file).length === 0;
  return {
    warnings: (source) => {
      const { file, spanOf } = load(source);
      return (parses(file) ? service.getSemanticDiagnostics(file) : [])
        .filter(({ code }) => !POSSIBLY_ABSENT.has(code) && !asksForAnnotation(code))
        .filter((warning) => !isAboutOmittedFields(warning))
        .map(({ start = 0, length = 0, messageText }) => {
          const { from, to } = spanOf({ start, length });
          const line = source.slice(0, from).split('\n').length;
          return {
            from,
            to,
            line,
            message: shortenTypes(ts.flattenDiagnosticMessageText(messageText, '\n')),
          };
        })
        .sort((a, b) => a.from - b.from);
    },
    hover: (source, at) => {
      const { file, fromSource, spanOf, checker } = load(source);
      const info = service.getQuickInfoAtPosition(file, fromSource(at));
      const root = service.getProgram()?.getSourceFile(file);
      if (info === undefined || root === undefined) return undefined;
      const symbol = checker?.getSymbolAtLocation(nodeAt(root, info.textSpan.start));
      return { ...spanOf(info.textSpan), ...symbolInfo(info, symbol, checker) };
    },
    complete: (source, at) => {
      const { file, fromSource, spanOf } = load(source);
      const found = service.getCompletionsAtPosition(file, fromSource(at), {});
      if (found === undefined) return undefined;
      const word = found.optionalReplacementSpan;
      return {
        from: word === undefined ? at : spanOf(word).from,
        options: found.entries.map(({ name, sortText }) => ({
          label: name,
          rank: Number(/\d+/.exec(sortText)?.[0] ?? 0),
        })),
      };
    },
    describe: (source, at, label) => {
      const { file, fromSource, checker } = load(source);
      const entry = [file, fromSource(at), label] as const;
      const info = service.getCompletionEntryDetails(...entry, FORMAT, undefined, {}, undefined);
      const symbol = service.getCompletionEntrySymbol(...entry, undefined);
      return info && symbol && symbolInfo(info, symbol, checker);
    },
    format: (source) => {
      const file = open(source, false);
      if (!parses(file)) return undefined;
      return service.getFormattingEditsForDocument(file, FORMAT).map(({ span, newText }) => ({
        from: span.start,
        to: span.start + span.length,
        insert: newText,
      }));
    },
  };
}
