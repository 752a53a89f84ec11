/**
 * A lint rule that reports regular expressions whose matching time can grow faster than their
 * input.
 */
import { analyse } from 'scslre';

/** Stands in for a part of a pattern that is only known at run time. */
const UNKNOWN = '1';

/** Returns the expression that a `const` identifier was initialized with. */
function initializerOf(node, sourceCode) {
  for (let scope = sourceCode.getScope(node); scope !== null; scope = scope.upper) {
    const definition = scope.set.get(node.name)?.defs[0];
    if (definition !== undefined)
      return definition.parent?.kind === 'const' ? definition.node.init : undefined;
  }
  return undefined;
}

/**
 * Evaluates an argument of `RegExp`: strings, templates, `+`, `.source` and constants of the same
 * file.
 */
function textOf(node, sourceCode) {
  const evaluate = (part) => textOf(part, sourceCode);
  const join = ({ expressions, quasis }, form) =>
    quasis
      .map(({ value }, i) => value[form] + (i < expressions.length ? evaluate(expressions[i]) : ''))
      .join('');
  switch (node?.type) {
    case 'Literal':
      return node.regex?.pattern ?? String(node.value);
    case 'TemplateLiteral':
      return join(node, 'cooked');
    case 'TaggedTemplateExpression':
      return sourceCode.getText(node.tag) === 'String.raw' ? join(node.quasi, 'raw') : UNKNOWN;
    case 'BinaryExpression':
      return node.operator === '+' ? evaluate(node.left) + evaluate(node.right) : UNKNOWN;
    case 'MemberExpression':
      return node.property.name === 'source' ? evaluate(node.object) : UNKNOWN;
    case 'Identifier':
      return evaluate(initializerOf(node, sourceCode));
    default:
      return UNKNOWN;
  }
}

function describe(report) {
  const character = report.character.literal.source;
  switch (report.type) {
    case 'Trade':
      return `${report.startQuant.raw} and ${report.endQuant.raw} can both match ${character}. Let only one of them match it`;
    case 'Self':
      return `${report.quant.raw} can repeat ${character} in several ways within ${report.parentQuant.raw}. Leave only one way`;
    default:
      return `${report.quant.raw} is retried at every position in a run of ${character}. Anchor it, or add a negative lookbehind`;
  }
}

export const linearRegex = {
  meta: {
    type: 'problem',
    messages: { slow: 'This pattern can take {{growth}} time: {{reason}}.' },
  },
  create(context) {
    const check = (node, source, flags) => {
      // A sticky pattern is tried at one position only.
      const [report] = analyse(
        { source, flags },
        { maxReports: 1, reportTypes: { Move: !flags.includes('y') } },
      ).reports;
      if (report === undefined) return;
      const growth = report.exponential ? 'exponential' : 'polynomial';
      context.report({ node, messageId: 'slow', data: { growth, reason: describe(report) } });
    };
    const checkConstructor = (node) => {
      if (node.callee.name !== 'RegExp') return;
      const [pattern, flags] = node.arguments;
      check(
        node,
        textOf(pattern, context.sourceCode),
        textOf(flags, context.sourceCode).replace(UNKNOWN, ''),
      );
    };
    return {
      Literal: (node) =>
        node.regex !== undefined && check(node, node.regex.pattern, node.regex.flags),
      NewExpression: checkConstructor,
      CallExpression: checkConstructor,
    };
  },
};
