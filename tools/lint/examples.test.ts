import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

it.each([
  ['js', 'examples/vitest/etcd.test.js'],
  ['python', 'examples/pytest/test_etcd.py'],
  ['go', 'examples/go/etcd_test.go'],
  ['java', 'examples/junit/src/test/java/EtcdTest.java'],
])('the %s example in the testing guide equals %s', (language, file) => {
  const block = new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\`$`, 'm');
  expect(block.exec(read('docs/guide/test-your-application.md'))?.[1]).toBe(read(file));
});
