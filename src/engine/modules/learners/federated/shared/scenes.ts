import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { agentModel, globalModel, type ModelState } from './models.ts';
import { type TraceNames, traceScene } from './trace.ts';

/**
 * Asks the environment to draw the models on its data. `server` is the agent that holds the global model, if
 * there is one. `TrainedModels` explains the other parameters.
 */
export const modelScenes = (
  state: ModelState,
  host: Host,
  server = NO_AGENT,
  firstTrainer = 0,
  roundsTrained?: Int32Array,
  latestTrainers?: readonly number[],
): Scene[] =>
  host.training?.scenes({
    global: globalModel(state, host, server),
    globalLabel: server === NO_AGENT ? 'Mean of the models' : 'Global model',
    firstTrainer,
    roundsTrained,
    latestTrainers,
    local: (agent) => (agent === server ? null : agentModel(state, agent)),
  }) ?? [];

/** The trace is open by default unless this many other scenes already are. */
const MAX_OPEN_SCENES = 2;

/** Appends the trace, a plot of how the models have moved in the latest rounds, to the environment's scenes. */
export function withTrace(
  scenes: readonly Scene[],
  state: ModelState,
  host: Host,
  names: TraceNames,
): Scene[] {
  if (!host.training) return [];
  const openScenes = scenes.filter(({ main }) => main);
  // A scene that `yields` is hidden when the view lacks the height for all. The trace yields only if another stays.
  const hasPermanentScene = openScenes.some(({ yields }) => !yields);
  const trace = traceScene(state, host, names);
  return [...scenes, { ...trace, main: openScenes.length < MAX_OPEN_SCENES, yields: hasPermanentScene }];
}
