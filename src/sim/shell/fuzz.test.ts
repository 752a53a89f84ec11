import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { sampleSize } from '#base/testing/sampling.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

/** Valid and invalid command fragments. */
const piece = fc.constantFrom(
  ...`etcdctl put a 1;etcdctl get;get --prefix "";etcdctl watch a;curl -s 127.0.0.1:2379/health;http :2379/version;etcdctl txn;etcdctl lease grant 5;etcdctl lock l;play kill 1;play restart all;play script;play exec p;play run 10ms;etcd --name x;echo;cat;head -1;tail -n 2;seq 3;yes | head -2;grep -E '(a|b)+$';sed s/a/b/g;awk '{print $1}';jq '.a|length';sort;uniq -c;xargs;wc -l;tr a-z A-Z;cut -d: -f1;base64 -d;printf '%s %d\\n';date -d;sleep 0.1;time;timeout 1;watch -n 1;env;export A=b;unset A;read x;test -f x;[ a = b ];[[ a =~ b ]];let i=1;history;jobs;fg;kill %1;wait;source f;cd /tmp;ls -la;rm -rf f;mkdir d;mv f g;tee f;clear;f() { f; };f;x=$x$x;a=(1 2);echo \${a[@]};echo $((1/0));echo $((i++));for i in 1 2 3;do;done;while true;if;then;else;fi;case x in;esac;{;};(;);|;||;&&;&;;;>f;>>f;<f;2>&1;<<EOF;<<<x;$(;\`;";';\\;{1..5};{1..99999999};*;?;~;#;!;$x;\${x:-y};\${#x};\${x/a/b};<(ls);:;true;false;exit 3;set -e;return;break;continue;eval;at leader:;at 9:;\0;é;\u4e2d`.split(
    /;(?!;)/,
  ),
  '\n',
  ';',
);
const line = fc.array(piece, { minLength: 1, maxLength: 8 }).map((pieces) => pieces.join(' '));

it('any line returns to the prompt, at the latest after Ctrl-C, and the shell keeps working', async () => {
  const lab = new ShellFixture({ nodes: 1 }, {}, 80);
  await fc.assert(
    fc.property(line, fc.constantFrom('', 'x\n', '{"a":1}\n'), (text, input) => {
      lab.typed(text, input, false, 40);
      lab.session.endAll();
      expect(lab.line('echo still here').stdout).toContain('still here');
    }),
    { numRuns: sampleSize(100) },
  );
});

// Regression for seeds 1468334781 and -203231616: an error in a command under `timeout` ended the
// whole session.
it.each([
  ['timeout 1 test -f x etcdctl put a 1', 'too many arguments', 2],
  ['timeout 1 mv f g etcdctl put a 1', 'is not a directory', 1],
  ['timeout 1 exit 3', '', 3],
])('reports the failure of %s', (text, said, code) => {
  const lab = new ShellFixture({ nodes: 1 }, {}, 80);
  const end = lab.line(`${text}; echo code $?`);
  expect(end.stderr).toContain(said);
  expect(end.stdout).toContain(`code ${code}`);
});
