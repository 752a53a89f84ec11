import { expect, it } from 'vitest';
import { maskPasswords } from '#runtime/frame/mask-passwords.ts';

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
