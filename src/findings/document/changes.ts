/** What a visitor has changed since keeping a run, control by control and in each control's words. */
import { groups } from 'd3';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../content/documents/document.ts';
import { presetPaths } from '../../content/documents/presets.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { type Difference, scenarioDifferences } from './differences.ts';
import { type Catalog, findParameter, modulesOf, ownerOf } from './parameters.ts';

/** What one control has changed. */
export interface Change {
  /** "crashes", "the new topology" or "“Fanout”". */
  name: string;
  differences: readonly Difference[];
}

type Controls = Pick<PlaygroundDocument, 'display' | 'view'>;

function nameChange(
  catalog: Catalog,
  { display, view }: Controls,
  scenario: Scenario,
  { path, text, missing }: Difference,
): string {
  if (missing) return `the lack of ${inSentence(missing)}`;
  const parameter = findParameter(catalog, scenario, path);
  if (!parameter) return path.includes('.') ? inSentence(text) : `the new ${path}`;
  const { labels, obstacles = [], alternatives, presets } = display ?? {};
  if (presets && presetPaths(display).includes(path) && !view.controls?.includes(path))
    return `“${presets.label}”`;
  const controls = [...obstacles.flatMap((one) => [one, one.remedy, one.amount]), alternatives?.limit];
  const control = controls.find((one) => one?.path === path);
  const switched = modulesOf(catalog, scenario).find((one) => path === `${one.path}.enabled`);
  return `“${labels?.[path] ?? (control ?? switched?.description ?? parameter.param).label.split(':')[0]}”`;
}

/** A new module is one change, and the place on the curve's axis is none. */
export function listChanges(
  catalog: Catalog,
  controls: Controls,
  [scenario, kept]: readonly [Scenario, Scenario],
  axisPath: string,
): Change[] {
  const all = scenarioDifferences(catalog, scenario, kept);
  const own = all.filter(
    ({ path }) => path !== axisPath && path !== 'seed' && !all.some((one) => one.path === ownerOf(path)),
  );
  return groups(own, (difference) => nameChange(catalog, controls, scenario, difference)).map(
    ([name, differences]) => ({ name, differences }),
  );
}
