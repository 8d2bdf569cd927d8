import { describe, expect, it } from 'vitest';
import { findRow, pathsOfRow } from '../../../src/content/schema/rows.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import type { Goal, Step } from '../../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { findParameter } from '../../../src/document/parameters.ts';
import { sampled } from '../../helpers/sample.ts';
import { check } from './helpers.ts';

const catalog = describeCatalog();
const challenges = builtInLessons.flatMap(({ lesson }) => lesson.steps.filter(({ challenge }) => challenge));

/** Both ends of a slider, or every option of another control, apart from its starting value. */
function extremeValues({ playground }: Step, path: string): Value[] {
  const found = playground && findParameter(catalog, playground.scenario, path);
  const values: Value[] = [];
  if (found?.param.kind === 'number') values.push(found.param.min, found.param.max);
  else if (found?.param.kind === 'choice') values.push(...found.param.options.map(({ value }) => value));
  else if (found?.param.kind === 'toggle') values.push(false, true);
  else throw new Error(`${path} is not a slider, a choice or a switch`);
  return values.filter((value) => value !== found.value);
}

describe.each(challenges)('the challenge "$title"', (step) => {
  it('starts unsolved and can be solved with the controls shown', async () => {
    const solution = step.challenge?.solution ?? {};
    const paths = step.controls?.flatMap((id) => {
      const row = findRow(step.playground?.display, id);
      return row ? pathsOfRow(row) : id;
    });
    expect(paths).toEqual(expect.arrayContaining(Object.keys(solution.set ?? {})));
    expect(step.actions).toBe(solution.commands !== undefined);
    expect(await check(step)).toMatchObject({ isSolved: false });
    expect(await check(step, solution)).toMatchObject({ isSolved: true });
  });
});

const extremes = challenges.flatMap((step) =>
  (step.controls ?? []).flatMap((path) => {
    const options =
      findRow(step.playground?.display, path)?.options ??
      extremeValues(step, path).map((value) => ({ label: value, set: { [path]: value } }));
    return options.map(({ label, set }) => ({ step, name: `${step.title}: ${path} = ${label}`, set }));
  }),
);

/** A crowd takes long to simulate, and exceeds a limit on the cost many times over from the start. */
const isCrowd = ({ set }: (typeof extremes)[number]): boolean => Number(set.agents) >= 1000;
const isCostPerTask = ({ id }: Goal): boolean => id === 'environment.cost';
const [costly, others] = [true, false].map((wanted) =>
  extremes.filter((one) => wanted === (isCrowd(one) && one.step.challenge?.goals.some(isCostPerTask))),
);

it('a crowd costs over ten times the limit per task', async () => {
  expect(costly).not.toEqual([]);
  for (const { step, set } of costly) {
    const { seconds = 0, goals: all = [] } = step.challenge ?? {};
    const goals = all.filter(isCostPerTask);
    const result = await check({ ...step, challenge: { seconds: seconds / 50, goals } }, { set });
    expect(result.goals[0].value).toBeGreaterThan(10 * Number(goals[0].atMost));
  }
});

it.each(sampled(others, ({ name }) => name, 6))(
  '$name does not solve it',
  { timeout: 300_000 },
  async ({ step, set }) => {
    expect(await check(step, { set })).toMatchObject({ isSolved: false });
  },
);
