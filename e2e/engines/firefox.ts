/**
 * Launches Debian's Firefox without a remote protocol, because it sometimes hangs on startup under
 * WebDriver BiDi.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp } from '#node/files/busy-files.mjs';
import { startProcess } from './process.ts';
import { QUOTA_MIB, type BrowserOptions, type OpenBrowser } from './open-browser.ts';
import { PLAIN_HOST } from '../support/plain-http.ts';

/** Skips first-run pages and blocks non-local traffic by sending it to a nonexistent proxy. */
const PREFERENCES = {
  'browser.aboutwelcome.enabled': false,
  'browser.shell.checkDefaultBrowser': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'datareporting.policy.dataSubmissionEnabled': false,
  'intl.accept_languages': 'en-US',
  'network.dns.localDomains': PLAIN_HOST,
  'network.proxy.no_proxies_on': PLAIN_HOST,
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': 9,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': 9,
  'toolkit.telemetry.reportingpolicy.firstRun': false,
};

export const firefoxPreferences = ({ hasQuota, hasServiceWorker }: BrowserOptions) => ({
  ...PREFERENCES,
  'dom.serviceWorkers.enabled': hasServiceWorker,
  ...(hasQuota && { 'dom.quotaManager.temporaryStorage.fixedLimit': QUOTA_MIB * 1024 }),
});

export const openFirefox: OpenBrowser = async (address, options) => {
  const profile = mkdtempSync(join(tmpdir(), 'journey-firefox-'));
  const lines = Object.entries(firefoxPreferences(options)).map(
    ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const firefox = startProcess('/usr/bin/firefox-esr', [
    '--headless',
    '--no-remote',
    '--profile',
    profile,
    address,
  ]);
  return {
    close: async () => {
      await firefox.end();
      await cleanUp(profile);
    },
  };
};
