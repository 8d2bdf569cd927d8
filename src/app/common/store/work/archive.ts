/** The file that Download all saves: items with their ids and revisions, so that opening it again replaces nothing newer. */
import { formatCount } from '../../../../document/format.ts';
import { isObject } from '../../../../engine/contract/values.ts';
import { readFileText } from '../../../../input/decode.ts';
import { openYourWork } from '../dialogs.ts';
import { showNotice } from '../notices.ts';
import {
  EXERCISE_PREFIX,
  findItem,
  isBookmark,
  isNewer,
  isPartOfProgram,
  kinds,
  newWorkId,
  parseObject,
  readBody,
  type WorkItem,
  writeItems,
} from './items.ts';

const FORMAT = 'murmuration-work';
const VERSION = 1;
/** About the longest string that a browser can hold. */
const MAX_BYTES = 500e6;

export interface WorkFile {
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
  return items.map((item: WorkItem) => ({ ...item, bodyKey: undefined, unreadable: undefined }));
}

/**
 * A learner's id comes from the lesson, so another browser has the same one for someone else. Such an item gets another
 * id, which is the same each time that the file is opened, and a learner's exercises follow it.
 */
function withOwnIds(items: readonly WorkItem[]): WorkItem[] {
  const isTaken = ({ kind, id, createdAt }: WorkItem): boolean => {
    const present = findItem(kind, id);
    return present !== undefined && !isBookmark(present) && present.createdAt !== createdAt;
  };
  const otherId = ({ id, createdAt = 0 }: WorkItem): string => `${id}.${createdAt.toString(36)}`;
  const moved = items.filter((item) => item.kind === 'progress' && isTaken(item));
  return items.map((item) => {
    const learner = moved.find(({ id }) => item.id.startsWith(`${EXERCISE_PREFIX}${id}-`));
    if (learner)
      return {
        ...item,
        id: EXERCISE_PREFIX + otherId(learner) + item.id.slice((EXERCISE_PREFIX + learner.id).length),
      };
    return isTaken(item) ? { ...item, id: otherId(item) } : item;
  });
}

/** Adds the file's items to Your work, and shows the list. An older version that one replaces goes to Deleted. */
export async function openArchive(file: File): Promise<void> {
  const items = withOwnIds(parseItems(file.name, await readFileText(file, MAX_BYTES)));
  const added: WorkItem[] = [];
  const replaced: WorkItem[] = [];
  for (const item of items) {
    const present = findItem(item.kind, item.id);
    if (!present || (isBookmark(present) && !isBookmark(item)))
      added.push({ ...item, bodyKey: present?.bodyKey });
    else if (isNewer(item, present)) {
      const isKept = item.revision > present.revision && !isBookmark(present) && !isPartOfProgram(present);
      if (isKept) replaced.push({ ...present, id: newWorkId(), deletedAt: Date.now() });
      added.push({ ...item, bodyKey: isKept ? undefined : present.bodyKey });
    }
  }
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
