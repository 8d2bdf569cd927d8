import { expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { formatQuestionLink, parseQuestionLink } from '../../../src/document/links/questionLink.ts';
import { findQuestion } from '../../../src/document/links/questionLookup.ts';
import { describe } from '../../../src/engine/describe.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { withoutChange } from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { presetSettings } from './presetSettings.ts';
import released from './releasedLinks.json';

it.each(Object.entries(released))('%s accepts every key and value that was released', (id, query) => {
  const [question] = questions.filter((one) => one.id === id);
  for (const [key, values] of new URLSearchParams(query))
    for (const value of values.split(','))
      expect(parseQuestionLink(`${id}?${key}=${value}`, question).problems).toEqual([]);
});

it('an added design joins the others instead of replacing one', () => {
  expect(findQuestion('how-many?side=hybrid', describe())?.designs.map(({ id }) => id)).toEqual([
    'talk',
    'lead',
    'apart',
    'hybrid',
  ]);
});

it('a change applies only to the designs whose module has the parameter', () => {
  const protocol = (design: string) =>
    loadLink(`gossip?side=${design}&protocol.fanout=3`).document.scenario.protocol;
  expect(protocol('gossip').fanout).toBe(3);
  expect(protocol('tell')).toEqual({ id: 'broadcast' });
});

it('an added mitigation applies to designs with and without one of their own', () => {
  const added = (design: string) =>
    loadLink(`gossip?side=${design}&remedies.1.id=parity`).document.scenario.remedies?.map(({ id }) => id);
  expect(added('tell')).toEqual(['parity']);
  expect(added('receipts')).toEqual(['repeat', 'parity']);
});

it('removing a fault removes its parameters and renumbers later faults', () => {
  const changes = { 'faults.0.id': 'crash', 'faults.0.many': 2, 'faults.1.id': 'loss', 'network.loss': 0.1 };
  expect(withoutChange(changes, 'faults.0.id')).toEqual({ 'faults.0.id': 'loss', 'network.loss': 0.1 });
});

it.each(questions)('every design of $id opens as the scenario that its curve measures', (question) => {
  const at = Math.max(...question.axis.values);
  const setting = { ...presetSettings(question).slice(-1)[0], at };
  const study = questionStudy(question, setting);
  const state = parseQuestionLink(`${question.id}?`, question);
  for (const [design, patch] of Object.entries(study.designs)) {
    const link = formatQuestionLink({ ...state, setting: { ...setting, design } });
    expect(loadLink(link).document.scenario, link).toEqual(
      patched(study.scenario, { [question.axis.path]: at, ...patch }),
    );
  }
});
