// Shows a notice in browsers older than those in tools/vite/browsers.ts. It must stay ES5.
(function () {
  // These are the newest features that the page needs in Chrome, Safari and Firefox.
  if (window.URL && URL.canParse && HTMLElement.prototype.showPopover && CSS.supports('zoom', '2'))
    return;
  document.getElementById('root').style.display = 'none';
  document.getElementById('old-browser').removeAttribute('hidden');
})();
