/** Translates the comments of `api.d.ts` for the API tab. */

/** A documentation comment, a run of line comments, or the name of a type. */
const PART = /^( *)(\/\*\*[^]*?\*\/|\/\/ \w.*(?:\n *\/\/ .*)*)|^export \w+ (\w+)/gm;
/** The name after a comment: that of a type, a member or a case of a union. */
const DECLARED = /^\n *(export \w+ )?(?:readonly |\| '|\| \{ \w+: )?([\w-]+)/;

/**
 * Returns the API with each comment replaced by its translation, if there is one.
 * @param docs the translations by name, such as `Context.send`. The opening comment is `module`,
 * and a line comment is named by its first sentence.
 */
export function translateApi(api: string, docs: Readonly<Record<string, string>>): string {
  let owner = '';
  return api.replaceAll(
    PART,
    (part: string, ...groups: [string, string, string | undefined, number]) => {
      const [indent, comment, type, at] = groups;
      if (type !== undefined) {
        owner = type;
        return part;
      }
      if (comment.startsWith('//')) {
        const text = docs[comment.split(/[.\n]/, 1).join('')];
        return text === undefined ? part : `${indent}// ${text}`;
      }
      const [, exported, name = 'module'] = DECLARED.exec(api.slice(at + part.length)) ?? [];
      const text = docs[exported === undefined && at > 0 ? `${owner}.${name}` : name];
      if (text === undefined) return part;
      if (!text.includes('\n')) return `${indent}/** ${text} */`;
      return ['/**', ...text.split('\n').map((line) => ` * ${line}`), ' */']
        .map((line) => indent + line)
        .join('\n');
    },
  );
}
