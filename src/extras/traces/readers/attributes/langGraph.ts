/**
 * Reads where in a LangGraph graph a span ran. Graphs can be nested, and the attribute `graphPath` lists the nodes
 * around the span from the outermost inwards, each with a task id: "team:id|writer:id|model:id".
 */
import { CALLING_TOOL, type GraphTask } from '../../model.ts';
import { asLabel, asNumber, parseEmbedded } from '../../values.ts';
import type { SpanAttributes } from './collect.ts';
import { MODEL_NODES, TOOL_NODE } from './names.ts';

/** The name for a prebuilt agent that is the whole graph, so that no outer node names it. */
const UNNAMED_AGENT = 'agent';

/** The names of the nodes in a path, outermost first. A segment that is only a number is not a node. */
const parseNodeNames = (path: string): string[] =>
  path
    .split('|')
    .filter((segment) => !/^\d+$/.test(segment))
    .map((segment) => segment.split(':', 1)[0]);

/** Every tool runs in a node of the same name, so an agent inside that node is later named after its tool. */
const agentNamedAfter = (node: string): string => (node === TOOL_NODE ? CALLING_TOOL : node);

/** Infers the agent of a model call or tool call whose span names none. Undefined if the path does not tell. */
export function langGraphAgent(attributes: SpanAttributes, isModelCall: boolean): string | undefined {
  const path = attributes.text('graphPath') ?? attributes.text('graphNode');
  if (!path) return undefined;
  const nodes = parseNodeNames(path);
  const innermost = nodes.at(-1) ?? '';

  // LangChain's prebuilt agent is a small graph of a model node and a tool node. In any other graph, the
  // outermost node is the agent.
  const isInPrebuiltAgent = innermost === TOOL_NODE || MODEL_NODES.has(innermost);
  if (!isInPrebuiltAgent) return isModelCall ? agentNamedAfter(nodes[0]) : undefined;

  const nodeAroundAgent = nodes.at(-2);
  if (nodeAroundAgent) return agentNamedAfter(nodeAroundAgent);
  return isModelCall && innermost !== TOOL_NODE ? UNNAMED_AGENT : undefined;
}

/** The task (one execution of a node) of the outermost graph that a span belongs to. Undefined within a nested graph. */
export function readGraphTask(attributes: SpanAttributes): GraphTask | undefined {
  const id = attributes.text('graphPath');
  if (!id || id.includes('|')) return undefined;
  const node = attributes.text('graphNode');
  const step = asNumber(attributes.get('graphStep'));
  if (!node || step === null) return undefined;
  // What caused the node to run: one name or a list, which may be written as JSON text.
  const triggers = [parseEmbedded(attributes.get('graphTriggers'))].flat();
  return {
    node: asLabel(node),
    step,
    id,
    triggers: triggers.filter((trigger) => typeof trigger === 'string'),
  };
}
