/** The text that TypeScript checks: the student's code with its implied types written out. */

import ts from 'typescript-service';
import { impliedTypes } from '#runtime/build-raft/language/implied-types.ts';

export interface AnnotatedSource {
  readonly text: string;
  readonly isJavaScript: boolean;
  readonly fromSource: (offset: number) => number;
  readonly toSource: (offset: number) => number;
}

type Insertion = readonly [at: number, text: string];

/** The editor's file is always named like TypeScript, so only its syntax tells the language. */
const hasTypeSyntax = (node: ts.Node): boolean =>
  (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) ||
  ts.isImportDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isNonNullExpression(node) ||
  ts.forEachChild(node, hasTypeSyntax) === true;

function annotation(
  parameter: ts.ParameterDeclaration,
  type: string,
  isJavaScript: boolean,
): readonly Insertion[] {
  const start = parameter.getStart();
  const typed: Insertion = isJavaScript
    ? [start, `/** @type {${type}} */`]
    : [parameter.name.end, `: ${type}`];
  const hasParentheses = parameter.parent
    .getChildren()
    .some(({ kind }) => kind === ts.SyntaxKind.OpenParenToken);
  return hasParentheses ? [typed] : [[start, '('], typed, [parameter.end, ')']];
}

export function annotate(source: string): AnnotatedSource {
  const file = ts.createSourceFile('raft.ts', source, ts.ScriptTarget.ES2022, true);
  const isJavaScript = !hasTypeSyntax(file);
  const insertions = [...impliedTypes(file)]
    .flatMap(([parameter, type]) => annotation(parameter, type, isJavaScript))
    .sort(([a], [b]) => a - b);
  return {
    isJavaScript,
    text: insertions.reduceRight(
      (text, [at, added]) => text.slice(0, at) + added + text.slice(at),
      source,
    ),
    fromSource: (offset) =>
      insertions.reduce((sum, [at, added]) => (at < offset ? sum + added.length : sum), offset),
    toSource: (offset) =>
      insertions.reduce(
        (rest, [at, added]) => (at < rest ? Math.max(at, rest - added.length) : rest),
        offset,
      ),
  };
}
