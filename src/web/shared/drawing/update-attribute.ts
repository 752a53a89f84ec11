/** Sets an attribute only if it differs, because even the same value causes a repaint. */
export function updateAttribute(
  element: Element | null,
  name: string,
  value: string | number,
): void {
  if (element?.getAttribute(name) !== String(value)) element?.setAttribute(name, String(value));
}
