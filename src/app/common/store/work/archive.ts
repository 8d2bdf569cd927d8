/** The file that Download all saves: items with their ids and their bodies. */
import { readBody, type WorkItem } from './items.ts';

export const ARCHIVE_VERSION = 1;

export interface WorkFile {
  /** For a file whose content has no room for the item's name. Otherwise its name is a plain form of the title. */
  name?: string;
  /** It starts with its dot. */
  extension: string;
  text: string;
}

export async function packItems(items: readonly WorkItem[]): Promise<WorkFile> {
  const whole = items.map(async (item) => ({
    ...item,
    body: item.unreadable ?? (await readBody(item)) ?? null,
    bodyKey: undefined,
    unreadable: undefined,
  }));
  const file = { format: 'murmuration-work', version: ARCHIVE_VERSION, items: await Promise.all(whole) };
  return { extension: '.work.json', text: JSON.stringify(file) };
}
