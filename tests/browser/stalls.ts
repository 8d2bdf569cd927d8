import { expect, type Page } from '@playwright/test';

/** The playhead, and how far its runs have caught up with it. Null unless a playback bar says that it is playing. */
const readProgress = (page: Page): Promise<string | null> =>
  page.evaluate(() => {
    const bars = [...document.querySelectorAll('.transport[data-playing=true]')];
    const bar = bars.find((one) => one.checkVisibility() && !one.closest('[inert]'));
    if (!bar) return null;
    const playhead = bar.querySelector<HTMLInputElement>('input[aria-label=Time]')?.value;
    const status = bar.closest('.playground')?.querySelector('.playground-status')?.textContent ?? '';
    return `${playhead} ${/\d+%/.exec(status)?.[0] ?? ''}`;
  });

/** Fails if the page is playing, but time stands still. */
export async function expectNoStall(page: Page, after: string): Promise<void> {
  const before = await readProgress(page);
  if (before === null) return;
  const message = `Time stands still after:\n${after}`;
  await expect.poll(() => readProgress(page), { message }).not.toBe(before);
}
