/** What a visitor has changed since keeping a run, control by control and in each control's words. */
import { groups } from 'd3';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../content/documents/document.ts';
import { presetPaths } from '../../content/documents/presets.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { isPlural } from '../phrases.ts';
import { type Difference, scenarioDifferences } from './differences.ts';
import { type Catalog, findParameter, modulesOf, ownerOf, type Parameter } from './parameters.ts';
import { dropSource } from './shortNames.ts';

/** What one control has changed. */
export interface Change {
  /** "crashes", "the topology “Ring”", "“Liars”" or "higher “Fanout”". */
  name: string;
  differences: readonly Difference[];
}

/** The page's title may name no module of these families, so a bare “Specialists” would puzzle. */
const UNTITLED_FAMILIES = ['population', 'topology', 'network'];

type Controls = Pick<PlaygroundDocument, 'display' | 'view'>;

/** "higher " or "fewer ". Empty for what is no number, or where 0 stands for a word such as "unlimited". */
function wordDirection(label: string, { param, value }: Parameter, before?: Parameter): string {
  if (param.kind !== 'number' || !before || (param.zeroLabel && [value, before.value].includes(0))) return '';
  const [more, less] = isPlural(label) && !param.percent ? ['more ', 'fewer '] : ['higher ', 'lower '];
  return Number(value) > Number(before.value) ? more : less;
}

function nameChange(
  catalog: Catalog,
  { display, view }: Controls,
  [scenario, kept]: readonly [Scenario, Scenario],
  { path, text, missing }: Difference,
): string {
  if (missing) return `the lack of ${inSentence(missing)}`;
  const parameter = findParameter(catalog, scenario, path);
  if (!parameter && path.includes('.')) return inSentence(text);
  if (!parameter)
    return UNTITLED_FAMILIES.includes(path) ? `the ${path} “${dropSource(text)}”` : `“${dropSource(text)}”`;
  const { labels, obstacles = [], alternatives, presets } = display ?? {};
  if (presets && presetPaths(display).includes(path) && !view.controls?.includes(path))
    return `“${presets.label}”`;
  const controls = [...obstacles.flatMap((one) => [one, one.remedy, one.amount]), alternatives?.limit];
  const control = controls.find((one) => one?.path === path);
  const switched = modulesOf(catalog, scenario).find((one) => path === `${one.path}.enabled`);
  const label = labels?.[path] ?? (control ?? switched?.description ?? parameter.param).label.split(':')[0];
  return `${wordDirection(label, parameter, findParameter(catalog, kept, path))}“${label}”`;
}

/** A new module is one change, and the place on the curve's axis is none. */
export function listChanges(
  catalog: Catalog,
  controls: Controls,
  scenarios: readonly [present: Scenario, kept: Scenario],
  axisPath: string,
): Change[] {
  const all = scenarioDifferences(catalog, ...scenarios);
  const own = all.filter(
    ({ path }) => path !== axisPath && path !== 'seed' && !all.some((one) => one.path === ownerOf(path)),
  );
  return groups(own, (difference) => nameChange(catalog, controls, scenarios, difference)).map(
    ([name, differences]) => ({ name, differences }),
  );
}
