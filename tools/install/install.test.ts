import { describe, expect, it } from 'vitest';
import { ensureChromium, findChromium } from './chromium.mjs';
import { ETCD_RELEASES } from './etcd.mjs';
import { installExtras, planExtras } from './extras.mjs';
import { KUBE_APISERVER } from './kubernetes.mjs';

const DOWNLOAD = '/cache/chromium';
const SHELL = '/usr/bin/chromium-headless-shell';

interface Setup {
  readonly platform?: string;
  readonly distribution?: string;
  readonly isRoot?: boolean;
  readonly env?: Record<string, string>;
  readonly files?: string[];
  /** Programs that exist but do not start. */
  readonly broken?: string[];
  readonly canDownload?: boolean;
  readonly agrees?: boolean;
}

/** A machine that records its messages, questions and installation commands in order. */
function fakeMachine({
  files = [],
  broken = [],
  canDownload = false,
  agrees = false,
  ...system
}: Setup) {
  const present = new Set(files);
  const failing = new Set(broken);
  const events: string[] = [];
  const execute = (command: string, args: string[]): void => {
    if (failing.has(command)) throw new Error('cannot open shared object file');
    if (args[0] === '--version') return;
    const line = (
      command === process.execPath ? ['playwright', ...args.slice(1)] : [command, ...args]
    ).join(' ');
    events.push(`run: ${line}`);
    if (line.startsWith('playwright install ')) {
      if (!canDownload) throw new Error('Download failed');
      present.add(`/cache/${args.at(-1)}`);
    }
    if (line.startsWith('playwright install-deps')) failing.delete(DOWNLOAD);
    if (args.includes('chromium-headless-shell')) present.add(SHELL);
  };
  const machine = {
    platform: 'linux',
    distribution: 'debian',
    isRoot: false,
    env: {},
    ...system,
    exists: (path: string) => present.has(path),
    run: (command: string, args: string[]) =>
      Promise.resolve()
        .then(() => execute(command, args))
        .then(() => ''),
    playwrightPath: (name: string) => Promise.resolve(`/cache/${name}`),
    confirm: (question: string) => Promise.resolve(events.push(`ask: ${question}`) > 0 && agrees),
    log: (message: string) => void events.push(`log: ${message}`),
  };
  return {
    machine,
    events,
    commands: () =>
      events.filter((event) => event.startsWith('run: ')).map((event) => event.slice(5)),
  };
}

