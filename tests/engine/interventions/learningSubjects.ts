/** The catalog's learners and their environments, as scenarios for the properties of learning. */
import type { PolicyView } from '../../../src/engine/contract/play.ts';
import type { Choice, Scenario } from '../../../src/engine/contract/scenario.ts';
import { describe } from '../../../src/engine/describe.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import type { ModelState } from '../../../src/engine/modules/learners/federated/shared/models.ts';
import { layerState } from '../../../src/extras/evidence/layerState.ts';
import { fits, moduleOf, usualScenario, workloadOf } from '../../helpers/modules.ts';

export interface Subject {
  name: string;
  scenario: Scenario & { learner: Choice };
}

const sections = describe();
const idsOf = (wanted: string): string[] =>
  sections.filter(({ family }) => family === wanted).flatMap(({ parts }) => parts.map(({ id }) => id));

export const learnerIds = idsOf('learner');
export const playedEnvironments = idsOf('environment').filter((id) => workloadOf(id) === 'actions');
export const trainingEnvironments = idsOf('environment').filter((id) => workloadOf(id) === 'training');
export const offeredLearners = (environment: string): string[] =>
  learnerIds.filter((id) => fits(demoOf('environment', environment), 'learner', id));
export const nameOf = ({ name }: { name: string }): string => name;

/** A module's demo, at one step per second. */
export function demoOf(family: 'learner' | 'environment', id: string): Subject['scenario'] {
  const scenario = usualScenario(family, id);
  if (!scenario?.learner) throw new RangeError(`${family}: "${id}" has no demo with a learner`);
  const { roundSeconds: _roundSeconds, ...learner } = scenario.learner;
  return { ...scenario, learner };
}

/** The module as given, and with each other option of each of its menus. */
export function withEachOption(
  family: 'learner' | 'environment',
  choice: Choice,
): { name: string; choice: Choice }[] {
  const variants = Object.entries(moduleOf(family, choice.id).params).flatMap(([key, param]) =>
    (param.kind === 'choice' ? param.options : [])
      .filter(({ value }) => value !== (choice[key] ?? param.default))
      .map(({ value }) => ({
        name: `${choice.id} with ${key} ${value}`,
        choice: { ...choice, [key]: value },
      })),
  );
  return [{ name: choice.id, choice }, ...variants];
}

/** Every learner with every option, in its demo with four agents. */
export const learnerSubjects: Subject[] = learnerIds.flatMap((id) => {
  const demo = demoOf('learner', id);
  return withEachOption('learner', demo.learner).map(({ name, choice }) => ({
    name,
    scenario: { ...demo, agents: 4, network: { id: 'constant', meanSeconds: 0.35 }, learner: choice },
  }));
});

/** Every played environment with every option, in its demo with four agents that have their own tables. */
export const environmentSubjects: Subject[] = playedEnvironments.flatMap((id) => {
  const demo = demoOf('environment', id);
  const { tables: _tables, ...learner } = demo.learner;
  return withEachOption('environment', demo.environment).map(({ name, choice }) => ({
    name,
    scenario: { ...demo, agents: 4, learner, environment: choice },
  }));
});

export const trainsModel = ({ scenario }: Subject): boolean =>
  workloadOf(scenario.environment.id) === 'training';

export function readPolicy(world: World, agent: number): PolicyView | null {
  const host = world.layer('learner')?.host;
  if (!host?.play) return null;
  return host.policy(
    agent,
    Int32Array.from({ length: host.play.stateCount() }, (_, state) => state),
  );
}

export function readModel(world: World, agent: number): number[] {
  const { models, dimension } = layerState<ModelState>(world, 'learner');
  return [...models.subarray(agent * dimension, (agent + 1) * dimension)];
}
