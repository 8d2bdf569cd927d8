import { worldOf } from '../questions/world.ts';
import { addressOf } from './address.ts';
import { longTextsIn } from './longTexts.ts';
import type { Page } from './page.ts';

/** What is on screen as a file: the page opens its address, the command line its scenario. */
export function fileOf(page: Page): string {
  const scenario = worldOf(page.question, page.setting);
  // What only other sides use.
  const texts = longTextsIn(page.setting.changes).filter((text) => !longTextsIn(scenario).includes(text));
  return JSON.stringify({
    address: addressOf(page),
    scenario,
    commands: page.deeds,
    ...(texts.length > 0 && { texts }),
  });
}
