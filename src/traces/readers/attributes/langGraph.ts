import { CALLING_TOOL, type GraphTask } from '../../model.ts';
import { asLabel, asNumber, parseEmbedded } from '../../values.ts';
import type { SpanAttributes } from './collect.ts';
import { MODEL_NODES, TOOL_NODE } from './names.ts';

/**
 * The agent of a call in a LangGraph run that names none, from the path of nodes ("team:id|writer:id|model:id").
 * A prebuilt agent is named after the node or tool that runs it. In any other graph, the outermost node is the agent.
 */
export function langGraphAgent(attributes: SpanAttributes, isModelCall: boolean): string | undefined {
  const path = attributes.text('graphPath') ?? attributes.text('graphNode');
  if (!path) return undefined;
  const nodes = path
    .split('|')
    .filter((segment) => !/^\d+$/.test(segment))
    .map((segment) => segment.split(':', 1)[0]);
  const [node = '', host] = nodes.toReversed();
  if (node !== TOOL_NODE && !MODEL_NODES.has(node)) {
    if (!isModelCall) return undefined;
    return nodes[0] === TOOL_NODE ? CALLING_TOOL : nodes[0];
  }
  if (host) return host === TOOL_NODE ? CALLING_TOOL : host;
  return isModelCall && node !== TOOL_NODE ? 'agent' : undefined;
}

/** The task of the outermost graph that a span belongs to. Undefined within a nested graph. */
export function readGraphTask(attributes: SpanAttributes): GraphTask | undefined {
  const id = attributes.text('graphPath');
  if (!id || id.includes('|')) return undefined;
  const node = attributes.text('graphNode');
  const step = asNumber(attributes.get('graphStep'));
  if (!node || step === null) return undefined;
  const triggers = [parseEmbedded(attributes.get('graphTriggers'))].flat();
  return {
    node: asLabel(node),
    step,
    id,
    triggers: triggers.filter((trigger) => typeof trigger === 'string'),
  };
}
