/** Each learner's progress in each lesson. Several learners may share a browser, and one at a time is the current one. */
import { greatest } from 'd3';
import { isObject } from '../../../engine/contract/values.ts';
import { type Lesson, stepIdOf } from '../../../teaching/lessons/lesson.ts';
import { lessonLink } from '../../../teaching/lessons/links.ts';
import { storedRecords } from '../../common/store/storedRecords.ts';
import { openCollection, type WorkRow } from '../../common/store/work/collection.ts';
import { findItem, itemStore, loadBodies, newWorkId, type WorkItem } from '../../common/store/work/items.ts';
import { claimFormerPrograms, formerLearnerId } from './former/learners.ts';
import { isHashedKey } from './former/upgrade.ts';
import { identifyLesson } from './identity.ts';
import { findPlace, noProgress, type Progress } from './progress.ts';
import { encodeResultFile } from './resultFile.ts';
import { countWork, isWork, workOf } from './work.ts';

export interface OpenedLesson {
  /** What opens it in an address. */
  id: string;
  /** What its progress is stored under. Its link, its file and its later versions have the same key. */
  progressKey: string;
  lesson: Lesson;
}

/** The `progressKey` of a learner's lesson. Progress without `opened` was stored under it. */
export const lessonKeyOf = (id: string, progress?: Progress): string =>
  progress?.opened?.progressKey ?? findItem('progress', id)?.formerId ?? id;

export const progressWork = openCollection<Progress>('progress', {
  isValid: ({ step, answers }) => Number.isInteger(step) && Number(step) >= 0 && isObject(answers),
  summarize: (progress, id) => ({
    title: [progress.opened?.identity.title ?? `Lesson ${lessonKeyOf(id)}`, progress.name]
      .filter(Boolean)
      .join(', '),
    tag: countWork(progress) > 0 ? undefined : 'minor',
  }),
  linkOf(id, progress) {
    if (progress?.opened) return lessonLink(progress.opened.id);
    const key = lessonKeyOf(id);
    return isHashedKey(key) ? undefined : lessonLink(key);
  },
  toFile(progress) {
    const { opened, work, name = 'Unnamed' } = progress;
    return opened && isWork(work)
      ? { extension: '.result.json', text: encodeResultFile(name, opened.identity, work, progress) }
      : undefined;
  },
});

interface Starts {
  /** Random, and different for each lesson. */
  browser: string;
  /** How many learners have begun the lesson here. Deleting their progress does not lower it. */
  count: number;
  /** The id of the current learner's progress. Absent until a new learner has begun. */
  current?: string;
  /** The random id of the learner who begins next. Two tabs agree on it, and code that is typed before then is theirs. */
  next?: string;
}

/** By `progressKey`. */
const starts = storedRecords<Starts>(
  'murmuration.lesson-starts.',
  ({ browser, count }) => typeof browser === 'string' && Number.isInteger(count),
);

export const startsStore = starts.store;

/** A crash, or answers that came in a file, can leave the record behind the learners. Then the last of them counts. */
function startsOf(key: string): Starts {
  const stored = startsStore.getState().get(key) ?? { browser: newWorkId(), count: 0 };
  const learners = [...progressWork.store.getState()].flatMap(([id, { opened, work }]) =>
    opened?.progressKey === key && isWork(work) && work.start ? { id, ...work.start } : [],
  );
  const last = greatest(learners, ({ number }) => number);
  if (!last || last.number <= stored.count) return stored;
  const browser = stored.count > 0 ? stored.browser : last.browser;
  const current = browser === last.browser ? last.id : stored.current;
  const next = learners.some(({ id }) => id === stored.next) ? undefined : stored.next;
  return { browser, count: last.number, current, next };
}

/** The id of the current learner's progress, which may not exist yet. */
export function currentLearner(key: string): string {
  // Progress that has no start yet is stored under the lesson's key.
  const { count, current = count === 0 ? key : undefined, next } = startsOf(key);
  if (current !== undefined && progressWork.store.getState().has(current)) return current;
  return next ?? formerLearnerId(key, count);
}

/** A learner's progress and the programs of their exercises with their scenarios, also if they are deleted. */
export const listItemsOf = (learner: string): WorkItem[] =>
  [...itemStore.getState().values()].filter(
    ({ kind, id }) =>
      (kind === 'progress' ? id : kind !== 'lesson' && findItem('program', id)?.owner) === learner,
  );

/** Reads the current learner's work, and gives the next one an id. It rejects, so that they cannot pass for new. */
export async function loadLearner({ progressKey: key, lesson }: OpenedLesson): Promise<void> {
  const former = formerLearnerId(key, startsOf(key).count);
  await claimFormerPrograms(lesson, former);
  const own = [startsOf(key).current ?? [], currentLearner(key)].flat().flatMap(listItemsOf);
  await loadBodies((item) => !item.deletedAt && own.includes(item));
  const record = startsOf(key);
  const hasFormerWork = listItemsOf(former).some(({ deletedAt }) => !deletedAt);
  if (record.next === undefined && !hasFormerWork) starts.write(key, { ...record, next: newWorkId() });
}

export const currentProgress = (key: string): Progress =>
  progressWork.store.getState().get(currentLearner(key)) ?? noProgress;

/** The learners who have done something in a lesson, with the ids of their progress. */
export const listLearners = (key: string, stored = progressWork.store.getState()): [string, Progress][] =>
  [...stored].filter(([id, progress]) => lessonKeyOf(id, progress) === key && countWork(progress) > 0);

/** The rows of the learners who have answered or handed in, and are no longer their lesson's current one. */
export const listEarlierLearners = (items = itemStore.getState()): WorkRow[] =>
  progressWork.list(items).filter(({ item, tag, isDamaged }) => {
    const { opened, name } = (isDamaged ? {} : (item.body ?? {})) as Partial<Progress>;
    return (
      opened && (tag !== 'minor' || name !== undefined) && currentLearner(opened.progressKey) !== item.id
    );
  });

/** Without the id of a learner's progress, it begins a new learner. */
export function switchLearner(key: string, current?: string): void {
  const record = startsOf(key);
  starts.write(key, { ...record, current, next: record.next ?? newWorkId() });
}

/** Also fits the progress to this version of the lesson, and notes the id of the step that it has reached. */
export function updateProgress(
  { id, progressKey, lesson }: OpenedLesson,
  change: (progress: Progress) => Partial<Progress>,
  learner = currentLearner(progressKey),
): void {
  const before = progressWork.store.getState().get(learner) ?? noProgress;
  const progress = { ...before, ...change(before) };
  const work = workOf(lesson, progress);
  const { browser, count } = startsOf(progressKey);
  if (work.start?.browser === browser) work.start = { ...work.start, of: count };
  // A learner who came from a frame keeps the start that they had there.
  else if (!work.start) {
    work.start = { browser, number: count + 1 };
    starts.write(progressKey, { browser, count: count + 1, current: learner, next: newWorkId() });
  }
  const step = findPlace(lesson, progress);
  const shown = lesson.steps.at(step);
  progressWork.save(learner, {
    ...progress,
    step,
    stepId: shown && stepIdOf(shown, step),
    work,
    opened: { id, progressKey, identity: identifyLesson(lesson) },
  });
}
