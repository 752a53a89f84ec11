/** Paints shapes on a canvas. */

import { elementAt } from '#base/assert.ts';
import type { Paint, Picture, Shape } from '#web/shared/canvas/picture.ts';

type Context = OffscreenCanvasRenderingContext2D;

function applyTransform(context: Context, transform: string): void {
  for (const [, name, values = ''] of transform.matchAll(/\b(\w+)\(([^()]*)\)/g)) {
    const [first = 0, second = 0] = values.split(' ').map(Number);
    if (name === 'translate') context.translate(first, second);
    else if (name === 'rotate') context.rotate((first * Math.PI) / 180);
    else throw new Error(`cannot paint the transform ${name} on a canvas`);
  }
}

function trace(context: Context, shape: Shape, way: 'fill' | 'stroke'): void {
  if (shape[0] === 'text') return context[`${way}Text`](shape[3], shape[1], shape[2]);
  const path = new Path2D(shape[0] === 'path' ? shape[1] : undefined);
  if (shape[0] === 'circle') path.arc(0, 0, shape[1], 0, 2 * Math.PI);
  if (shape[0] === 'rect') path.roundRect(shape[1], shape[2], shape[3], shape[4], shape[5]);
  context[way](path);
}

function paintShape(context: Context, shape: Shape, paint: Paint): void {
  Object.assign(context, paint.line, shape[0] === 'text' && paint.text);
  context.setLineDash(paint.dashes);
  const ways = ['fill', 'stroke'] as const;
  for (const way of paint.isStrokeFirst ? ways.toReversed() : ways) {
    const color = paint[way];
    if (color === undefined) continue;
    context[`${way}Style`] = color;
    context.globalAlpha = paint[`${way}Opacity`];
    trace(context, shape, way);
  }
}

export function paintPicture(
  context: Context,
  { area, scale, shapes, holes }: Picture,
  paints: readonly Paint[],
): void {
  const { canvas } = context;
  const [width, height] = [Math.round(scale * area.width), Math.round(scale * area.height)];
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  context.resetTransform();
  context.clearRect(0, 0, width, height);
  const resetTransform = (): void => {
    context.setTransform(width / area.width, 0, 0, height / area.height, 0, 0);
    context.translate(-area.left, -area.top);
  };
  context.globalCompositeOperation = 'source-over';
  for (const [paint, transform, shape] of shapes) {
    resetTransform();
    applyTransform(context, transform);
    paintShape(context, shape, elementAt(paints, paint));
  }
  resetTransform();
  context.globalCompositeOperation = 'destination-out';
  context.globalAlpha = 1;
  context.fillStyle = 'black';
  for (const hole of holes) trace(context, hole, 'fill');
}
