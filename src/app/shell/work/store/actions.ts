/** What the list does with items of any kind. */
import { timeFormat } from 'd3';
import { downloadFile } from '../../../common/download.ts';
import { packItems } from '../../../common/store/work/archive.ts';
import { withdrawOffer } from '../../../common/store/work/backup.ts';
import type { WorkRow } from '../../../common/store/work/collection.ts';
import { listKeys, readValues, takeStrayBackups } from '../../../common/store/work/database.ts';
import {
  itemStore,
  loadBodies,
  parseBackups,
  partsOf,
  PREFIX,
  type WorkItem,
  writeItem,
  writeItems,
} from '../../../common/store/work/items.ts';
import { createDraft, findDraft, handOutAll, saveDraft } from '../../../lessons/store/drafts.ts';
import { progressWork, switchLearner } from '../../../lessons/store/storedProgress.ts';
import { adoptFormerScenarios } from '../../../playground/store/scenarioWork.ts';
import { copyWhole, mergeItems } from './merge.ts';
import { collections } from './rows.ts';

const findLesson = ({ kind, id }: WorkItem) => (kind === 'lesson' ? findDraft(id)?.lesson : undefined);

/** The link of a learner's progress names only the lesson, which shows its current learner. */
export function selectItem({ kind, id }: WorkItem): void {
  const opened = kind === 'progress' ? progressWork.store.getState().get(id)?.opened : undefined;
  if (opened) switchLearner(opened.progressKey, id);
}

/** An empty name brings back the automatic title, which a lesson does not have. */
export function renameItem(item: WorkItem, name: string): void {
  const lesson = findLesson(item);
  void writeItem({ ...item, name: lesson ? undefined : name, from: undefined });
  if (lesson && name) saveDraft(item.id, { ...lesson, title: name });
}

/** Answers are one learner's, so a copy would be nobody's. */
export const canDuplicate = ({ item, isDamaged }: WorkRow): boolean => item.kind !== 'progress' && !isDamaged;

export async function duplicateItem({ item, title }: WorkRow): Promise<void> {
  const name = `${title} (copy)`;
  const lesson = findLesson(item);
  if (lesson) return void createDraft({ ...lesson, title: name });
  const now = Date.now();
  const changes = { name, from: undefined, createdAt: now, updatedAt: now, revision: now };
  await writeItems(await copyWhole([item, ...partsOf(item)], changes));
}

export async function downloadAll(isLeftOut: (item: WorkItem) => boolean = () => false): Promise<void> {
  await handOutAll();
  const { extension, text } = await packItems(
    [...itemStore.getState().values()].filter((item) => !isLeftOut(item)),
  );
  downloadFile(
    `your-work-${timeFormat('%Y-%m-%d')(new Date())}${extension}`,
    'application/octet-stream',
    text,
  );
  withdrawOffer();
}

/** Lists what the database has although localStorage does not know of it, as after a crash during a first visit. */
export async function adoptStrays(): Promise<void> {
  await takeStrayBackups(async (backups) => writeItems(await mergeItems(parseBackups(backups))));
  await loadBodies();
  await adoptFormerScenarios();
  const isStray = (key: string): boolean =>
    ![...itemStore.getState().values()].some(({ bodyKey }) => bodyKey === key);
  const bodyKeys = (await listKeys(PREFIX)).filter(isStray);
  for (const [index, body] of (await readValues(bodyKeys)).entries())
    if (isStray(bodyKeys[index])) collections.some((collection) => collection.adopt(bodyKeys[index], body));
}
