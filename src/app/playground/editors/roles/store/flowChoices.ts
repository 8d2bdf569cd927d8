/**
 * The node editor's choices that decide where a workflow goes after a node. A node's `next` lists its branches, of
 * which a run takes one. Each branch starts all the targets in its `to`; an "arrow" leads to one target. A branch's
 * `p` is its probability, and `atMost` limits how often one run takes it, which is what bounds a loop.
 */
import {
  type AssumableField,
  type Branch,
  END,
  START,
  type Topic,
  type Workflow,
  type WorkflowNode,
} from '../../../../../engine/contract/workflow.ts';
import { hasVerdicts } from '../../../../../engine/contract/workflowArrows.ts';
import { reachableFrom } from '../../../../../input/workflow/shape.ts';
import { readShare } from '../../../../../input/workflow/vocabulary.ts';
import {
  findJoins,
  goRoundOnce,
  isUnbounded,
  listEntryCandidates,
  listTargets,
  rewire,
  successorsOf,
  withNode,
} from '../../../../../input/workflow/wiring.ts';
import { withChance } from './nodeEdits.ts';

/** One button of a choice. `apply` returns the workflow with that option. */
export interface OptionSpec {
  label: string;
  isChosen: boolean;
  apply(): Workflow;
}

/** A row of buttons, which `nodeChoices.ts` passes on to the editor. */
export interface ChoiceSpec {
  /** The entry of the node's `assumed` that choosing an option confirms. */
  key?: AssumableField;
  label: string;
  /** It stands in the node's row, and not among the details. */
  isInRow?: boolean;
  /** The open question that it answers. */
  topic?: Topic;
  /** The target of the arrow that it is about. */
  target?: string;
  options: OptionSpec[];
}

/**
 * The branches that follow all of a node's arrows. If some loop back and others leave, the loop is taken once
 * first.
 */
function takeAll({ nodes }: Workflow, name: string, targets: readonly string[]): Branch[] {
  const forward = successorsOf(nodes, isUnbounded);
  const looping = targets.filter((target) => reachableFrom(forward, [target]).has(name));
  const leaving = targets.filter((target) => !looping.includes(target));
  return looping.length > 0 && leaving.length > 0 ? goRoundOnce(looping, leaving) : [{ to: targets }];
}

/** A key that is equal for two lists of branches if they group the same targets in the same way. */
function groupingKey(next: readonly Branch[]): string {
  // The branches that `goRoundOnce` makes must not be taken for a choice between the same two groups.
  const goesRoundOnce = next.length === 2 && next[0].p === 1 && next[0].atMost === 1;
  const groups = new Set(next.map(({ to }) => JSON.stringify(to.toSorted())));
  return JSON.stringify([goesRoundOnce, [...groups].sort()]);
}

/** Whether one labelled arrow goes on, and at most an unlabelled one ends the run. */
const isConditionOnly = ([first, ...others]: readonly Branch[]): boolean =>
  Boolean(first?.label) && first.to[0] !== END && others.length < 2 && others.every(({ label }) => !label);

/** The only arrow of a node may have a condition. Where that does not hold, the run ends. */
function conditionChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const { next = [] } = node;
  if (!isConditionOnly(next)) return [];
  const { p: _p, ...arrow } = next[0];
  const option = (label: string, branches: Branch[]): OptionSpec => ({
    label,
    isChosen: branches.length === next.length,
    apply: () => rewire(workflow, name, { ...node, next: branches }),
  });
  const options = [option('Always', [arrow]), option('Sometimes', [arrow, { to: [END] }])];
  return [{ key: 'routing', label: 'Arrows taken', options }];
}

/** Whether a target does no work and leads nowhere, like a database in a diagram. */
function isDataStore({ nodes }: Workflow, target: string): boolean {
  if (target === END) return false;
  const { instant, next = [] } = nodes[target];
  return instant === true && next.every(({ to }) => to[0] === END);
}

/** The ways in which a node's targets can be grouped into branches, by their labels. The present one is among them. */
function listGroupings(workflow: Workflow, name: string): Map<string, Branch[]> {
  const node = workflow.nodes[name];
  const { next = [] } = node;
  const targets = listTargets(node);
  const groupings = new Map<string, Branch[]>([
    ['One', targets.map((target) => ({ to: [target] }))],
    ['All', takeAll(workflow, name, targets)],
  ]);

  // An extra target runs in addition to whichever one of the alternatives is chosen.
  const inEveryBranch = targets.filter((target) => next.every(({ to }) => to.includes(target)));
  const extras =
    next.length > 1 ? inEveryBranch : inEveryBranch.filter((target) => isDataStore(workflow, target));
  const alternatives = targets.filter((target) => !extras.includes(target));
  if (extras.length > 0 && alternatives.length > 1) {
    const branches = alternatives.map((target) => ({ to: [target, ...extras] }));
    groupings.set(`One, plus ${extras.join(' and ')}`, branches);
  }

  const hasPresent = [...groupings.values()].some((branches) => groupingKey(branches) === groupingKey(next));
  if (!hasPresent) groupings.set('One group', [...next]);
  return groupings;
}

/** A regrouped branch with the labels that its arrows had, and with the ending of its only arrow. */
function withFormerLabels(branch: Branch, former: readonly Branch[]): Branch {
  const sourceOf = (target: string): Branch | undefined => former.find(({ to }) => to.includes(target));
  const labels = branch.to.flatMap((target) => {
    const { label, labels: own = {} } = sourceOf(target) ?? {};
    const text = Object.hasOwn(own, target) ? own[target] : label;
    return text ? [[target, text] as const] : [];
  });
  if (branch.to.length === 1)
    return { ...branch, label: labels.at(0)?.[1], ends: sourceOf(branch.to[0])?.ends };
  return labels.length > 0 ? { ...branch, labels: Object.fromEntries(labels) } : branch;
}

