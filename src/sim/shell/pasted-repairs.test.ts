/** Compares the keys that damaged text removes when it is pasted and when it runs as a script. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleEvery, sampleSize } from '#base/testing/sampling.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { readPaste } from '#terminal/paste/read-paste.ts';

const KEYS = ['k', 'k/1', 'k/2', 'm'];
const RANGE = 'http://127.0.0.1:2379/v3/kv/deleterange';

const COMMANDS = [
  'etcdctl del "k"',
  "etcdctl del 'k' --prefix",
  'etcdctl del k --from-key',
  'etcdctl del k m',
  'etcdctl del k # one key',
  'etcdctl get "k" --prefix --keys-only | xargs -n1 etcdctl del',
  'etcdctl put "k" "a b"',
  'etcdctl get k --prefix',
  'export K="k"\netcdctl del "${K:-none}" --prefix',
  'C=del\netcdctl $C "k" --prefix',
  `U=${RANGE}\ncurl $U -d '{"key":"aw=="}'`,
  'wipe "k" --prefix',
  'drop() { etcdctl del "$@"; }\ndrop "k" --prefix',
  'echo "it\'s"\netcdctl del m\necho "it\'s"',
  'cat <<"END"\na\nEND\netcdctl del m',
  'for k in "k" m; do\n  etcdctl del $k\ndone',
  'etcdctl txn <<END\n\ndel k --prefix\n\n\nEND',
  `curl ${RANGE} -d '{"key":"aw=="}'`,
];

/** The damage that each repair undoes, and the options that end up on their own line. */
const DAMAGE: readonly (readonly [RegExp, string])[] = [
  [/"([^"\n]*)"/g, '“$1”'],
  [/'([^'\n]*)'/g, '‘$1’'],
  [/ --/g, ' –'],
  [/ --/g, ' —-'],
  [/-(?=key|only)/g, '‑'],
  [/ /g, '\u00a0'],
  [/ (?=\S+$)/gm, '\u3000'],
  [/ (?=["k])/g, ' \u200b'],
  [/ (?=-|m$)/g, '\n'],
  [/ (?=-|m$)/g, ' \\ '],
  [/ (?=-|m$)/g, ' \\ \n'],
  [/ (?=-|m$)/g, ' \\ # more\n'],
  [/ (?=-)/g, ' \\\n\n'],
  [/# one key/g, '//注释'],
  [/export /g, '$Env:'],
  [/ (?=http)/g, '\n'],
  [/http\S+/g, '<$&>'],
  [/http\S+/g, '[url]($&)'],
];

const damaged = (text: string, [pattern, replacement]: (typeof DAMAGE)[number]): string =>
  text.replace(pattern, replacement);

describe('a damaged paste', () => {
  const lab = new ShellFixture();
  const { session } = lab;
  const removedBy = (texts: readonly string[]): string[] => {
    const puts = KEYS.map((key) => `put ${key} v\n`).join('');
    lab.line('unset K C U; unset -f drop; wipe() { etcdctl del "$@"; }');
    lab.line('etcdctl txn', `\n${puts}\n\n`);
    for (const text of texts) lab.line(text);
    const left = lab.line('etcdctl get "" --prefix --keys-only').stdout.split('\n');
    return KEYS.filter((key) => !left.includes(key));
  };
  const check = (damagedText: string): void => {
    // A single line would wait for Enter.
    const text = `true\n${damagedText}\n`;
    const allowed = removedBy([text]);
    const { commands } = readPaste(text, {
      isKnown: (word) => session.knows(word),
      isDefined: (word) => session.defines(word),
    });
    const removed = removedBy(commands.map((one) => one.text));
    expect(
      removed.filter((key) => !allowed.includes(key)),
      text,
    ).toEqual([]);
  };

  it.each(sampleEvery(2, COMMANDS))(
    'removes no more than a script after any damage to %j',
    (command) => {
      for (const text of new Set(DAMAGE.map((damage) => damaged(command, damage))))
        if (text !== command) check(text);
    },
  );

  it('removes no more than a script when commands and damage are combined', async () => {
    const command = fc
      .tuple(fc.constantFrom(...COMMANDS), fc.subarray([...DAMAGE], { maxLength: 3 }))
      .map(([text, damage]) => damage.reduce(damaged, text));
    await fc.assert(
      fc.property(fc.array(command, { minLength: 1, maxLength: 3 }), (parts) =>
        check(parts.join('\n')),
      ),
      { numRuns: sampleSize(60) },
    );
  });
});
