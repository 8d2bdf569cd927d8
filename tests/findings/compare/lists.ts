import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { toggleOption } from '../../../src/document/comparison.ts';
import { rankFigures } from '../../../src/findings/compare/ranking.ts';
import { tabulateRanking } from '../../../src/findings/compare/table.ts';
import { setUpLists, trialRunnerFor } from '../../../src/node/generate/exampleLists.ts';
import { catalog } from '../../app/playground/tweaks.ts';

export const tick = (document: PlaygroundDocument, path: string, ...ids: string[]) =>
  ids.reduce((one, id) => toggleOption(catalog, one, { path }, id), document);

export async function setUpList(document: PlaygroundDocument, path: string) {
  const setup = (await setUpLists(document)).find(({ choice }) => choice.path === path);
  if (!setup) throw new Error(`There is no list of "${path}"`);
  return setup;
}

/** A list's figures, and its rows by name. */
export async function openList(document: PlaygroundDocument, path: string) {
  const setup = await setUpList(document, path);
  const ranking = await rankFigures(trialRunnerFor(document), setup);
  const table = tabulateRanking(setup, ranking);
  const rows = Object.fromEntries(table.groups.flatMap((group) => group.rows).map((row) => [row.name, row]));
  const means = (...names: string[]) => names.map((name) => Number(rows[name].mean?.toPrecision(3)));
  return { setup, ranking, table, rows, means };
}
