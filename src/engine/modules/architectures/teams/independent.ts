/**
 * Each agent solves the whole task alone, with an equal share of the budget. The agents start at different
 * steps, so that together they cover the task even if none can finish it. One turn and its tokens are
 * reserved for aggregating their answers.
 *
 * If the answers are concatenated, the agents by default also split the reasoning of one attempt per step, as
 * in the matched budgets of arXiv:2512.08296. That makes the design cheap, and weak on sequential steps.
 */
import { formatShare } from '../../../contract/format.ts';
import { incentiveParams } from './incentives/params.ts';
import { aggregationParams } from './shared/aggregationParams.ts';
import { LATER_BENCHMARKS_MISS } from './shared/caveat.ts';
import { turnTokens } from './shared/context.ts';
import { planSubtasks } from './shared/coverage.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { independentDemo } from './shared/demos.ts';
import { taskBudget } from './shared/limits.ts';
import { RESULT } from './shared/messages.ts';
import { sharingParams, teamParams } from './shared/params.ts';
import { listRules } from './shared/rules.ts';
import { finishSoloAttempt, soloDesign, startNextAttempt } from './shared/singleAgent.ts';
import { addGroup, type Team } from './shared/state.ts';
import { IGNORES_SKILLS, REPEATS_WORK } from './shared/weaknesses.ts';

const SAME_ERROR = teamParams.sameError.default;

export const independent = defineTeam(
  {
    id: 'independent',
    label: 'Independent',
    words: 'ensemble, self-consistency, majority voting, parallel sampling, best of n',
    summary:
      'Simulated LLM agents each solve the whole task without communicating. Their answers are concatenated or put to a vote.',
    source:
      'Independent multi-agent system of arXiv:2512.08296; votes over answers as in Wang et al., Self-consistency, 2022.',
    profile: {
      caveat: LATER_BENCHMARKS_MISS,
      compareNotes: [
        {
          lists: ['architecture'],
          text: `Assumes that two wrong votes agree ${formatShare(SAME_ERROR)} of the time`,
          when: [
            { key: 'voting', not: 'concatenate' },
            { key: 'sameError', is: [SAME_ERROR] },
          ],
          unless: [{ key: 'population.skill', is: [1] }],
        },
      ],
      weaknesses: [
        {
          clause: 'a liar’s vote counts as much as an honest one',
          test: { words: 'Without dishonest agents', path: 'population.dishonest', value: 0 },
          when: [{ key: 'voting', is: ['alike'] }],
        },
        REPEATS_WORK,
        IGNORES_SKILLS,
      ],
    },
    demo: {
      ...independentDemo,
      rowValues: { voting: 'alike' },
      unshared: { key: 'repeated', remark: 'Each does the whole task, so Repeated work is 0' },
    },
    params: { ...teamParams, ...sharingParams, ...aggregationParams, ...incentiveParams },
  },
  {
    structure: ({ voting }) => ({ rule: voting === 'concatenate' ? 'join' : 'vote' }),
    messages: [RESULT],
    rules: listRules('read', 'attempt', 'retry', 'aggregate', 'submit'),
    start(team, available) {
      const { values, run } = team;
      const members = affordableMembers(team, available);
      if (members.length === 1) return soloDesign.start(team, members);
      const { voting, splitsBudget } = team.designValues;
      if (voting === 'concatenate' && splitsBudget) run.attemptShare = 1 / members.length;
      const budget = taskBudget(team) / members.length;
      const deadline = run.task.deadline - values.turnSeconds;
      members.forEach((agent, i) => {
        const firstStep = Math.floor((i * run.task.steps.length) / members.length);
        planSubtasks(team, addGroup(team, [agent], budget, deadline, firstStep), [agent]);
      });
      members.forEach((agent, i) =>
        startNextAttempt(team, run.groups[i], agent, aggregationReserve(team, agent)),
      );
    },
    onTurnEnd(team, agent) {
      const { groups, groupOf } = team.run;
      const group = groups[groupOf[agent]];
      finishSoloAttempt(team, group, agent);
      startNextAttempt(team, group, agent, aggregationReserve(team, agent));
    },
  },
);

/** Only as many agents take part as can each afford to read the task and attempt one step. */
function affordableMembers(team: Team, agents: readonly number[]): readonly number[] {
  const minTokens = (1 + team.values.readingTurns) * turnTokens(team, 0);
  const aggregationTokens = turnTokens(team, 1);
  const affordable = Math.floor((taskBudget(team) - aggregationTokens) / minTokens);
  return agents.slice(0, Math.max(1, affordable));
}

/** An agent's share of the tokens for the final turn, assuming a context with one more result than now. */
const aggregationReserve = (team: Team, agent: number): number =>
  turnTokens(team, team.run.contextSize[agent] + 1) / team.run.groups.length;
