/** Chooses how a question's runs are drawn: as in the most similar example, or else in their module's demo. */
import { greatest, intersection } from 'd3';
import type { PlaygroundDocument, ViewSettings } from '../../../../content/schema/document.ts';
import { examples } from '../../../../content/examples/index.ts';
import type { RunSettings } from '../../../../content/questions/question.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { type Catalog, modulesOf } from '../../../../document/parameters.ts';
import { defaultPicture, findDemo, hasStage, mainFamilyOf } from '../../../../document/presentation.ts';

const scenariosOf = (document: PlaygroundDocument): Scenario[] =>
  [document, ...document.pinned].map(({ scenario }) => scenario);

/** The algorithms that a document runs, each with its environment. */
function listSubjects(document: PlaygroundDocument): string[] {
  const ids = scenariosOf(document).map((scenario) => scenario[mainFamilyOf(scenario)]?.id);
  return ids.map((id) => `${id} in ${document.scenario.environment.id}`);
}

/** All modules and charted metrics. */
function listTraits(catalog: Catalog, document: PlaygroundDocument): string[] {
  const modules = scenariosOf(document).flatMap((scenario) => modulesOf(catalog, scenario));
  return [
    ...modules.map(({ family, description }) => `${family} ${description.id}`),
    ...(document.view.charts ?? []),
  ];
}

/** Of the examples that run one of the same algorithms, the one with most traits in common. Comparisons win ties. */
function findSimilarView(catalog: Catalog, document: PlaygroundDocument): ViewSettings | undefined {
  const subjects = listSubjects(document);
  const traits = listTraits(catalog, document);
  const candidates = examples
    .map((example) => example.document)
    .filter((other) => intersection(subjects, listSubjects(other)).size > 0)
    .toSorted((a, b) => Math.sign(b.pinned.length) - Math.sign(a.pinned.length));
  return greatest(candidates, (other) => intersection(traits, listTraits(catalog, other)).size)?.view;
}

/** `document` holds all of the question's designs, so that the picture does not depend on the selected one. */
export function choosePicture(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: RunSettings,
): ViewSettings {
  // The stage shows how tasks turn out, so it does not suit a run that charts or pictures something else.
  const suitsStage =
    !run.chart &&
    !run.panel &&
    run.view !== 'network' &&
    scenariosOf(document).every((one) => hasStage(catalog, one));
  if (suitsStage) return { compared: 'stage' };
  const { scenario } = document;
  const family = mainFamilyOf(scenario);
  const model: ViewSettings =
    findSimilarView(catalog, document) ?? findDemo(catalog, family, scenario[family]?.id)?.view ?? {};
  const { size } = model;
  const colour = run.colour ?? model.colour;
  const panel = run.panel ?? model.panel;
  const shown = run.view ?? model.compared ?? model.main ?? defaultPicture(catalog, scenario);
  return {
    compared: shown === 'network' || shown === 'sequence' ? shown : 'environment',
    panel,
    colour,
    size,
  };
}
