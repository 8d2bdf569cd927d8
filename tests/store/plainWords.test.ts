import { expect, it } from 'vitest';
import { describe } from '../../src/engine/describe.ts';
import { howMany } from '../../src/questions/howMany.ts';
import { inPlainWords } from '../../src/store/plainWords.ts';

it('names fields as a person knows them, and says once what each design of a study says', () => {
  const message =
    'designs.talk: environment.steps: 99; expected 1 to 40\ndesigns.lead: environment.steps: 99; expected 1 to 40\nagents: 2; expected 4';
  expect(inPlainWords(message, describe(), howMany.world)).toBe(
    'Steps: 99; expected 1 to 40. Agents: 2; expected 4.',
  );
});

it('keeps the name of what nobody has, for so it stands in the link', () => {
  const message = 'environment.nope: tasks has no such parameter; expected one of steps';
  expect(inPlainWords(message, describe(), howMany.world)).toBe(
    'environment.nope: “Tasks for a team” has no such parameter; expected one of steps.',
  );
});

it('says that a changed world has no curve, and lists no names of measures', () => {
  const message = 'measure: environment.allKnow; no layer measures it; expected one of learner.loss';
  expect(inPlainWords(message, describe(), howMany.world)).toBe(
    'This world does not measure what the question asks, so it has no curve.',
  );
});
