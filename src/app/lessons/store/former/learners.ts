/** Up to release 0.16, a learner's id followed from their lesson, and code that they typed made no progress. */
import { type Lesson, stepIdOf } from '../../../../teaching/lessons/lesson.ts';
import { exerciseSlot, itemStore, writeItems } from '../../../common/store/work/items.ts';

/** The id of the learner who followed `count` others. */
export const formerLearnerId = (key: string, count: number): string =>
  count === 0 ? key : `${key}.${count + 1}`;

/** Gives a learner's programs their owner. Without progress, only the lesson tells where the learner's id ends in theirs. */
export async function claimFormerPrograms({ steps }: Lesson, learner: string): Promise<void> {
  const slots = steps.map((step, index) => exerciseSlot(learner, stepIdOf(step, index)));
  const unclaimed = [...itemStore.getState().values()].filter(
    ({ id, earlierOf = id, owner }) => slots.includes(earlierOf) && owner !== learner,
  );
  await writeItems(unclaimed.map((item) => ({ ...item, owner: learner })));
}
