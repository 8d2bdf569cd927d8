/** The names that a document gives to settings in place of their modules' names, such as Sending limit for Bandwidth. */
import type { DisplaySettings, NamedLimit } from '../content/schema/display.ts';
import type { Param } from '../engine/contract/params.ts';
import type { Parameter, ScenarioModule } from './parameters.ts';
import { formatParamValue } from './quantity.ts';
import { switchesOf } from './switches.ts';
import { findRow, rowLimits } from '../content/schema/rows.ts';

/** A limit's label may state its value after a colon: "Sending limit: 6 kB a second". */
export const nameLimit = ({ label }: NamedLimit): string => label.split(':')[0];

/** The label and help of a limit's switch. Its author's words hold only for the value that the switch itself sets. */
export function describeLimit(limit: NamedLimit, present?: Parameter): Pick<NamedLimit, 'label' | 'help'> {
  if (!present || present.value === 0 || present.value === limit.value) return limit;
  const { param, value } = present;
  return { label: `${nameLimit(limit)}: ${formatParamValue(param, value)}`, help: param.help ?? '' };
}

/** Undefined if the document has no name for the path. A switch that is on for `false` names the opposite setting. */
export function findGivenName(display: DisplaySettings | undefined, path: string): string | undefined {
  const { obstacles = [], labels } = display ?? {};
  const controls = [
    ...switchesOf(display).filter(({ on }) => on !== false),
    ...obstacles.flatMap(({ amount }) => amount ?? []),
  ];
  const limit = rowLimits(display).find((one) => one.path === path);
  return controls.find((one) => one.path === path)?.label ?? labels?.[path] ?? (limit && nameLimit(limit));
}

/** A fault or mitigation is named after the switch that enables it, if it has one. */
export const nameModule = (display: DisplaySettings | undefined, module: ScenarioModule): string =>
  findGivenName(display, `${module.path}.enabled`) ?? module.description.label;

/** The latest renamed copy of each parameter, so that its control does not render again while the name stays. */
const renamedParams = new WeakMap<Param, Param>();

/** The parameter under the document's name for it. The module's name joins the words by which it is found. */
export function withGivenName<Named extends Pick<Parameter, 'path' | 'param'>>(
  display: DisplaySettings | undefined,
  parameter: Named,
): Named {
  const { path, param } = parameter;
  // Another topology can have a number at the path of a row.
  const row = param.kind === 'choice' ? findRow(display, path) : undefined;
  const label = row?.label ?? findGivenName(display, path);
  if (!label || label === param.label) return parameter;
  const known = renamedParams.get(param);
  const renamed =
    known?.label === label ? known : { ...param, label, words: `${param.label}, ${param.words ?? ''}` };
  renamedParams.set(param, renamed);
  return { ...parameter, param: renamed };
}
