import '../../../src/node/package/sandbox.ts';
import { mean, range } from 'd3';
import type { Command } from '../../../src/engine/contract/command.ts';
import { resolveQuestionLink } from '../../../src/document/links/readQuestion.ts';
import { describe } from '../../../src/engine/describe.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { defaultExample } from '../../../src/content/examples/index.ts';
import type { Solution, Step } from '../../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { computeSamples } from '../../../src/node/tools/computeSamples.ts';
import {
  applySolution,
  attemptOf,
  type ChallengeResult,
  checkChallenge,
} from '../../../src/app/lessons/store/challenge.ts';
import { SeriesRun } from '../../../src/app/session/seriesRun.ts';
import { experiment, type ReadMetric, type Variation } from '../../content/examples/experiment.ts';
import { connect } from '../../app/session/helpers.ts';
import { awaitOnce } from '../../helpers/sharedResults.ts';

const catalog = describe();

/** As in the Scaling view. */
const DEFAULT_SCALING_SEEDS = 6;

export const crash = (time: number, ...agents: number[]): Command[] =>
  agents.map((agent) => ({ time, do: 'crash', agent }));

export function challengeOf(id: string): Step {
  const step = builtInLessons
    .find((entry) => entry.id === id)
    ?.lesson.steps.find(({ challenge }) => challenge);
  if (!step) throw new Error(`${id} has no challenge`);
  return step;
}

/** Presses Check after making these changes, through the same worker service as the page. Equal attempts run once. */
export function check(
  { title, playground, challenge }: Step,
  changes: Solution = {},
  keepsHistory = false,
): Promise<ChallengeResult> {
  if (!playground || !challenge) throw new Error(`"${title}" has no challenge`);
  const attempt = attemptOf(playground, applySolution(playground, changes));
  const inputs = [
    'challenge',
    challenge,
    { ...attempt, scenario: completeScenario(attempt.scenario) },
    keepsHistory,
  ];
  return awaitOnce(inputs, () =>
    checkChallenge(challenge, attempt, new SeriesRun(connect(), attempt, { keepsHistory }), catalog),
  );
}

/** Ways to measure what a step shows. */
export interface Probe {
  read: ReadMetric;
  /** A point of a question's curve. `query` changes its parameters. */
  curve(design: string, at: number, query?: string): number;
  /** A point of the Scaling view: the mean of a metric over the view's seeds. */
  scale(metric: string, agents: number, variation?: Variation): number;
  /** Which of the challenge's goals these settings meet. */
  meets(set: Solution['set'], commands?: Command[]): Promise<boolean[]>;
}

function withQuery(link = '', query: string): string {
  const [name, own] = link.split('?');
  return `${name}?${new URLSearchParams(Object.fromEntries(new URLSearchParams(`${own}&${query}`)))}`;
}

function curvePoint(link: string, design: string, at: number): number {
  const state = resolveQuestionLink(link);
  if (!state || state.problems.length > 0) throw new Error(`invalid question link: ${link}`);
  const { question, setting } = state;
  const study = questionStudy(question, setting);
  const point = { vary: { [question.axis.path]: [at] }, designs: { [design]: study.designs[design] } };
  const [{ outcomes }] = computeSamples(
    { ...study, ...point, called: undefined, seeds: DEFAULT_SCALING_SEEDS },
    1,
  );
  return mean(outcomes) ?? Number.NaN;
}

/** The step with another seed in its main run. */
export function withSeed(step: Step, seed: number): Step {
  const { playground } = step;
  return { ...step, playground: playground && { ...playground, scenario: { ...playground.scenario, seed } } };
}

const readerOf = ({ title, playground: document }: Step): ReadMetric =>
  document ? experiment({ ...defaultExample, id: title, document }) : () => Number.NaN;

export function probe(shipped: Step, seed?: number): Probe {
  const step = seed === undefined ? shipped : withSeed(shipped, seed);
  const { commands = [], scenario, view } = step.playground ?? {};
  const read: ReadMetric = (metric, { pinned, set, at, ...rest } = {}) =>
    readerOf(shipped)(metric, {
      pinned,
      at,
      commands: [...commands],
      set: { ...(seed !== undefined && { seed }), ...set },
      ...rest,
    });
  const seeds = range(view?.scaling?.seeds ?? DEFAULT_SCALING_SEEDS).map((i) => (scenario?.seed ?? 1) + i);
  return {
    read,
    scale: (metric, agents, variation) =>
      mean(seeds, (one) => read(metric, { ...variation, set: { seed: one, agents, ...variation?.set } })) ??
      Number.NaN,
    curve: (design, at, query = '') => curvePoint(withQuery(step.question, query), design, at),
    meets: async (set, actions) =>
      (await check(step, { set, commands: actions })).goals.map(({ isMet }) => isMet),
  };
}
