async function writeWhenReady(text: Promise<string>): Promise<void> {
  // Firefox 126 and pages served over plain HTTP have no `ClipboardItem`.
  if (typeof ClipboardItem === 'undefined')
    return text.then((ready) => navigator.clipboard.writeText(ready));
  const blob = text.then((ready) => new Blob([ready], { type: 'text/plain' }));
  // A refused write never reads the blob, whose failure would then be unhandled.
  await Promise.all([blob, navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])]);
}

/** Copies text to the clipboard, and resolves to whether that worked. */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    await (typeof text === 'string' ? navigator.clipboard.writeText(text) : writeWhenReady(text));
    return true;
  } catch {
    return false;
  }
}
