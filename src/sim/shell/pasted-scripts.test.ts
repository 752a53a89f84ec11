/** Compares generated scripts, run as they are, with the commands that pasting them produces. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#base/testing/sampling.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';
import { readPaste } from '#terminal/paste/read-paste.ts';

/** Text that would be changed or run if it were not quoted or commented out. */
const bait = fc.constantFrom(
  '$ echo run',
  '# etcdctl del k',
  'etcdctl del k',
  'export the variable first',
  'root@a:~# echo run',
  '“curly” ‘quotes’',
  '他说“你好”',
  'a –prefix —b',
  '<http://a> [b](http://c)',
  'set ETCDCTL_API=2',
  'a\u00a0b\u3000c\u200b',
  '2  echo run',
  '--prefix',
  'a \\ ',
  'a <<EOF',
  'a //注释',
  '',
);
const baits = fc.array(bait, { minLength: 1, maxLength: 3 }).map((lines) => lines.join('\n'));

const simple = fc.oneof(
  baits.map((text) => `echo '${text}'`),
  baits.map((text) => `echo "${text}"`),
  baits.map((text) => `V="$(echo "${text}")"; echo "$V"`),
  baits.map((text) => `cat <<'END' | tr a b\n${text}\nit's\n\`\`\`\nEND`),
  baits.map((text) => `cat <<-A; cat <<B\n\t${text}\n\tA\n${text}\nB`),
  baits.map((text) => `etcdctl put -- k '${text}'`),
  bait.map((text) => `echo it\\'s $((1 << (2))) $# \${V#a} # ${text}`),
  bait.map((text) => `echo a \\\n  $'\\'${text}' |\n  cat`),
  fc.constantFrom(
    'etcdctl get k',
    'echo 5 % echo $ echo it’s 他说“你好” a – b',
    'echo> f echo a; cat f',
    '[ -n "$V" ] &&\n  echo set',
    'C=echo; $C % echo a',
    'false',
    'echo $?',
    'etcdctl txn <<EOF\n\nget k\n\n\nEOF',
  ),
);
const comment = bait.map((text) => `# ${text}`);
const body = fc.tuple(comment, simple).map((lines) => lines.join('\n'));
const command = fc.oneof(
  { weight: 5, arbitrary: simple },
  body.map((text) => `for i in 1 2\ndo\n${text}\ndone`),
  body.map((text) => `if true\nthen\n${text}\nelse\n:\nfi`),
  body.map((text) => `case -a in\n-a)\n${text}\n;;\nesac`),
  body.map((text) => `f()\n{\n${text}\n}; f`),
  body.map((text) => `(\n${text}\n)`),
);

const prompt = fc.constantFrom(
  '$ ',
  '  $ ',
  '% ',
  '❯ ',
  'lab $ ',
  'lab ~ ➜  ',
  '➜  ~ ',
  '➜  etcd git:(main) ✗ ',
  '(venv) ann@box:~/etcd$ ',
  'ann@box etcd % ',
  '[root@node-1 ~]# ',
  'box:~ ann$ ',
  'box:/opt # ',
  'sh-5.1# ',
  '/ # ',
  'PS C:\\etcd> ',
  'etcd-1 /tmp $ ',
);
const output = fc.subarray([
  'OK',
  '',
  "Error: can't",
  '+---+',
  '| ID |',
  '{"a":1}',
  '  % Total    % Received',
  '> GET /version HTTP/1.1',
  '# HELP etcd_server_has_leader',
  'etcdctl version: 3.5.16',
  'date',
]);

describe('a generated script', () => {
  const lab = new ShellFixture();
  const run = (texts: string[]) => {
    lab.line('unset V C; etcdctl put k v');
    return [...texts, 'etcdctl get k'].map((text) => lab.line(text).all).join('');
  };
  const paste = (text: string) => {
    const { draft, commands } = readPaste(text, { isKnown: (word) => lab.session.knows(word) });
    return run(draft === undefined ? commands.map((one) => one.text) : [draft]);
  };
  const options = { numRuns: sampleSize(300) };

  it('does the same when pasted as when run', async () => {
    const script = fc.array(fc.oneof(command, comment), { minLength: 1, maxLength: 5 });
    await fc.assert(
      fc.property(script, fc.constantFrom('\n', '\r\n'), (parts, newline) => {
        const text = parts.join('\n');
        expect(paste(text.replaceAll('\n', newline))).toBe(run([text]));
      }),
      options,
    );
  });

  it('does the same after prompts and sample output are added', async () => {
    const session = fc.array(fc.tuple(command, output), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(session, prompt, fc.constantFrom('', '> '), (parts, first, later) => {
        const transcript = parts.flatMap(([text, lines]) =>
          [first + text.replaceAll('\n', `\n${later}`)].concat(lines),
        );
        expect(paste(transcript.join('\n'))).toBe(run([parts.map(([text]) => text).join('\n')]));
      }),
      options,
    );
  });
});