/** Whether a run follows one of a node's arrows or all of them. */
function routingChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const { next = [], assumed = [] } = node;
  const targets = listTargets(node);
  const goesOnOrEnds = targets.length === 2 && next.at(-1)?.to[0] === END && isConditionOnly(next);
  if (targets.length < 2 || goesOnOrEnds) return conditionChoice(workflow, name);
  const present = groupingKey(next);
  // `assumed` lists the fields whose values are guesses. The probabilities of new branches are guesses too.
  const stillAssumed = assumed.filter((key) => key !== 'next' && key !== 'loop');
  const options = Array.from(listGroupings(workflow, name), ([label, branches]): OptionSpec => {
    const changed: WorkflowNode = {
      ...node,
      next: branches.map((branch) => withFormerLabels(branch, next)),
      assumed: branches.length > 1 ? [...stillAssumed, 'next'] : stillAssumed,
    };
    return {
      label,
      isChosen: groupingKey(branches) === present,
      apply: () => rewire(workflow, name, changed),
    };
  });
  return [{ key: 'routing', label: 'Arrows taken', options }];
}

/** A percentage on an arrow is its probability, or else part of its condition. */
function percentageChoices(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const { next = [] } = node;
  const withoutProbabilities = next.map(({ p: _p, ...branch }) => branch);
  return next.flatMap(({ label = '', p, ifUsedUp }, index): ChoiceSpec[] => {
    const share = readShare(label);
    // `share` is NaN if the label has no percentage.
    if (next.length < 2 || ifUsedUp || !(share <= 1)) return [];
    const isUsed = p !== undefined && Math.abs(p - share) < 1e-6;
    const options: OptionSpec[] = [
      {
        label: 'Threshold',
        isChosen: !isUsed,
        apply: () => withNode(workflow, name, { ...node, next: withoutProbabilities }),
      },
      {
        label: 'Probability',
        isChosen: isUsed,
        apply: () => withNode(workflow, name, { ...node, next: withChance(node, false, index, share) }),
      },
    ];
    return [{ key: 'next', label: `“${label}”`, options }];
  });
}

/** The target takes the place of the end, if a branch only ends. Otherwise it runs besides every branch. */
function withTarget(next: readonly Branch[], target: string): Branch[] {
  const ending = next.findIndex(({ to }) => to[0] === END);
  if (ending >= 0) return next.with(ending, { ...next[ending], to: [target] });
  return next.length > 0
    ? next.map((branch) => ({ ...branch, to: [...branch.to, target] }))
    : [{ to: [target] }];
}

/** A branch that loses its only target ends the run, and then has no loop to bound. */
const withoutTarget = (next: readonly Branch[], target: string): Branch[] =>
  next.map(({ atMost, ...branch }) => {
    const to = branch.to.filter((other) => other !== target);
    return to.length > 0 ? { ...branch, to, atMost } : { ...branch, to: [END] };
  });

/** Whether each arrow that may only carry data is followed. */
function optionalChoices(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const { next = [], optional = [] } = node;
  return optional.map((target) => {
    const isFollowed = listTargets(node).includes(target);
    // Only the option that is not chosen is ever applied, so both can share this toggle.
    const apply = (): Workflow =>
      rewire(workflow, name, { ...node, next: (isFollowed ? withoutTarget : withTarget)(next, target) });
    const options = [
      { label: 'Followed', isChosen: isFollowed, apply },
      { label: 'Ignored', isChosen: !isFollowed, apply },
    ];
    return { key: 'optional', label: `Arrow to ${target}`, options };
  });
}

/** Whether the workflow starts at this node. */
function entryChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const candidates = listEntryCandidates(workflow.nodes);
  if (!candidates.includes(name)) return [];
  const entries = listTargets(workflow.nodes[START]).filter((target) => target !== END);
  const otherEntries = entries.filter((other) => other !== name);
  const option = (label: string, to: readonly string[]): OptionSpec => ({
    label,
    isChosen: to.length === entries.length && to.every((one) => entries.includes(one)),
    apply: () => rewire(workflow, START, { next: [{ to }] }),
  });
  // A workflow must start somewhere, so "No" at its only entry moves the start to another node.
  const replacement = candidates.filter((other) => other !== name).slice(0, 1);
  const options =
    otherEntries.length > 0
      ? [option('No', otherEntries), option('With others', [...otherEntries, name]), option('Alone', [name])]
      : [option('No', replacement), option('Alone', [name])];
  return [{ key: 'entry', label: 'Runs first', options }];
}

/** Whether a node at which several paths meet waits for all of them. */
function joinChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const { join, ...node } = workflow.nodes[name];
  const sources = findJoins(workflow.nodes).get(name);
  if (!sources || workflow.joins !== 'inclusive') return [];
  const options = [
    {
      label: 'Wait for all',
      isChosen: Boolean(join),
      apply: () => withNode(workflow, name, { ...node, join: sources }),
    },
    { label: 'Run for each', isChosen: !join, apply: () => withNode(workflow, name, node) },
  ];
  return [{ key: 'join', label: 'Paths that meet', options }];
}

/** The choices that apply to a node. Each function above returns an empty list where its choice does not apply. */
export function listFlowChoices(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const hasConditions = hasVerdicts(node) || node.next?.some(({ ifUsedUp }) => ifUsedUp);
  const branching = hasConditions ? [percentageChoices] : [routingChoice, percentageChoices];
  return [...branching, optionalChoices, joinChoice, entryChoice].flatMap((list) => list(workflow, name));
}
