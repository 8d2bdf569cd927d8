/** Makes a node's input tokens include what the nodes before it have written, as terms "NODE.output" of its law. */
import { type Amount, START, type Workflow, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { hasCopies } from '../../engine/contract/workflowRates.ts';
import { asLaw } from './copies.ts';
import { listTargets } from './wiring.ts';

type Nodes = Workflow['nodes'];

/** Matches "Worker.output" and "Worker.output/width". */
const OUTPUT_TERM = /^(.*)\.output(\/width)?$/s;

/** The nodes that lead to a node and do work. Those that stand for no work are looked through. */
export function listPredecessors(nodes: Nodes, name: string): string[] {
  const sourcesOf = (target: string): string[] =>
    Object.keys(nodes).filter((source) => source !== START && listTargets(nodes[source]).includes(target));
  const sources = new Set(sourcesOf(name));
  // Iterating over a set also visits what is added to it.
  for (const source of sources)
    if (nodes[source].instant) for (const one of sourcesOf(source)) sources.add(one);
  return [...sources].filter((source) => source !== name && !nodes[source].instant);
}

/** The predecessors that have output tokens. */
export const listWriters = (nodes: Nodes, name: string): string[] =>
  listPredecessors(nodes, name).filter((source) => nodes[source].output);

export const readsOutputs = ({ input }: WorkflowNode): boolean =>
  typeof input === 'object' && Object.keys(input.per ?? {}).some((term) => OUTPUT_TERM.test(term));

/** Gives each term "NODE.output" of an amount the node's new name, or drops it if there is none. */
export function renameOutputs(amount: Amount, rename: (name: string) => string | undefined): Amount {
  if (typeof amount === 'number' || !amount.per) return amount;
  const terms = Object.entries(amount.per).flatMap(([term, factor]): [string, number][] => {
    const [, name, perWidth = ''] = OUTPUT_TERM.exec(term) ?? [];
    if (!name) return [[term, factor]];
    const renamed = rename(name);
    return renamed === undefined ? [] : [[`${renamed}.output${perWidth}`, factor]];
  });
  return { ...amount, per: Object.fromEntries(terms) };
}

/** Where as many copies read as have written, each reads one of them. */
export function withOutputsRead(nodes: Nodes, name: string, writers: readonly string[]): WorkflowNode {
  const node = nodes[name];
  const law = asLaw(node.input);
  const isPaired = (writer: string): boolean => node.copies === 'width' && nodes[writer].copies === 'width';
  const terms = writers.map((writer) => [`${writer}.output${isPaired(writer) ? '/width' : ''}`, 1]);
  return { ...node, input: { ...law, per: { ...law.per, ...Object.fromEntries(terms) } } };
}

/** A model call at which copies meet is taken to read them all. Otherwise a wider team would cost it nothing. */
export function guessReading(nodes: Nodes, name: string): WorkflowNode {
  const node = nodes[name];
  const writers = listWriters(nodes, name);
  const joinsCopies = !hasCopies(node) && writers.some((writer) => hasCopies(nodes[writer]));
  return node.input && joinsCopies ? withOutputsRead(nodes, name, writers) : node;
}
