/**
 * Decides which agent each span belongs to, its owner. A span inherits the agent that the nearest span above it
 * names, with exceptions for the placeholder names of frameworks. Parents come before their children in `spans`,
 * and a root has the parent -1. `findAgents` is the entry point.
 *
 * `records[i]` is what the reader found for `spans[i]`. Its `agent` is a stated name, `agentId` tells apart agents of
 * one name, and `agentSource` is the attribute that gave the name, which a log does not have. `fallbackAgent` is a
 * weaker clue, such as a LangGraph node, or `CALLING_TOOL` for an agent that goes by the tool in which it runs.
 */
import { CALLING_TOOL, SPAN_NAME_SOURCE, type Span, type SpanRecord } from '../model.ts';
import { getOrCreate } from '../values.ts';
import type { Warnings } from '../warnings.ts';
import { findLabel } from './labels.ts';
import type { SpanTree } from './tree.ts';

/** The names that frameworks and instrumentations give to agents that have none. */
const DEFAULT_NAME = /^(?:(?:OpenAI |Strands )?Agents?|LangGraph|unknown|unnamed|default)$/i;
const LOG_SOURCE = 'the speakers in the log';

/** An agent id for each span. */
export type Owners = (string | undefined)[];

export interface Agents {
  owners: Owners;
  /** Display names, where they differ from the ids. */
  names: Map<string, string>;
  /** What identified the agents, such as an attribute's name, for display. */
  sources: Set<string>;
}

/** For each span, the nearest tool span above it, or -1. */
export function findEnclosingTools(spans: readonly Span[]): Int32Array {
  const tools = new Int32Array(spans.length).fill(-1);
  for (const [index, { parent }] of spans.entries())
    if (parent >= 0) tools[index] = spans[parent].kind === 'tool' ? parent : tools[parent];
  return tools;
}

/** A placeholder name: one that every model call has, although none of the trace's several agent spans has it. */
function findDefaultName(records: readonly SpanRecord[]): string | undefined {
  const name = records.find(({ kind }) => kind === 'llm')?.agent;
  if (!name || records.some(({ kind, agent }) => kind === 'llm' && agent !== name)) return undefined;
  const agents = new Set(records.flatMap(({ kind, agent }) => (kind === 'agent' && agent ? agent : [])));
  return agents.size > 1 && !agents.has(name) ? name : undefined;
}

/** The names under which several different agent ids appear. */
function findNamesakes(records: readonly SpanRecord[]): Set<string> {
  const ids = new Map<string, Set<string>>();
  for (const { agent, agentId } of records)
    if (agent && agentId) getOrCreate(ids, agent, () => new Set()).add(agentId);
  return new Set([...ids].flatMap(([name, { size }]) => (size > 1 ? name : [])));
}

/**
 * The names of LangGraph graphs that run in a tool and name no agent of their own, by their span. A graph that is
 * given its caller's config repeats the caller's name.
 */
function findNestedGraphs({ spans, records }: SpanTree): Map<number, string> {
  const names = new Map<number, string>();
  // For each span, its ancestor (or itself) that is a direct child of the nearest tool span, or -1.
  const graphs = new Int32Array(spans.length).fill(-1);
  for (const [index, { kind, parent }] of spans.entries()) {
    if (parent >= 0) graphs[index] = spans[parent].kind === 'tool' ? index : graphs[parent];
    const graph = graphs[index];
    const isUnnamedCallInTool = kind === 'llm' && graph >= 0 && records[index].fallbackAgent === CALLING_TOOL;
    if (!isUnnamedCallInTool || spans[graph].kind !== 'other') continue;
    const { name, parent: tool } = spans[graph];
    const repeatsCaller = records[index].agent === records[tool].agent;
    // LangChain names a chain that has no name after its class, such as "RunnableSequence".
    const isPlaceholder = DEFAULT_NAME.test(name) || name.startsWith('Runnable');
    if (repeatsCaller) names.set(graph, isPlaceholder ? spans[tool].name : name);
  }
  return names;
}

/**
 * The name of a trace's only agent span, if it is just an entry function around a team: the calls below it have several
 * names of their own. An agent that an attribute names stays one, since its graph's nodes may be its steps.
 */
function findWrapperName(records: readonly SpanRecord[], warnings: Warnings): string | undefined {
  const named = records.filter(({ agent, kind }) => agent && kind !== 'human');
  const hasOneAgent =
    named.length > 0 && named.every(({ agent, kind }) => kind === 'agent' && agent === named[0].agent);
  if (!hasOneAgent) return undefined;
  const modelCalls = records.filter(({ kind }) => kind === 'llm');
  const members = new Set(modelCalls.map(({ fallbackAgent }) => fallbackAgent).filter(Boolean));
  members.delete(CALLING_TOOL);
  if (members.size < 2) return undefined;
  if (named[0].agentSource === SPAN_NAME_SOURCE) return named[0].agent;
  warnings.count(
    'Traces whose one named agent may be a team (to split a graph, identify agents by langgraph_node)',
  );
  return undefined;
}

