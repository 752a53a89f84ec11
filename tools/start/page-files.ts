/** Serves the build that matches the sources, or the progress or error of the next one. */

import { existsSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { extname } from 'node:path';

import { builtFiles, type PageFiles } from '#node/server/page/site.ts';
import { withTranslations } from '../vite/languages.ts';
import { PageBuild, type BuildState } from './page-build.ts';
import { ID_PATH, RELOAD_SCRIPT, reloadTag, SCRIPT_PATH } from './reload.ts';

const BUILDING = withTranslations('<p>Compiling the page…{{compiling}}</p><progress></progress>');
const FAILED = withTranslations(
  '<p>The page could not be compiled. Fix this error, and it will compile again.{{buildFailed}}</p>',
);

function statusPage(state: Exclude<BuildState, { type: 'built' }>): string {
  const output = state.type === 'failed' ? state.output : '';
  const text = output.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>etcd playground</title>
<link rel="icon" href="data:,">
<body style="margin: 2rem; font: 1rem system-ui">
${state.type === 'failed' ? `${FAILED}<pre style="overflow: auto">${text}</pre>` : BUILDING}
${reloadTag(state.id, state.type === 'failed' ? 1000 : 200)}`;
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  const headers = { 'content-type': `text/${type}; charset=utf-8`, 'cache-control': 'no-store' };
  response.writeHead(status, headers).end(body);
}

export function currentPageFiles(root: string): PageFiles {
  const build = new PageBuild(root);
  /** The last build that was served. Open tabs still load its files during the next one. */
  let served: { readonly folder: string; readonly files: PageFiles } | undefined;
  return {
    serve(request, response) {
      const [path = '/'] = request.url?.split('?') ?? [];
      if (path === SCRIPT_PATH) return send(response, 200, 'javascript', RELOAD_SCRIPT);
      if (path === ID_PATH) return send(response, 200, 'plain', build.checkContent().id);
      const isPage = ['', '.html'].includes(extname(path));
      const state = isPage ? build.check() : build.state;
      if (state.type === 'built' && state.folder !== served?.folder && existsSync(state.folder))
        served = { folder: state.folder, files: builtFiles(state.folder) };
      if (isPage && state.type !== 'built')
        send(response, state.type === 'failed' ? 500 : 200, 'html', statusPage(state));
      // A newer build, or another server in this checkout, may have removed the folder.
      else if (served !== undefined && existsSync(served.folder))
        served.files.serve(request, response);
      else send(response, 404, 'plain', '404 not found\n');
    },
    close: () => build.close(),
  };
}