describe('getting a browser', () => {
  it.each([
    ['linux', { PATH: '/opt/bin:/bin' }, '/opt/bin/microsoft-edge'],
    ['linux', {}, '/usr/bin/google-chrome'],
    ['linux', {}, DOWNLOAD],
    [
      'darwin',
      { HOME: '/Users/a' },
      '/Users/a/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    ],
    [
      'win32',
      { 'PROGRAMFILES(X86)': 'D:\\Programs' },
      'D:\\Programs\\Microsoft\\Edge\\Application\\msedge.exe',
    ],
  ])('installs nothing on %s with %j when %s exists', async (platform, env, path) => {
    const { machine, events } = fakeMachine({ platform, env, isRoot: true, files: [path] });
    expect(await ensureChromium(machine)).toBe(path);
    expect(events).toEqual([]);
  });

  it('prefers CHROMIUM_PATH, and rejects one that does not exist', async () => {
    const env = { CHROMIUM_PATH: '/my/chrome' };
    expect(await findChromium(fakeMachine({ env, files: [SHELL, '/my/chrome'] }).machine)).toBe(
      '/my/chrome',
    );
    await expect(findChromium(fakeMachine({ env, files: [SHELL] }).machine)).rejects.toThrow(
      '/my/chrome, which does not exist',
    );
  });

  it('ignores a browser that does not start', async () => {
    const stub = '/usr/bin/chromium-browser';
    expect(
      await findChromium(fakeMachine({ files: [stub], broken: [stub] }).machine),
    ).toBeUndefined();
  });

  it('prefers a download to a system package, even as root', async () => {
    const { machine, commands } = fakeMachine({ isRoot: true, canDownload: true });
    expect(await ensureChromium(machine)).toBe(DOWNLOAD);
    expect(commands()).toEqual(['playwright install --no-shell chromium']);
  });

  it('announces and then installs the system package when the download fails as root', async () => {
    const { machine, events } = fakeMachine({ isRoot: true });
    expect(await ensureChromium(machine)).toBe(SHELL);
    expect(events.slice(-3)).toEqual([
      'log: Installing the system package chromium-headless-shell with apt-get…',
      'run: apt-get update',
      'run: apt-get install -y --no-install-recommends chromium-headless-shell',
    ]);
  });

  it("installs the download's libraries as a last resort in an Ubuntu container", async () => {
    const { machine, commands } = fakeMachine({
      distribution: 'ubuntu',
      isRoot: true,
      canDownload: true,
      broken: [DOWNLOAD],
    });
    expect(await ensureChromium(machine)).toBe(DOWNLOAD);
    expect(commands().at(-1)).toBe('playwright install-deps chromium');
  });

  it.each([{ isRoot: false }, { isRoot: true, distribution: 'fedora' }])(
    'gives instructions instead of installing with %j',
    async (setup) => {
      const { machine, commands } = fakeMachine({ ...setup, agrees: true });
      await expect(ensureChromium(machine)).rejects.toThrow('Install Chrome, Edge or Chromium');
      expect(commands()).toEqual(['playwright install --no-shell chromium']);
    },
  );
});

describe('installing the programs for --all', () => {
  const LIST =
    'log: The full test run needs to install:\n  - system packages, with apt-get: firefox-esr, xvfb';
  const INSTALL = 'apt-get install -y --no-install-recommends firefox-esr xvfb';
  async function install(setup: Setup) {
    const fake = fakeMachine({
      files: ['/usr/share/doc/gir1.2-webkit2-4.1', '/usr/lib/python3/dist-packages/gi'],
      ...setup,
    });
    await installExtras(fake.machine, await planExtras(fake.machine, ['firefox', 'webkit']));
    return fake;
  }

  it('lists the missing packages before installing them as root', async () => {
    expect((await install({ isRoot: true })).events).toEqual([
      LIST,
      'run: apt-get update',
      `run: ${INSTALL}`,
    ]);
  });

  it('uses sudo after the user agrees', async () => {
    const { events } = await install({ agrees: true });
    expect(events).toEqual([
      LIST,
      'ask: Install the system packages with sudo?',
      'run: sudo apt-get update',
      `run: sudo ${INSTALL}`,
    ]);
  });

  it('prints the command and runs nothing without consent', async () => {
    const { events, commands } = await install({ agrees: false });
    expect(commands()).toEqual([]);
    expect(events.at(-1)).toContain(`sudo ${INSTALL}`);
  });

  it('tries both downloads on other systems, and reports each failure', async () => {
    const { events, commands } = await install({ distribution: 'fedora', isRoot: true });
    expect(commands()).toEqual(['playwright install firefox', 'playwright install webkit']);
    expect(events.filter((event) => event.startsWith('log: Could not install'))).toHaveLength(2);
  });

  it('plans Kubernetes only if it is missing and micromamba works', async () => {
    const plan = (setup: Setup) => planExtras(fakeMachine(setup).machine, ['kubernetes']);
    expect(await plan({})).toMatchObject([{ description: expect.stringContaining('conda-forge') }]);
    expect(await plan({ files: [KUBE_APISERVER] })).toEqual([]);
    expect(await plan({ broken: ['micromamba'] })).toEqual([]);
  });

  it('unpacks only the missing etcd releases, without asking for sudo', async () => {
    const { machine, events } = fakeMachine({
      files: ETCD_RELEASES.slice(0, 1).map(({ folder }) => folder),
    });
    const plan = await planExtras(machine, ['etcd']);
    expect(plan.map(({ description }) => description.split(',')[0])).toEqual(['etcd 3.5.16']);
    expect(events).toHaveLength(1);
  });
});
