import { describe, expect, it } from 'vitest';
import { identifyLesson } from '../../src/app/lessons/store/identity.ts';
import type { Lesson, Step } from '../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../src/teaching/lessons/library/index.ts';
import { releasedLessons } from '../../src/teaching/lessons/released.ts';
import { completeScenario } from '../../src/engine/scenario/parse.ts';

function keepForGrading(step: Step): Step {
  const {
    id,
    title,
    inClass,
    explain,
    prediction,
    challenge,
    exercise,
    mystery,
    playground,
    controls,
    actions,
  } = step;
  const asked = {
    id,
    title,
    inClass,
    explain,
    mystery,
    prediction: prediction && {
      prompt: prediction.prompt,
      options: prediction.options,
      answer: prediction.answer,
    },
  };
  if (!playground || !(challenge ?? exercise)) return asked;
  const { scenario, commands, view } = playground;
  return {
    ...asked,
    challenge: challenge && { seconds: challenge.seconds, goals: challenge.goals },
    exercise: exercise && {},
    controls,
    actions,
    playground: { scenario, commands, pinned: [], view: { check: view.check } },
  };
}

const toGraded = ({ id, title, steps }: Lesson): Lesson => ({ id, title, steps: steps.map(keepForGrading) });
const keyOf = (lesson: Lesson): string => JSON.stringify(identifyLesson(lesson));
const current = builtInLessons.map(({ lesson }) => lesson).filter(({ tour }) => !tour);

describe('the versions of built-in lessons that are kept for grading', () => {
  it('include the present ones (npm run generate -- reference adds them)', async () => {
    const kept = new Set(releasedLessons.map(keyOf));
    const added = current.filter((lesson) => !kept.has(keyOf(lesson))).map(toGraded);
    const lines = [...releasedLessons, ...added].map((lesson) => JSON.stringify(lesson));
    await expect(`[\n${lines.join(',\n')}\n]\n`).toMatchFileSnapshot(
      '../../src/teaching/lessons/released.json',
    );
  });

  it('have the identity that result files state', () => {
    expect(current.map(toGraded).map(keyOf)).toEqual(current.map(keyOf));
  });

  it('have challenges that the engine still accepts', () => {
    const runs = releasedLessons.flatMap(({ steps }) =>
      steps.flatMap(({ challenge, playground }) => (challenge && playground) ?? []),
    );
    expect(runs.length).toBeGreaterThan(0);
    for (const { scenario } of runs) expect(() => completeScenario(scenario), scenario.title).not.toThrow();
  });
});
