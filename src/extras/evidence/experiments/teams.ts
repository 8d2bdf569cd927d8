import type { JsonObject } from '../../../engine/contract/values.ts';
import { log } from '../../../engine/math/index.ts';
import { expectedAccuracy } from '../../../engine/modules/architectures/teams/shared/reputation.ts';
import type { TeamState } from '../../../engine/modules/architectures/teams/shared/defineTeam.ts';
import { weightedJuryCorrect } from '../theory/jury.ts';
import { layerState } from '../layerState.ts';
import { CLOSED_LOOP, defaultScenario, finalMetric, PARALLEL_STEPS, runToVerdict } from '../simulation.ts';
import { meanOf, meanTolerance, proportionOf, proportionTolerance, replicate } from '../summary.ts';
import type { Outcome, Experiment } from '../types.ts';

const caseDefaults = { family: 'teams', how: 'engine' } as const;

const DIFFICULTY = 0.45;

interface Team {
  agents: number;
  tasks: number;
  /** The independent steps of each task. */
  steps: number;
  population: JsonObject;
  architecture: JsonObject;
}

/** A team on a closed loop of equally difficult tasks. */
const teamScenario = ({ agents, tasks, steps, population, architecture }: Team): JsonObject => ({
  ...defaultScenario,
  agents,
  network: { id: 'constant', meanSeconds: 0.1 },
  protocol: { id: 'broadcast' },
  environment: {
    id: 'tasks',
    arrivals: CLOSED_LOOP,
    shape: PARALLEL_STEPS,
    limit: tasks,
    steps,
    difficulty: DIFFICULTY,
    spread: 0,
    tools: 1,
  },
  population,
  architecture,
});

/** Inverts the engine's logistic success curve, whose steepness is 8. */
const skillForAccuracy = (p: number): number => DIFFICULTY + log(p / (1 - p)) / 8;

/** The accuracy of two experts and three novices. */
const JURY = [0.9, 0.9, 0.6, 0.6, 0.6];
const JURY_TASKS = 8000;

/** Votes count equally ("alike"), or by the log-odds of each juror's record of correct answers ("record"). */
type Voting = 'alike' | 'record';

/**
 * Yes-or-no questions, so all wrong answers are identical. The budget pays for one 400-token answer per juror
 * and for the final vote.
 */
const juryScenario = (tasks: number, voting: Voting): JsonObject =>
  teamScenario({
    agents: JURY.length,
    tasks,
    steps: 1,
    population: {
      id: 'classes',
      experts: 2,
      expertSkill: skillForAccuracy(0.9),
      noviceSkill: skillForAccuracy(0.6),
    },
    architecture: {
      id: 'independent',
      voting,
      tests: false,
      sameError: 1,
      handoffLoss: 0,
      firstTurn: 0,
      baseTokens: 400,
      contextTokens: 0,
      budget: 2.4,
    },
  });

function measureJury(voting: Voting, seed: number): Outcome {
  const scenario = juryScenario(JURY_TASKS, voting);
  const value = finalMetric({ ...scenario, seed }, 'environment.allRight') / 100;
  const weights = JURY.map((p) => (voting === 'alike' ? 1 : Math.log(p / (1 - p))));
  return {
    ...proportionOf(value, JURY_TASKS),
    scenario: { ...scenario, seed },
    reading: `Share of tasks answered correctly by the vote; enumeration of all 32 outcomes gives ${weightedJuryCorrect(JURY, weights).toFixed(5)}.`,
  };
}

/** The number of tasks after which a reputation is read. */
const OBSERVED_TASKS = 20;

function noviceReputation(seed: number): number {
  const world = runToVerdict({ ...juryScenario(OBSERVED_TASKS, 'record'), seed });
  const { reputation } = layerState<TeamState>(world, 'architecture');
  // An accuracy of 0.7 lies between the novices' and the experts'.
  const novice = world.traits.skill.findIndex((skill) => skill < skillForAccuracy(0.7));
  return expectedAccuracy(reputation, 0, novice);
}

/** Compares selfish agents' effort under three reward schemes. */
function compareIncentives(seed: number): Outcome {
  const scenario = (incentive: string): JsonObject =>
    teamScenario({
      agents: 7,
      tasks: 1000,
      steps: 6,
      population: { id: 'alike', skill: 0.8, selfish: 1 },
      architecture: { id: 'centralized', incentive },
    });
  const [team, difference, shapley] = ['team', 'difference', 'shapley'].map((incentive) =>
    finalMetric({ ...scenario(incentive), seed }, 'architecture.effort'),
  );
  return {
    value: 'equal share < difference rewards; equal share < Shapley',
    inOrder: difference > team && shapley > team,
    reps: 1,
    scenario: { ...scenario('difference'), seed },
    reading: `Effort is ${team.toFixed(0)}% under an equal share, ${difference.toFixed(0)}% under difference rewards and ${shapley.toFixed(0)}% under Shapley values.`,
  };
}

/** Heterogeneous teams: voting, reputation and incentives. */
export const teamCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'TEAM-jury-majority',
    scenario: { competences: JURY, weights: 'equal' },
    metric: 'P(correct)',
    expected: 0.877,
    tol: proportionTolerance(0.877, JURY_TASKS, 0.0005),
    kind: 'published',
    source:
      'Shapley & Grofman, Optimizing group judgmental accuracy in the presence of interdependencies, Public Choice 43, 1984: majority of (.9, .9, .6, .6, .6)',
    run: ({ seed }) => measureJury('alike', seed),
  },
  {
    ...caseDefaults,
    id: 'TEAM-jury-learned',
    scenario: { competences: JURY, weights: 'log-odds of beta reputations' },
    metric: 'P(correct), learning included',
    expected: 0.927,
    tol: proportionTolerance(0.927, JURY_TASKS, 0.005),
    kind: 'closed',
    source:
      'Jøsang & Ismail 2002 within Nitzan & Paroush 1982: the estimates converge to the optimal weights at little cost',
    run: ({ seed }) => measureJury('record', seed),
  },
  {
    ...caseDefaults,
    id: 'TEAM-beta-expectation',
    scenario: { competence: 0.6, verified: OBSERVED_TASKS },
    metric: 'mean reputation (r + 1)/(r + s + 2)',
    expected: (OBSERVED_TASKS * 0.6 + 1) / (OBSERVED_TASKS + 2),
    tol: meanTolerance(Math.sqrt(OBSERVED_TASKS * 0.6 * 0.4) / (OBSERVED_TASKS + 2), 400),
    kind: 'closed',
    source: 'Jøsang & Ismail, The beta reputation system, 2002, eq. for E(p), with r binomial',
    run: ({ seed, reps }) => ({
      ...meanOf(replicate(reps, seed, noviceReputation)),
      scenario: { ...juryScenario(OBSERVED_TASKS, 'record'), seed },
    }),
  },
  {
    ...caseDefaults,
    id: 'TEAM-incentives',
    scenario: { members: 7, selfish: 'all', effort_cost: 0.15 },
    metric: 'ranking of reward schemes by effort',
    expected: 'equal share < difference rewards; equal share < Shapley',
    tol: { type: 'order' },
    kind: 'published',
    source:
      'Holmström, Moral hazard in teams, 1982 (an equal share invites free riding); Wolpert & Tumer 2002 (difference rewards align)',
    how: 'order',
    run: ({ seed }) => compareIncentives(seed),
  },
];
