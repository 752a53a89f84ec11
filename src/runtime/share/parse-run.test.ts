import { describe, expect, it } from 'vitest';
import { encodeLink, shareRun } from '#runtime/share/export-run.ts';
import { decodeLink } from '#runtime/share/parse-run.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';

const spec: RunSpec = {
  ...newRunSpec(42, { ...defaultRunOptions(), nodes: 5 }),
  commands: Array.from({ length: 50 }, (_, i) => ({
    at: i * 1000,
    command: {
      type: 'start',
      process: `main/${i + 1}`,
      client: 'you',
      argv: ['etcdctl', 'put', `k${i}`, 'v'],
      env: {},
      stdin: undefined,
      columns: 100,
    },
  })),
};

describe('run links', () => {
  it('round-trip through a fragment, even next to other parameters', () => {
    expect(decodeLink(encodeLink(spec))).toEqual({
      type: 'ok',
      run: { spec, head: undefined, view: {} },
    });
    expect(decodeLink(`#theme=dark&${encodeLink(spec)}`)).toEqual({
      type: 'ok',
      run: { spec, head: undefined, view: {} },
    });
    expect(decodeLink('#theme=dark')).toBeUndefined();
  });

  it('are short', () => {
    expect(encodeLink(newRunSpec(1, defaultRunOptions())).length).toBeLessThan(64);
    expect(encodeLink(spec).length).toBeLessThan(1200);
  });

  it('are rejected with a reason when truncated at any position', () => {
    const whole = encodeLink(newRunSpec(42, { ...defaultRunOptions(), nodes: 5 }));
    for (let n = 'run='.length; n < whole.length; n++) {
      const result = decodeLink(whole.slice(0, n));
      expect(result?.type).toBe('error');
      expect(result?.type === 'error' && result.message.length > 5).toBe(true);
    }
    expect(decodeLink('run=ä§$')?.type).toBe('error');
  });

  it('are accepted from any engine version', () => {
    expect(decodeLink(encodeLink({ ...spec, engine: '999' }))).toEqual({
      type: 'ok',
      run: { spec: { ...spec, engine: '999' }, head: undefined, view: {} },
    });
  });
});

describe('a large run', () => {
  const command = {
    type: 'stdin',
    process: 'p',
    data: 'x'.repeat(1024 * 1024),
    end: false,
  } as const;
  const share = (mebibytes: number) =>
    shareRun(
      { ...spec, commands: Array.from({ length: mebibytes }, () => ({ at: 0, command })) },
      { head: undefined, view: {} },
    );

  it('opens from its link if it compresses well enough to get one', () => {
    expect(decodeLink(share(5).fragment ?? '')?.type).toBe('ok');
  });

  it('is not saved if its file could not be opened', () => {
    expect(() => share(32)).toThrow('the run is too large');
  });
});
