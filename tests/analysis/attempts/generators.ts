/** Synthetic evaluations whose true success is known, most of which break the forecast's assumptions. */
import { max, range, sum } from 'd3';
import { type TaskTally, tallyTask } from '../../../src/analysis/attempts/tally.ts';
import { Chance } from '../../../src/engine/math/chance.ts';

/** Draws one task: the weight of each possible answer. The first is the correct one. */
type Generator = (chance: Chance) => number[];

const softmax = (scores: readonly number[]): number[] => scores.map(Math.exp);

/** Shares `total` among `count` answers, each of which takes a Beta(1, novelty) part of what is left. */
function breakStick(chance: Chance, total: number, count: number, novelty: number): number[] {
  let rest = total;
  return range(count).map((i) => {
    const part = i === count - 1 ? rest : rest * chance.beta(1, novelty);
    rest -= part;
    return part;
  });
}

export const generators = {
  'the model itself': (chance) => {
    const right = chance.beta(0.7, 0.4);
    return [right, ...breakStick(chance, 1 - right, 12, 1)];
  },
  'four options with equally likely wrong ones': (chance) => {
    const right = chance.beta(1.2, 0.9);
    return [right, ...range(3).map(() => (1 - right) / 3)];
  },
  'four options with normal scores': (chance) => softmax([2, 0, 0, 0].map((mean) => chance.normal(mean, 2))),
  'true or false': (chance) => softmax([chance.normal(1, 2), 0]),
  'open answers with trick questions': (chance) => {
    const isTrick = chance.flip(0.2);
    const right = isTrick ? chance.beta(1, 6) : chance.beta(2, 1);
    return [right, ...breakStick(chance, 1 - right, 12, isTrick ? 0.3 : 4)];
  },
  'a fifth of the tasks impossible': (chance) => {
    const right = chance.flip(0.2) ? 0 : chance.beta(1.5, 0.7);
    return [right, ...breakStick(chance, 1 - right, 12, 2)];
  },
  'ten options with random weights': (chance) => [...chance.dirichlet([1.5, ...range(9).map(() => 0.15)])],
  'five options with one strong distractor': (chance) =>
    softmax([chance.normal(2.5, 1.5), chance.normal(1.5, 1.5), 0, 0, 0]),
} satisfies Record<string, Generator>;

/** A pilot, and the scores in percent of one run with `n` fresh attempts at the same tasks. */
export function evaluate(
  generate: Generator,
  { tasks, pilot, n, seed }: { tasks: number; pilot: number; n: number; seed: number },
): { tallies: TaskTally[]; vote: number; pass: number } {
  const chance = new Chance(seed, 'evaluation');
  const scores = { vote: 0, pass: 0 };
  const tallies = range(tasks).map((task) => {
    const weights = generate(chance);
    const votes = weights.map(() => 0);
    for (let i = 0; i < n; i++) votes[chance.categorical(weights)] += 1;
    const most = max(votes);
    if (votes[0] === most) scores.vote += 100 / tasks / sum(votes, (count) => Number(count === most));
    if (votes[0] > 0) scores.pass += 100 / tasks;
    const answers = range(pilot).map(() => chance.categorical(weights));
    return tallyTask(
      answers.map((answer) => ({ task: String(task), correct: answer === 0, answer: `a${answer}` })),
    );
  });
  return { tallies, ...scores };
}
