import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { FlowScene } from '../../../../contract/scene.ts';
import { isStrong, type Values } from './params.ts';
import { findLead, listSpecialties, rolesOf } from './roles.ts';
import { gradeNotebook, type TeamState } from './state.ts';
import { secondsOn, USE_IDS, USES } from './time.ts';

const ARCHITECTURES: Record<Values['roles'], string> = {
  generalists: 'Generalists take any task from one queue',
  specialists: 'Specialists serve a queue for each kind of task',
  orchestrator: 'An orchestrator briefs a worker on each task',
};

export function teamScene(state: TeamState, host: Host, values: Values): FlowScene {
  const { queues, jobs, time } = state;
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
    queues: (hasSpecialists ? queues : [queues[0]]).map(({ length }) => length),
    ...(lead !== NO_AGENT && { lead }),
    members: jobs.map((job, agent) => ({
      notebook: gradeNotebook(state, agent),
      ...(hasSpecialists && { kinds: listSpecialties(state, host, values, agent) }),
      isStrong: isStrong(values, agent),
      use: USE_IDS.indexOf(time.doing[agent]),
      ...(job && { task: { at: job.takenAt, queue: hasSpecialists ? job.label : 0 } }),
    })),
    uses: USE_IDS.map((use) => ({
      label: USES[use].label,
      meaning: USES[use].meaning,
      colour: USES[use].colour,
      share: teamSeconds > 0 ? secondsOn(time, host, use) / teamSeconds : 0,
    })),
  };
}
