/** Gives the loops of an imported chart their limits: those that its labels state, or else the assumed one. */
import type { Branch, Workflow } from '../../engine/contract/workflow.ts';
import { findOuterLoops } from '../../engine/modules/environments/workloads/workflow/loops.ts';
import { maxWidth, planWorkflow } from '../../engine/modules/environments/workloads/workflow/plan.ts';
import type { ClassifiedChart } from './arrows.ts';
import { readRepeats } from './meanings.ts';
import { reachableAfter, reachableAlong } from './shape.ts';
import { returns } from './verdicts.ts';
import { boundLoops, mapNodes } from './wiring.ts';

type Nodes = Workflow['nodes'];

/** Inner loops count afresh only if the workflow can then still be this wide. */
const USEFUL_WIDTH = 32;

/** A branch with p = 1 calls subroutines exactly once, and is no loop that a label could limit. */
const isLoop = ({ atMost, p }: Branch): boolean => atMost !== undefined && p !== 1;

/** The limit on a branch itself, on its node or an arrow for used-up tries, further round its loop, or in a subgraph's title. */
function findLimit(
  { nodes, links }: ClassifiedChart,
  name: string,
  branch: Branch,
  next: readonly Branch[],
): number | undefined {
  const others = links.filter(({ source }) => source !== name);
  const ahead = reachableAlong(others, branch.to);
  const onTheWay = others.filter(
    ({ source, target }) => ahead.has(source) && reachableAlong(others, [target]).has(name),
  );
  // A limit inside another loop belongs to that loop.
  const own = onTheWay.filter(({ source }) => !reachableAfter(others, source).has(source));
  const { label, area = '' } = nodes.get(name) ?? {};
  const near = [
    branch.label,
    label,
    ...next.map((one) => one.ifUsedUp && one.label),
    ...own.map((link) => branch.to.includes(link.source) && link.label),
  ];
  const far = [
    ...own.flatMap((link) => [nodes.get(link.source)?.label, link.label]),
    branch.to.some((target) => nodes.get(target)?.area === area) && area,
  ];
  const read = (texts: typeof near, distance: 'near' | 'far'): number | undefined =>
    readRepeats(texts.filter(Boolean).join('\n'), distance);
  return read(near, 'near') ?? read(far, 'far');
}

/**
 * A check counts its tries once, whichever of its arrows back a rejection takes. So does any decision with a way out for
 * the last try. Only different limits show that the arrows have a counter each.
 */
function shareTries(next: readonly Branch[]): readonly Branch[] {
  const hasWayOut = next.some(({ ifUsedUp }) => ifUsedUp);
  const retries = next.filter(
    (branch) => isLoop(branch) && (branch.ifRejected ?? (hasWayOut && !branch.ifApproved)),
  );
  if (retries.length < 2 || retries.some(({ atMost }) => atMost !== retries[0].atMost)) return next;
  return next.map((branch) => (retries.includes(branch) ? { ...branch, sharesTries: true } : branch));
}

export function limitLoops(chart: ClassifiedChart, nodes: Nodes): Nodes {
  // A program counts its tries where it rejects, where it has a way out for the last, or where a label says so.
  const counted = Object.entries(nodes).flatMap(([name, { next = [] }]) =>
    next.filter((branch) => {
      const isStated =
        readRepeats(`${branch.label ?? ''}\n${chart.nodes.get(name)?.label}`, 'near') !== undefined;
      const counts =
        branch.ifRejected ?? (!branch.ifApproved && (isStated || next.some(({ ifUsedUp }) => ifUsedUp)));
      return next.length > 1 && branch.atMost === undefined && counts && returns(chart, name, branch);
    }),
  );
  return mapNodes(
    boundLoops(
      nodes,
      counted.map(({ to }) => to),
    ),
    (node, name) => {
      const { next = [], assumed } = node;
      // Only a limit on the branch itself is sure to be its own.
      const isSettled = next
        .filter(isLoop)
        .every(({ label = '' }) => readRepeats(label, 'near') !== undefined);
      return {
        ...node,
        next: shareTries(
          next.map((branch) =>
            isLoop(branch)
              ? { ...branch, atMost: findLimit(chart, name, branch, next) ?? branch.atMost }
              : branch,
          ),
        ),
        assumed: isSettled ? assumed?.filter((field) => field !== 'loop') : assumed,
      };
    },
  );
}

/** Lets each loop inside another count afresh, unless a run could then grow past the limit on calls. */
export function withInnerLoopsAfresh(workflow: Workflow): Workflow {
  const plan = planWorkflow(workflow);
  const outer = findOuterLoops(plan.nodes);
  const planned = new Map(plan.nodes.map(({ name, branches }) => [name, branches]));
  const counting = (afresh: boolean): Workflow => ({
    ...workflow,
    nodes: mapNodes(workflow.nodes, (node, name) => {
      const isInner = (planned.get(name) ?? []).map((branch) => Boolean(outer.get(branch)?.length));
      return { ...node, next: node.next?.map((branch, i) => (isInner[i] ? { ...branch, afresh } : branch)) };
    }),
  });
  try {
    return counting(maxWidth(planWorkflow(counting(true))) >= Math.min(USEFUL_WIDTH, maxWidth(plan)));
  } catch {
    // The workflow was valid before, so only its size can have been refused.
    return counting(false);
  }
}
