/** Turns the record of a finished task (its trail) into the animation that the team view (the stage) replays. */
import { EQUIVOCATING, type Host, LYING } from '../../../../contract/host.ts';
import {
  isMisrouted,
  type TaskOutcome,
  type TaskReplay,
  type TeamStructure,
} from '../../../../contract/replay.ts';
import type { StepModels } from '../../../../contract/task.ts';
import { agentSkill } from '../../../tasks/success.ts';
import { overlookedByAll } from './coverage.ts';
import type { Design } from './design.ts';
import { oddsOf } from './modelAttempts.ts';
import type { TeamValues } from './params.ts';
import type { Team } from './state.ts';
import type { FailureCause } from './totals.ts';
import type { Trail } from './trail.ts';

/** The view marks each agent's specialty with a letter, and has no room for that on more agents. */
const MAX_SPECIALISTS = 64;

/** The skill type at which an agent is best, or -1 if it is equally good at all. */
function findSpecialty({ traits }: Host, agent: number): number {
  const skills = Array.from({ length: traits.skills }, (_, type) => agentSkill(traits, agent, type));
  const best = Math.max(...skills);
  return skills.every((skill) => skill === best) ? -1 : skills.indexOf(best);
}

const isDishonest = ({ traits, byzantine }: Host, agent: number): boolean =>
  traits.honesty[agent] < 1 || byzantine[agent] === LYING || byzantine[agent] === EQUIVOCATING;

/** The crashes during the task. An agent that was already down is shown as crashing at its start. */
function listCrashes({ host, run }: Team, trail: Trail, agents: readonly number[]): Trail['crashes'] {
  const crashed = new Set(trail.crashes.map(({ agent }) => agent));
  const downThroughout = agents.filter((agent) => !host.alive[agent] && !crashed.has(agent));
  return [...downThroughout.map((agent) => ({ agent, at: run.startedAt })), ...trail.crashes];
}

/** For a task with a cheap and a strong LLM: which agents use the strong one, and the price of each. */
const describeModels = (team: Team, models: StepModels, agents: readonly number[]): TaskReplay['models'] => ({
  strong: agents.filter((agent) => oddsOf(team, models, agent) === models.strong),
  cheapPrice: models.cheap.price,
  strongPrice: models.strong.price,
});

function describeTeam<V extends TeamValues>(
  { host, designValues, run }: Team<V>,
  design: Design<V>,
  agents: readonly number[],
): TeamStructure & Pick<TaskReplay, 'orchestrator' | 'dishonest' | 'absentTeam'> {
  const team = {
    ...design.structure?.(designValues),
    orchestrator: run.orchestrator,
    dishonest: agents.filter((agent) => isDishonest(host, agent)),
  };
  if (!run.isSolo) return team;
  const hasTeam = design.structure !== undefined && host.n > 1;
  const absentTeam = hasTeam ? { ...team, orchestrator: design.isOrchestrated ? 0 : -1 } : undefined;
  return { orchestrator: -1, dishonest: [], absentTeam };
}

export function listOutcomes({ run }: Team, failure: FailureCause | undefined): TaskOutcome[] {
  const outcomes: TaskOutcome[] = failure ? ['failed', failure] : ['solved'];
  if (run.usage.votesCorrected > 0) outcomes.push('saved');
  if (run.usage.votesSpoiled > 0) outcomes.push('spoiled');
  if (run.usage.sharedMistakes > 0) outcomes.push('sharedMistake');
  if (failure && run.modelAttempts?.isFound) outcomes.push('notChosen');
  return outcomes;
}

/** What a lone agent finds in a later pass is no teammate's catch. */
function listCaught(team: Team, { planners, missedByFirst }: Trail): number[] {
  if (planners.every((agent) => agent === planners[0])) return [];
  const missing = overlookedByAll(team);
  return [...new Set(missedByFirst)].filter((step) => !missing.includes(step));
}

/** The outcomes that no metric counts, because only a recorded run knows them. */
function listRecordedOutcomes(replay: TaskReplay): TaskOutcome[] {
  const root = replay.causes.at(0);
  if (replay.outcomes?.includes('solved')) return replay.caught?.length ? ['caught'] : [];
  return root && replay.outcomes?.includes('error') && isMisrouted(replay, root) ? ['misrouted'] : [];
}

export function createReplay<V extends TeamValues>(
  team: Team<V>,
  design: Design<V>,
  trail: Trail,
  outcome: Pick<TaskReplay, 'steps' | 'causes' | 'outcomes'>,
): TaskReplay {
  const { host, designValues, run } = team;
  const { readings, attempts, aborted, reviews, debates, messages } = trail;
  const { models } = run.task.steps[0];
  const agents = Array.from({ length: host.n }, (_, agent) => agent);
  const hasSpecialties = host.traits.skills > 1 && host.n <= MAX_SPECIALISTS;
  // Agent 0 is the root, and counts as its own manager.
  const managerOf = (agent: number): number =>
    agent === 0 ? 0 : (design.managerOf?.(agent, host.n, designValues) ?? 0);
  const replay: TaskReplay = {
    ...describeTeam(team, design, agents),
    ...outcome,
    serial: run.task.serial,
    isRelay: run.task.isRelay,
    startedAt: run.startedAt,
    endedAt: host.now,
    agents: host.n,
    managers: design.managerOf && agents.map(managerOf),
    specialties: hasSpecialties ? agents.map((agent) => findSpecialty(host, agent)) : undefined,
    models: models && describeModels(team, models, agents),
    crashes: listCrashes(team, trail, agents),
    caught: listCaught(team, trail),
    readings,
    attempts,
    aborted,
    reviews,
    debates,
    messages,
  };
  replay.outcomes = replay.outcomes?.concat(listRecordedOutcomes(replay));
  return replay;
}
