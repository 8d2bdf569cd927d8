/** Each learner's progress in each lesson. Several learners may share a browser, and one at a time is the current one. */
import { greatest } from 'd3';
import { isObject } from '../../../engine/contract/values.ts';
import { type Lesson, stepIdOf } from '../../../teaching/lessons/lesson.ts';
import { lessonLink } from '../../../teaching/lessons/links.ts';
import { storedRecords } from '../../common/store/storedRecords.ts';
import { openCollection } from '../../common/store/work/collection.ts';
import { newWorkId } from '../../common/store/work/items.ts';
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

export const progressWork = openCollection<Progress>('progress', {
  isValid: ({ step, answers, solved }) =>
    Number.isInteger(step) && Number(step) >= 0 && isObject(answers) && isObject(solved),
  summarize: (progress, id) => ({
    title: [progress.opened?.identity.title ?? `Lesson ${id}`, progress.name].filter(Boolean).join(', '),
    tag: countWork(progress) > 0 ? undefined : 'minor',
  }),
  linkOf(id, progress) {
    if (progress?.opened) return lessonLink(progress.opened.id);
    return isHashedKey(id) ? undefined : lessonLink(id);
  },
  toFile(progress) {
    const { opened, work, name = 'Unnamed' } = progress;
    return opened && isWork(work)
      ? { extension: '.result.json', text: encodeResultFile(name, opened.identity, work) }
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
}

/** By `progressKey`. */
const starts = storedRecords<Starts>(
  'murmuration.lesson-starts.',
  ({ browser, count }) => typeof browser === 'string' && Number.isInteger(count),
);

export const startsStore = starts.store;

/** A crash, or answers that came in a file, can leave the record behind the learners. Then the last of them counts. */
function startsOf(key: string): Starts {
  const stored = startsStore.getState().get(key);
  const learners = [...progressWork.store.getState()].flatMap(([id, { opened, work }]) =>
    opened?.progressKey === key && isWork(work) && work.start ? { id, ...work.start } : [],
  );
  const last = greatest(learners, ({ number }) => number);
  if (!last || last.number <= (stored?.count ?? 0)) return stored ?? { browser: newWorkId(), count: 0 };
  const { browser = last.browser, current } = stored ?? {};
  return { browser, count: last.number, current: browser === last.browser ? last.id : current };
}

/** The id of the current learner's progress, which may not exist yet. Two tabs arrive at the same id. */
export function currentLearner(key: string): string {
  const { current, count } = startsOf(key);
  if (current !== undefined && progressWork.store.getState().has(current)) return current;
  return count === 0 ? key : `${key}.${count + 1}`;
}

export const currentProgress = (key: string): Progress =>
  progressWork.store.getState().get(currentLearner(key)) ?? noProgress;

/** The learners who have done something in a lesson, with the ids of their progress. */
export const listLearners = (key: string, stored = progressWork.store.getState()): [string, Progress][] =>
  [...stored].filter(
    ([id, progress]) => (progress.opened?.progressKey ?? id) === key && countWork(progress) > 0,
  );

/** Without the id of a learner's progress, it begins a new learner. */
export const switchLearner = (key: string, current?: string): void =>
  void starts.write(key, { ...startsOf(key), current });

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
    starts.write(progressKey, { browser, count: count + 1, current: learner });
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
