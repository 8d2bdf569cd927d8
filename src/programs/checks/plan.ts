/**
 * Check tests a user's program in many runs with random faults, called trials. This works out what all trials
 * share: the goals that the program must meet, the environment that exercises them, and the numbers of agents.
 * "Work" means the updates to broadcast or the client requests to serve.
 */
import {
  type ProgramModule,
  programsOf,
  type ProtocolGoal,
  protocolGoals,
} from '../../engine/contract/program.ts';
import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import { show } from '../../engine/contract/values.ts';
import type { Parts } from '../../engine/kernel/parts.ts';
import { assembleParts } from '../../engine/open.ts';
import { resolveModule } from '../../engine/programs.ts';
import { completing } from '../../engine/scenario/parse.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import {
  type CheckRequest,
  type CheckSettings,
  type FaultKind,
  faultKinds,
  type Property,
} from '../check.ts';
import { type Pilot, runPilot } from './pilot.ts';
import { listProperties } from './properties.ts';

export interface CheckPlan {
  /** Validated, and without the scenario's own faults. */
  scenario: Scenario;
  settings: CheckSettings;
  /** The values of `agents` that trials draw from. */
  sizes: readonly number[];
  faults: readonly FaultKind[];
  goals: readonly ProtocolGoal[];
  properties: readonly Property[];
  /** Whether the user has set a bound on messages or latency, or a baseline to beat. */
  hasBudget: boolean;
  /** What the program handles, of the work that its environment creates. */
  workload: 'updates' | 'requests' | null;
  /** Whether it serves requests through a log, and not only with replies. */
  hasLog: boolean;
  /** Whether the environment goes on creating work by itself. */
  hasMoreWork: boolean;
  /** Whether Check may add work. A limit that the user has set forbids that. */
  addsWork: boolean;
  /** Whether the clients' keys and timeout are Check's to choose. */
  choosesClients: boolean;
  /** What a run without faults showed about the program. Null if the protocol is not a program. */
  pilot: Pilot | null;
  /** A run yields to its caller whenever this returns true. */
  isLate?: () => boolean;
}

/** How often each number of agents is tried. Most bugs need only three agents, and small runs are cheap. */
const SIZE_WEIGHTS = { 3: 18, 4: 4, 5: 8, 6: 1, 7: 1 };
const VARIED_SIZES = Object.entries(SIZE_WEIGHTS).flatMap(([agents, weight]) =>
  Array<number>(weight).fill(Number(agents)),
);

/** The environment that creates a goal's work. `limit: 1` stops it after one update or request, and 0 never does. */
const ENVIRONMENTS: Partial<Record<ProtocolGoal, Choice>> = {
  broadcast: { id: 'facts', limit: 1 },
  replication: { id: 'records', limit: 1 },
};

/** The scenario's modules and graph, or null if its topology is invalid or disconnected with this size and seed. */
export function* tryAssembling(scenario: Scenario): Resumable<Parts | null> {
  try {
    const parts = yield* assembleParts(yield* completing(scenario));
    return parts.graph.warnings?.length ? null : parts;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * The environment that the main goal needs, if the scenario has another. `declared` are the program's own goals, and
 * `goal` is one that the user asked to check.
 */
function findNeededEnvironment(
  scenario: Scenario,
  declared: readonly ProtocolGoal[],
  goal?: ProtocolGoal,
): Choice | null {
  const { id } = scenario.environment;
  const needs = (goal ? [goal] : declared).flatMap((one) => ENVIRONMENTS[one] ?? []);
  if (needs.length === 0 || needs.some((needed) => needed.id === id)) return null;
  if (!scenario.learner && !scenario.architecture) return needs[0];
  // The protocol only carries the messages of a learner or team, which need their own environment.
  if (!goal) return null;
  throw new RangeError(`environment.id: ${show(id)}; expected "${needs[0].id}" to check ${goal}`);
}

function* listSizes(scenario: Scenario): Resumable<number[]> {
  const valid = new Set<number>();
  for (const agents of new Set(VARIED_SIZES))
    if (yield* tryAssembling({ ...scenario, agents })) valid.add(agents);
  return valid.size > 0 ? VARIED_SIZES.filter((agents) => valid.has(agents)) : [scenario.agents];
}

/** The goals that the user or the program names, and that this environment can exercise. */
function listGoals(
  declared: readonly ProtocolGoal[],
  environment: Choice,
  chosen?: ProtocolGoal,
): ProtocolGoal[] {
  const isNamed = (goal: ProtocolGoal): boolean => goal === chosen || declared.includes(goal);
  const fitsEnvironment = (goal: ProtocolGoal): boolean =>
    (ENVIRONMENTS[goal] ?? environment).id === environment.id;
  const goals = protocolGoals.filter((goal) => isNamed(goal) && fitsEnvironment(goal));
  if (goals.includes('broadcast') && environment.updates === false)
    throw new RangeError('environment.updates: false; expected true to check broadcast');
  return goals;
}

function findWorkload(goals: readonly ProtocolGoal[]): CheckPlan['workload'] {
  if (goals.includes('replication')) return 'requests';
  return goals.includes('broadcast') ? 'updates' : null;
}

export function* planCheck(request: CheckRequest, isLate?: () => boolean): Resumable<CheckPlan> {
  // `varies` says what the user has left for Check to choose.
  const { settings, varies } = request;
  // The scenario's own faults would never stop, so that liveness could not be checked.
  const { faults: _faults, ...given } = normalizeScenario(request.scenario).scenario as unknown as Scenario;
  // `complete` has all defaults. The plan keeps `given`, which shows what the user has left unset.
  const complete = yield* completing(given);
  const families = programsOf(complete).map(({ family }) => family);
  const hasProtocolProgram = families.includes('protocol');
  if (families.length === 0 || (settings.goal && !hasProtocolProgram))
    throw new RangeError(
      `protocol.id: ${show(complete.protocol.id)}; expected a program (--set protocol.source=@FILE)`,
    );
  const program = hasProtocolProgram ? (resolveModule('protocol', complete.protocol) as ProgramModule) : null;
  const declaredGoals = program?.goals ?? [];
  const replacement = findNeededEnvironment(complete, declaredGoals, settings.goal);
  const scenario = replacement ? { ...given, environment: replacement } : given;
  const environment = replacement ?? complete.environment;
  const goals = listGoals(declaredGoals, environment, settings.goal);
  const workload = findWorkload(goals);
  const choosesWorkload = replacement !== null || varies?.workload === true;
  return {
    scenario,
    settings,
    sizes: varies?.agents ? yield* listSizes(scenario) : [scenario.agents],
    faults: settings.faults ?? faultKinds,
    goals,
    properties: listProperties(goals, settings, program?.reports ?? []),
    hasBudget: [settings.maxMessages, settings.maxLatency, settings.baseline].some(
      (one) => one !== undefined,
    ),
    workload,
    hasLog: workload === 'requests' && (program?.reports?.includes('commit') ?? false),
    hasMoreWork: workload !== null && environment.limit !== 1,
    addsWork: workload !== null && (choosesWorkload || environment.limit === 0),
    choosesClients: workload === 'requests' && choosesWorkload,
    pilot: hasProtocolProgram ? yield* runPilot(scenario, isLate) : null,
    isLate,
  };
}
