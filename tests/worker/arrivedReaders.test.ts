/** In the browser, a study's worker starts without the readers of users' files. */
import { expect, it } from 'vitest';
import { healthyStudy } from '../../src/content/mysteries/mystery.ts';
import { vote } from '../../src/content/mysteries/vote.ts';
import { plainScenario } from '../../src/engine/contract/demo.ts';
import { mayHoldData, normalizeScenario } from '../../src/input/arrivedReaders.ts';
import { DATA_KINDS, DATA_SLOTS, pathOfKind } from '../../src/input/kinds.ts';
import { normalizeScenario as withReaders } from '../../src/input/scenario.ts';
import { StudyThread } from '../../src/worker/studies/thread.ts';

const study = healthyStudy(vote);

it.each(DATA_KINDS)('finds data of the kind %s wherever a study can have it', (kind) => {
  const { family, module, parameter } = DATA_SLOTS[kind];
  const scenario = { ...plainScenario, [family]: { id: module, [parameter]: 'text' } };
  expect(mayHoldData({ ...study, scenario })).toBe(true);
  expect(mayHoldData({ ...study, scenario: { ...plainScenario, sealed: scenario } })).toBe(true);
  expect(mayHoldData({ ...study, designs: { own: { [pathOfKind(kind)]: 'text' } } })).toBe(true);
  expect(mayHoldData({ ...study, vary: { [pathOfKind(kind)]: ['text'] } })).toBe(true);
});

it.each(['targetColumn', 'featureColumns'])('finds a choice of %s in the built-in table', (parameter) => {
  expect(mayHoldData({ environment: { id: 'dataset', [parameter]: '2' } })).toBe(true);
});

it('finds no data in a study of built-in tasks', () => {
  expect(mayHoldData(study)).toBe(false);
});

it('loads the readers when a study has data', async () => {
  const scenario = {
    ...plainScenario,
    agents: 3,
    topology: { id: 'given', graph: 'source;target\na;b\nb;c' },
  };
  await new StudyThread().open(1, { ...study, scenario });
  expect(normalizeScenario(scenario).scenario).not.toEqual(scenario);
  expect(normalizeScenario(scenario)).toEqual(withReaders(scenario));
});
