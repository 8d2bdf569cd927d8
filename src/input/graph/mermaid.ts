import { quote } from '../report.ts';
import type { GraphBuilder } from './builder.ts';

/**
 * The start of a flowchart: of the text or of a Markdown block, optional front matter and comments, then the
 * keyword. In DOT and GML, a brace or bracket follows "graph".
 */
export const MERMAID_HEADER =
  /(?:^|```(?:mermaid)?[ \t]*\n)\s*(?:---\n[^]{0,5000}?\n---\s*)?(?:%%(?:\{[^%]*\}%%|(?!\{).*\n)\s*){0,200}(?:flowchart(?:-\w+)?|graph)(?:[ \t]+(?:TB|TD|BT|RL|LR))?[ \t]*(?:;|\n|$)(?!\s*[{[])/;

const SEPARATORS = /[\s;]*/y;
const SPACES = /[ \t]*/y;
const STATEMENT_END = /[ \t]*(?:[;\n]|(?=%%)|$)/y;
/** Comments, styles and other statements that do not affect the graph. */
const IGNORED =
  /%%\{[^]*?\}%%|%%.*|accDescr\s*\{[^}]*\}|(?:accTitle|accDescr)\s*:.*|(?:classDef|class|style|linkStyle|click|direction)[ \t]+(?![-=&])(?:"[^"\n]*"|[^;\n])*/y;
const SUBGRAPH_END = /end(?=[ \t]*(?:[;\n]|%%|$))/y;
const SUBGRAPH = /subgraph\b[ \t]*([^\s[;]*)(?:"[^"]*"|[^;\n])*/y;
/** A hyphen belongs to an id unless it starts a link. LangGraph escapes other characters, as in "a\3ab". */
const NODE_ID = /(?:[^\s[\](){}<>|&;:@"=~%-]|-(?![-.>])|:(?!::)){1,500}/y;
const QUOTED_SHAPE = /(?:[[({]{1,3}|>)[ \t]*"([^"]*)"[ \t]*[\])}]{1,3}/y;
const SHAPES = [
  /\(\[([^\n]*?)\]\)/y,
  /\[\(([^\n]*?)\)\]/y,
  /(?:\[{1,2}|>)[/\\]?([^\]]*?)[/\\]?\]{1,2}/y,
  /\({1,3}([^)]*)\){1,3}/y,
  /\{{1,2}([^}]*)\}{1,2}/y,
];
const CLOSING_BRACKETS: Readonly<Record<string, string | undefined>> = { '[': ']', '(': ')', '{': '}' };
const METADATA = /@\{((?:"[^"]*"|[^}"]){0,2000})\}/y;
const CLASS_NAME = /:::\w+(?:-\w+)*/y;
const EDGE_ID = /\w+@(?=[-=<~])/y;
const LINK = /[<ox]?(?:-{2,}[->ox]|={2,}[=>ox]|-\.+-[>ox]?|~{3,})/y;
const LABELLED_LINK =
  /[<ox]?(?:--|==|-\.)((?:"[^"]*"|[^"\n]){1,1000}?)(?:-{2,}[->ox]|={2,}[=>ox]|\.+-[>ox]?)/y;
const LINK_LABEL = /[ \t]*\|((?:"[^"]*"|[^|"]){0,1000})\|/y;
const AMPERSAND = /[ \t]*&/y;

/** The visible text of a label, without HTML, Markdown or LangGraph's metadata below the rule. */
const toPlainText = (label: string): string =>
  label
    .split(/<hr\b/)[0]
    .replace(/<[^<>]*>|&nbsp;|\\n|\bfa:fa-[\w-]+|\*\*|`/g, ' ')
    .trim();

/**
 * Whether a label without quotes has run on to the closing bracket of a later node. A line break, a link or an
 * opening bracket can each be meant as text, but hardly two of them.
 */
const runsOn = (label: string, bracket: string): boolean =>
  [label.includes('\n'), /--[->]|==>|\.->/.test(label), label.includes(bracket)].filter(Boolean).length > 1;

export interface FlowchartNode {
  id: string;
  label?: string;
  /** Drawn as a rhombus. */
  isDecision: boolean;
  /** The subgraphs that it stands in. */
  groups: readonly string[];
}

export interface FlowchartLink {
  label: string;
  isDotted: boolean;
  /** It has one arrowhead, at its target. */
  isArrow: boolean;
}

/** Receives a flowchart's statements in order. A node is reported at each mention. */
export interface FlowchartListener {
  onGroup(id: string): void;
  onNode(node: FlowchartNode): void;
  onLink(source: string, target: string, link: FlowchartLink): void;
  /** A label lacks its closing bracket and has taken in what follows. Only the first is reported. */
  onOpenLabel(problem: string): void;
}

class MermaidReader {
  private readonly text: string;
  private readonly listener: FlowchartListener;
  private readonly edgeIds = new Set<string>();
  private readonly groupIds = new Set<string>();
  private readonly openGroups: string[] = [];
  private position: number;
  private hasOpenLabel = false;

  constructor(text: string, start: number, listener: FlowchartListener) {
    this.text = text;
    this.position = start;
    this.listener = listener;
  }

