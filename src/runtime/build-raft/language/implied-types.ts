/** Finds the API types of parameters that have no annotation, as in plain JavaScript. */

import ts from 'typescript-service';

const STATE = "import('build-raft').State";
/** Without annotations, a solution cannot declare its own messages, so any message is accepted. */
const CONTEXT = "import('build-raft').Context<any>";

const HANDLERS: ReadonlyMap<string, readonly string[]> = new Map([
  ['onStart', [STATE, CONTEXT]],
  ['onTimer', [STATE, CONTEXT, 'string']],
  ['onMessage', [STATE, CONTEXT, 'string']],
  ['onPersisted', [STATE, CONTEXT, 'number']],
  ['onClientRequest', [STATE, CONTEXT, "import('build-raft').ClientRequest"]],
]);

function descendants(root: ts.Node): readonly ts.Node[] {
  const nodes = [root];
  for (const node of nodes) ts.forEachChild(node, (child) => void nodes.push(child));
  return nodes;
}

function topLevelFunctions(file: ts.SourceFile): ReadonlyMap<string, ts.SignatureDeclaration> {
  const functions = new Map<string, ts.SignatureDeclaration>();
  for (const statement of file.statements) {
    if (ts.isFunctionDeclaration(statement) && statement.name !== undefined)
      functions.set(statement.name.text, statement);
    if (!ts.isVariableStatement(statement)) continue;
    for (const { name, type, initializer } of statement.declarationList.declarations)
      if (type === undefined && ts.isFunctionLike(initializer))
        functions.set(name.getText(), initializer);
  }
  return functions;
}

const declares = (node: ts.Node, name: string): boolean =>
  (ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isBindingElement(node)) &&
  node.name.getText() === name;

const isUntyped = (parameter: ts.ParameterDeclaration): boolean =>
  (parameter.type ??
    parameter.dotDotDotToken ??
    parameter.questionToken ??
    ts.getJSDocType(parameter) ??
    ts.getJSDocType(parameter.parent)) === undefined;

/**
 * Starts at the handlers and follows `state` and `ctx` into top-level functions. A function that
 * is also called with something else may be generic, so its parameter gets no type.
 */
export function impliedTypes(file: ts.SourceFile): ReadonlyMap<ts.ParameterDeclaration, string> {
  const functions = topLevelFunctions(file);
  const calls = descendants(file).filter(ts.isCallExpression);
  const types = new Map<ts.ParameterDeclaration, string>();
  const imply = (name: string, position: number, type: string): void => {
    const parameter = functions.get(name)?.parameters[position];
    if (parameter !== undefined && isUntyped(parameter) && !types.has(parameter))
      types.set(parameter, type);
  };
  for (const [name, parameters] of HANDLERS)
    for (const [position, type] of parameters.entries()) imply(name, position, type);
  // The loop also visits the entries that it adds.
  for (const [parameter, type] of types) {
    if (type !== STATE && type !== CONTEXT) continue;
    const name = parameter.name.getText();
    const body = descendants(parameter.parent);
    if (body.some((node) => node !== parameter && declares(node, name))) continue;
    for (const call of body.filter(ts.isCallExpression)) {
      const callee = call.expression.getText();
      const position = call.arguments.findIndex((argument) => argument.getText() === name);
      const agrees = (other: ts.CallExpression): boolean =>
        other.expression.getText() !== callee || other.arguments[position]?.getText() === name;
      if (position >= 0 && calls.every(agrees)) imply(callee, position, type);
    }
  }
  return types;
}
