/** The pictures of SCAFFOLD: the models, their moves in each round, and a table of the control variates. */
import { formatFixed } from '../../../contract/format.ts';
import type { Host } from '../../../contract/host.ts';
import type { Scene } from '../../../contract/scene.ts';
import { textCell, workingsScene } from '../shared/workings.ts';
import { nameTrace } from './clientServer/explanation.ts';
import { type ClientValues, firstClient } from './clientServer/params.ts';
import { type ClientServerState, SERVER } from './clientServer/state.ts';
import { modelScenes } from './shared/scenes.ts';
import { traceScene } from './shared/trace.ts';

type State = ClientServerState & { serverControl: Float64Array };
/** A client's control variate cᵢ. */
type ControlOf = (client: number) => Float64Array;

const MAX_CLIENTS_SHOWN = 5;
const MAX_DIMENSIONS_SHOWN = 2;

/** The control variates of the first clients. A vector with many dimensions is shown as its norm. */
function controlScene(state: State, host: Host, values: ClientValues, controlOf: ControlOf): Scene {
  const { serverControl, dimension } = state;
  const first = firstClient(host, values);
  const clients = Array.from({ length: Math.min(host.n - first, MAX_CLIENTS_SHOWN) }, (_, i) => first + i);
  const controls = clients.map((client) => [...controlOf(client)]);
  const format = (vector: number[]): string =>
    dimension <= MAX_DIMENSIONS_SHOWN
      ? vector.map((value) => formatFixed(value, dimension === 1 ? 2 : 1)).join(', ')
      : `norm ${formatFixed(Math.sqrt(vector.reduce((sum, value) => sum + value * value, 0)))}`;
  return workingsScene({
    label: 'Control variates',
    caption: `the server’s estimate of the mean gradient is c = ${format([...serverControl])}`,
    columns: clients.map((client) => `Client ${client}`),
    rows: [
      { label: 'Its gradient cᵢ', cells: controls.map((control) => textCell(format(control))) },
      {
        label: 'Correction c − cᵢ',
        cells: controls.map((control) => textCell(format(control.map((own, d) => serverControl[d] - own)))),
      },
    ],
  });
}

export function listScenes(state: State, host: Host, values: ClientValues, controlOf: ControlOf): Scene[] {
  if (!host.training) return [];
  const models = modelScenes(state, host, SERVER, firstClient(host, values));
  const trace = traceScene(state, host, nameTrace(values));
  return [
    ...models.map((scene) => ({ ...scene, main: false })),
    { ...trace, caption: 'from the second round on, corrections counter the drift', main: true },
    controlScene(state, host, values, controlOf),
  ];
}
