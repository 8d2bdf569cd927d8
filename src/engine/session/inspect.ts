import type { ChannelInfo } from '../contract/frame.ts';
import { type Detail, type Inspection, statusDetail } from '../contract/inspection.ts';
import { type Resumable, resultOf } from '../contract/resumable.ts';
import { degree } from '../contract/graph.ts';
import type { Layer } from '../kernel/host/layer.ts';
import type { World } from '../kernel/world.ts';

/** By the behaviour codes of `contract/host.ts`. */
const BEHAVIOURS = ['Honest', 'Silent', 'Equivocating', 'Delaying', 'Lying'];
const MAX_ACTIONS = 50;

/** An agent's status, followed by each module's channels (its per-agent values) and details, for the inspector. */
export function* inspectAgent(world: World, agent: number): Resumable<Inspection['sections']> {
  const sections = [{ label: 'Agent', details: statusOf(world, agent) }];
  for (const layer of world.layers) {
    const { module, state, host, values } = layer;
    const moduleDetails = module.inspect?.(state, host, values, agent) ?? [];
    const details: Detail[] = [];
    for (const channel of module.channels ?? []) {
      const isAlreadyListed = moduleDetails.some(({ label }) => label === channel.label);
      if (isAlreadyListed) continue;
      const value = (yield* resultOf(channel.read(state, host, values, world.hasStopped)))[agent];
      details.push({ label: channel.label, value: nameValue(layer, channel, value) });
    }
    details.push(...moduleDetails, ...actionValues(layer, agent));
    if (details.length > 0) sections.push({ label: module.label, details });
  }
  return sections;
}

/** A learner's `action` channel numbers the actions between its first and last category. The environment names them. */
function nameValue(
  { module, host }: Layer,
  { id, categories = [] }: ChannelInfo,
  value: number,
): string | number {
  const isAction = module.policy && id === 'action' && value < categories.length - 1;
  const actionName = isAction ? host.play?.actionNames?.()?.[value - 1] : undefined;
  return actionName ?? categories[value] ?? value;
}

function statusOf({ alive, byzantine, graph, links, transport }: World, agent: number): Detail[] {
  const details: Detail[] = [statusDetail(Boolean(alive[agent]))];
  const factor = links.agentFactors.get(agent);
  if (links.isolated.has(agent)) details.push({ label: 'Links', value: 'Isolated' });
  if (factor) details.push({ label: 'Slowdown', value: factor, unit: '×' });
  if (byzantine[agent]) details.push({ label: 'Byzantine behaviour', value: BEHAVIOURS[byzantine[agent]] });
  details.push({ label: 'Neighbours', value: degree(graph, agent) });
  if (transport.sent > 0) details.push({ label: 'Messages sent', value: transport.sentBy[agent] });
  return details;
}

/** The learner's values and action probabilities in the agent's current state. */
function actionValues({ module, state, host, values }: Layer, agent: number): Detail[] {
  if (!module.policy) return [];
  // `observe` gives the agent's observation, which is the number of a state.
  const observation = host.play?.observe(agent) ?? -1;
  if (observation < 0) return [];
  const view = module.policy(state, host, values, agent, Int32Array.of(observation));
  if (!view) return [];
  const cellsByLabel = { 'Q-value': view.values, Probability: view.chances, Visits: view.counts };
  const columns = Object.entries(cellsByLabel).flatMap(([label, cells]) => (cells ? [{ label, cells }] : []));
  if (columns.length === 0) return [];
  const names = host.play?.actionNames?.();
  const rows = Array.from({ length: Math.min(view.actions, MAX_ACTIONS) }, (_, action) => [
    names?.[action] ?? String(action),
    ...columns.map(({ cells }) => cells[action]),
  ]);
  return [
    {
      label: 'Actions in the current state',
      columns: ['Action', ...columns.map(({ label }) => label)],
      rows,
    },
  ];
}
