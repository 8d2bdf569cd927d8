/** Names a run after the one setting that tells it from others, in the words of that setting's control. */
import { inSentence } from '../analysis/studies/sweep/format.ts';
import type { StandIn } from '../content/examples/finding.ts';
import type { DisplaySettings } from '../content/schema/display.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import type { Difference } from './differences.ts';
import { withSliderLabel } from './markers.ts';
import { type Catalog, findParameter, modulesOf } from './parameters.ts';
import { describeSwitching, switchValue } from './switches.ts';
import { capitalize } from './format.ts';
import { MAX_QUOTED_LENGTH } from './quantity.ts';
import { nameLimit } from './settingNames.ts';
import { rowLimits } from '../content/schema/rows.ts';
import { findOptionAt } from './rows.ts';

export interface RunName {
  label: string;
  /** For a label that states settings and is no noun: what follows "the setup with" in a sentence. */
  setup?: string;
  /** Set if no setting names the run, and its label only says which run it is. */
  standIn?: StandIn;
}

export const asGiven = (label: string | undefined): RunName | undefined =>
  label === undefined ? undefined : { label };

/** A longer name of a module or a setting is shortened, if it can be. */
export const MAX_NAME_LENGTH = 24;
/** For the generated name of a run. The examples' own labels are as long. Names that were typed or stored stay whole. */
const USUAL_RUN_NAME_LENGTH = 32;
/** For a name that needs several parts, such as a module and a setting. */
export const MAX_RUN_NAME_LENGTH = 40;

export const EARLIER = 'Earlier settings';

/** "Small world" for "Small world (Watts–Strogatz)". */
export const dropSource = (label: string): string => label.replace(/ \(.*\)$/, '');

export const namePresence = (label: string, isPresent: boolean): string =>
  isPresent ? label : `No ${inSentence(label)}`;

/** "9 Byzantine agents" or "1 worker per agent", if the label says what is counted. */
function nameCount(label: string, count: string): string | undefined {
  const match = /^(?:Number of )?((?:[\w-]+ )?\w+[^su]s)( per .+)?$/.exec(label);
  if (!match || !/^[\d,]+$/.test(count)) return undefined;
  const [, things, rest = ''] = match;
  const noun = count === '1' ? things.replace(/ies$/, 'y').replace(/(?<=[cs]h|ss)es$|s$/, '') : things;
  return `${count} ${inSentence(noun)}${rest}`;
}

/** "Liars", "No liars", "Reconnect on" or "Fanout 3". `difference` is what `scenario` has. */
export function nameSetting(
  catalog: Catalog,
  display: DisplaySettings | undefined,
  scenario: Scenario,
  difference: Difference,
): string {
  const { path, text, missing } = difference;
  if (missing) return path === 'population' ? 'Default population' : namePresence(missing, false);
  const option = findOptionAt(catalog, display, scenario, path);
  if (option) return option.label;
  const parameter = findParameter(catalog, scenario, path);
  if (!parameter) return capitalize(text.length > MAX_NAME_LENGTH ? dropSource(text) : text);
  const { param, value } = parameter;

  const obstacle = display?.obstacles?.find((one) => one.path === path);
  if (obstacle) return namePresence(obstacle.label, value === switchValue(obstacle, true));
  const switched = describeSwitching(display, { time: 0, do: 'set', path, value });
  if (switched) return switched.replace(':', '');
  const enabled = modulesOf(catalog, scenario).find((module) => path === `${module.path}.enabled`);
  if (enabled) return namePresence(enabled.description.label, value === true);
  const limit = rowLimits(display).find((one) => one.path === path);
  if (limit && (value === limit.value || value === 0)) return namePresence(nameLimit(limit), value !== 0);

  const [label, shown] = withSliderLabel(text, difference, display).split(' = ');
  // A text such as a map is too long to quote.
  if (shown === undefined || (param.kind === 'text' && String(value).length > MAX_QUOTED_LENGTH))
    return label;
  const counted = param.kind === 'number' ? nameCount(label, shown) : undefined;
  // Without a colon, a label that ends in a digit would run into its value.
  if (param.kind !== 'choice') return counted ?? `${label}${/\d$/.test(label) ? ':' : ''} ${shown}`;
  const whole = `${label}: ${shown}`;
  // "Majority vote" can stand without its setting's name, but one word such as "Constant" cannot.
  return whole.length > MAX_NAME_LENGTH && dropSource(shown).includes(' ') ? shown : whole;
}

/** Drops words from the middle, since a setting's name begins with its subject and ends with its value. */
function shorten(name: string, room: number): string {
  const words = name.split(' ');
  let short = name;
  for (let kept = words.length - 1; kept > 1 && short.length > room; kept--)
    short = `${words.slice(0, Math.floor(kept / 2)).join(' ')}… ${words.slice(-Math.ceil(kept / 2)).join(' ')}`;
  return short.length > room ? `${name.slice(0, room - 1)}…` : short;
}

/**
 * "Fanout 3, loss 10%". If they do not all fit, only the first few that are `needed` stay. The others are counted, as in
 * "SARSA + 2 more", since one of them may decide.
 */
export function joinNames([first, ...others]: readonly string[], needed = 1, join = ', '): string {
  const all = [first, ...others.map(inSentence)];
  const room = needed > 1 ? MAX_RUN_NAME_LENGTH : USUAL_RUN_NAME_LENGTH;
  if (all.join(', ').length <= room) return all.join(join);
  const rest = all.length > needed ? ` + ${all.length - needed} more` : '';
  return `${shorten(all.slice(0, needed).join(', '), room - rest.length)}${rest}`;
}

/** Names earlier settings by what they had instead. Undefined if nothing differs. */
export function nameEarlier(
  catalog: Catalog,
  display: DisplaySettings | undefined,
  earlier: Scenario,
  differences: readonly Difference[],
): string | undefined {
  if (differences.length === 0) return undefined;
  // After Undo, it is the earlier settings that have the user's changes.
  if (differences.length > 1) return EARLIER;
  return `Before: ${inSentence(nameSetting(catalog, display, earlier, differences[0]))}`;
}
