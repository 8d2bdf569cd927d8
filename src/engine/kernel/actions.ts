/**
 * The actions that modules declare for single agents, and the `act` command that carries them. Of the declared
 * actions, some are applicable in a scenario, and of those, some are available to one agent at one moment.
 */
import {
  type ActionInfo,
  type ActionOffer,
  type ActionValue,
  type AgentAction,
  type AgentTag,
  describeAction,
} from '../contract/action.ts';
import type { Command } from '../contract/command.ts';
import { checkValue, show } from '../contract/values.ts';
import type { Layer } from './host/layer.ts';
import { finishHook } from './transport/deliver.ts';
import type { WorldContext } from './worldContext.ts';

/** An action with the layer, or module instance, that declares it. */
interface BoundAction {
  layer: Layer;
  action: AgentAction;
}

/** For a module that has an `inject` hook but no action that names it. */
const DEFAULT_INJECTION: AgentAction = {
  id: 'inject',
  label: 'Inject',
  help: 'Gives it a new update, request or task.',
  event: 'gets new input',
  injects: true,
};

function declaredActions({ layers }: WorldContext): BoundAction[] {
  return layers.flatMap((layer) => {
    const { actions = [], inject } = layer.module;
    const needsDefault = inject !== undefined && !actions.some(({ injects }) => injects);
    return [...actions, ...(needsDefault ? [DEFAULT_INJECTION] : [])].map((action) => ({ layer, action }));
  });
}

/** The actions that can have an effect in this scenario, one per id. */
function applicableActions(world: WorldContext): BoundAction[] {
  const byId = new Map<string, BoundAction>();
  for (const bound of declaredActions(world)) {
    const { id, needsHook } = bound.action;
    const { state, host, values } = bound.layer;
    const lacksHook = needsHook && !world.layers.some(({ module }) => module[needsHook]);
    if (byId.has(id) || lacksHook) continue;
    const applies = bound.action.applies?.(state, host, values, world.scenario) ?? true;
    if (applies) byId.set(id, bound);
  }
  return [...byId.values()];
}

function isAvailable(world: WorldContext, { layer, action }: BoundAction, agent: number): boolean {
  // An action that `sets` a parameter restarts the run, so it also works on a crashed agent.
  if (!world.alive[agent] && action.sets === undefined && !action.isGlobal) return false;
  if (action.needsTimer !== undefined && !layer.isPending(agent, action.needsTimer)) return false;
  return action.isAvailable?.(layer.state, layer.host, layer.values, agent) !== false;
}

export const describeActions = (world: WorldContext): ActionInfo[] =>
  applicableActions(world).map(({ action }) => describeAction(action));

/** The actions that would have an effect on an agent now. */
export function offerActions(world: WorldContext, agent: number): ActionOffer[] {
  return applicableActions(world)
    .filter((bound) => isAvailable(world, bound, agent))
    .map(({ layer, action }) => ({
      ...describeAction(action),
      current: action.read?.(layer.state, layer.host, layer.values, agent),
    }));
}

/** The ids of the actions that each agent has taken. */
function actionsByAgent(applied: readonly Command[]): Map<number, Set<string>> {
  const byAgent = new Map<number, Set<string>>();
  for (const { action, agent = 0 } of applied) {
    if (action === undefined) continue;
    const taken = byAgent.get(agent) ?? new Set();
    byAgent.set(agent, taken.add(action));
  }
  return byAgent;
}

/** A tag is a short label beside an agent, which shows the lasting effect of the actions that it has taken. */
export function readTags(world: WorldContext, applied: readonly Command[]): AgentTag[] {
  const takenByAgent = actionsByAgent(applied);
  if (takenByAgent.size === 0) return [];
  const actions = applicableActions(world);
  return [...takenByAgent].flatMap(([agent, taken]) => {
    const tags = actions
      .filter(({ action }) => taken.has(action.id))
      .map(({ layer, action }) => ({
        text: action.tag?.(layer.state, layer.host, layer.values, agent),
        harmful: action.harmful,
      }))
      .filter(({ text }) => text);
    const text = tags.map((tag) => tag.text).join(', ');
    return text ? [{ agent, text, harmful: tags.some(({ harmful }) => harmful) }] : [];
  });
}

/** Validates against the declarations, because whether an action applies can change during a run. */
export function validateAction(world: WorldContext, { action: id, value }: Command): string | null {
  const actions = declaredActions(world)
    .map(({ action }) => action)
    // The others restart the run or send `inject`, and never come as an `act` command.
    .filter(({ apply }) => apply);
  const action = actions.find((candidate) => candidate.id === id);
  if (!action) {
    const ids = [...new Set(actions.map((candidate) => candidate.id))];
    const expected = ids.length > 0 ? `expected ${ids.join(', ')}` : 'no module of this scenario has actions';
    return `command.action: ${show(id)}; ${expected}`;
  }
  if (action.value) return checkValue(action.value, value, `command.value (${id})`);
  return value === undefined ? null : `command.value: ${show(value)}; expected no value for ${id}`;
}

/** Applies a valid `act` command. If the action is not available at that time, a note says so. */
export function applyAction(world: WorldContext, { action: id, agent = 0, value }: Command): void {
  const matches = ({ action }: BoundAction): boolean => action.id === id;
  const bound = applicableActions(world).find(matches);
  if (!bound || !isAvailable(world, bound, agent)) {
    const label = (bound ?? declaredActions(world).find(matches))?.action.label;
    world.note('no effect', `“${label}” had no effect on agent ${agent}.`, agent);
    return;
  }
  const { layer, action } = bound;
  const suffix = value === undefined ? '' : ` ${value}`;
  if (!action.isGlobal) world.note('act', `Agent ${agent} ${action.event}${suffix}.`, agent, 'command');
  finishHook(
    world,
    layer,
    action.apply?.(layer.state, layer.host, layer.values, agent, value as ActionValue),
  );
}
