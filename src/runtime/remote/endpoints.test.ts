import { expect, it } from 'vitest';
import { isSameEndpoint } from '#runtime/remote/endpoints.ts';

it.each([
  ['HTTP://Etcd.Example:2379/', 'etcd.example:2379', true],
  ['https://a', 'a:443', true],
  ['https://a', 'a', true],
  ['http://a:80', 'http://a', true],
  ['http://[0:0:0:0:0:0:0:1]:1', 'localhost:1', true],
  ['http://[2001:DB8::0:1]:1', '[2001:db8::1]:1', true],
  ['http://a', 'https://a', false],
  ['http://a:1', 'a:2', false],
  ['http://localhost.example:1', '127.0.0.1:1', false],
  ['unix:///a', 'unix:///b', false],
])('compares %s with %s', (a, b, isSame) => {
  expect([isSameEndpoint(a, b), isSameEndpoint(b, a)]).toEqual([isSame, isSame]);
});
