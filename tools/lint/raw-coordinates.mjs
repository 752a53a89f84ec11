/** Forbids measurements whose unit under CSS zoom depends on the browser. */

/** `clientX` and `clientY` are in window px everywhere. */
const RAW = /^(?:getBoundingClientRect|getClientRects|getScreenCTM|(?:offset|layer|movement)[XY])$/;
/** These locate the pointer with a bounding box or a screen matrix. */
const D3_GESTURE = /^(?:drag|zoom|pointers?|brush[XY]?)$/;

export const noRawCoordinates = {
  meta: {
    type: 'problem',
    messages: {
      raw: 'Use boxInWindow, boxBeforeZoom or pointOn from pointer-position.ts.',
      d3: 'Run this gesture on an SVG, and pass that to patchScreenCtm.',
    },
  },
  create(context) {
    const check = (node) => {
      if (RAW.test(node.name ?? '')) context.report({ node, messageId: 'raw' });
    };
    return {
      MemberExpression: ({ property }) => check(property),
      'ObjectPattern > Property': ({ key }) => check(key),
      ImportSpecifier(node) {
        const isGesture = node.parent.source.value === 'd3' && D3_GESTURE.test(node.imported.name);
        if (isGesture && !context.sourceCode.getText().includes('patchScreenCtm('))
          context.report({ node, messageId: 'd3' });
      },
    };
  },
};
