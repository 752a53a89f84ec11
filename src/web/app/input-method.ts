/** The `keyCode` of a key that an input method editor (IME) has handled. */
const HANDLED_BY_IME = 229;

/**
 * Keeps the keys that compose, confirm or cancel IME input from every key handler and form. Call it
 * before adding any other key listener.
 */
export function ignoreInputMethodKeys(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      // Safari ends the composition before it sends the last key, so only `keyCode` identifies it.
      const endsComposition =
        // oxlint-disable-next-line typescript/no-deprecated -- it has no replacement for this case
        (event.key === 'Enter' || event.key === 'Escape') && event.keyCode === HANDLED_BY_IME;
      if (event.isComposing || endsComposition) event.stopImmediatePropagation();
      // The browser must not submit the form or close the dialog either.
      if (endsComposition) event.preventDefault();
    },
    { capture: true },
  );
}
