/**
 * The contact sheet: each module chosen as Search chooses it, after five seconds of playback. Its arguments are
 * module ids, families or topics (default: all), and:
 *
 *     --seconds N      the seconds of playback
 *     --out FOLDER     default: tests/output/modules
 *     --size WxH       default: 1280x720
 *     --dark
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright';
import { blankDocument } from '../../../document/presentation.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { catalog, selectModules, timesOf, WATCHED_SECONDS } from '../demos.ts';
import { demoDocument } from '../../../app/playground/controls/store/demos.ts';
import { type Shot, waitUntilIdle } from './capture.ts';

const SHEET_WIDTH = 1920;
const PICTURES_PER_SHEET = 6;

interface Picture {
  name: string;
  png: Buffer;
}

/** Follows a link within the page, which keeps its scripts and workers, and waits for the run that it opens. */
async function follow(page: Page, hash: string, isReplaced: boolean): Promise<void> {
  await page.evaluate((target) => (location.hash = target), hash);
  if (isReplaced) await page.waitForFunction((target) => location.hash !== `#${target}`, hash);
  await waitUntilIdle(page);
}

async function saveSheets(
  page: Page,
  pictures: readonly Picture[],
  folder: string,
  isWide: boolean,
): Promise<void> {
  const sheet = await page
    .context()
    .browser()
    ?.newPage({ viewport: { width: SHEET_WIDTH, height: 100 } });
  if (!sheet) throw new Error('The browser has closed.');
  for (let first = 0; first < pictures.length; first += PICTURES_PER_SHEET) {
    const cells = pictures
      .slice(first, first + PICTURES_PER_SHEET)
      .map(
        ({ name, png }) =>
          `<div>${name}<img width="100%" src="data:image/png;base64,${png.toString('base64')}"></div>`,
      );
    const columns = isWide ? 2 : PICTURES_PER_SHEET;
    await sheet.setContent(
      `<body style="display: grid; grid-template-columns: repeat(${columns}, 1fr); gap: 6px; margin: 6px;
        font: 14px sans-serif; color: white; background: #444">${cells.join('')}`,
    );
    const path = join(folder, `sheet-${first / PICTURES_PER_SHEET + 1}.png`);
    await sheet.screenshot({ path, fullPage: true });
    console.log(path);
  }
  await sheet.close();
}

export function contactSheet(args: string[]): Shot {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      seconds: { type: 'string', default: String(WATCHED_SECONDS) },
      out: {
        type: 'string',
        default: fileURLToPath(new URL('../../../../tests/output/modules', import.meta.url)),
      },
      size: { type: 'string', default: '1280x720' },
      dark: { type: 'boolean' },
    },
  });
  const modules = selectModules(positionals);
  const folder = resolve(values.out);
  const [width, height] = values.size.split('x').map(Number);
  const start = encodeLink(blankDocument);

  async function take(page: Page, address: string): Promise<void> {
    await mkdir(folder, { recursive: true });
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme: values.dark ? 'dark' : 'light' });
    page.on('pageerror', ({ message }) => console.error(`The page threw: ${message}`));
    await page.goto(`${address}#${start}`);
    const pictures: Picture[] = [];
    for (const { family, id, name } of modules) {
      const document = demoDocument(catalog, family, id);
      const { time, horizon } = timesOf(document, Number(values.seconds));
      await follow(page, start, false);
      await follow(page, `playground?module=${name}`, true);
      const timeline = page.getByRole('slider', { name: 'Time', exact: true });
      await timeline.fill(String(Number((time / horizon).toFixed(4))));
      await timeline.blur();
      await waitUntilIdle(page);
      const png = await page.screenshot();
      await writeFile(join(folder, `${name}.png`), png);
      pictures.push({ name, png });
    }
    await saveSheets(page, pictures, folder, width > height);
  }
  return { name: 'modules', group: 'modules', take };
}
