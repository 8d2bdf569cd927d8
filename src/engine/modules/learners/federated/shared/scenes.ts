import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { agentModel, globalModel, type ModelState } from './models.ts';

/** The environment's pictures of the models. `server` is the agent that holds the global model, or -1. */
export const modelScenes = (state: ModelState, host: Host, server = -1, firstTrainer = 0): Scene[] =>
  host.training?.scenes({
    global: globalModel(state, host.n, server),
    globalLabel: server < 0 ? 'Mean of the models' : 'Global model',
    firstTrainer,
    local: (agent) => (agent === server ? null : agentModel(state, agent)),
  }) ?? [];
