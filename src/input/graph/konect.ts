import { readRows } from '../delimited.ts';
import { quote } from '../report.ts';
import type { GraphBuilder } from './builder.ts';

/** The optional second line, "% edges left right". Captures the sizes of the two sets of nodes. */
const SIZE_LINE = /^\s*%.*\n%[ \t]*\d+[ \t]+(\d+)[ \t]+(\d+)/;

/** Reads a KONECT "% bip" file. Its two columns number separate sets of nodes, here named L1, L2… and R1, R2…. */
export function readKonectBipartite(text: string, graph: GraphBuilder): void {
  const [, leftCount = 0, rightCount = 0] = SIZE_LINE.exec(text) ?? [];
  if (Number(leftCount) > 0) graph.addNumberedNodes(Number(leftCount), 'L');
  if (Number(rightCount) > 0) graph.addNumberedNodes(Number(rightCount), 'R');
  for (const { line, cells } of readRows(text, ' ')) {
    const [left, right = '', weight = '1'] = cells;
    if (!/^\d+$/.test(left) || !/^\d+$/.test(right))
      throw new RangeError(`line ${line}: ${quote(cells.join(' '))}; expected two node numbers`);
    graph.addEdge(`L${left}`, `R${right}`);
    graph.isWeighted ||= Number(weight) !== 1;
  }
}
