import type { PinnedRun, PlaygroundDocument, RunSpec } from '../../../content/documents/document.ts';
import type { Example, ReadSetting } from '../../../content/examples/example.ts';
import { examples } from '../../../content/examples/index.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { formatParamValue } from '../../common/store/quantity.ts';
import { nameInScenario } from '../../session/agentNames.ts';
import { describeCommand, mergeDrags } from './markers.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  isSameValue,
  modulesOf,
  type Parameter,
  parametersOf,
  type ScenarioModule,
  withLiveValues,
} from './parameters.ts';

/** Lists how two runs differ, and names the compared runs by those differences. */

const MAX_LABEL_PARTS = 4;

export interface Difference {
  /** A module path, a parameter path, "agents", "seed" or "commands". */
  path: string;
  text: string;
}

export const countAgents = (count: number): string =>
  `${count.toLocaleString('en-US')} ${count === 1 ? 'agent' : 'agents'}`;

function describeParameter(scenario: Scenario, { path, param, value }: Parameter): Difference {
  const nameOf = (index: string): string =>
    Number(index) < 0 ? 'none' : nameInScenario(scenario, Number(index));
  const listsAgents = param.refersToAgents && param.kind !== 'table' && /^[-\d\s,]+$/.test(String(value));
  const text = listsAgents ? String(value).replace(/-?\d+/g, nameOf) : formatParamValue(param, value);
  return { path, text: `${param.label} = ${text}` };
}

const describeRunCommand = (catalog: Catalog, { scenario }: RunSpec, command: Command): string =>
  describeCommand(catalog, scenario, command, (agent) => nameInScenario(scenario, agent));

function counterpart(module: ScenarioModule, others: ScenarioModule[]): ScenarioModule | undefined {
  const matches = others.filter(({ description }) => description === module.description);
  return matches.find(({ path }) => path === module.path) ?? matches[0];
}

/** What `scenario` has where it differs from `base`: modules first, then numbers. */
export function scenarioDifferences(catalog: Catalog, scenario: Scenario, base: Scenario): Difference[] {
  const own = modulesOf(catalog, scenario);
  const others = modulesOf(catalog, base);
  const modules: Difference[] = [];
  const values: Difference[] = [];
  if (scenario.agents !== base.agents) values.push({ path: 'agents', text: countAgents(scenario.agents) });
  for (const module of own) {
    const same = counterpart(module, others);
    if (!same) modules.push({ path: module.path, text: module.description.label });
    // A module that replaces another is compared on the parameters that both have.
    const other = same ?? others.find(({ path }) => path === module.family);
    if (!other) continue;
    const baseParameters = parametersOf({ ...other, path: module.path });
    // Where both leave a parameter at their own default, naming the module says it all.
    const isDefault = ({ param, value }: Parameter): boolean => isSameValue(value, param.default);
    const changed = parametersOf(module).filter((parameter) =>
      baseParameters.some(
        (old) =>
          old.path === parameter.path &&
          old.param.label === parameter.param.label &&
          !isSameValue(parameter.value, old.value) &&
          !(isDefault(parameter) && isDefault(old)),
      ),
    );
    values.push(...changed.map((parameter) => describeParameter(scenario, parameter)));
  }
  for (const other of others) {
    const isMissing = isListFamily(other.family) ? !counterpart(other, own) : !scenario[other.family];
    if (isMissing) modules.push({ path: other.path, text: `without ${other.description.label}` });
  }
  if (scenario.seed !== base.seed) values.push({ path: 'seed', text: `seed ${scenario.seed}` });
  return [...modules, ...values];
}

/** The numbers in a text, and its words of at least three letters. */
const wordsOf = (text: string): string[] => text.toLowerCase().match(/\d+(?:[.,]\d+)*|\p{L}{3,}/gu) ?? [];

/** A run's given name, unless it mentions a module or value that the run no longer has. */
export function labelAfterChange(
  catalog: Catalog,
  label: string | undefined,
  before: Scenario,
  after: Scenario,
): string | undefined {
  if (label === undefined) return undefined;
  const wordsFor = (own: Scenario, other: Scenario): string[] =>
    scenarioDifferences(catalog, own, other).flatMap(({ path, text }) =>
      path === 'seed' || text.startsWith('without ') ? [] : wordsOf(text),
    );
  const kept = new Set(wordsFor(after, before));
  const lost = new Set(wordsFor(before, after).filter((word) => !kept.has(word)));
  return wordsOf(label).some((word) => lost.has(word)) ? undefined : label;
}

/** The commands that `others` does not contain. */
export function commandsWithout(commands: readonly Command[], others: readonly Command[]): Command[] {
  const keyOf = (command: Command): string => JSON.stringify(command, Object.keys(command).sort());
  const known = new Set(others.map(keyOf));
  return commands.filter((command) => !known.has(keyOf(command)));
}

export function runDifferences(catalog: Catalog, run: RunSpec, base: RunSpec): Difference[] {
  const found = scenarioDifferences(catalog, run.scenario, base.scenario);
  for (const command of mergeDrags(commandsWithout(run.commands, base.commands), Infinity))
    found.push({ path: command.path ?? 'commands', text: describeRunCommand(catalog, run, command) });
  for (const command of commandsWithout(base.commands, run.commands)) {
    const { path = 'commands' } = command;
    if (found.some((difference) => difference.path === path)) continue;
    const parameter = findParameter(catalog, run.scenario, path);
    const value = run.commands.findLast((own) => own.path === path)?.value;
    if (parameter)
      found.push(describeParameter(run.scenario, { ...parameter, value: value ?? parameter.value }));
    else found.push({ path, text: `without “${describeRunCommand(catalog, base, command)}”` });
  }
  return found;
}

