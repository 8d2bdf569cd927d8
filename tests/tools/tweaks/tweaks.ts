/** The changes that a user can make to an example with its main controls and Try. */
import { randomLcg, shuffler } from 'd3';
import { findParameter, type Parameter } from '../../../src/document/parameters.ts';
import { applySettings, controlsOf } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import type { Example, TryAction } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { NumberParam, Value } from '../../../src/engine/contract/params.ts';
import { catalog } from '../../helpers/demos.ts';

/** More agents only extend the axis, at a cost that a sweep cannot afford. */
const MAX_AGENTS = 100;

function change({ document }: Example, action: TryAction): PlaygroundDocument {
  const scenario = applySettings(document.scenario, action);
  return reviseDocument(catalog, document, scenario, document.commands);
}

/** The document that a name stands for: "raft", "quorums Try" or "raft network.meanSeconds=0.1". */
export function tweakNamed(name: string): PlaygroundDocument {
  const [id, setting] = name.split(' ');
  const example = examples.find((one) => one.id === id);
  if (!example) throw new RangeError(`tweak: "${name}"; expected it to start with the id of an example`);
  if (setting === undefined) return example.document;
  if (setting === 'Try') return change(example, example.action ?? {});
  const [path, value] = setting.split('=');
  return change(example, { set: { [path]: JSON.parse(value) } });
}

/** The value at a position from 0 to 1 along a slider. */
function slide({ min, max, scale, integer }: NumberParam, position: number): number {
  const start = min > 0 ? min : max / 1000;
  const value = scale === 'log' ? start * (max / start) ** position : min + position * (max - min);
  return Math.min(max, Math.max(min, integer ? Math.round(value) : Number(value.toPrecision(2))));
}

function valueAt({ path, param }: Parameter, { document }: Example, position: number): Value | undefined {
  if (param.kind === 'number') {
    const stops = document.display?.sliderStops?.[path]?.filter(
      (stop) => path !== 'agents' || stop <= MAX_AGENTS,
    );
    if (stops) return stops[Math.floor(position * stops.length)];
    const [min, max] = document.display?.sliderRanges?.[path] ?? [param.min, param.max];
    const end = path === 'agents' ? Math.max(min, Math.min(max, MAX_AGENTS)) : max;
    return slide({ ...param, min, max: end }, position);
  }
  if (param.kind === 'choice') return param.options[Math.floor(position * param.options.length)].value;
  return param.kind === 'toggle' ? position < 0.5 : undefined;
}

/** Every example as it opens, after its Try, and with each of its main controls at a random position. */
export function listTweaks(seed: number): string[] {
  const random = randomLcg(seed);
  return examples.flatMap((example) => {
    const { id, document, action } = example;
    const moved = controlsOf(catalog, document).flatMap((path) => {
      const parameter = findParameter(catalog, document.scenario, path);
      const value = parameter && valueAt(parameter, example, random());
      return value === undefined || value === parameter?.value
        ? []
        : `${id} ${path}=${JSON.stringify(value)}`;
    });
    // The Scaling tab leaves out a crash by hand.
    return [id, ...(action && !action.crash ? [`${id} Try`] : []), ...moved];
  });
}

/** Some of the tweaks of a seed, in random order. */
export const drawTweaks = (seed: number, count: number): string[] =>
  shuffler(randomLcg(seed))(listTweaks(seed)).slice(0, count);
