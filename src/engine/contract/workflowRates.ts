/** What a workflow's rates and models mean. The engine and the table of roles both read them from here. */
import { type Model, type Rate, START, type Workflow, type WorkflowNode } from './workflow.ts';

/** The options of the parameter `strongFor` that stand for all nodes of a kind. */
export const roleGroups = ['planner', 'workers', 'reviewer', 'both'] as const;
export type StrongOption = 'marked' | 'none' | (typeof roleGroups)[number] | 'all' | 'alone';

export const ONLY_ROLE = 'only:';
/** An option, or one node by its name, as in "only:Writer". */
export type StrongFor = StrongOption | `${typeof ONLY_ROLE}${string}`;

export const hasRate = ({ accuracy, check, instant }: WorkflowNode): boolean =>
  check !== undefined || (!instant && accuracy !== undefined);

const makesResult = ({ accuracy, instant }: WorkflowNode): boolean => !instant && accuracy !== undefined;

/** Only such a workflow has right and wrong results. */
export const hasAccuracy = ({ nodes }: Workflow): boolean => Object.values(nodes).some(makesResult);

export const hasCopies = ({ copies = 1 }: WorkflowNode): boolean => copies !== 1;

export const hasSeparateTasks = (node: WorkflowNode): boolean =>
  makesResult(node) && hasCopies(node) && (node.work ?? 'each') === 'each';

/** A rate that is given for one model serves both. */
export const rateOf = (rate: Rate, model: Model): number =>
  typeof rate === 'number' ? rate : (rate[model] ?? rate.cheap ?? rate.strong ?? Number.NaN);

export function modelOf(name: string, node: WorkflowNode, strongFor: StrongFor): Model {
  if (name === START || node.tool || node.instant) return 'cheap';
  if (strongFor === 'marked') return node.model ?? 'cheap';
  return strongFor === ONLY_ROLE + name || isChosen(node, strongFor) ? 'strong' : 'cheap';
}

/** The names of the nodes that run with the strong model. */
export const listStrongRoles = ({ nodes }: Workflow, strongFor: StrongFor): string[] =>
  Object.keys(nodes).filter((name) => modelOf(name, nodes[name], strongFor) === 'strong');

/** Whether `strongFor` names a node that the workflow lacks, or that calls no model. */
export const namesMissingRole = (workflow: Workflow, strongFor: StrongFor): boolean =>
  strongFor.startsWith(ONLY_ROLE) && listStrongRoles(workflow, strongFor).length === 0;

function isChosen(node: WorkflowNode, strongFor: StrongFor): boolean {
  if (strongFor === 'all' || strongFor === 'alone') return true;
  if (node.check) return strongFor === 'reviewer' || strongFor === 'both';
  if (hasCopies(node)) return strongFor === 'workers';
  return makesResult(node) && (strongFor === 'planner' || strongFor === 'both');
}

/** The first node whose copies divide or repeat one job, which one agent could therefore do alone. */
export const findSharedJob = ({ nodes }: Workflow): WorkflowNode | undefined =>
  Object.values(nodes).find((node) => makesResult(node) && hasCopies(node) && !hasSeparateTasks(node));