function summarize(differences: readonly Difference[]): string {
  const texts = differences.slice(0, MAX_LABEL_PARTS).map(({ text }) => text);
  const rest = differences.length - texts.length;
  return texts.join(', ') + (rest > 0 ? ` and ${rest} more` : '');
}

/** Names the run before the latest change by what it had instead. */
export function describePrevious(catalog: Catalog, previous: RunSpec, current: RunSpec): string {
  const differences = runDifferences(catalog, previous, current);
  if (differences.length === 0) return 'Previous run';
  return differences.length === 1 ? `Before: ${differences[0].text}` : 'Before your changes';
}

const exampleRuns = ({ document }: Example): PinnedRun[] => [document, ...document.pinned];

/** The example, if a run is one of those that it compares and the user has not named it. */
function exampleOfRun(document: PlaygroundDocument, run: PinnedRun): Example | undefined {
  const example = examples.find(({ id }) => id === document.example);
  if (!example?.document.pinned.length || (run !== document && !run.linked)) return undefined;
  const isOwnName = run.label === undefined || exampleRuns(example).some(({ label }) => label === run.label);
  return isOwnName ? example : undefined;
}

/** The paths of the settings in which an example's run differs from its first, or any of its runs if it has no name. */
export function contrastOf(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): string[] {
  const original = exampleOfRun(document, run)?.document;
  if (!original) return [];
  const named = original.pinned.filter(({ label }) => label === run.label);
  return (named.length > 0 ? named : original.pinned)
    .flatMap(({ scenario }) => [
      ...scenarioDifferences(catalog, scenario, original.scenario),
      ...scenarioDifferences(catalog, original.scenario, scenario),
    ])
    .map(({ path }) => path);
}

export function settingsOf(catalog: Catalog, { scenario, commands }: RunSpec): ReadSetting {
  const settings = withLiveValues(scenario, commands);
  return (path) => findParameter(catalog, settings, path)?.value;
}

/**
 * A name for one of an example's runs that agrees with its present settings. Undefined if it is not such a run, or
 * if only its differences from the other runs can name it.
 */
function nameExampleRun(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): string | undefined {
  const example = exampleOfRun(document, run);
  if (!example) return undefined;
  const others = [document, ...document.pinned].filter((other) => other !== run);
  const name = example.nameRun?.(
    settingsOf(catalog, run),
    others.map((other) => settingsOf(catalog, other)),
  );
  if (name) return name;
  // A run that lost its name gets it back with its settings.
  const original = exampleRuns(example).find(({ label }) =>
    run.label === undefined ? others.every((other) => other.label !== label) : label === run.label,
  );
  if (original?.label === undefined) return undefined;
  const settings = withLiveValues(run.scenario, run.commands);
  const contrast = contrastOf(catalog, document, { ...original, linked: true });
  const isSlider = (path: string): boolean =>
    example.document.view.controls?.includes(path) === true &&
    findParameter(catalog, settings, path)?.param.kind === 'number';
  const changes = scenarioDifferences(catalog, settings, original.scenario);
  const defining = changes.filter(({ path }) => contrast.includes(path) && !isSlider(path));
  if (defining.length > 0) return summarize(defining);
  // Sliders leave the words of the label valid, so only its numbers are checked.
  const numbers = original.label.replace(/\p{L}/gu, '');
  const isStillAccurate = labelAfterChange(catalog, numbers, original.scenario, settings) !== undefined;
  return isStillAccurate ? original.label : summarize(changes);
}

/**
 * The label to store with a run of a revised document. An example's own label stays while it is true, and is
 * otherwise left to `runLabels`. Any other run gets `fallback`.
 */
export function reviseLabel(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: PinnedRun,
  fallback: string | undefined,
): string | undefined {
  const example = exampleOfRun(document, run);
  if (!example) return fallback;
  const name = nameExampleRun(catalog, document, run);
  return exampleRuns(example).find(({ label }) => label === name)?.label;
}

/** The current run's given name, or else what sets it apart from every pinned run. */
function nameCurrentRun(catalog: Catalog, document: PlaygroundDocument): string {
  const [first = [], ...rest] = document.pinned.map((run) => runDifferences(catalog, document, run));
  const distinctive = first.filter(({ path }) =>
    rest.every((list) => list.some((other) => other.path === path)),
  );
  // A live change of a distinctive setting is listed later, and makes a given name untrue.
  const latest = [...new Map(distinctive.map((difference) => [difference.path, difference])).values()];
  return ((latest[0] === distinctive[0] ? document.label : undefined) ?? summarize(latest)) || 'This run';
}

/** Distinct names for the current run and then each pinned run. */
export function runLabels(catalog: Catalog, document: PlaygroundDocument): string[] {
  const pinned = document.pinned.map(
    (run) =>
      nameExampleRun(catalog, document, run) ??
      run.label ??
      `Pinned: ${summarize(runDifferences(catalog, run, document)) || 'same settings'}`,
  );
  const name = nameExampleRun(catalog, document, document) ?? nameCurrentRun(catalog, document);
  // A run that got another's settings during playback still differs from it in its past.
  const isChanged = commandsWithout(
    document.commands,
    document.pinned.at(pinned.indexOf(name))?.commands ?? [],
  ).some((command) => command.do === 'set' && command.time > 0);
  const remark = isChanged ? 'set during the run' : 'this run';
  const labels = [pinned.includes(name) ? `${name} (${remark})` : name, ...pinned];
  return labels.map((label, index) => (labels.indexOf(label) === index ? label : `${label} (${index})`));
}
