import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import type { MatrixScene, PlotScene, Scene } from '../../../../src/engine/contract/scene.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { DEFAULT_WORK_LIMIT } from '../../../../src/engine/open.ts';
import { readScenes } from '../../../../src/engine/session/scenes.ts';
import { demoOf, startRecorder, stateOf } from '../../../helpers/demos.ts';
import { rlScenario } from './helpers.ts';

/** Returns a function that records the run up to a time and reads its scenes. */
function watch(scenario: Scenario): (time: number) => Scene[] {
  const recorder = startRecorder({ ...stateOf().document, scenario });
  return (time) => {
    atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
    return readScenes(recorder.world, 0);
  };
}

export const watchLearner = (
  environment: object,
  learner: object,
  agents: number,
): ((time: number) => Scene[]) => watch(rlScenario(environment, learner, { agents }));

/** Learners keep what their pictures show only in a recorded run. */
export function recordLearner(environment: object, learner: object, agents: number, time: number): World {
  const scenario = rlScenario(environment, learner, { agents, seed: 3 });
  const recorder = startRecorder({ ...stateOf().document, scenario });
  atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
  return recorder.world;
}

export const runDemo = async (id: string, time: number): Promise<Scene[]> =>
  watch(demoOf('learner', id).scenario)(time);

function findScene<K extends Scene['kind']>(
  scenes: readonly Scene[],
  kind: K,
  label: string,
): Extract<Scene, { kind: K }> {
  const scene = scenes.find(
    (one): one is Extract<Scene, { kind: K }> => one.kind === kind && one.label === label,
  );
  if (!scene) throw new RangeError(`scene: no ${kind} is called "${label}"`);
  return scene;
}

export const findPlot = (scenes: readonly Scene[], label: string): PlotScene =>
  findScene(scenes, 'plot', label);

export const findMatrix = (scenes: readonly Scene[], label: string): MatrixScene =>
  findScene(scenes, 'matrix', label);
