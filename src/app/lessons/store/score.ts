import type { Lesson } from '../../../teaching/lessons/lesson.ts';
import type { Progress } from './progress.ts';
import { workOf } from './work.ts';

/** How the reader did. Only first answers count, and a prediction that was revealed without a choice is not wrong. */
export function describeScore(lesson: Lesson, progress: Progress): string {
  const work = workOf(lesson, progress).steps;
  let answered = 0;
  let correct = 0;
  let tasks = 0;
  let solved = 0;
  for (const [index, { prediction, challenge, exercise }] of lesson.steps.entries()) {
    const { answer, isSolved } = work[index];
    if (prediction && answer !== undefined && answer in prediction.options) {
      answered++;
      if (answer === prediction.answer) correct++;
    }
    if (challenge || exercise) {
      tasks++;
      if (isSolved === true) solved++;
    }
  }
  const sentences: string[] = [];
  if (answered > 0) sentences.push(`You predicted ${correct} of ${answered} correctly.`);
  if (solved > 0) sentences.push(`Challenges solved: ${solved} of ${tasks}.`);
  return sentences.join(' ');
}
