/**
 * Combines a module's demo with the settings that the user has made, which `userSettings.ts` finds. A setting is named
 * "agents", "seed", "topology" (the choice of a module), "network.loss" (a value) or "faults.crash" (a whole fault).
 * A `draft` is the demo's scenario, changed in place as those settings are carried over.
 */
import { type Demo, type DemoFamily, demoScenario } from '../../engine/contract/demo.ts';
import { exercisesProtocol } from '../../engine/contract/profile.ts';
import {
  type Choice,
  type Scenario,
  several,
  type SingleFamily,
  single,
} from '../../engine/contract/scenario.ts';
import { findInCatalog } from '../../engine/catalog.ts';
import { missingPrerequisite } from '../../document/availability.ts';
import {
  chooseModule,
  MAX_CONSENSUS_LATENCY,
  MIN_GROUP,
  removeUnusedModules,
  replaceChoice,
  shrinkUntilValid,
  trafficLimit,
  workloadDefaults,
} from './chooseModule.ts';
import { fits, moduleOf, moduleProfile, spreadsUpdates, workloadOf } from './compatibility.ts';
import { findUserSettings } from './userSettings.ts';

/** How far a size or latency that was chosen for another kind of system may be from a demo's own. */
const MAX_SIZE_RATIO = 3;
const MAX_LATENCY_RATIO = 2;

export interface DemoRequest {
  family: DemoFamily;
  id: string;
  scenario: Scenario;
  /** The examples and demos that the scenario came from. */
  presets: readonly Scenario[];
  /** The user's settings that are already part of the presets. */
  chosen: readonly string[];
  /** True if the user has kept a run, which another setting would make unfair, or has drawn a map or a picture. */
  keepsScenario: boolean;
}

export interface DemoChoice {
  scenario: Scenario;
  /** True if the module took its place in the user's scenario, and the demo's setting was not used. */
  isInPlace: boolean;
  /** The user's settings that the new scenario has, and those that did not fit it. */
  kept: string[];
  lost: string[];
}

/** The user's scenario, and which of its settings are the user's own. */
interface Source {
  scenario: Scenario;
  settings: ReadonlySet<string>;
}

/** A module of the user's scenario with only the values that the user has set. */
function withUserValues({ scenario, settings }: Source, family: SingleFamily): Choice | undefined {
  const choice = scenario[family];
  if (!choice) return undefined;
  const keys = [...settings]
    .filter((name) => name.startsWith(`${family}.`))
    .map((name) => name.split('.')[1]);
  const { params } = moduleOf(family, choice.id);
  const values = keys.map((key) => [key, choice[key] ?? params[key]?.default]);
  return { ...Object.fromEntries(values.filter(([, value]) => value !== undefined)), id: choice.id };
}

function sharesThroughProtocol({ learner }: Scenario): boolean {
  if (!learner) return false;
  const { params, profile } = moduleOf('learner', learner.id);
  return (
    profile?.sharesThroughProtocol ?? (learner.shares ?? params.shares?.default ?? 'nothing') !== 'nothing'
  );
}

/** Whether the user has chosen an environment other than the demo's, which should then stay. */
function keepsEnvironment({ scenario, settings }: Source, family: DemoFamily, demo: Scenario): boolean {
  const isUsers = (name: SingleFamily): boolean => [...settings].some((one) => one.split('.')[0] === name);
  if (family === 'environment' || scenario.environment.id === demo.environment.id) return false;
  // A protocol's demo brings its own environment, unless the protocol carries what the user's learners share.
  if (family === 'protocol')
    return sharesThroughProtocol(scenario) && (isUsers('learner') || isUsers('environment'));
  return isUsers('environment');
}

/** Whether a module that the user chose earlier still has a part to play in the demo. */
function canStay(draft: Scenario, demo: Demo, family: SingleFamily, id: string): boolean {
  if (family === 'environment') return false;
  if (family === 'protocol') {
    // The protocol must carry the demo's work, by agreeing on commands or by spreading updates.
    const doesTheWork = workloadOf(draft.environment.id) === 'commands' || spreadsUpdates(id);
    return demo.scenario.protocol !== undefined && fits(draft, family, id) && doesTheWork;
  }
  if (family === 'learner' || family === 'architecture')
    return draft[family] !== undefined && fits(draft, family, id);
  return missingPrerequisite(findInCatalog, draft, family, id) === null;
}

/** Carries over the user's module of a family that has one module. `subject` is the demo's own family. */
function carryModule(
  draft: Scenario,
  source: Source,
  family: SingleFamily,
  subject: DemoFamily,
  demo: Demo,
): void {
  const own = withUserValues(source, family);
  if (!own) return;
  const stays = family !== subject && source.settings.has(family) && canStay(draft, demo, family, own.id);
  if (stays && own.id !== draft[family]?.id) {
    // The latency sets the demo's time scale. Any other module comes as the user last saw it.
    if (family === 'network') draft.network = replaceChoice(family, own.id, draft.network);
    else draft[family] = { ...source.scenario[family], ...own };
  }
  // The user's values then go to whichever module the draft has, as far as that has the same parameters.
  const target = draft[family];
  if (target?.id === own.id) draft[family] = { ...target, ...own };
  else if (target && family !== 'environment') {
    // A parameter with a role also passes on its default, which must not replace the demo's value.
    const defaults = replaceChoice(family, target.id, { id: own.id });
    const carried = Object.entries(replaceChoice(family, target.id, own));
    draft[family] = {
      ...target,
      ...Object.fromEntries(carried.filter(([key, value]) => value !== defaults[key])),
    };
  }
}

