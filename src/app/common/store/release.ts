const HOUR = 3_600_000;

/** The entry script's URL, whose hash identifies a release. Null for other pages, such as a captive portal. */
const findEntryScript = (page: string): string | null =>
  /src="([^"]*\/assets\/index-[\w-]+\.js)"/.exec(page)?.[1] ?? null;

/** Whether the server has another release than this tab. False if the server cannot be reached. */
export async function hasNewRelease(): Promise<boolean> {
  const current = document.querySelector('script[src*="/assets/index-"]')?.getAttribute('src');
  if (!current) return false;
  const page = await fetch('./', { cache: 'no-cache' })
    .then((response) => response.text())
    .catch(() => '');
  return (findEntryScript(page) ?? current) !== current;
}

/**
 * Calls back once when the server has a newer release. Checks hourly, whenever the tab becomes visible, and when
 * a part of the app fails to load.
 */
export function watchForRelease(onUpdate: () => void): void {
  const listening = new AbortController();
  const checkForUpdate = async (): Promise<void> => {
    if (document.visibilityState !== 'visible' || !(await hasNewRelease())) return;
    // Another check may have found the release meanwhile.
    if (listening.signal.aborted) return;
    listening.abort();
    clearInterval(timer);
    onUpdate();
    // Cache the new release for offline use.
    await navigator.serviceWorker?.getRegistration().then((registration) => registration?.update());
  };
  const timer = setInterval(checkForUpdate, HOUR);
  document.addEventListener('visibilitychange', checkForUpdate, listening);
  addEventListener('vite:preloadError', checkForUpdate, listening);
}
