/**
 * Finds the few patterns that may match a text, so that a long log is not tested against hundreds
 * of them per line. Each pattern is indexed by a few characters that every match must contain.
 */

/** Five bits of each of six characters fit a small integer, and ignore case. */
const KEY_LENGTH = 6;
const nextKey = (key: number, code: number): number => ((key << 5) | (code & 31)) & 0x3fffffff;
const slotOf = (key: number): number => Math.imul(key, 0x9e3779b1) >>> 16;

/** An escape, a character class, a counted quantifier, the start of a group or one character. */
const TOKEN =
  /\\(?:u[\da-f]{4}|x[\da-f]{2}|[pku][{<][^}>]{1,50}[}>]|.)|\[(?:\\.|[^\\\]]){0,200}\]|\{[\d,]{1,20}\}|\(\?(?::|<?[=!]|<\w{1,50}>)|./gis;
const LITERAL = /^(?:[\w ,:;='"!@#%&<>/-]|\\\W)$/;

const shortest = (texts: readonly string[]): number => Math.min(...texts.map((one) => one.length));

/**
 * Returns texts of which every match contains at least one, as long as possible. Consumes the
 * tokens up to the end of the current group.
 */
function requiredTexts(tokens: string[]): string[] {
  const texts: string[] = [];
  let [best, run] = [[''], ''];
  for (;;) {
    const token = tokens.shift() ?? ')';
    const group = token.startsWith('(') ? requiredTexts(tokens) : [''];
    const isOptional = /^[?*{]/.test(tokens[0] ?? '') || /^\(\?<?[=!]/.test(token);
    if (LITERAL.test(token) && !isOptional) {
      run += token.slice(-1);
      continue;
    }
    if (run.length > shortest(best)) best = [run];
    if (!isOptional && shortest(group) > shortest(best)) best = group;
    run = '';
    if (token === ')') return [...texts, ...best];
    if (token === '|') {
      texts.push(...best);
      best = [''];
    }
  }
}

function keyOf(text: string): number {
  // The middle of a phrase is more distinctive than its start, which is often "failed".
  const from = Math.floor((text.length - KEY_LENGTH) / 2);
  let key = 0;
  for (let at = from; at < from + KEY_LENGTH; at++) key = nextKey(key, text.charCodeAt(at));
  return key;
}

export class MessageIndex<T extends { readonly pattern: RegExp }> {
  private readonly unindexed: T[] = [];
  private readonly byKey = new Map<number, T[]>();
  /** Rules out most keys faster than the map can. */
  private readonly slots = new Uint8Array(2 ** 16);

  constructor(messages: readonly T[]) {
    for (const message of messages) {
      const texts = requiredTexts([...(message.pattern.source.match(TOKEN) ?? [])]);
      if (shortest(texts) < KEY_LENGTH) this.unindexed.push(message);
      else
        for (const key of texts.map(keyOf)) {
          this.byKey.set(key, [...(this.byKey.get(key) ?? []), message]);
          this.slots[slotOf(key)] = 1;
        }
    }
  }

  /** Returns each message that matches the text or a part of it, and usually a few more. */
  candidates(text: string): readonly T[] {
    let found = this.unindexed;
    for (let at = 0, key = 0; at < text.length; at++) {
      key = nextKey(key, text.charCodeAt(at));
      if (this.slots[slotOf(key)] === 0) continue;
      for (const message of this.byKey.get(key) ?? [])
        if (!found.includes(message)) found = [...found, message];
    }
    return found;
  }
}
