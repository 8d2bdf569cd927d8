import { expect, it } from 'vitest';
import plausible from '../../../src/node/generate/plausible.json';
import { rangesOf } from '../../../src/node/generate/ranges.ts';
import { plan } from '../../../src/analysis/studies/plan.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { howMany } from '../../../src/content/questions/howMany.ts';
import type { Question } from '../../../src/content/questions/question.ts';
import { defaultSetting } from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';

const plausibleRanges = (question: Question) =>
  rangesOf(question, questionStudy(question, defaultSetting(question)));

it('every varied constant exists in each design of how-many, and both ends of its range are valid', () => {
  const study = questionStudy(howMany, defaultSetting(howMany));
  const ranges = Object.entries(plausibleRanges(howMany));
  const corners = (['from', 'to'] as const).map((end) =>
    Object.fromEntries(ranges.map(([path, range]) => [path, range[end]])),
  );
  for (const { design, values } of plan({ ...study, vary: {}, points: corners }).cells)
    expect(Object.keys(values), design).toHaveLength(ranges.length);
});

it('varies only the constants that apply to the scenario and that the question does not control', () => {
  const [tested, checked] = questions
    .filter(({ id }) => id === 'how-many' || id === 'check')
    .map((question) => Object.keys(plausibleRanges(question)));
  expect(tested).toContain('architecture.testCatches');
  expect(tested).not.toContain('architecture.catches');
  // The choice of checker is a parameter of that question, but the false alarm rate is not.
  expect(checked).toContain('architecture.falseAlarms');
  expect(plausible.ranges.map(({ path }) => path)).toEqual(expect.arrayContaining([...tested, ...checked]));
});
