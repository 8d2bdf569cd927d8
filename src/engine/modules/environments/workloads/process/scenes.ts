import type { Host } from '../../../../contract/host.ts';
import type { ProcessStepPicture } from '../../../../contract/processPicture.ts';
import {
  agentCapacityPerHour,
  backShare,
  capacityPerHour,
  paidStartSeconds,
  withUsualConflicts,
} from '../../../../contract/processSteps.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { countBusyAgents, IDLE, type ProcessState, STARTING, tokensAt, WORKING } from './state.ts';

function pictureSteps(state: ProcessState, { n, now }: Host): ProcessStepPicture[] {
  const { process, stations, trail } = state;
  const { steps, arrivalsPerHour, tasks } = process;
  const usual = withUsualConflicts(process, n);
  let flow = Math.min(agentCapacityPerHour(usual, Math.min(n, tasks || n)), arrivalsPerHour || Infinity);
  return steps.map((step, index) => {
    const { meanSeconds, busy, forSlot, forTokens } = stations[index];
    const { limit, rate, rateSeconds, uses } = step;
    const capacity = capacityPerHour(usual.steps, index, n);
    // A step after the hand-off lets no more through than it can do.
    flow = Math.min(flow, capacity);
    return {
      ...step,
      width: Math.min(limit || Infinity, (rate * meanSeconds) / (uses * rateSeconds) || Infinity),
      load: flow / capacity,
      backShare: backShare(step, countBusyAgents(state)),
      tokens: tokensAt(state, index, now),
      working: busy,
      waiting: forSlot.length + forTokens.length,
      queue: [...forSlot.agents, ...forTokens.agents],
      passes: [...(trail?.steps[index].passes.values() ?? [])],
    };
  });
}

export function scenes(state: ProcessState, host: Host): Scene[] {
  const { process, trail, activity, stepOf } = state;
  if (!trail) return [];
  const startSeconds = paidStartSeconds(process);
  const starting = [...activity.keys()].filter((agent) => activity[agent] === STARTING);
  return [
    {
      kind: 'process',
      label: 'Steps',
      main: true,
      steps: pictureSteps(state, host),
      agentSteps: state.agentSteps,
      arrivalsPerHour: process.arrivalsPerHour,
      tasks: process.tasks,
      ...(startSeconds > 0 && { start: { seconds: startSeconds, agents: starting } }),
      ...(state.wave && { wave: state.wave.count }),
      agents: trail.agents.map(({ move, isFreed, pass }, agent) => ({
        step: activity[agent] === IDLE || activity[agent] === STARTING ? null : stepOf[agent],
        pass: activity[agent] === WORKING ? pass : null,
        move,
        isFreed,
      })),
      idle: state.idle,
      fresh: state.fresh < Infinity ? state.fresh : 0,
      returned: state.returned.length,
      done: state.completed,
      taskMoves: trail.taskMoves,
    },
  ];
}
