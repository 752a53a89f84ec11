// Says so where the browser is older than what the page needs (README.md); itself it runs in any.
(function () {
  function understands() {
    try {
      new RegExp('(?<=a)b');
      return (
        'toSorted' in Array.prototype &&
        CSS.supports('selector(:has(a))') &&
        CSS.supports('color', 'color-mix(in srgb, red, blue)')
      );
    } catch {
      return false;
    }
  }
  if (!understands()) document.getElementById('old-browser').removeAttribute('hidden');
})();
