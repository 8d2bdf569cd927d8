import '../../../src/node/package/sandbox.ts';
import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/analysis/studies/metrics.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadPackedLesson } from '../../../src/teaching/lessons/load.ts';

const countWords = (...texts: (string | undefined)[]): number => texts.join(' ').match(/\S+/g)?.length ?? 0;

describe.each(builtInLessons)('lesson $id', ({ lesson }) => {
  it('is valid and survives a link unchanged', () => {
    expect(loadPackedLesson(packLesson(lesson))).toEqual({ lesson, notices: [] });
  });

  it('has a goal, a takeaway, sources and notes on every step', () => {
    const { goal, takeaway, sources, notes, steps } = lesson;
    for (const text of [goal, takeaway, sources?.[0], notes, ...steps.map((step) => step.notes)])
      expect(text).toBeTruthy();
  });

  it('charts only metrics that its scenarios have', () => {
    for (const { scenario, view } of lesson.steps.flatMap(({ playground }) => playground ?? []))
      for (const chart of view.charts ?? [])
        expect([...metricsOf(scenario).keys()]).toContain(chart.replace('rate:', ''));
  });

  it('has a challenge, an exercise or a mystery, unless it is a tour', () => {
    expect(lesson.steps.some(({ challenge, exercise, mystery }) => challenge ?? exercise ?? mystery)).toBe(
      !lesson.tour,
    );
  });
});

describe.each(builtInLessons.filter(({ lesson }) => !lesson.tour))(
  'lesson $id, which is no tour,',
  ({ lesson }) => {
    it('says little at a time', () => {
      for (const { title, text, prediction, action } of lesson.steps) {
        // An explanation takes the place of the text.
        const afterwards = [prediction?.explanation ?? text, action?.outcome];
        const words = Math.max(countWords(text), countWords(...afterwards));
        expect(words, title).toBeLessThanOrEqual(60);
      }
    });
  },
);
