import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import type { Scene } from '../../../../src/engine/contract/scene.ts';
import { DEFAULT_WORK_LIMIT } from '../../../../src/engine/open.ts';
import { readScenes } from '../../../../src/engine/session/inspect.ts';
import { afterChoosing, startRecorder, stateOf } from '../../../helpers/demos.ts';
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

export const runDemo = async (id: string, time: number): Promise<Scene[]> =>
  watch((await afterChoosing(stateOf(), 'learner', id)).document.scenario)(time);

export function findScene<S extends Scene>(scenes: readonly Scene[], label: string): S {
  const scene = scenes.find((one) => one.label === label);
  if (!scene)
    throw new RangeError(`scene: "${label}"; expected one of ${scenes.map((one) => one.label).join(', ')}`);
  return scene as S;
}
