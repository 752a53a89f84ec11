import type { Plugin } from 'vite';

/** Escapes a UTF-16 code unit for use in a string, template or regular expression literal. */
const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Escapes a script's non-ASCII characters if there are only a few. Browsers store pure ASCII
 * scripts at one byte per character and parse them faster. A single arrow character in the engine
 * doubles the bytes that each worker stores and parses.
 * @returns the escaped script, or undefined if it is unchanged
 * @throws Error if such a character follows a backslash, where escaping would change its meaning
 */
export function toAscii(code: string): string | undefined {
  const others = code.match(/[^\0-\x7F]/g)?.length ?? 0;
  if (others === 0 || others > code.length / 200) return undefined;
  const [unclear] = /(?<!\\)(?:\\\\)*\\[^\0-\x7F]/.exec(code) ?? [];
  if (unclear !== undefined)
    throw new Error(`cannot escape a character that follows a backslash: ${unclear}`);
  return code.replaceAll(/[^\0-\x7F]/g, escaped);
}

/** Converts built scripts to ASCII, except for the Chinese catalogs. */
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
