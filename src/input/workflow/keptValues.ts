/** A new chart of an edited workflow keeps what the user has entered for the nodes of the same name. */
import { type Amount, START, type Workflow, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { workKindOf, withWorkKind } from './nodeKinds.ts';
import { listPredecessors, readsOutputs, renameOutputs } from './predecessors.ts';
import { connectChecks } from './rejections.ts';
import { mapNodes } from './wiring.ts';

const AMOUNTS = ['seconds', 'input', 'output'] as const;
const SETTINGS = ['accuracy', 'check', 'work', 'model', 'price', 'failure', 'copies'] as const;

/** The fields of a node that its user has given, as against those that were guessed. */
function listGiven(node: WorkflowNode): ((typeof AMOUNTS)[number] | (typeof SETTINGS)[number])[] {
  const assumed: readonly string[] = node.assumed ?? [];
  // Copies that share their work stay copies, although their number was only guessed.
  const isGiven = (key: string): boolean =>
    !assumed.includes(key) || (key === 'copies' && node.work !== undefined);
  return [...AMOUNTS, ...SETTINGS].filter((key) => node[key] !== undefined && isGiven(key));
}

function keepNode({ nodes }: Workflow, name: string, before: WorkflowNode): WorkflowNode {
  const fresh = before.assumed?.includes('kind')
    ? nodes[name]
    : withWorkKind(nodes[name], workKindOf(before));
  const canCheck = listPredecessors(nodes, name).length > 0;
  const given = listGiven(before).filter((key) => key !== 'check' || canCheck);
  const kept: WorkflowNode = { ...fresh, ...Object.fromEntries(given.map((key) => [key, before[key]])) };
  const withoutLostNodes = (amount: Amount): Amount =>
    renameOutputs(amount, (other) => (nodes[other] ? other : undefined));
  for (const key of AMOUNTS) if (kept[key] !== undefined) kept[key] = withoutLostNodes(kept[key]);
  if (typeof fresh.input === 'object' && readsOutputs(fresh) && kept.input !== undefined) {
    const law = typeof kept.input === 'number' ? { base: kept.input } : kept.input;
    kept.input = { ...law, per: { ...fresh.input.per, ...law.per } };
  }
  return { ...kept, assumed: fresh.assumed?.filter((key) => !given.some((one) => one === key)) };
}

/** `kept` names the nodes that have kept something. */
export function keepValues(imported: Workflow, before: Workflow): { workflow: Workflow; kept: string[] } {
  const kept = Object.keys(imported.nodes).filter(
    (name) => name !== START && Object.hasOwn(before.nodes, name) && listGiven(before.nodes[name]).length > 0,
  );
  const nodes = mapNodes(imported.nodes, (node, name) =>
    kept.includes(name) ? keepNode(imported, name, before.nodes[name]) : node,
  );
  return { workflow: connectChecks({ ...imported, nodes }), kept };
}
