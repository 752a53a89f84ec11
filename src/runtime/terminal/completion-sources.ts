/** Run data for tab completion. It is queried when Tab is pressed and is not traced. */

import { endpointOf } from '#base/text/member-urls.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { CompletionSources } from '#runtime/terminal/completion.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { readRange } from '#runtime/data/read-keys.ts';
import { encodeLossless, decodeLossless, utf8, prefixEnd } from '#base/bytes.ts';
import { shellWord } from '#protocol/data/byte-text.ts';

/** Maximum number of keys offered. */
const KEYS_MAX = 500;

/** @param terminal the terminal whose working directory resolves relative paths */
export function completionSourcesOf(run: ReadableRun, terminal: string): CompletionSources {
  const { core } = run.sim;
  const alive = core.slots.find((slot) => slot.life === 'up');
  return {
    programs: Object.keys(core.programs).filter((name) => /^[a-z]/.test(name)),
    members: core.slots.map((slot) => slot.name),
    endpoints: core.slots.flatMap((slot) => slot.config.clientUrls.map(endpointOf)),
    profile: newestRelease(core),
    keys: async (prefix) => (alive === undefined ? [] : keysOf(run, alive.name, prefix)),
    files: (folder) => {
      const listed = core.files.do({
        type: 'list',
        path: resolvePath(folder, run.terminals.folderOf(terminal)),
      });
      return listed.type === 'names' && listed.folder
        ? listed.entries.map((entry) => (entry.folder ? `${entry.name}/` : entry.name))
        : [];
    },
  };
}

async function keysOf(
  run: ReadableRun,
  member: string,
  prefix: string,
): Promise<readonly string[]> {
  const key = prefix === '' ? Uint8Array.of(0) : utf8(prefix);
  const rangeEnd = prefixEnd(utf8(prefix));
  const { keys } = await readRange(run, {
    type: 'range',
    member,
    key,
    rangeEnd,
    revision: 0,
    limit: KEYS_MAX,
  });
  // An argument cannot contain a NUL, and a leading dash would make it a flag.
  const texts = keys
    .map((stored) => decodeLossless(stored.key))
    .filter((text) => !/^-|\0/.test(text));
  // Only the special characters are quoted, so that the word still starts with the typed prefix.
  return texts.map((text) =>
    text.replace(/[^\p{L}\p{N}_./:@%+=,-]+/gu, (special) => shellWord(encodeLossless(special))),
  );
}
