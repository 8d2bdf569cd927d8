import type { Lesson } from '../../../content/lessons/lesson.ts';
import type { Progress } from './progress.ts';
import { workOf } from './work.ts';

/** How the reader did. Only first answers count, and a prediction that was revealed without a choice is not wrong. */
export function describeScore(lesson: Lesson, progress: Progress): string {
  const { steps } = lesson;
  const work = workOf(lesson, progress).steps;
  const predictions = steps.flatMap(({ prediction }, index) => {
    const { answer } = work[index];
    return prediction && answer !== undefined && answer in prediction.options
      ? [answer === prediction.answer]
      : [];
  });
  const challenges = steps.flatMap(({ challenge, exercise }, index) =>
    challenge || exercise ? [work[index].isSolved === true] : [],
  );
  const sentences: string[] = [];
  if (predictions.length > 0)
    sentences.push(
      `Correct predictions: ${predictions.filter(Boolean).length} of ${predictions.length} answered.`,
    );
  if (challenges.includes(true))
    sentences.push(`Challenges solved: ${challenges.filter(Boolean).length} of ${challenges.length}.`);
  return sentences.join(' ');
}
