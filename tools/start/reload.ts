/** Makes a page from `npm start` reload when the server has a different one. */

import type { Plugin } from 'vite';

/** Vite's mode for the build that `npm start` serves. */
export const START_MODE = 'start';
export const SCRIPT_PATH = '/@start/reload.js';
/** Responds with the ID of the page that the server would send now. */
export const ID_PATH = '/@start/id';

/** It polls, because a browser keeps only six connections open for all of an origin's tabs. */
export const RELOAD_SCRIPT = `{
  const { id, millis } = document.currentScript.dataset;
  const check = async () => {
    const response = await fetch('${ID_PATH}').catch(() => undefined);
    if (response?.ok && (await response.text()) !== id) location.reload();
    else setTimeout(check, millis);
  };
  setTimeout(check, millis);
}`;

export const reloadTag = (id: string, millis: number): string =>
  `<script async src="${SCRIPT_PATH}" data-id="${id}" data-millis="${millis}"></script>`;

export const reloadOnChange = (): Plugin => ({
  name: 'playground:reload-on-change',
  apply: (_config, { mode }) => mode === START_MODE,
  transformIndexHtml: {
    order: 'post',
    handler: (html) =>
      html.replace('</body>', `${reloadTag(process.env['BUILD_ID'] ?? '', 1000)}</body>`),
  },
});
