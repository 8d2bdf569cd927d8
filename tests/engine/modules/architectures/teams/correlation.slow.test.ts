import { expect, it } from 'vitest';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';
import { juryCorrect } from '../../../../../src/extras/evidence/theory/jury.ts';

const TASKS = 2000;
const ACCURACY = 0.7;

const vote = (agents: number, architecture: object, steps = 1) =>
  runToEnd(
    openTeam('independent', {
      agents,
      population: { skill: 0.5 + Math.log(ACCURACY / (1 - ACCURACY)) / 8 },
      environment: { shape: 'apart', steps, difficulty: 0.5, spread: 0, tools: 1, limit: TASKS / steps },
      architecture: { voting: 'alike', tests: false, budget: 1000, ...architecture },
    }),
  )['environment.stepsRight'] / 100;

/** Four standard errors of a proportion. */
const TOLERANCE = 4 * Math.sqrt(0.25 / TASKS);

it.each([0, 0.5, 1])('at correlation %d, seven voters mix one agent with a Condorcet jury', (correlation) => {
  const expected = correlation * ACCURACY + (1 - correlation) * juryCorrect(7, ACCURACY);
  expect(Math.abs(vote(7, { correlation, sameError: 1 }) - expected)).toBeLessThan(TOLERANCE);
});

it('seven fully correlated voters score as one agent, overlooked subtasks included', () => {
  const overlook = 0.25;
  for (const agents of [1, 7])
    expect(Math.abs(vote(agents, { correlation: 1, overlook }, 5) - ACCURACY * (1 - overlook))).toBeLessThan(
      TOLERANCE,
    );
});
