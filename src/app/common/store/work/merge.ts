/** Joins items from elsewhere with this browser's, so that neither side loses anything. */
import { hashForKey } from '../../../../document/links/longTexts.ts';
import {
  EXERCISE_PREFIX,
  findItem,
  isBookmark,
  isNewer,
  isPartOfProgram,
  itemStore,
  newWorkId,
  readBody,
  type WorkItem,
} from './items.ts';

/** An item under a new id and with `changes`. A program comes with its scenario. */
export function copyItem(item: WorkItem, changes: Partial<WorkItem>): Promise<WorkItem[]> {
  const id = newWorkId();
  const scenario = item.kind === 'program' ? findItem('scenario', item.id) : undefined;
  const parts = [{ ...item, ...changes }, ...(scenario ? [scenario] : [])];
  return Promise.all(
    parts.map(async (part) => ({ ...part, id, body: await readBody(part), bodyKey: undefined })),
  );
}

const exercisesOf = (learner: string): string => `${EXERCISE_PREFIX}${learner}-`;

/** A bookmark whose reader has typed in no exercise either. */
const isBlank = (item: WorkItem, among: readonly WorkItem[]): boolean =>
  isBookmark(item) && !among.some(({ id }) => id.startsWith(exercisesOf(item.id)));

/**
 * The id that an item has in this browser. A learner's id comes from the lesson, so another browser has the same one for
 * someone else. The time of creation tells the two apart, and finds a learner who comes back under another id.
 */
function ownIdOf({ kind, id, createdAt, body }: WorkItem, own: readonly WorkItem[]): string {
  const present = findItem(kind, id);
  const isFree = !present || isBlank(present, own);
  if (createdAt === undefined) {
    // Releases up to 0.14 kept no such time.
    const text = JSON.stringify(body ?? null);
    const isSame =
      present?.createdAt === undefined && (kind !== 'progress' || JSON.stringify(present?.body) === text);
    return isFree || isSame ? id : `${id}.${hashForKey(text)}`;
  }
  if (present?.createdAt === createdAt) return id;
  const isTwin = (one: WorkItem): boolean =>
    one.kind === kind && one.createdAt === createdAt && one.id.split('.')[0] === id.split('.')[0];
  const twin = kind === 'progress' ? own.find(isTwin) : undefined;
  return twin?.id ?? (isFree ? id : `${id}.${createdAt.toString(36)}`);
}

/** A learner's exercises follow the learner's id. */
function withOwnIds(items: readonly WorkItem[], own: readonly WorkItem[]): WorkItem[] {
  const learners = items.filter(({ kind }) => kind === 'progress');
  return items.map((item) => {
    const learner = learners.find(({ id }) => item.id.startsWith(exercisesOf(id)));
    const id = learner
      ? exercisesOf(ownIdOf(learner, own)) + item.id.slice(exercisesOf(learner.id).length)
      : item.id;
    return { ...item, id: ownIdOf({ ...item, id }, own) };
  });
}

const hasLostBody = async (item: WorkItem): Promise<boolean> =>
  (item.unreadable ?? (await readBody(item))) === undefined;

/** What to write: the items that are new or newer, and as deleted ones the older versions that they replace. */
export async function mergeItems(
  foreign: readonly WorkItem[],
): Promise<{ added: WorkItem[]; replaced: WorkItem[] }> {
  const own = [...itemStore.getState().values()];
  const items = withOwnIds(foreign, own);
  const added: WorkItem[] = [];
  const outdated = new Set<WorkItem>();
  for (const item of items) {
    const present = findItem(item.kind, item.id);
    const isVacant =
      !present || (isBlank(present, own) && !isBlank(item, items)) || (await hasLostBody(present));
    if (!isVacant) {
      const wouldRemove = item.body === null || (item.deletedAt && !present.deletedAt);
      if (wouldRemove || !isNewer(item, present)) continue;
      if (item.revision > present.revision && !isBookmark(present))
        outdated.add((isPartOfProgram(present) && findItem('program', present.id)) || present);
    }
    added.push({ ...item, bodyKey: item.bodyKey ?? present?.bodyKey });
  }
  const copies = [...outdated].map((item) => copyItem(item, { deletedAt: Date.now() }));
  return { added, replaced: (await Promise.all(copies)).flat() };
}
