/** Which branch a visit takes, given the verdict that it has and the tries that are left. */
import type { Chance } from '../../../../contract/chance.ts';
import type { PlannedBranch, PlannedNode } from './plan.ts';

/** How often a run has taken each branch, since its count last started afresh. */
export type BranchCounts = Map<PlannedBranch, number>;

export function countBranch(taken: BranchCounts, branch: PlannedBranch): void {
  taken.set(branch, (taken.get(branch) ?? 0) + 1);
  for (const inner of branch.resets) taken.delete(inner);
}

/** The probabilities of a node's branches, given how often each has been taken. All are 0 if none is left. */
export function weighBranches(
  { branches, isSteered }: PlannedNode,
  taken: Readonly<BranchCounts>,
  isRejected = false,
): number[] {
  const shared = branches.reduce((sum, one) => (one.sharesTries ? sum + (taken.get(one) ?? 0) : sum), 0);
  const isOpen = (branch: PlannedBranch): boolean =>
    (branch.sharesTries ? shared : (taken.get(branch) ?? 0)) < branch.atMost;
  const applies = ({ when }: PlannedBranch): boolean =>
    when !== 'usedUp' && (!isSteered || (when === 'rejected') === isRejected);
  const usedUpShare = branches.reduce((sum, one) => (applies(one) && !isOpen(one) ? sum + one.p : sum), 0);
  const weights = branches.map((branch) => {
    if (!isOpen(branch)) return 0;
    if (branch.when === 'usedUp') return usedUpShare * branch.p;
    return applies(branch) ? branch.p : 0;
  });
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (total > 0) return weights.map((weight) => weight / total);
  // If only branches of probability 0 are left, they are equally likely.
  const left = branches.filter((branch) => applies(branch) && isOpen(branch));
  return branches.map((branch) => (left.includes(branch) ? 1 / left.length : 0));
}

/** Undefined if no branch is left, which ends the path. */
export function drawBranch(
  node: PlannedNode,
  taken: Readonly<BranchCounts>,
  isRejected: boolean,
  chance: Chance,
): PlannedBranch | undefined {
  const { branches } = node;
  const weights = weighBranches(node, taken, isRejected);
  const possible = branches.filter((_, index) => weights[index] > 0);
  // Once its tries are used up, rejected work goes on like approved work, unless it has a branch for that.
  const goesOn = isRejected && possible.length === 0 && branches.some(({ when }) => when === 'rejected');
  if (goesOn) return drawBranch(node, taken, false, chance);
  const isCertain = possible.length === 0 || branches.length === 1 || (isRejected && possible.length === 1);
  return isCertain ? possible.at(0) : branches[chance.categorical(weights)];
}
