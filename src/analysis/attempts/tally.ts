/** Counts one model's attempts by task, and estimates the numbers of the model of attempts from single attempts and pairs. */
import { mean, sum } from 'd3';
import type { Attempt } from '../../input/attempts/read.ts';

export interface TaskTally {
  task: string;
  attempts: number;
  correct: number;
  /** Failed attempts without an answer. */
  unanswered: number;
  /** How often each text was given, among the wrong and among the correct attempts. */
  wrongAnswers: Map<string, number>;
  correctAnswers: Map<string, number>;
}

/** Fractions, as the simulator takes them. Null where the attempts cannot tell. */
export interface AttemptParameters {
  /** The share of correct attempts, with equal weight for each task. */
  accuracy: number;
  /** The correlation between the correctness of two attempts at one task. */
  correlation: number | null;
  /** The chance that two wrong answers to one task are the same. */
  sameError: number | null;
  /** The share of failed attempts that give no answer. */
  noAnswer: number | null;
}

export function tallyTask(attempts: readonly Attempt[]): TaskTally {
  const tally: TaskTally = {
    task: attempts[0].task,
    attempts: attempts.length,
    correct: 0,
    unanswered: 0,
    wrongAnswers: new Map(),
    correctAnswers: new Map(),
  };
  for (const { correct, answer } of attempts) {
    const answers = correct ? tally.correctAnswers : tally.wrongAnswers;
    if (correct) tally.correct += 1;
    if (answer) answers.set(answer, (answers.get(answer) ?? 0) + 1);
    else if (!correct) tally.unanswered += 1;
  }
  return tally;
}

/** The attempts that are marked wrong, although another attempt at their task is marked correct for the same answer. */
export const countDisputed = (tasks: readonly TaskTally[]): number =>
  sum(tasks, ({ wrongAnswers, correctAnswers }) =>
    sum(wrongAnswers, ([answer, count]) => (correctAnswers.has(answer) ? count : 0)),
  );

const countPairs = (count: number): number => (count * (count - 1)) / 2;

/** The share of pairs of answers to one task that are the same text. Null if there is no pair. */
export function shareOfMatches(
  tasks: readonly TaskTally[],
  kind: 'wrongAnswers' | 'correctAnswers',
): number | null {
  const pairs = sum(tasks, (task) => countPairs(sum(task[kind].values())));
  return pairs > 0 ? sum(tasks, (task) => sum(task[kind].values(), countPairs)) / pairs : null;
}

const meanAccuracy = (tasks: readonly TaskTally[]): number =>
  mean(tasks, ({ correct, attempts }) => correct / attempts) ?? 0;

function estimateCorrelation(tasks: readonly TaskTally[]): number | null {
  const repeated = tasks.filter(({ attempts }) => attempts > 1);
  const accuracy = meanAccuracy(repeated);
  if (accuracy === 0 || accuracy === 1) return null;
  const bothCorrect =
    mean(repeated, ({ correct, attempts }) => countPairs(correct) / countPairs(attempts)) ?? 0;
  return Math.max(0, (bothCorrect - accuracy * accuracy) / (accuracy * (1 - accuracy)));
}

export function estimateParameters(tasks: readonly TaskTally[], hasAnswers: boolean): AttemptParameters {
  const failed = sum(tasks, ({ attempts, correct }) => attempts - correct);
  return {
    accuracy: meanAccuracy(tasks),
    correlation: estimateCorrelation(tasks),
    sameError: hasAnswers ? shareOfMatches(tasks, 'wrongAnswers') : null,
    noAnswer: hasAnswers && failed > 0 ? sum(tasks, ({ unanswered }) => unanswered) / failed : null,
  };
}
