import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { readCodeFile } from '#web/features/build-raft/saved/code-file.ts';
import { decodeCodeLink, encodeCodeLink } from '#web/features/build-raft/saved/code-link.ts';

const CODE = '// 选举\nexport function onStart() {}\n';
const DATA = 'eJzT11d42dD5ZMc-rtSKgvyiEoW00rzkksz8PIX8vOCSxKISDU2F6louAE7WD3s';

describe('a link with code', () => {
  it('opens in its first format', async () => {
    const opened = await decodeCodeLink(`#code=${DATA}&step=3`);
    expect(opened).toEqual({ type: 'ok', code: CODE, step: 3 });
  });

  it.each(['', CODE.repeat(500)])('carries the code and the step (%#)', async (code) => {
    const fragment = await encodeCodeLink(code, 5);
    expect(fragment).toMatch(/^#code=[\w-]{1,400}&step=5$/);
    expect(await decodeCodeLink(fragment ?? '')).toEqual({ type: 'ok', code, step: 5 });
  });

  it.each(['', '%%%', DATA.slice(0, -8), DATA.replace(/(?<=^.{20})./, 'A')])(
    'is reported as damaged with the data "%s"',
    async (data) => {
      expect(await decodeCodeLink(`#code=${data}`)).toEqual({ type: 'error', problem: 'damaged' });
    },
  );

  it('is rejected if it expands beyond the limit', async () => {
    const data = deflateSync('a'.repeat(4_000_000)).toString('base64url');
    expect(await decodeCodeLink(`#code=${data}`)).toEqual({ type: 'error', problem: 'tooLarge' });
  });

  it('is not created for code that it could not carry', async () => {
    const noise = createHash('shake256', { outputLength: 30_000 }).digest('hex');
    expect(await encodeCodeLink(noise, 1)).toBeUndefined();
    expect(await encodeCodeLink('a'.repeat(300_000), 1)).toBeUndefined();
  });
});

describe('a file with code', () => {
  it('is read without its byte order mark', async () => {
    const read = await readCodeFile(new File([`\uFEFF${CODE}`], 'RAFT.TS'));
    expect(read).toEqual({ type: 'ok', code: CODE });
  });

  it.each(['utf8', 'utf16le'] as const)('keeps unusual characters in %s', async (encoding) => {
    const code = `${CODE}// \0\u007f\u001b[0m\ufffd\ufffe`;
    const file = new File([Buffer.from(`\uFEFF${code}`, encoding)], 'raft.ts');
    expect(await readCodeFile(file)).toEqual({ type: 'ok', code });
  });

  it.each([
    ['raft.py', CODE, 'wrongType'],
    ['raft.ts', 'a'.repeat(300_000), 'tooLarge'],
    ['video.ts', new Uint8Array([0x47, 0xff, 0xfe]), 'unreadable'],
  ])('is rejected if it is not a solution (%s, case %#)', async (name, content, problem) => {
    expect(await readCodeFile(new File([content], name))).toEqual({ type: 'error', problem });
  });
});
