import { expect, it } from 'vitest';
import { findPreset, formatExperiment } from '../../../src/app/playground/question/store/experiment.ts';
import { initialQuestionState } from '../../../src/document/links/questionLink.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { catalog } from '../../helpers/demos.ts';
import { partial } from '../../helpers/partial.ts';

it.each([
  { id: 'four-villages', ownFaults: 0 },
  { id: 'repeat-or-correct', ownFaults: 1 },
])('the preset of $id has its own faults, and none that a link adds', ({ id, ownFaults }) => {
  const [question] = questions.filter((one) => one.id === id);
  const state = initialQuestionState(question);
  const setting = { ...state.setting, changes: { [`faults.${ownFaults}.id`]: 'crash' } };
  const view = { question: formatExperiment({ ...state, setting, isGuessing: false }) };
  const preset = findPreset(catalog, partial({ view, label: question.designs[0].label }));
  expect(preset).toBeDefined();
  expect(preset?.faults ?? []).toHaveLength(ownFaults);
});
