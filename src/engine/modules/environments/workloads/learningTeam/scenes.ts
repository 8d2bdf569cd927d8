import { RESULT_TASK_TIMES, type TeamMember, type TeamResult } from '../../../../contract/flowPicture.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { FlowScene } from '../../../../contract/scene.ts';
import { isStrong, type Values } from './params.ts';
import { findLead, listSpecialties, rolesOf } from './roles.ts';
import { gradeNotebook, type TeamState } from './state.ts';
import { isWork, listUses, secondsOn, type Use, USE_IDS } from './time.ts';

const ARCHITECTURES: Record<Values['roles'], string> = {
  generalists: 'Generalists take any task from one queue',
  specialists: 'Specialists serve a queue for each kind of task',
  orchestrator: 'An orchestrator briefs a worker on each task',
};

/** Keeps an agent's results for as long as the picture shows them. */
export function recordResult(
  { results }: TeamState,
  { taskSeconds }: Values,
  agent: number,
  result: TeamResult,
): void {
  const own = results[agent];
  own.push(result);
  while (own[0].at < result.at - RESULT_TASK_TIMES * taskSeconds) own.shift();
}

/** Work has one look, since its outcome must not show before it ends. */
function activityOf(use: Use): TeamMember['activity'] {
  if (isWork(use)) return 'working';
  return use === 'reading' || use === 'leading' ? use : 'other';
}

export function teamScene(state: TeamState, host: Host, values: Values): FlowScene {
  const { queues, jobs, time, results } = state;
  const roles = rolesOf(host, values);
  const hasSpecialists = roles === 'specialists';
  const lead = findLead(state, host, values);
  const teamSeconds = host.n * host.now;
  return {
    kind: 'flow',
    layout: 'team',
    label: 'Team',
    main: true,
    isLabelled: true,
    note: { text: ARCHITECTURES[roles] },
    at: host.now,
    taskSeconds: values.taskSeconds,
    roundSeconds: Number.isFinite(host.sharePauseSeconds) ? host.sharePauseSeconds : 0,
    openTasks: values.openTasks * host.n,
    queues: (hasSpecialists ? queues : [queues[0]]).map(({ length }) => length),
    ...(lead !== NO_AGENT && { lead: { agent: lead, use: USE_IDS.indexOf('leading') } }),
    members: jobs.map((job, agent) => ({
      notebook: gradeNotebook(state, agent),
      ...(hasSpecialists && { kinds: listSpecialties(state, host, values, agent) }),
      isStrong: isStrong(values, agent),
      activity: activityOf(time.doing[agent]),
      ...(job && { task: { at: job.takenAt, label: job.label } }),
      results: results[agent],
    })),
    uses: listUses((use) => (teamSeconds > 0 ? (100 * secondsOn(time, host, use)) / teamSeconds : 0)),
  };
}
