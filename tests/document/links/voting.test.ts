/** Independent teams concatenated by default in release 29ea8d0 and voted in 086f3473. */
import { expect, it } from 'vitest';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { packJson } from '../../../src/document/links/packedJson.ts';
import { sourceQuestion } from '../../../src/document/links/readQuestion.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { baseScenario, settingPatch } from '../../../src/content/questions/setting.ts';

const address = 'how-many?agents=4&side=apart';
const { scenario } = loadLink(address).document;
const votingOf = (json: unknown): unknown => completeScenario(json).architecture?.voting;

it('keeps the majority vote of an unversioned question file, with a notice', () => {
  const { document, notices } = loadJson({ address, scenario });
  expect(votingOf(document.scenario)).toBe('alike');
  expect(notices[0]).toContain('voted by default');
});

it('keeps the vote in a study of that file, and the other designs stay valid', () => {
  const source = sourceQuestion(loadJson({ address, scenario }));
  if (!source) throw new Error('The file names no question.');
  const { question, setting } = source;
  const votes = ['apart', 'lead', 'alone'].map((design) =>
    votingOf(patched(baseScenario(question, setting), settingPatch(question, { ...setting, design }))),
  );
  expect(votes).toEqual(['alike', undefined, undefined]);
});

it('leaves current files and explicit choices unchanged', () => {
  const current = loadJson({ version: 2, models: MODEL_REVISION, address, scenario });
  expect(votingOf(current.document.scenario)).toBe('concatenate');
  expect(current.notices).toEqual([]);
  const weighted = patched(scenario, { 'architecture.voting': 'record' });
  expect(votingOf(loadJson({ address, scenario: weighted }).document.scenario)).toBe('record');
  expect(() => loadJson({ version: 3, address, scenario })).toThrow('newer release');
});

it.each([
  [{}, 'concatenate'],
  [{ 'architecture.merging': 'vote' }, 'alike'],
])('opens a v1 link with %o as %s', (changes, voting) => {
  const link = `v1.${packJson({ scenario: patched(scenario, changes) })}`;
  expect(votingOf(loadLink(link).document.scenario)).toBe(voting);
});
