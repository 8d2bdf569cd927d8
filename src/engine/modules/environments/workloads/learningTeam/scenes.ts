import type { Host } from '../../../../contract/host.ts';
import type { FlowScene } from '../../../../contract/scene.ts';
import { gradeNotebook, type TeamState } from './state.ts';

const MAX_DRAWN_AGENTS = 64;

export const teamScene = (state: TeamState, { n }: Host): FlowScene => ({
  kind: 'flow',
  layout: 'notebooks',
  label: 'Team',
  main: true,
  isLabelled: true,
  note: { text: 'Each agent keeps a note on each kind of task' },
  notebooks: Array.from({ length: Math.min(n, MAX_DRAWN_AGENTS) }, (_, agent) => gradeNotebook(state, agent)),
});
