/** Finds a Chromium-family browser, or gets one in the least intrusive way that works. */
import { posix, win32 } from 'node:path';
import { installCommand, installPackages } from './apt.mjs';
import { describeFailure, runPlaywright, thisMachine } from './machine.mjs';

/** @typedef {import('./machine.mjs').Machine} Machine */

/**
 * In order of preference. The headless shell needs a quarter less CPU time. `chromium-browser` is
 * last because on Ubuntu it is a snap, whose sandbox hides the tests' files.
 */
const UNIX_PROGRAMS = [
  'chromium-headless-shell',
  'google-chrome-stable',
  'google-chrome',
  'chromium',
  'microsoft-edge-stable',
  'microsoft-edge',
  'chromium-browser',
];
const MAC_APPS = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
const WINDOWS_PROGRAMS = [
  'Google/Chrome/Application/chrome.exe',
  'Chromium/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
];

/** The Chromium package of each distribution that we can install on. */
const PACKAGES = { debian: 'chromium-headless-shell', ubuntu: 'chromium-browser' };

/** @param {Machine} machine */
function installLocations({ platform, env }) {
  if (platform === 'win32') {
    const roots = [env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']].filter(
      (root) => root !== undefined,
    );
    return WINDOWS_PROGRAMS.flatMap((program) => roots.map((root) => win32.join(root, program)));
  }
  const folders = [...new Set([...(env['PATH'] ?? '').split(':'), '/usr/bin'])].filter((folder) =>
    folder.startsWith('/'),
  );
  const onPath = UNIX_PROGRAMS.flatMap((program) =>
    folders.map((folder) => posix.join(folder, program)),
  );
  if (platform !== 'darwin') return [...onPath, '/opt/google/chrome/chrome'];
  const roots = ['/Applications', `${env['HOME']}/Applications`];
  return [
    ...MAC_APPS.flatMap((app) => roots.map((root) => `${root}/${app}.app/Contents/MacOS/${app}`)),
    ...onPath,
  ];
}

/**
 * On Linux, a browser may lack its system libraries or be only a stub for a snap. @param {Machine}
 * machine
 */
async function isUsable(machine, path) {
  if (!machine.exists(path)) return false;
  if (machine.platform !== 'linux') return true;
  return machine.run(path, ['--version']).then(
    () => true,
    () => false,
  );
}

/**
 * Returns the path of a browser that is already there, or undefined.
 * @param {Machine} machine
 * @returns {Promise<string | undefined>}
 * @throws Error if `CHROMIUM_PATH` names a file that does not exist
 */
export async function findChromium(machine = thisMachine) {
  const chosen = machine.env['CHROMIUM_PATH'];
  if (chosen !== undefined && chosen !== '') {
    if (!machine.exists(chosen))
      throw new Error(
        `CHROMIUM_PATH is set to ${chosen}, which does not exist. Correct it or unset it.`,
      );
    return chosen;
  }
  for (const path of installLocations(machine)) if (await isUsable(machine, path)) return path;
  const downloaded = await machine.playwrightPath('chromium');
  return (await isUsable(machine, downloaded)) ? downloaded : undefined;
}

/**
 * Yields the ways to get a browser, least intrusive first, as [announcement, action]. @param
 * {Machine} machine
 */
async function* installMethods(machine) {
  const download = await machine.playwrightPath('chromium');
  yield [
    `No Chrome, Edge or Chromium found. Downloading Playwright's Chromium to ${download}…`,
    () => runPlaywright(machine, ['install', '--no-shell', 'chromium']),
  ];
  const name = PACKAGES[machine.distribution];
  if (!machine.isRoot || name === undefined) return;
  yield [
    `Installing the system package ${name} with apt-get…`,
    () => installPackages(machine, [name]),
  ];
  // Ubuntu's package is a snap, which does not run in a container. There, the download only lacks
  // its libraries.
  if (machine.exists(download)) {
    yield [
      "Installing the system libraries for Playwright's Chromium with apt-get…",
      () => runPlaywright(machine, ['install-deps', 'chromium']),
    ];
  }
}

/**
 * Returns the path of a browser, getting one if necessary. Installs a system package only when
 * running as root.
 * @param {Machine} machine
 * @returns {Promise<string>}
 * @throws Error with instructions if there is no way to get one
 */
export async function ensureChromium(machine = thisMachine) {
  const existing = await findChromium(machine);
  if (existing !== undefined) return existing;
  for await (const [announcement, install] of installMethods(machine)) {
    machine.log(announcement);
    await install().catch((error) => machine.log(`That failed:\n${describeFailure(error)}`));
    const installed = await findChromium(machine);
    if (installed !== undefined) return installed;
  }
  const name = PACKAGES[machine.distribution];
  const example = name === undefined ? '' : ` (${installCommand([name])})`;
  throw new Error(
    `No working browser was found. Install Chrome, Edge or Chromium${example}, or set CHROMIUM_PATH to its executable.`,
  );
}
