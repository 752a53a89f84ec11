import type { Plugin } from 'vite';

/** One UTF-16 code unit as a string, a template or an expression between slashes may spell it. */
const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Spells a script's other characters as escapes, if there are few of them. A browser keeps a script of ASCII alone at a
 * byte a character, and reads it faster: one arrow in the engine makes each of its workers keep and parse twice as
 * much.
 * @returns the script, or undefined if it stays as it is
 * @throws Error if a character follows a backslash, where an escape would mean something else
 */
export function toAscii(code: string): string | undefined {
  const others = code.match(/[^\0-\x7F]/g)?.length ?? 0;
  if (others === 0 || others > code.length / 200) return undefined;
  const [unclear] = /(?<!\\)(?:\\\\)*\\[^\0-\x7F]/.exec(code) ?? [];
  if (unclear !== undefined)
    throw new Error(`a backslash stands before a character that is to be escaped: ${unclear}`);
  return code.replaceAll(/[^\0-\x7F]/g, escaped);
}

/** The built scripts as ASCII, but for catalogues of Chinese. */
export function asciiScripts(): Plugin {
  return {
    name: 'playground:ascii-scripts',
    apply: 'build',
    enforce: 'post',
    generateBundle(_options, bundle) {
      for (const output of Object.values(bundle))
        if (output.type === 'chunk') output.code = toAscii(output.code) ?? output.code;
    },
  };
}
