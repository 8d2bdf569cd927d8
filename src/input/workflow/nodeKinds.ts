/** Confirms or changes what the nodes of a workflow stand for, in the same way for the page and the command line. */
import {
  type AssumableField,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { rejectValue } from '../../engine/contract/values.ts';
import { modelOf, type StrongFor } from '../../engine/contract/workflowRates.ts';
import { listSome, quote } from '../report.ts';
import { ASSUMED_TIME, ASSUMED_TOKENS } from './kinds.ts';
import { mapNodes } from './wiring.ts';

const WORK_KINDS = ['model', 'tool', 'none'] as const;
export type WorkKind = (typeof WORK_KINDS)[number];

/** In place of a name: every node that is not named. */
export const ALL_NODES = '*';
/** In place of a kind: confirms the present one. */
export const KEEP = 'keep';

const WORK_FIELDS: readonly AssumableField[] = ['seconds', 'input', 'output', 'failure', 'copies'];

export function workKindOf({ instant, tool }: WorkflowNode): WorkKind {
  if (instant) return 'none';
  return tool ? 'tool' : 'model';
}

/** Numbers that the new kind needs and the node lacks are marked as assumed. */
function convert({ instant: _instant, tool: _tool, ...node }: WorkflowNode, kind: WorkKind): WorkflowNode {
  const { id, label, join, meeting, next, optional, judges, ask, assumed = [] } = node;
  if (kind === 'none')
    return {
      instant: true,
      id,
      label,
      join,
      meeting,
      next,
      optional,
      judges,
      ask,
      assumed: assumed.filter((key) => !WORK_FIELDS.includes(key)),
    };
  const added = (['seconds', 'input', 'output'] as const).filter((key) => !(key in node));
  const call = { ...ASSUMED_TIME, ...ASSUMED_TOKENS, ...node, assumed: [...assumed, ...added] };
  if (kind === 'model') return call;
  const { input: _input, output: _output, ...timed } = call;
  return {
    ...timed,
    tool: true,
    assumed: timed.assumed.filter((key) => key !== 'input' && key !== 'output'),
  };
}

export function withWorkKind(node: WorkflowNode, kind: WorkKind): WorkflowNode {
  const { assumed = [], ...changed } = kind === workKindOf(node) ? node : convert(node, kind);
  const stillAssumed = assumed.filter((key) => key !== 'kind');
  return stillAssumed.length > 0 ? { ...changed, assumed: stillAssumed } : changed;
}

/** Writes into each node the model that `strongFor` gives it. */
export const withModelsOf = (workflow: Workflow, strongFor: StrongFor = 'marked'): Workflow => ({
  ...workflow,
  nodes: mapNodes(workflow.nodes, (node, name) => ({
    ...node,
    model: modelOf(name, node, strongFor) === 'strong' ? 'strong' : undefined,
  })),
});

export const listWorkNodes = ({ nodes }: Workflow): string[] =>
  Object.keys(nodes).filter((name) => name !== START);

/** `choices` has kinds by node name. Throws a RangeError for an unknown name or kind. */
export function withNodeKinds(workflow: Workflow, choices: Readonly<Record<string, string>>): Workflow {
  const names = listWorkNodes(workflow);
  const chosen = new Map(Object.entries(choices));
  for (const [name, kind] of chosen) {
    if (name !== ALL_NODES && !names.includes(name))
      rejectValue('node', name, `${ALL_NODES} or one of ${listSome(names.map(quote), 20)}`);
    if (![...WORK_KINDS, KEEP].includes(kind))
      rejectValue(`node ${quote(name)}`, kind, `${WORK_KINDS.join(', ')} or ${KEEP}`);
  }
  const nodes = Object.entries(workflow.nodes).map(([name, node]): [string, WorkflowNode] => {
    const choice = chosen.get(name) ?? chosen.get(ALL_NODES);
    if (name === START || choice === undefined) return [name, node];
    return [name, withWorkKind(node, WORK_KINDS.find((kind) => kind === choice) ?? workKindOf(node))];
  });
  return { ...workflow, nodes: Object.fromEntries(nodes) };
}
