/**
 * A pipeline. The steps are split into equal stages, one per agent. Each agent works through its stage alone
 * and hands all results so far to the next. The work can be reviewed at every handoff or at the end.
 */
import { OPEN } from '../../../contract/work.ts';
import { mostCommon } from '../../remedies/shared/vote.ts';
import { incentiveParams } from './incentives/params.ts';
import { contentIntact, drawHandoffLoss, lossOf, relayParams, relayScaling } from './relay.ts';
import { relayScenes, rememberItem } from './relayScene.ts';
import { eligibleAgents } from './shared/availableAgents.ts';
import { turnsToSeconds } from './shared/context.ts';
import { planSubtasks } from './shared/coverage.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { chainDemo } from './shared/demos.ts';
import { canAfford, passLimits } from './shared/limits.ts';
import { RESULT, REVIEW } from './shared/messages.ts';
import { passParams, sharingParams, teamParams } from './shared/params.ts';
import { listRules, RULES } from './shared/rules.ts';
import { teamScaling } from './shared/scaling.ts';
import { finishSoloAttempt, startNextAttempt } from './shared/singleAgent.ts';
import {
  finishStageReview,
  pipelineParams,
  type PipelineValues,
  startStageReview,
} from './shared/stageReview.ts';
import { addGroup, type Group, type Team } from './shared/state.ts';
import { logCommunication, reportTokens, scheduleTurnEnd, sendResults } from './shared/turn.ts';
import { IGNORES_SKILLS, REPEATS_WORK, WORKS_IN_ORDER } from './shared/weaknesses.ts';

const params = {
  ...teamParams,
  ...sharingParams,
  ...relayParams,
  ...passParams,
  ...pipelineParams,
  ...incentiveParams,
};

const pipeline = defineTeam<typeof params>(
  {
    id: 'chain',
    label: 'Pipeline',
    words: 'chain, sequential, prompt chaining, assembly line, handoff, relay, ChatDev',
    summary: 'Each simulated LLM agent does one stage of the task and hands all results to the next.',
    source:
      'Sequential pipelines of agents; Qian et al., ChatDev, 2023; chain topology in MacNet, Qian et al. 2024.',
    profile: { weaknesses: [WORKS_IN_ORDER, REPEATS_WORK, IGNORES_SKILLS] },
    demo: chainDemo,
    params,
  },
  {
    structure: () => ({ links: 'line' }),
    messages: [RESULT, REVIEW],
    rules: listRules('read', 'attempt', 'retry', 'stageReview', 'handoff', 'submit'),
    toTeamValues: (values) => ({ ...values, handoffLoss: lossOf(values).loss }),
    remember: rememberItem,
    start(team, [first]) {
      const { budget, deadline } = passLimits(team);
      // The group's only member is the agent whose stage is running.
      const group = addGroup(team, [first], budget, deadline);
      drawHandoffLoss(team, lossOf(team.designValues));
      planSubtasks(team, group, [first]);
      advancePipeline(team, group);
    },
    onTurnEnd(team, agent) {
      const [group] = team.run.groups;
      // Each of these is the step that the agent has just reviewed or attempted, or -1. After a handoff, both are -1.
      if (team.run.reviewing[agent] >= 0) finishStageReview(team, group, agent);
      else if (team.run.currentStep[agent] >= 0) finishSoloAttempt(team, group, agent);
      advancePipeline(team, group);
    },
    onCrash(team, agent) {
      team.run.reviewing[agent] = -1;
      if (team.run.activeTurns === 0) advancePipeline(team, team.run.groups[0]);
    },
  },
);

/** The pipeline, with the metric, the scene and the scaling study of a relay added (see relay.ts). */
export const chain: typeof pipeline = {
  ...pipeline,
  metrics: [...(pipeline.metrics ?? []), contentIntact],
  scenes: (state, ...rest) => [
    ...(pipeline.scenes?.(state, ...rest) ?? []),
    ...relayScenes(state.history, state.run),
  ],
  scaling: (values, scenario) =>
    scenario.environment.shape === 'relay' ? relayScaling(values, scenario) : teamScaling(values, scenario),
};

/** Runs the current stage and any steps that earlier stages skipped, then hands off. Agent i has stage i. */
function advancePipeline(team: Team<PipelineValues>, group: Group): void {
  const { host, run } = team;
  const stepCount = run.task.steps.length;
  const stages = Math.min(host.n, stepCount);
  const [current] = group.members;
  const next = eligibleAgents(host, run.task).find((agent) => agent > current && agent < stages);
  const isLastStage = next === undefined;
  if (host.alive[current]) {
    const stageEnd = isLastStage ? stepCount : Math.floor(((current + 1) * stepCount) / stages);
    const lastStep = stageEnd - 1;
    const reservedTokens = 0;
    startNextAttempt(team, group, current, reservedTokens, lastStep);
    // If no attempt has started, the stage is over.
    if (run.activeTurns > 0) return;
    if (startStageReview(team, group, current, lastStep, isLastStage)) return;
  }
  if (isLastStage) return;
  group.members = [next];
  // A crashed agent hands nothing off, so the next one starts at once.
  if (host.alive[current]) startHandoff(team, group, current, next);
  else advancePipeline(team, group);
}

/** Sends all results so far to the next agent, if that is affordable. */
function startHandoff(team: Team, group: Group, sender: number, recipient: number): void {
  const { host, values, run } = team;
  const finished = [...run.task.steps.keys()].filter((step) => mostCommon(group.votes, step) !== OPEN);
  const seconds = turnsToSeconds(team, sender, values.messageTurns);
  if (!canAfford(team, group, reportTokens(team, finished.length), seconds)) return;
  sendResults(team, group, sender, [recipient], finished, seconds);
  host.log?.followed(sender, RULES.handoff);
  for (const agent of [sender, recipient]) logCommunication(team, agent, host.now, host.now + seconds);
  scheduleTurnEnd(team, sender, seconds);
}
