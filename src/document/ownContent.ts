/** What was typed, drawn or imported, as opposed to set with a slider, a menu or a switch. */
import type { PlaygroundDocument, PinnedRun } from '../content/schema/document.ts';
import { programsOf } from '../engine/contract/program.ts';
import { runsOf } from './designs.ts';
import { originalOf } from './links/exampleLink.ts';
import { type Catalog, isSameValue, modulesOf, parametersOf, withLiveValues } from './parameters.ts';

function listRunContent(catalog: Catalog, { scenario, commands, name }: PinnedRun): unknown[] {
  const values = modulesOf(catalog, withLiveValues(scenario, commands)).flatMap((module) => {
    const ofDemo = Object.values(module.description.demo?.values ?? {});
    return parametersOf(module)
      .filter(({ param }) => ['text', 'table'].includes(param.kind))
      .flatMap(({ param, value }) =>
        [param.default, ...ofDemo].some((one) => isSameValue(one, value)) ? [] : [value],
      );
  });
  const programs = programsOf(scenario).map(({ source }) => source);
  const drawing = commands.filter((command) => command.do === 'place');
  return [...values, ...programs, ...drawing, name];
}

function listOwnContent(catalog: Catalog, document: PlaygroundDocument): unknown[] {
  const { title, about, headline, measured } = document.view;
  const ofRuns = runsOf(document).flatMap((run) => listRunContent(catalog, run));
  return [...ofRuns, title, about, headline, measured].filter((one) => one !== undefined);
}

/** Whether a document has such content that none of the `others` has. */
export function addsContent(
  catalog: Catalog,
  document: PlaygroundDocument,
  ...others: PlaygroundDocument[]
): boolean {
  const known = others.flatMap((other) => listOwnContent(catalog, other));
  return listOwnContent(catalog, document).some((one) => !known.some((other) => isSameValue(one, other)));
}

/** Whether a revision lacks such content, other than its example's. */
export function losesContent(
  catalog: Catalog,
  document: PlaygroundDocument,
  revised: PlaygroundDocument,
): boolean {
  return addsContent(catalog, document, revised, originalOf({ ...document, display: undefined }) ?? revised);
}
