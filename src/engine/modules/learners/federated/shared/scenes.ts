import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { agentModel, globalModel, type ModelState } from './models.ts';
import { type TraceNames, traceScene } from './trace.ts';

/** The environment's pictures of the models. `server` is the agent that holds the global model, or -1. */
export const modelScenes = (
  state: ModelState,
  host: Host,
  server = -1,
  firstTrainer = 0,
  roundsTrained?: Int32Array,
): Scene[] =>
  host.training?.scenes({
    global: globalModel(state, host.n, server),
    globalLabel: server < 0 ? 'Mean of the models' : 'Global model',
    firstTrainer,
    roundsTrained,
    local: (agent) => (agent === server ? null : agentModel(state, agent)),
  }) ?? [];

/**
 * Appends the trace of the models to the environment's scenes. The trace is open by default (`main`) unless
 * two others already are. A view that is too low leaves it out (`yields`) if another open scene must stay.
 */
export function withTrace(
  scenes: readonly Scene[],
  state: ModelState,
  host: Host,
  names: TraceNames,
): Scene[] {
  if (!host.training) return [];
  const shown = scenes.filter(({ main }) => main);
  const trace = traceScene(state, host, names);
  return [...scenes, { ...trace, main: shown.length < 2, yields: shown.some(({ yields }) => !yields) }];
}
