/** Refuses rates that could have no effect, so that nobody takes a result for one that uses them. */
import { rejectValue } from '../../../../contract/values.ts';
import type { WorkflowNode } from '../../../../contract/workflow.ts';

/** The part of a planned node that these checks read. Targets are indices of nodes. */
interface LinkedNode {
  name: string;
  written: WorkflowNode;
  branches: readonly { to: readonly number[]; ifRejected?: boolean }[];
}

/** The nodes that are given the result of the node `from`, up to those that make a new one. */
function listReceivers(nodes: readonly LinkedNode[], from: LinkedNode): LinkedNode[] {
  const targetsOf = ({ branches }: LinkedNode): LinkedNode[] =>
    branches.flatMap(({ to }) => to.map((index) => nodes[index]));
  const receivers = new Set(targetsOf(from));
  // Iterating over a set also visits what is added to it.
  for (const node of receivers)
    if (node.written.accuracy === undefined) for (const target of targetsOf(node)) receivers.add(target);
  return [...receivers].filter(({ written }) => written.accuracy === undefined);
}

const sendsBack = ({ branches }: LinkedNode): boolean => branches.some(({ ifRejected }) => ifRejected);

export function checkRates(nodes: readonly LinkedNode[]): void {
  const checks = nodes.filter(({ written }) => written.check);
  const choosing = nodes.flatMap((node) => (node.written.work === 'best' ? listReceivers(nodes, node) : []));
  const informed = checks.map((check) => [check, ...listReceivers(nodes, check)]);
  for (const [index, check] of checks.entries()) {
    const { name, written } = check;
    if (written.accuracy !== undefined)
      rejectValue(`${name}.accuracy`, written.accuracy, 'none, because this node has a check');
    if (!informed[index].some(sendsBack) && !choosing.includes(check))
      throw new RangeError(
        `${name}.check: its rejections lead nowhere; expected a branch with "ifRejected": true in its next`,
      );
  }
  for (const node of nodes.filter(sendsBack)) {
    if (node.branches.filter(({ ifRejected }) => ifRejected).length > 1)
      throw new RangeError(`${node.name}.next: several branches have "ifRejected"; expected at most one`);
    if (!informed.flat().includes(node))
      throw new RangeError(
        `${node.name}.next: a branch has "ifRejected", but nothing is checked; expected a check on this node or just before it`,
      );
  }
}