/** Fills `agents.owners` with the nearest agent that is named at or above each span. */
function findStatedAgents(tree: SpanTree, agents: Agents, warnings: Warnings): void {
  const { spans, records } = tree;
  const nestedGraphs = findNestedGraphs(tree);
  const { owners, names, sources } = agents;
  const namesakes = findNamesakes(records);
  const defaultName = findDefaultName(records);
  const wrapperName = findWrapperName(records, warnings);
  // The name that each span states or inherits. It differs from the owner for namesakes and nested graphs.
  const statedNames: Owners = [];
  for (const [index, { kind, parent }] of spans.entries()) {
    const { agentId, agentName: displayName, agentSource } = records[index];
    // A wrapper's name is ignored, so that the calls below it go to their fallback agents.
    const agent = records[index].agent === wrapperName ? undefined : records[index].agent;
    const source = agentSource ?? LOG_SOURCE;
    // A span inherits both from its parent, unless a rule below applies.
    owners.push(parent < 0 ? undefined : owners[parent]);
    statedNames.push(parent < 0 ? undefined : statedNames[parent]);
    if (nestedGraphs.has(index)) {
      owners[index] = nestedGraphs.get(index);
      sources.add('nested graphs');
      continue;
    }
    if (!agent) continue;
    // Agents that share a name are told apart by their ids.
    if (agentId && namesakes.has(agent)) {
      owners[index] = agentId;
      statedNames[index] = agent;
      names.set(agentId, DEFAULT_NAME.test(agent) ? agentId : agent);
      sources.add(source).add('agent ids');
      continue;
    }
    // Repeating the inherited name keeps the inherited owner, which may be more specific.
    if (agent === statedNames[index]) {
      if (kind === 'agent' && spans[parent].kind === 'tool')
        warnings.count(
          'Agents that run in a tool of an agent with the same name, and are counted as that agent',
        );
      continue;
    }
    // A default name does not replace an inherited owner.
    const isDefault = kind !== 'agent' && agentSource && (agent === defaultName || DEFAULT_NAME.test(agent));
    if (isDefault && owners[index]) continue;
    owners[index] = agent;
    statedNames[index] = agent;
    if (displayName) names.set(agent, displayName);
    if (kind !== 'human') sources.add(source);
  }
}

/** Assigns the calls outside any named agent by weaker clues, such as their LangGraph node. */
function addFallbackAgents({ spans, records }: SpanTree, { owners, sources }: Agents): void {
  const enclosingTool = findEnclosingTools(spans);
  for (const [index, { kind, parent }] of spans.entries()) {
    if (owners[index]) continue;
    const { fallbackAgent, agentSource } = records[index];
    const own = fallbackAgent === CALLING_TOOL ? spans[enclosingTool[index]]?.name : fallbackAgent;
    if (own && (kind === 'llm' || kind === 'tool' || kind === 'message')) {
      owners[index] = own;
      sources.add(agentSource ?? LOG_SOURCE);
    } else if (parent >= 0) owners[index] = owners[parent];
  }
}

/** Uses only the attribute that the user chose. Returns false if no span has it. */
function findAgentsByKey({ spans, records }: SpanTree, key: string, { owners, sources }: Agents): boolean {
  const values = records.map(({ labels }) => findLabel(labels, key));
  // The attributes of the recording process (`resource`) count only if no span has the key itself.
  const onSpans = values.some(Boolean);
  const stated = onSpans ? values : records.map(({ resource }) => findLabel(resource, key));
  if (!stated.some(Boolean)) return false;
  for (const [index, { kind, parent }] of spans.entries())
    owners.push(kind === 'human' ? records[index].agent : (stated[index] ?? owners[parent]));
  sources.add(key);
  return true;
}

/** `agentKey` is an attribute that overrides the built-in rules. */
export function findAgents(tree: SpanTree, agentKey: string | undefined, warnings: Warnings): Agents {
  const agents: Agents = { owners: [], names: new Map(), sources: new Set() };
  if (agentKey && findAgentsByKey(tree, agentKey, agents)) return agents;
  if (agentKey)
    warnings.count(`Traces without the attribute "${agentKey}", whose agents were identified as usual`);
  findStatedAgents(tree, agents, warnings);
  addFallbackAgents(tree, agents);
  return agents;
}
