/** Frame rate of the examples with the busiest scenes. MURMURATION_EXAMPLES chooses others, by ids with commas between. */
import { framesPerSecond, printRow, withBrowser } from '../../browser/harness.mjs';
import { openTimed } from '../../browser/movingPicture.mjs';

const BUSIEST = ['sir-epidemic', 'bandit-strategies', 'large-gossip'];
const WARM_UP_MS = 2000;
const MEASURED_MS = 8000;

await withBrowser(async (bench) => {
  for (const id of process.env.MURMURATION_EXAMPLES?.split(',') ?? BUSIEST) {
    const { page } = await openTimed(bench, `playground?example=${id}`);
    await page.waitForTimeout(WARM_UP_MS);
    const rate = await framesPerSecond(page, '.playground-view canvas', MEASURED_MS);
    printRow(`Page: playing ${id}`, `${rate.toFixed(0)} frames/s`, '≥ 50 frames/s');
    await page.close();
  }
});
