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
  'etcdctl make-mirror --dest-user a:SECRET h:2379',
  'etcdctl make-mirror --dest-user=a --dest-password=SECRET h:2379',
  'etcdctl user add a --new-user-password SECRET',
  'etcdctl user --endpoints h:1 add a:SECRET --endpoints h:2',
  'etcdctl --endpoints=http://a:SECRET@h:1,http://b:SECRET@h:2 get k',
  'etcdctl --username a:SECRET ls',
  'etcdctl -username=a:SECRET ls',
  'etcdctl -u=a:SECRET ls',
  'etcdctl get lock --user a:SECRET',
  'etcdctl lock m curl -ua:SECRET h:1',
  'etcdctl watch k -- etcdctl --password SECRET get k',
  'etcdctl lock m env ETCDCTL_USERNAME=a:SECRET ETCDCTL_PASSWORD=SECRET etcdctl get k',
  'etcd --discovery-user a --discovery-password SECRET',
  'play traffic start --user a:SECRET',
  'curl -uroot:SECRET h:1',
  'curl -sLu root:SECRET h:1',
  'curl -sSuroot:SECRET h:1',
  'curl -E c.pem:SECRET --cert c.pem:SECRET https://h:1',
  'curl http://a:SECRET@h:1/v2/keys a:SECRET@h:1 --url a:SECRET@h',
  'curl -d{"Password":"SECRET"} -d {"hashedPassword":"SECRET","password":"SECRET"} h:1',
  'http -a a:SECRET h:1',
  'http -va=a:SECRET --auth=a:SECRET h:1',
  'http POST a:SECRET@h:1/v3/auth/authenticate name=a password=SECRET From:a@b.c',
])('hides only the password in %s', (line) => {
  const shown = line.replaceAll('SECRET', '***');
  expect(maskPasswords(line.split(' ')).join(' ')).toBe(shown);
  expect(maskLine(line)).toBe(shown);
});

it.each([
  'etcdctl --user a get k:v',
  'etcdctl user add a --no-password --endpoints 127.0.0.1:2379',
  'etcdctl put mail a:b@example.com',
  'etcdctl put password secret',
  'etcdctl put -- --password v',
  'etcdctl lock m date -u +%H:%M',
  'etcdutl snapshot restore s.db --initial-cluster-token t --name a',
  'curl --user-agent a:b -H From:a@b.c -d a:b@c http://h:1/a:b@c',
  'curl -dvalue=u:1 -XPUT h:1/v2/keys/k',
  'curl -d {"password":""} h:1',
])('leaves %s as it is', (line) => {
  expect(maskPasswords(line.split(' ')).join(' ')).toBe(line);
  expect(maskLine(line)).toBe(line);
});

it.each([
  ['etcdctl --user "a:b c" get k; date -u +%H:%M', 'etcdctl --user "a:***" get k; date -u +%H:%M'],
  [String.raw`curl -d "{\"password\":\"a\\\"b\"}"`, String.raw`curl -d "{\"password\":\"***\"}"`],
  ["curl -H 'Authorization: Basic YTpi' h:1", "curl -H 'Authorization: Basic ***' h:1"],
  ['echo "$(curl -u a:b h:1)"', 'echo "$(curl -u a:*** h:1)"'],
  ["'ETCDCTL_USER=a:b c' etcdctl get k", "'ETCDCTL_USER=a:***' etcdctl get k"],
])('masks the script %s, also as an argument', (script, shown) => {
  const lock = ['etcdctl', 'lock', 'm', '--', 'sh', '-c'];
  expect(maskLine(script)).toBe(shown);
  expect(maskPasswords([...lock, script])).toEqual([...lock, shown]);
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