  readStatements(): void {
    while (this.match(SEPARATORS) && this.position < this.text.length) {
      const group = this.match(SUBGRAPH)?.[1];
      if (group !== undefined) {
        this.groupIds.add(group);
        this.openGroups.push(group);
        this.listener.onGroup(group);
      } else if (this.match(SUBGRAPH_END)) this.openGroups.pop();
      else if (!this.match(IGNORED)) this.readChain();
    }
  }

  /** "a & b --> c -.-> d". */
  private readChain(): void {
    let sources = this.readNodes();
    while (!this.match(STATEMENT_END)) {
      const link = this.readLink();
      const targets = this.readNodes();
      if (link)
        for (const source of sources)
          for (const target of targets) this.listener.onLink(source, target, link);
      sources = targets;
    }
  }

  /** Null for an invisible link, which only affects the layout. */
  private readLink(): FlowchartLink | null {
    this.match(SPACES);
    const edgeId = this.match(EDGE_ID);
    if (edgeId) this.edgeIds.add(edgeId[0].slice(0, -1));
    const [link, inner = ''] =
      this.match(LINK) ?? this.match(LABELLED_LINK) ?? this.fail('a link such as -->');
    const label = this.match(LINK_LABEL)?.[1] ?? inner;
    // The target may be on the next line.
    this.match(/\s*/y);
    if (link.startsWith('~')) return null;
    return {
      label: label && toPlainText(label.replaceAll('"', '')),
      isDotted: /^[<ox]?-\./.test(link),
      isArrow: link.endsWith('>') && !link.startsWith('<'),
    };
  }

  private readNodes(): string[] {
    const ids = [this.readNode()];
    while (this.match(AMPERSAND)) ids.push(this.readNode());
    return ids;
  }

  private readNode(): string {
    this.match(SPACES);
    const [id] = this.match(NODE_ID) ?? this.fail('a node id');
    const isDecision = this.text[this.position] === '{';
    let label = this.readLabel();
    this.match(CLASS_NAME);
    label ??= /\blabel:\s*"([^"]*)"/.exec(this.match(METADATA)?.[1] ?? '')?.[1];
    if (!this.edgeIds.has(id) && !this.groupIds.has(id))
      this.listener.onNode({ id, label: label && toPlainText(label), isDecision, groups: this.openGroups });
    return id;
  }

  private readLabel(): string | undefined {
    const start = this.position;
    const quoted = this.match(QUOTED_SHAPE)?.[1];
    if (quoted !== undefined) return quoted;
    let label: string | undefined;
    for (const shape of SHAPES) label ??= this.match(shape)?.[1];
    const bracket = this.text[start];
    const closing = CLOSING_BRACKETS[bracket];
    if (!closing) return label;
    const expected = `a closing "${closing}"`;
    if (label === undefined) this.fail(expected);
    if (!this.hasOpenLabel && runsOn(label, bracket)) {
      this.hasOpenLabel = true;
      this.listener.onOpenLabel(this.describeProblem(start, expected));
    }
    return label;
  }

  private match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    if (match) this.position = pattern.lastIndex;
    return match;
  }

  private describeProblem(position: number, expected: string): string {
    const { text } = this;
    const before = position < text.length ? text.slice(0, position) : text.trimEnd();
    const line = before.split('\n').length;
    const found = text.slice(position, position + 30).split('\n')[0];
    return `line ${line}: found ${found ? quote(found) : 'nothing'}; expected ${expected}`;
  }

  private fail(expected: string): never {
    throw new RangeError(this.describeProblem(this.position, expected));
  }
}

/** Reads a Mermaid flowchart, on its own or as the first one in a Markdown file. */
export function readFlowchart(text: string, listener: FlowchartListener, warnings: string[]): void {
  const header = MERMAID_HEADER.exec(text);
  if (!header)
    throw new RangeError('found no flowchart; expected a diagram that starts with "flowchart" or "graph"');
  const start = header.index + header[0].length;
  const fence = text.indexOf('```', start);
  if (fence >= 0 && MERMAID_HEADER.test(text.slice(fence)))
    warnings.push('Only the first flowchart was read.');
  new MermaidReader(fence < 0 ? text : text.slice(0, fence), start, listener).readStatements();
}

/** Reads a flowchart as a network. Subgraphs are flattened. */
export function readMermaid(text: string, graph: GraphBuilder): void {
  const listener: FlowchartListener = {
    onGroup: (id) => graph.addGroup(id),
    onNode: ({ id, label }) => graph.addNode(id, label === undefined ? undefined : { label }),
    onLink(source, target, { isArrow }) {
      graph.addEdge(source, target);
      graph.isDirected ||= isArrow;
    },
    onOpenLabel: (problem) =>
      graph.warnings.push(`A label runs on, so nodes or links may be missing (${problem}).`),
  };
  readFlowchart(text, listener, graph.warnings);
  const markers = ['__start__', '__end__'].filter((id) => graph.hasNode(id));
  if (markers.length > 0)
    graph.warnings.push(
      `LangGraph's entry and exit markers (${markers.join(', ')}) became agents like the other nodes. To leave them out, delete their lines.`,
    );
}
