import { expect, it } from 'vitest';
import { maskLine, maskPasswords } from '#base/text/mask-passwords.ts';

it.each([
  ['etcdctl --user=a:p:q get k:v', 'etcdctl --user=a:*** get k:v'],
  ['etcdctl watch k --user a:p', 'etcdctl watch k --user a:***'],
  ['etcdctl --user a --password p get k', 'etcdctl --user a --password *** get k'],
  ['etcdctl user add -- -a:p', 'etcdctl user add -- -a:***'],
  ['curl -u a:p http://h:1', 'curl -u a:*** http://h:1'],
  [String.raw`curl -d {"password":"p\"q","name":"a"}`, 'curl -d {"password":"***","name":"a"}'],
])('hides the password in %s', (line, shown) => {
  expect(maskPasswords(line.split(' ')).join(' ')).toBe(shown);
});

it.each([
  ['etcdctl --user=root:pw put a:b  c', 'etcdctl --user=root:*** put a:b  c'],
  [String.raw`etcdctl --user='root:it'\''s so' get a`, "etcdctl --user='root:***' get a"],
  [String.raw`curl -u $'root:a\' \tb' url`, "curl -u $'root:***' url"],
  ["etcdctl --user='root:cut he", "etcdctl --user='root:***'"],
  ['etcdctl user add ann:pw', 'etcdctl user add ann:***'],
  [`-H "A: $(curl -d '{"password":"a b"}')"`, `-H "A: $(curl -d '{"password":"***"}')"`],
  ["etcdctl put k 'a --user=b:c'", "etcdctl put k 'a --user=b:c'"],
])('masks the line %s', (line, shown) => {
  expect(maskLine(line)).toBe(shown);
});
