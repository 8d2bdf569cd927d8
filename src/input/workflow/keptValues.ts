/** A new chart of an edited workflow keeps what the user has entered for the nodes of the same name. */
import {
  type Amount,
  type Branch,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { asLaw, withCopies } from './copies.ts';
import { workKindOf, withWorkKind } from './nodeKinds.ts';
import { listPredecessors, readsOutputs, renameOutputs } from './predecessors.ts';
import { connectChecks } from './rejections.ts';
import { mapNodes } from './wiring.ts';

const AMOUNTS = ['seconds', 'input', 'output'] as const;
const SETTINGS = ['accuracy', 'check', 'draftCheck', 'work', 'model', 'price', 'failure', 'copies'] as const;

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
  const values: WorkflowNode = Object.fromEntries(given.map((key) => [key, before[key]]));
  // Amounts that are still guesses must be divided as the earlier ones were.
  const { copies = fresh.copies, work } = values;
  const kept: WorkflowNode = { ...withCopies(fresh, { copies, work }), ...values };
  const withoutLostNodes = (amount: Amount): Amount =>
    renameOutputs(amount, (other) => (nodes[other] ? other : undefined));
  // A law says what the node reads, even while its base is a guess. A plain number leaves that to the new chart.
  const hasChosen = typeof before.input === 'object' && readsOutputs(before) !== readsOutputs(fresh);
  if (hasChosen && !fresh.tool) kept.input = before.input;
  else if (readsOutputs(fresh)) {
    const law = asLaw(kept.input);
    kept.input = { ...law, per: { ...asLaw(fresh.input).per, ...law.per } };
  }
  for (const key of AMOUNTS) if (kept[key] !== undefined) kept[key] = withoutLostNodes(kept[key]);
  return { ...kept, assumed: fresh.assumed?.filter((key) => !given.some((one) => one === key)) };
}

/** Where the new chart leaves open the repeats or probabilities of the same arrows, those that the user gave stay. */
function keepBranches(node: WorkflowNode, before: WorkflowNode = {}): WorkflowNode {
  const { next = [], assumed = [] } = node;
  const earlier = next.map(({ to }) => before.next?.find((one) => String(one.to) === String(to)));
  const isGiven = (key: 'loop' | 'next'): boolean => assumed.includes(key) && !before.assumed?.includes(key);
  const keepsRepeats =
    isGiven('loop') &&
    next.every(({ atMost }, i) => atMost === undefined || earlier[i]?.atMost !== undefined);
  const keepsChances =
    isGiven('next') &&
    before.next?.length === next.length &&
    next.every(({ p }, i) => p === undefined && earlier[i]?.p !== undefined);
  if (!keepsRepeats && !keepsChances) return node;
  const branches = next.map(
    (branch, index): Branch => ({
      ...branch,
      ...(keepsRepeats && branch.atMost !== undefined && { atMost: earlier[index]?.atMost }),
      ...(keepsChances && { p: earlier[index]?.p }),
    }),
  );
  const isKept = (key: string): boolean =>
    (keepsRepeats && key === 'loop') || (keepsChances && key === 'next');
  return { ...node, next: branches, assumed: assumed.filter((key) => !isKept(key)) };
}

/** `kept` names the nodes that have kept something. */
export function keepValues(imported: Workflow, before: Workflow): { workflow: Workflow; kept: string[] } {
  const kept = Object.keys(imported.nodes).filter(
    (name) => name !== START && Object.hasOwn(before.nodes, name) && listGiven(before.nodes[name]).length > 0,
  );
  const nodes = mapNodes(imported.nodes, (node, name) =>
    kept.includes(name) ? keepNode(imported, name, before.nodes[name]) : node,
  );
  const connected = connectChecks({ ...imported, nodes }).nodes;
  const branched = mapNodes(connected, (node, name) => keepBranches(node, before.nodes[name]));
  const isKept = (name: string): boolean => kept.includes(name) || branched[name] !== connected[name];
  return { workflow: { ...imported, nodes: branched }, kept: Object.keys(nodes).filter(isKept) };
}
