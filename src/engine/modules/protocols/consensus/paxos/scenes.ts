import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, latestIndices } from '../../shared/agentRows.ts';
import type { Values } from './params.ts';
import { raceScenes } from './raceScene.ts';
import { NO_BALLOT, type Server, type State } from './state.ts';
import { ballotScenes } from './timeline.ts';

const SHOWN_SLOTS = 6;

const ACCEPTED: SceneStyle = { label: 'Accepted in ballot b', colour: 'blue', pale: true };
const CHOSEN: SceneStyle = { label: 'Known to be chosen', colour: 'blue', glyph: '✓' };

function describeSlot({ slotOut, chosen, accepted }: Server, slot: number): MatrixCell | null {
  const isExecuted = slot < slotOut;
  if (isExecuted || chosen.has(slot)) return { style: CHOSEN };
  const pvalue = accepted.get(slot);
  return pvalue ? { style: ACCEPTED, text: `b${pvalue.ballot}` } : null;
}

/** The length of the log as far as a server knows it, including gaps. `slotOut` is the next slot to execute. */
const countSlots = ({ slotOut, chosen, accepted }: Server): number =>
  [...chosen.keys(), ...accepted.keys()].reduce((count, slot) => Math.max(count, slot + 1), slotOut);

/** What each agent has promised, and has accepted or learned for the latest slots. */
export function scenes(state: State, host: Host, values: Values): Scene[] {
  const { servers } = state;
  const slots = latestIndices(Math.max(...servers.map(countSlots)), SHOWN_SLOTS);
  return [
    {
      kind: 'matrix',
      label: 'Log slots, and the ballot promised',
      main: true,
      rowTitle: 'Slot',
      columns: slots.map(String),
      rows: agentRows(host, (agent) => {
        const server = servers[agent];
        return {
          cells: slots.map((slot) => describeSlot(server, slot)),
          note: server.promisedBallot === NO_BALLOT ? undefined : `ballot ${server.promisedBallot}`,
        };
      }),
    },
    ...ballotScenes(state, host, values),
    ...raceScenes(state, host, values),
  ];
}