/** Carries over the user's modules of the families that have a list of modules, such as faults. */
function carryModuleLists(draft: Scenario, source: Source): void {
  for (const family of several) {
    const own = (source.scenario[family] ?? []).filter(
      ({ id }) =>
        source.settings.has(`${family}.${id}`) &&
        missingPrerequisite(findInCatalog, draft, family, id) === null,
    );
    // The demo's sliders name its faults by position, so the user's version of one takes its place.
    const placed = (draft[family] ?? []).map((choice) => own.find(({ id }) => id === choice.id) ?? choice);
    if (own.length > 0) draft[family] = [...new Set([...placed, ...own])];
  }
}

/** Whether the user's agents are enough to show a demo. Any number is, if it was chosen for a module on its topic. */
function hasEnoughAgents(
  draft: Scenario,
  { scenario }: Source,
  family: DemoFamily,
  { topic }: Demo,
): boolean {
  const previous = family === 'protocol' && !exercisesProtocol(scenario) ? undefined : scenario[family];
  const isSameTopic = previous !== undefined && moduleOf(family, previous.id).demo?.topic === topic;
  return isSameTopic || scenario.agents >= Math.max(MIN_GROUP, draft.agents / MAX_SIZE_RATIO);
}

/** Whether a number of agents that was chosen for another scenario lets this one run smoothly. */
function suitsDemo(draft: Scenario, { scenario }: Source): boolean {
  const workload = workloadOf(draft.environment.id);
  const limits = [
    moduleProfile('protocol', draft.protocol.id).maxAgentsWhenChosen ?? Infinity,
    moduleProfile('environment', draft.environment.id).maxAgents ?? Infinity,
  ];
  if (workload !== workloadOf(scenario.environment.id))
    limits.push(workloadDefaults[workload].maxAgents, MAX_SIZE_RATIO * draft.agents);
  if (workload === 'updates') limits.push(trafficLimit(draft));
  // The demo's own size is always allowed.
  const mostAgents = Math.max(Math.min(...limits), draft.agents);
  const canRunAlone = draft.learner !== undefined;
  return scenario.agents <= mostAgents && (scenario.agents > 1 || canRunAlone);
}

const latencyOf = ({ network }: Scenario): number =>
  Number(network.meanSeconds ?? moduleOf('network', network.id).params.meanSeconds?.default);

/** A demo's pace and timeouts suit its own latency, and one that was chosen for another problem can stall it. */
function latencyLimit(demo: Scenario, { scenario }: Source): number {
  const own = MAX_LATENCY_RATIO * latencyOf(demo);
  if (demo.environment.id !== scenario.environment.id) return own;
  return workloadOf(demo.environment.id) === 'commands' ? Math.max(own, MAX_CONSENSUS_LATENCY) : Infinity;
}

/**
 * The demo's scenario, `plain`, with the user's settings. It is returned unchanged if they cannot be made valid.
 */
function withUserSettings(plain: Scenario, source: Source, family: DemoFamily, demo: Demo): Scenario {
  const { scenario, settings } = source;
  const draft = { ...plain };
  for (const singleFamily of single) carryModule(draft, source, singleFamily, family, demo);
  carryModuleLists(draft, source);
  if (settings.has('seed')) draft.seed = scenario.seed;
  if (settings.has('agents') && hasEnoughAgents(draft, source, family, demo) && suitsDemo(draft, source))
    draft.agents = scenario.agents;
  if (latencyOf(draft) > latencyLimit(plain, source))
    draft.network = { ...draft.network, meanSeconds: latencyOf(plain) };
  removeUnusedModules(draft);
  try {
    shrinkUntilValid(draft);
    return draft;
  } catch (error) {
    if (error instanceof RangeError) return plain;
    throw error;
  }
}

/** Whether the setting `name` of the scenario `before` is still in effect in `after`. */
function hasSetting(before: Scenario, after: Scenario, name: string): boolean {
  if (name === 'agents' || name === 'seed') return before[name] === after[name];
  const [field, key] = name.split('.');
  const list = several.find((family) => family === field);
  if (list) return after[list]?.some(({ id }) => id === key) ?? false;
  // A name without a key, such as "protocol", stands for the choice of the module itself.
  const family = field as SingleFamily;
  const [old, current] = [before, after].map((scenario) => {
    const choice = scenario[family];
    return choice && JSON.stringify(choice[key ?? 'id'] ?? moduleOf(family, choice.id).params[key]?.default);
  });
  return current !== undefined && old === current;
}

/** The scenario with which a module opens: its demo, with the user's settings wherever they fit. */
export function chooseDemo({
  family,
  id,
  scenario,
  presets,
  chosen,
  keepsScenario,
}: DemoRequest): DemoChoice {
  const { demo } = moduleOf(family, id);
  if (!demo) throw new RangeError(`${family}: "${id}" has no demo; expected a built-in module`);
  const settings = new Set([...chosen, ...findUserSettings(scenario, presets)]);
  const source = { scenario, settings };
  const plain = demoScenario(family, id, demo);
  const isInPlace =
    family !== 'environment' &&
    fits(scenario, family, id) &&
    (keepsScenario || keepsEnvironment(source, family, plain));
  const result = isInPlace
    ? chooseModule(scenario, family, id, 0)
    : withUserSettings(plain, source, family, demo);
  // Values that were carried over from the previous module take precedence over the demo's.
  if (isInPlace) result[family] = { ...demo.values, ...result[family], id };
  // The user has just replaced this family's module, so that choice is not reported as lost.
  const earlier = [...settings].filter((name) => name !== family);
  const kept = earlier.filter((name) => hasSetting(scenario, result, name));
  return { scenario: result, isInPlace, kept, lost: earlier.filter((name) => !kept.includes(name)) };
}
