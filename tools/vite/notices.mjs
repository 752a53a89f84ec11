/**
 * Writes third-party license notices for the packages that end up in a build.
 *
 * Vite's `build.license` is not enough: it skips workers and assets such as fonts, and it accepts
 * packages that have no license text.
 *
 * Here, such a package fails the build until its text is added to `tools/vite/licenses`.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const NOTICES_FILE = 'third-party-notices.txt';

const PROJECT = fileURLToPath(new URL('../../', import.meta.url));
/** License texts of packages that are published without one. */
const SUPPLIED = 'tools/vite/licenses';
const LICENSE_FILE = /^(?:third-party-)?(?:licen[cs]e|copying)(?:[-_.]|$)/i;
const NOTICE_FILE = /^(?:notice|ThirdPartyNoticeText)(?:[-_.]|$)/i;
const RULE = '='.repeat(80);
/** Tells browsers that the file is UTF-8, whichever headers the host sends. */
const BYTE_ORDER_MARK = '\uFEFF';

const INTRODUCTION = `Third-party notices for etcd playground

etcd playground is licensed under the Apache License 2.0.
This build includes the third-party software listed below.`;

const ETCD = `The protocol definitions (message names, field names and field numbers), the
command-line help, and the error and log messages reproduce those of etcd,
https://github.com/etcd-io/etcd.

Copyright The etcd Authors`;

/** @param {string} path */
const readText = (path) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n').trim();

/** @param {string} title @param {string} text */
const section = (title, text) => `${RULE}\n${title}\n${RULE}\n\n${text}`;

/**
 * Returns the folder of the installed package that contains a file, or undefined for the project's
 * own files.
 * @param {string} file
 * @returns {string | undefined}
 */
export function packageFolderOf(file) {
  return /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(
    file.replace(/^\0/, '').replaceAll('\\', '/'),
  )?.[0];
}

/** Returns the folders of Vite and Rolldown, which add runtime helpers to every build. */
function bundlerFolders() {
  const vite = createRequire(import.meta.url).resolve('vite/package.json');
  return [vite, createRequire(vite).resolve('rolldown/package.json')].map((path) => dirname(path));
}

/**
 * @param {string} folder
 * @returns {{ title: string, text: string }}
 * @throws Error if the package declares no license or has no license text
 */
function noticeOf(folder) {
  const { name, version, license } = JSON.parse(readText(join(folder, 'package.json')));
  if (typeof license !== 'string' || ['', 'UNLICENSED'].includes(license)) {
    throw new Error(
      `${name} ${version} is bundled but declares no license. Remove it from the build.`,
    );
  }
  const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [entry.name] : [],
  );
  /** @param {RegExp} pattern */
  const textsOf = (pattern) =>
    files
      .filter((file) => pattern.test(file))
      .sort()
      .map((file) => readText(join(folder, file)))
      .filter((text) => text !== '');
  const texts = textsOf(LICENSE_FILE);
  if (texts.length === 0) {
    const supplied = `${SUPPLIED}/${name.replace('@', '').replace('/', '-')}.txt`;
    if (!existsSync(join(PROJECT, supplied))) {
      throw new Error(
        `${name} ${version} is bundled but has no license file. Add its ${license} license text as ${supplied}.`,
      );
    }
    texts.push(readText(join(PROJECT, supplied)));
  }
  // Section 3.2 of the MPL requires directions to the source code.
  if (license === 'MPL-2.0')
    texts.unshift(`Source code: https://www.npmjs.com/package/${name}/v/${version}`);
  const text = [...texts, ...textsOf(NOTICE_FILE)].join('\n\n');
  // The rest of Vite's file covers its own dependencies, which run only at build time.
  return {
    title: `${name} ${version} (${license})`,
    text: name === 'vite' ? text.replace(/\s*# Licenses of bundled[^]*/, '') : text,
  };
}

/** @param {Iterable<string>} folders */
function renderNotices(folders) {
  const byTitle = new Map(Array.from(folders, noticeOf).map(({ title, text }) => [title, text]));
  const sections = [...byTitle.keys()].sort().map((title) => section(title, byTitle.get(title)));
  const etcd = section('etcd (Apache-2.0)', `${ETCD}\n\n${readText(join(PROJECT, 'LICENSE'))}`);
  return `${BYTE_ORDER_MARK}${[INTRODUCTION, etcd, ...sections].join('\n\n')}\n`;
}

/**
 * Creates the plugins for one build. Workers are bundled separately, so add `collect()` to
 * `worker.plugins` and `emit()` to `plugins`.
 * @returns {{ collect: () => import('vite').Plugin, emit: () => import('vite').Plugin }}
 */
export function thirdPartyNotices() {
  const folders = new Set(bundlerFolders());
  /** @param {string} root @param {import('vite').Rolldown.OutputBundle} bundle */
  const record = (root, bundle) => {
    for (const output of Object.values(bundle)) {
      const files =
        output.type === 'chunk'
          ? output.moduleIds
          : output.originalFileNames.map((file) => resolve(root, file));
      for (const folder of files.map(packageFolderOf))
        if (folder !== undefined) folders.add(folder);
    }
  };
  return {
    collect: () => ({
      name: 'playground:collect-notices',
      generateBundle(_options, bundle) {
        record(this.environment.config.root, bundle);
      },
    }),
    emit: () => ({
      name: 'playground:notices',
      generateBundle(_options, bundle) {
        record(this.environment.config.root, bundle);
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: renderNotices(folders) });
      },
      configureServer(server) {
        server.middlewares.use(`/${NOTICES_FILE}`, (_request, response) => {
          response
            .writeHead(200, { 'content-type': 'text/plain' })
            .end(`Run "npm run build" to generate dist/${NOTICES_FILE}.\n`);
        });
      },
    }),
  };
}
