import { expect, it } from 'vitest';
import { listUnrelatedRuns } from '../../../src/app/playground/sideBySide/store/panes.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Question } from '../../../src/content/questions/question.ts';
import { translateQuestion } from '../../../src/document/links/translateQuestion.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { exercisesProtocol } from '../../../src/engine/contract/profile.ts';
import { hasCurve } from '../../../src/findings/points/setup.ts';
import { setUpScaling } from '../../../src/findings/points/planning.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { stubBrowser } from '../fakeBrowser.ts';

stubBrowser({ scenarios: () => scenarioService });
const { catalog } = await import('./tweaks.ts');
const { viewForNewWork } = await import('../../../src/app/playground/controls/store/demos.ts');

const open = ({ id }: Pick<Question, 'id'>) => translateQuestion(id).document;

it.each(questions)('$id keeps its curve with another module', async (question) => {
  const document = open(question);
  const { path } = question.axis;
  const scenario =
    (document.scenario.population ?? exercisesProtocol(document.scenario))
      ? chooseModule(document.scenario, 'topology', 'star', 30)
      : chooseModule(document.scenario, 'population', 'specialists', 30);
  const setup = await setUpScaling(scenarioService, catalog, reviseDocument(catalog, document, scenario), 10);
  expect([hasCurve(setup), setup.axis.path, setup.measure.id]).toEqual([
    true,
    path,
    document.view.scaling?.measure,
  ]);
});

it.each([
  ['foraging', 'environment'],
  ['bandit', undefined],
])('learners that move to %s get the picture %s', (id, main) => {
  const document = open({ id: 'climbing' });
  expect(viewForNewWork(catalog, document, { ...document.scenario, environment: { id } }).main).toBe(main);
});

it('drops a range together with its parameter', () => {
  const { scenario } = blankDocument;
  const document = {
    ...blankDocument,
    scenario: { ...scenario, faults: [{ id: 'crash' }] },
    view: { scaling: { tile: true, against: 'faults.0.lastsSeconds', from: 1, to: 2 } },
  };
  expect(reviseDocument(catalog, document, scenario).view.scaling).toEqual({ tile: true });
});

it('finds the kept runs that lack the measure', () => {
  const [voter, swim] = ['voter', 'swim'].map((id) => ({
    scenario: { ...blankDocument.scenario, protocol: { id } },
    commands: [],
  }));
  expect(listUnrelatedRuns(catalog, { ...voter, pinned: [voter, swim], view: {} })).toEqual([2]);
});
