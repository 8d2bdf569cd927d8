/** What a workflow's node stands for and how it goes on. An import guesses these, and one click changes each. */
import {
  type AssumableField,
  type Branch,
  END,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../engine/contract/workflow.ts';
import { ASSUMED_TIME, ASSUMED_TOKENS } from '../../../input/workflow/kinds.ts';
import { reachableFrom } from '../../../input/workflow/shape.ts';
import { readShare } from '../../../input/workflow/vocabulary.ts';
import {
  boundLoops,
  findJoins,
  goRoundOnce,
  isUnbounded,
  mapNodes,
  runsOut,
  successorsOf,
} from '../../../input/workflow/wiring.ts';
import { withProbability } from './nodeEdits.ts';

interface NodeOption {
  label: string;
  isChosen: boolean;
  /** The workflow with this option. Choosing the present one only confirms it. */
  choose(): Workflow;
}

export interface NodeChoice {
  label: string;
  isAssumed: boolean;
  options: NodeOption[];
}

interface OptionSpec {
  label: string;
  isChosen: boolean;
  node: WorkflowNode;
}

interface ChoiceSpec {
  key: AssumableField;
  label: string;
  options: OptionSpec[];
}

/** Numbers that the new kind needs and the node lacks are assumed. */
function asWork({ instant: _instant, tool: _tool, ...node }: WorkflowNode, isTool: boolean): WorkflowNode {
  const defaults = isTool ? ASSUMED_TIME : { ...ASSUMED_TIME, ...ASSUMED_TOKENS };
  const added = (['seconds', 'input', 'output'] as const).filter((key) => key in defaults && !(key in node));
  const assumed = [...(node.assumed ?? []), ...added];
  if (!isTool) return { ...defaults, ...node, assumed };
  const { input: _input, output: _output, ...rest } = node;
  return {
    ...defaults,
    ...rest,
    tool: true,
    assumed: assumed.filter((key) => key !== 'input' && key !== 'output'),
  };
}

function kindChoice(node: WorkflowNode): ChoiceSpec {
  const { instant = false, tool = false, join, next, assumed = [] } = node;
  const flowMarks = assumed.filter((key) => key === 'next' || key === 'routing');
  return {
    key: 'kind',
    label: 'Kind',
    options: [
      { label: 'Model call', isChosen: !instant && !tool, node: asWork(node, false) },
      { label: 'Tool', isChosen: !instant && tool, node: asWork(node, true) },
      { label: 'No work', isChosen: instant, node: { instant: true, join, next, assumed: flowMarks } },
    ],
  };
}

function fanOutChoice(node: WorkflowNode): ChoiceSpec {
  const { copies = 1 } = node;
  const isWide = copies === 'width';
  return {
    key: 'copies',
    label: 'Fan-out',
    options: [
      { label: isWide || copies === 1 ? 'None' : 'Fixed', isChosen: !isWide, node: { ...node, copies: 1 } },
      { label: 'Width', isChosen: isWide, node: { ...node, copies: 'width' } },
    ],
  };
}

/** To take all arrows of a node that can leave its loop is to go round once, and then to leave. */
function takeAll({ nodes }: Workflow, name: string, targets: readonly string[]): Branch[] {
  const forward = successorsOf(nodes, isUnbounded);
  const looping = targets.filter((target) => reachableFrom(forward, [target]).has(name));
  const leaving = targets.filter((target) => !looping.includes(target));
  return looping.length > 0 && leaving.length > 0 ? goRoundOnce(looping, leaving) : [{ to: targets }];
}

/** Equal for branches that divide the same targets in the same way. */
function describeDivision(next: readonly Branch[]): string {
  const goesRoundOnce = next.length === 2 && next[0].p === 1 && next[0].atMost === 1;
  const groups = new Set(next.map(({ to }) => JSON.stringify(to.toSorted())));
  return JSON.stringify([goesRoundOnce, [...groups].sort()]);
}

function routingChoice(workflow: Workflow, name: string): ChoiceSpec[] {
  const node = workflow.nodes[name];
  const { next = [], assumed = [] } = node;
  const targets = [...new Set(next.flatMap(({ to }) => to))];
  if (targets.length < 2) return [];
  const isStore = (target: string): boolean =>
    target !== END &&
    workflow.nodes[target].instant === true &&
    (workflow.nodes[target].next ?? []).every(({ to }) => to[0] === END);
  const always = targets.filter((target) => next.every(({ to }) => to.includes(target)));
  const aside = next.length > 1 ? always : always.filter(isStore);
  const others = targets.filter((target) => !aside.includes(target));
  const divisions = new Map([
    ['One', targets.map((target): Branch => ({ to: [target] }))],
    ['All', takeAll(workflow, name, targets)],
  ]);
  if (aside.length > 0 && others.length > 1)
    divisions.set(
      `One, plus ${aside.join(' and ')}`,
      others.map((target) => ({ to: [target, ...aside] })),
    );
  const present = describeDivision(next);
  if (![...divisions.values()].some((one) => describeDivision(one) === present))
    divisions.set('One group', [...next]);
  const options = Array.from(divisions, ([label, branches]): OptionSpec => {
    const marks = assumed.filter((key) => key !== 'next');
    return {
      label,
      isChosen: describeDivision(branches) === present,
      node: { ...node, next: branches, assumed: branches.length > 1 ? [...marks, 'next'] : marks },
    };
  });
  return [{ key: 'routing', label: 'Arrows taken', options }];
}

/** A percentage on an arrow is its probability, or else part of its condition. */
function percentageChoices(node: WorkflowNode): ChoiceSpec[] {
  const { next = [] } = node;
  const open = next.map(({ p: _p, ...branch }) => branch);
  return next.flatMap(({ label = '', p }, index): ChoiceSpec[] => {
    const share = readShare(label);
    if (next.length < 2 || !(share <= 1)) return [];
    const isUsed = p !== undefined && Math.abs(p - share) < 1e-6;
    const options: OptionSpec[] = [
      { label: 'Threshold', isChosen: !isUsed, node: { ...node, next: open } },
      {
        label: 'Probability',
        isChosen: isUsed,
        node: { ...node, next: withProbability(next, index, share) },
      },
    ];
    return [{ key: 'next', label: `“${label}”`, options }];
  });
}

/** After a node's branches have changed, its loops need bounds, and the paths after it other joins. */
function rewire(workflow: Workflow, name: string): Workflow {
  const nodes = boundLoops(workflow.nodes);
  const joins = findJoins(nodes);
  const later = reachableFrom(successorsOf(nodes), [name]);
  return {
    ...workflow,
    joins: 'inclusive',
    nodes: mapNodes(nodes, (node, other) => (later.has(other) ? { ...node, join: joins.get(other) } : node)),
  };
}

export function listNodeChoices(workflow: Workflow, name: string): NodeChoice[] {
  const present = workflow.nodes[name];
  const specs = [
    ...(name === START ? [] : [kindChoice(present)]),
    ...(name === START || present.instant ? [] : [fanOutChoice(present)]),
    ...routingChoice(workflow, name),
    ...percentageChoices(present),
  ];
  return specs.map(({ key, label, options }) => ({
    label,
    isAssumed: present.assumed?.includes(key) ?? false,
    options: options.map((option) => ({
      label: option.label,
      isChosen: option.isChosen,
      choose() {
        const { assumed = [], ...node } = option.isChosen ? present : option.node;
        // Branches whose percentage is a threshold still have assumed probabilities.
        const isOpen = key === 'next' && node.next?.some(({ p }) => p === undefined);
        const marks = [...assumed.filter((other) => other !== key), ...(isOpen ? [key] : [])];
        const edited = { ...node, ...(marks.length > 0 && { assumed: marks }) };
        const changed = { ...workflow, nodes: { ...workflow.nodes, [name]: edited } };
        return key === 'routing' && !option.isChosen ? rewire(changed, name) : changed;
      },
    })),
  }));
}

/** What the user should know before editing the node, if anything. */
export function cautionAt({ nodes }: Workflow, name: string): string | undefined {
  if (runsOut(nodes[name])) return 'No arrow leaves this loop, so the run ends here after its last repeat.';
  const dependsOnWidth = ({ copies, seconds, input, output }: WorkflowNode): boolean =>
    copies === 'width' ||
    [seconds, input, output].some(
      (law) => typeof law === 'object' && Object.keys(law.per ?? {}).some((term) => term.endsWith('width')),
    );
  return Object.values(nodes).some(dependsOnWidth)
    ? undefined
    : 'The width changes nothing until a node’s Fan-out is Width.';
}
