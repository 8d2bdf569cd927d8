import { describe, expect, it } from 'vitest';
import type { Step } from '../../../../../src/engine/contract/task.ts';
import { expectShare, openLayer } from '../../../../helpers/layers.ts';

/** The steps of all tasks that an environment offers to an architecture that answers each after a second. */
function drawSteps(environment: object, architecture: string): Step[] {
  const { world, host, module, state, values } = openLayer('environment', {
    environment,
    architecture: { id: architecture },
  });
  const steps: Step[] = [];
  const open: number[] = [];
  host.offer = (task) => {
    steps.push(...task.steps);
    open.push(task.serial);
    return true;
  };
  for (let second = 0; second < 2000 && steps.length < 600; second++) {
    world.advance(second);
    for (const serial of open.splice(0))
      module.answered?.(state, host, values, { serial, right: true, partial: 1, turns: 1, tokens: 1 });
  }
  return steps;
}

it('a request belongs to a class by its weight, and takes that class’s multiple of the mean', () => {
  const phases = [
    [3, 0.1],
    [1, 10],
  ];
  const steps = drawSteps(
    { id: 'requests', services: [[1]], distribution: 'hyperexponential', phases },
    'monolith',
  );
  for (const seconds of [0.1, 1, 10])
    expectShare(
      steps,
      ({ work }) => work > seconds,
      0.75 * Math.exp(-seconds / 0.1) + 0.25 * Math.exp(-seconds / 10),
    );
});

it.each([
  { workLaw: 'equal', shorter: 0, longer: 0 },
  { workLaw: 'exponential', shorter: 1 - 1 / Math.E, longer: 1 / Math.E },
])('steps of $workLaw length lie around their mean', ({ workLaw, shorter, longer }) => {
  const steps = drawSteps({ id: 'tasks', arrivals: 'one', work: 3, workLaw }, 'single');
  expectShare(steps, ({ work }) => work < 3, shorter);
  expectShare(steps, ({ work }) => work > 3, longer);
});

describe('the strong model', () => {
  const drawOdds = (options: object) =>
    drawSteps({ id: 'attempts', preset: 'custom', model: 'mixed', ...options }, 'sampling').flatMap(
      ({ models }) => models ?? [],
    );

  it('has its own odds, which without correlation are those of every task', () => {
    const [{ strong }] = drawOdds({
      strongAccuracy: 0.9,
      strongCorrelation: 0,
      strongSameError: 0.2,
      strongNoAnswer: 0.3,
    });
    expect(strong).toMatchObject({ success: 0.9, sameError: 0.2, noAnswer: 0.3 });
  });

  it('has a uniform chance per task at accuracy 1/2 and correlation 1/3, which is Beta(1, 1)', () => {
    const odds = drawOdds({ strongAccuracy: 0.5, strongCorrelation: 1 / 3, modelCorrelation: 0 });
    expectShare(odds, ({ strong }) => strong.success < 0.1, 0.1);
  });

  // Two normal variables with correlation ρ have the same sign with probability 1/2 + arcsin(ρ)/π.
  it.each([
    { modelCorrelation: 0, agreement: 1 / 2 },
    { modelCorrelation: Math.SQRT1_2, agreement: 3 / 4 },
  ])('agrees with the cheap one on which tasks are hard: %j', ({ modelCorrelation, agreement }) => {
    const odds = drawOdds({ accuracy: 0.5, strongAccuracy: 0.5, modelCorrelation });
    const isHard = ({ success }: { success: number }): boolean => success < 0.5;
    expectShare(odds, ({ cheap, strong }) => isHard(cheap) === isHard(strong), agreement);
  });
});
