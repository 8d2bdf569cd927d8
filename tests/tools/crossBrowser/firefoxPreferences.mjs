/** Preferences that are switched off, by purpose. */
const disabled = [
  // Telemetry and experiments
  'app.normandy.enabled',
  'app.shield.optoutstudies.enabled',
  'browser.crashReports.unsubmittedCheck.enabled',
  'browser.discovery.enabled',
  'datareporting.healthreport.uploadEnabled',
  'datareporting.policy.dataSubmissionEnabled',
  'datareporting.usage.uploadEnabled',
  'toolkit.telemetry.enabled',
  'toolkit.telemetry.unified',
  // Updates
  'app.update.auto',
  'browser.region.update.enabled',
  'browser.search.update',
  'extensions.blocklist.enabled',
  'extensions.getAddons.cache.enabled',
  'extensions.systemAddon.update.enabled',
  'extensions.update.enabled',
  'media.gmp-manager.updateEnabled',
  // Other background requests
  'browser.aboutwelcome.enabled',
  'browser.newtabpage.enabled',
  'browser.preonboarding.enabled',
  'browser.safebrowsing.blockedURIs.enabled',
  'browser.safebrowsing.downloads.enabled',
  'browser.safebrowsing.malware.enabled',
  'browser.safebrowsing.phishing.enabled',
  'browser.shell.checkDefaultBrowser',
  'browser.topsites.contile.enabled',
  'dom.push.connection.enabled',
  'network.captive-portal-service.enabled',
  'network.connectivity-service.enabled',
  'network.prefetch-next',
  // Spare processes and tabs
  'browser.newtab.preload',
  'dom.ipc.processPrelaunch.enabled',
  // Ways around the proxy
  'network.proxy.allow_bypass',
  'network.proxy.failover_direct',
];

/**
 * The text of a profile's `user.js`. Name lookups are off, and the test's own server is the proxy. It forwards
 * nothing, so a request that these preferences miss still cannot leave the machine.
 * @param {number} port
 */
export function formatFirefoxPreferences(port) {
  const preferences = {
    ...Object.fromEntries(disabled.map((name) => [name, false])),
    'app.update.disabledForTesting': true,
    'browser.region.network.url': '',
    'browser.startup.homepage_override.mstone': 'ignore',
    // Firefox recognizes this value and then skips its remote settings.
    'services.settings.server': 'data:,#remote-settings-dummy/v1',
    'toolkit.telemetry.server': '',
    'network.dns.disabled': true,
    'network.trr.mode': 5,
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': port,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': port,
    // The digests occupy the page's thread for longer than the default limit.
    'dom.max_script_run_time': 0,
  };
  return Object.entries(preferences)
    .map(([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`)
    .join('');
}
