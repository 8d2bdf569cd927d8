// The picture of Bracha's agreement. Every vote is sent by reliable broadcast, in which an agent echoes it, then
// sends Ready, and then delivers it. A delivered vote is held until it is valid. t is the number of faults tolerated.

import { HONEST } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, listShownAgents } from '../../shared/agentRows.ts';
import { bitStyle, roundsScene } from '../shared/roundsScene.ts';
import { bitOf, type Bracha, broadcastId, DECIDE_FLAG, stepIndexOf } from './state.ts';

const ECHOED: SceneStyle = { label: '', colour: 'green', pale: true };
const READIED: SceneStyle = { label: '', colour: 'purple', pale: true };
const UNJUSTIFIED: SceneStyle = { label: 'Delivered, but not valid yet', colour: 'grey' };

/** How far the vote of `origin` in one step has got at an agent. */
function describeVote(
  { state, n, t }: Bracha,
  agent: number,
  stepIndex: number,
  origin: number,
): MatrixCell | null {
  const { instances, steps } = state.agents[agent];
  const instance = instances.get(broadcastId(n, stepIndex, origin));
  if (!instance?.echoed) return null;
  if (!instance.delivered)
    return instance.readied ? { style: READIED, text: 'Ready' } : { style: ECHOED, text: 'Echo' };
  if (steps[stepIndex].pending.some(({ from }) => from === origin))
    return { style: UNJUSTIFIED, text: 'Held' };
  // The vote that was delivered is the one with 2t + 1 Readies.
  const vote = instance.readyCounts.findIndex((count) => count > 2 * t);
  const bit = bitOf(vote);
  return { style: bitStyle(bit), text: vote >= DECIDE_FLAG ? `Flag ${bit}` : `Vote ${bit}` };
}

/** The reliable broadcasts of the step that each honest agent is in. */
function broadcastsScene(bracha: Bracha): MatrixScene {
  const { state, host, n, t } = bracha;
  const origins = listShownAgents(host);
  const rows = agentRows(host, (agent) => {
    const { round, step, finished } = state.agents[agent];
    return {
      cells: origins.map((origin) => describeVote(bracha, agent, stepIndexOf(round, step), origin)),
      note: finished ? 'finished' : `round ${round}, step ${step + 1}`,
    };
  });
  return {
    kind: 'matrix',
    label: 'Votes received',
    caption: `each passes Echo, Ready and validation; ${n - t} valid votes end a step`,
    main: true,
    yields: true,
    minWidth: 420,
    columns: origins.map((origin) => `From ${origin}`),
    rows: rows.filter((_, agent) => host.byzantine[agent] === HONEST),
  };
}

export const scenes = (bracha: Bracha): Scene[] => [
  broadcastsScene(bracha),
  roundsScene(bracha.state.decisions, bracha.host),
];
