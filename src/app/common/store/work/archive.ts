/** The file that Download all saves: items with their ids and revisions, so that opening it again replaces nothing newer. */
import { formatCount } from '../../../../document/format.ts';
import { isObject } from '../../../../engine/contract/values.ts';
import { readFileText } from '../../../../input/decode.ts';
import { openYourWork } from '../dialogs.ts';
import { showNotice } from '../notices.ts';
import {
  isBookmark,
  isPartOfProgram,
  kinds,
  parseObject,
  readBody,
  type WorkItem,
  writeItems,
} from './items.ts';
import { mergeItems } from './merge.ts';

const FORMAT = 'murmuration-work';
const VERSION = 1;
/** About the longest string that a browser can hold. */
const MAX_BYTES = 500e6;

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
  const text = JSON.stringify({ format: FORMAT, version: VERSION, items: await Promise.all(whole) });
  return { extension: '.work.json', text };
}

/** A body is not checked here. One that its feature cannot read is listed as damaged. */
function isItem(json: unknown): json is WorkItem {
  if (!isObject(json)) return false;
  const {
    kind,
    id,
    title,
    name = '',
    detail = '',
    revision,
    updatedAt,
    createdAt = 0,
    deletedAt = 0,
    writtenAt = 0,
  } = json;
  const isTime = (time: unknown): boolean =>
    typeof time === 'number' && !Number.isNaN(new Date(time).getTime());
  return (
    kinds.some((one) => one === kind) &&
    [id, title, name, detail].every((text) => typeof text === 'string') &&
    [revision, updatedAt, createdAt, deletedAt, writtenAt].every(isTime)
  );
}

function parseItems(fileName: string, text: string): WorkItem[] {
  const { version, items } = parseObject(text) ?? {};
  if (!Array.isArray(items))
    throw new RangeError(`${fileName}: the file is cut short or damaged; expected a list of items`);
  if (version !== VERSION)
    throw new RangeError(
      `${fileName}: version ${JSON.stringify(version)}; expected ${VERSION} (the file may need a newer release)`,
    );
  const invalid = items.findIndex((item) => !isItem(item));
  if (invalid >= 0)
    throw new RangeError(
      `${fileName}: item ${invalid + 1} is damaged; expected its kind, id, title and times`,
    );
  return items.map((item: WorkItem) => ({
    ...item,
    body: item.body ?? null,
    bodyKey: undefined,
    unreadable: undefined,
  }));
}

/** Adds the file's items to Your work, and shows the list. An older version that one replaces goes to Deleted. */
export async function openArchive(file: File): Promise<void> {
  const items = parseItems(file.name, await readFileText(file, MAX_BYTES));
  const { added, replaced } = await mergeItems(items);
  void writeItems([...replaced, ...added]);
  const countRows = (all: WorkItem[]): number =>
    all.filter((one) => !isBookmark(one) && !isPartOfProgram(one)).length;
  const known = countRows(items) - countRows(added);
  const rest =
    known > 0
      ? ` This browser already had ${formatCount(known, 'item')} in the same or a newer version.`
      : '';
  showNotice({
    id: 'work-opened',
    text: `Added ${formatCount(countRows(added), 'item')} from ${file.name}.${rest}`,
  });
  openYourWork();
}
