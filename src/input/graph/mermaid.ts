import type { GraphBuilder } from './builder.ts';
import { readFlowchart } from './mermaidFlowchart.ts';
import { readStates } from './mermaidStates.ts';
import type { DiagramListener } from './mermaidSyntax.ts';

/**
 * The start of a flowchart or state diagram: of the text or of a Markdown block, optional front matter and comments,
 * then the keyword. In DOT and GML, a brace or bracket follows "graph".
 */
export const MERMAID_HEADER =
  /(?:^|```(?:mermaid)?[ \t]*\n)\s*(?:---\n[^]{0,5000}?\n---\s*)?(?:%%(?:\{[^%]*\}%%|(?!\{).*\n)\s*){0,200}(?:(stateDiagram)(?:-v2)?[ \t]*(?:\n|$)|(?:flowchart(?:-\w+)?|graph)(?:[ \t]+(?:TB|TD|BT|RL|LR))?[ \t]*(?:;|\n|$|(?=%%))(?!\s*[{[]))/;

/** Reads a diagram, on its own or as the first one in a Markdown file. Returns its type. */
export function readDiagram(
  text: string,
  listener: DiagramListener,
  warnings: string[],
): 'flowchart' | 'states' {
  const header = MERMAID_HEADER.exec(text);
  if (!header)
    throw new RangeError(
      'found no flowchart; expected a diagram that starts with "flowchart", "graph" or "stateDiagram"',
    );
  const start = header.index + header[0].length;
  const fence = text.indexOf('```', start);
  if (fence >= 0 && MERMAID_HEADER.test(text.slice(fence))) warnings.push('Only the first diagram was read.');
  const read = header[1] ? readStates : readFlowchart;
  read(fence < 0 ? text : text.slice(0, fence), start, listener);
  return header[1] ? 'states' : 'flowchart';
}

/** Reads a diagram as a network. Subgraphs are flattened, and a state diagram's "[*]" is left out. */
export function readMermaid(text: string, graph: GraphBuilder): void {
  const omitted = new Set<string>();
  const listener: DiagramListener = {
    onGroup: ({ id }) => graph.addGroup(id),
    onNode({ id, label, marks }) {
      if (marks) omitted.add(id);
      else graph.addNode(id, label === undefined ? undefined : { label: label.replaceAll('\n', ' ') });
    },
    onLink(source, target, { arrowheads }) {
      if (!omitted.has(source) && !omitted.has(target)) graph.addEdge(source, target);
      graph.isDirected ||= arrowheads === 1;
    },
    onOpenLabel: (problem) =>
      graph.warnings.push(`A label runs on, so nodes or links may be missing (${problem}).`),
  };
  readDiagram(text, listener, graph.warnings);
  const markers = ['__start__', '__end__'].filter((id) => graph.hasNode(id));
  if (markers.length > 0)
    graph.warnings.push(
      `LangGraph's entry and exit markers (${markers.join(', ')}) became agents like the other nodes. To leave them out, delete their lines.`,
    );
}
