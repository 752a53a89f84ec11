/** Custom lint rules for project conventions that no published rule covers. */

import { linearRegex } from './linear-regex.mjs';
import { noRawCoordinates } from './raw-coordinates.mjs';

const WRAPPED_LINES_MAX = 8;

const isConstAssertion = (node) =>
  node.typeAnnotation.type === 'TSTypeReference' && node.typeAnnotation.typeName.name === 'const';

/**
 * Requires a comment justifying each type assertion, on the same line or the line above. `as const`
 * is exempt because it is type-safe.
 */
const reasonedAssertion = {
  meta: {
    type: 'problem',
    messages: {
      bare: 'Explain this type assertion in a comment on or above its line, or remove it.',
    },
  },
  create(context) {
    const lines = context.sourceCode.getText().split('\n');
    const hasReason = (line) =>
      /\/\/|\/\*/.test(lines[line - 1] ?? '') || /^\s*(\/\/|\*|\/\*)/.test(lines[line - 2] ?? '');
    const check = (node) => {
      if (isConstAssertion(node)) return;
      // The formatter may wrap the statement, which moves the assertion away from its comment.
      let statement = node;
      while (!/(?:Statement|Declaration|Definition)$/.test(statement.type))
        statement = statement.parent;
      const { start, end } = statement.loc;
      const wrapped = end.line - start.line <= WRAPPED_LINES_MAX ? [start.line, end.line] : [];
      if (
        ![
          node.typeAnnotation.loc.start.line,
          node.loc.start.line,
          node.loc.end.line,
          ...wrapped,
        ].some(hasReason)
      )
        context.report({ node, messageId: 'bare' });
    };
    return { TSAsExpression: check, TSTypeAssertion: check };
  },
};

/** Forbids `x as unknown as T`, which turns off the check that the two types are related. */
const noDoubleAssertion = {
  meta: {
    type: 'problem',
    messages: {
      double:
        'Fix the types instead of casting through unknown. For stored data, use decodeAs or fromSerializable.',
    },
  },
  create(context) {
    return {
      TSAsExpression(node) {
        const inner = node.expression;
        if (inner.type === 'TSAsExpression' && inner.typeAnnotation.type === 'TSUnknownKeyword')
          context.report({ node, messageId: 'double' });
      },
    };
  },
};

/** Requires each TODO to reference an issue. */
const plannedTodo = {
  meta: {
    type: 'problem',
    messages: { unplanned: 'Link this TODO to an issue, as in TODO(#12), or resolve it.' },
  },
  create(context) {
    return {
      Program() {
        for (const comment of context.sourceCode.getAllComments()) {
          if (/^[\s*]*(TODO|FIXME|XXX)\b(?!\(#\d+\))/m.test(comment.value))
            context.report({ node: comment, messageId: 'unplanned' });
        }
      },
    };
  },
};

const COMMENT_WIDTH = 100;

/**
 * Limits comment width, since the formatter does not wrap comments. Trailing comments and lint
 * directives are exempt because they cannot be wrapped.
 */
const shortComment = {
  meta: {
    type: 'layout',
    messages: { long: `Break this comment into lines of at most ${COMMENT_WIDTH} characters.` },
  },
  create(context) {
    const lines = context.sourceCode.getText().split('\n');
    const isLong = (line) =>
      line.length > COMMENT_WIDTH && /^\s*(?:\/?\*|\/\/(?! oxlint-))/.test(line);
    return {
      Program() {
        for (const comment of context.sourceCode.getAllComments()) {
          const { start, end } = comment.loc;
          if (lines.slice(start.line - 1, end.line).some(isLong))
            context.report({ node: comment, messageId: 'long' });
        }
      },
    };
  },
};

/**
 * Playwright evaluates a string again on each poll, which the site's Content Security Policy
 * forbids. Such a wait passes only if its condition already holds.
 */
const noStringWait = {
  meta: { type: 'problem', messages: { string: 'Pass a function, or use expect.poll.' } },
  create(context) {
    return {
      CallExpression({ callee, arguments: [condition] }) {
        if (callee.property?.name === 'waitForFunction' && condition?.type.endsWith('Literal'))
          context.report({ node: condition, messageId: 'string' });
      },
    };
  },
};

const isRelease = (node) =>
  typeof node?.value === 'string' && /^3\.\d+(?:\.\d+)?$/.test(node.value);
/** Gateway variants and the versions that a cluster reports look like profiles, but are not. */
const isOtherVersion = (node) => /^gateway$|version$/i.test((node.property ?? node).name ?? '');

/**
 * Forbids comparing a profile with a release. The compiler cannot point out such a check when a
 * release is added, so the new one would silently take the branch of an old one.
 */
const noProfileCheck = {
  meta: {
    type: 'problem',
    messages: { check: 'Name this difference in src/etcd/api/releases, and ask for that rule.' },
  },
  create(context) {
    const check = (subject, value) => {
      if (isRelease(value) && !isOtherVersion(subject))
        context.report({ node: value, messageId: 'check' });
    };
    return {
      BinaryExpression({ operator, left, right }) {
        if (!/^(?:[!=]==|[<>]=?)$/.test(operator)) return;
        check(left, right);
        check(right, left);
      },
      SwitchStatement({ discriminant, cases }) {
        for (const { test } of cases) check(discriminant, test);
      },
    };
  },
};

/** Forbids the ways around `translatableProps`, which leave text that page translation breaks. */
const noBareText = {
  meta: {
    type: 'problem',
    messages: {
      returned: 'Return the text in a fragment, so that it is safe to translate.',
      key: 'Put the key before the spread. Otherwise, this element bypasses our JSX runtime.',
    },
  },
  create(context) {
    if (!context.filename.endsWith('.tsx')) return {};
    const checkComponent = ({ id, parent, returnType }) => {
      const type = returnType?.typeAnnotation;
      if (!type || !/^[A-Z][a-z]/.test((id ?? parent.id)?.name ?? '')) return;
      if ((type.types ?? [type]).some((each) => /^TS(?:String|Number)Keyword$/.test(each.type)))
        context.report({ node: type, messageId: 'returned' });
    };
    return {
      FunctionDeclaration: checkComponent,
      FunctionExpression: checkComponent,
      ArrowFunctionExpression: checkComponent,
      'JSXSpreadAttribute ~ JSXAttribute[name.name="key"]'(node) {
        context.report({ node, messageId: 'key' });
      },
    };
  },
};

export default {
  meta: { name: 'playground' },
  rules: {
    'reasoned-assertion': reasonedAssertion,
    'no-bare-text': noBareText,
    'no-double-assertion': noDoubleAssertion,
    'no-profile-check': noProfileCheck,
    'no-raw-coordinates': noRawCoordinates,
    'no-string-wait': noStringWait,
    'planned-todo': plannedTodo,
    'short-comment': shortComment,
    'linear-regex': linearRegex,
  },
};
