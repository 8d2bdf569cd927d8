/** What Mermaid's flowcharts and state diagrams have in common: their labels, and what a reader reports. */

/** What a shape conventionally stands for. A junction only connects arrows. */
export type NodeShape =
  'box' | 'decision' | 'preparation' | 'terminal' | 'data' | 'store' | 'note' | 'copies' | 'junction';

export interface DiagramNode {
  id: string;
  label?: string;
  shape?: NodeShape;
  /** How many of its arrows a visit takes, if the notation says so. */
  takes?: 'one' | 'all';
  /** It is a state diagram's fork. */
  forks?: boolean;
  /** What does its work, as an agentflow states it. */
  work?: 'model' | 'tool' | 'none';
  /** For a state diagram's "[*]". */
  marks?: 'entry' | 'exit';
}

export interface DiagramLink {
  label: string;
  isDotted: boolean;
  /** A single arrowhead is at the target. */
  arrowheads: number;
  /** In an agentflow, a reference passes no control, and a failure's path is taken instead of the others. */
  meaning?: 'reference' | 'failure';
}

/** Receives a diagram's statements in order. A node is reported at each mention. */
export interface DiagramListener {
  /** `around` lists the subgraphs or composite states that are open, the innermost last. */
  onGroup(group: DiagramNode, around: readonly string[]): void;
  onNode(node: DiagramNode, around: readonly string[]): void;
  onLink(source: string, target: string, link: DiagramLink): void;
  /** `style` is the name of a class, or the properties of a style statement. */
  onStyle?(id: string, style: string): void;
  /** A node holds another diagram. It has been reported as a node, which is all that it is without this. */
  onEmbed?(id: string, text: string): void;
  /** A label lacks its closing bracket and has taken in what follows. Only the first is reported. */
  onOpenLabel(problem: string): void;
}

const MAX_CODE_POINT = 0x10ffff;
const ENTITIES = new Map(
  Object.entries({
    lt: '<',
    gt: '>',
    le: '≤',
    ge: '≥',
    ne: '≠',
    amp: '&',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    times: '×',
    rarr: '→',
    larr: '←',
    middot: '·',
    ndash: '–',
    mdash: '—',
    hellip: '…',
  }),
);

/** Mermaid writes HTML's "&lt;" as "#lt;", and accepts both. */
const decodeEntities = (text: string): string =>
  text.replace(/(?:&#?|#)(\w{1,10});/g, (entity, name: string) => {
    const code = Number(name.replace(/^x/i, '0x'));
    return code > 0 && code <= MAX_CODE_POINT && Number.isInteger(code)
      ? String.fromCodePoint(code)
      : (ENTITIES.get(name) ?? entity);
  });

const LINE_BREAK = /<br\s*\/?>|\\n/gi;
/** An HTML tag, an icon such as "fa:fa-user", or Markdown's marks for bold text and code. */
const MARKUP = /<\/?[a-z][^<>]*>|\bfa[a-z]?:fa-[\w-]+|\*\*|`/gi;

/** The visible lines of a label. */
export function toPlainText(label: string): string {
  // LangGraph puts a node's metadata below a horizontal rule.
  const [aboveRule] = label.split(/<hr\b/);
  return decodeEntities(aboveRule.replace(LINE_BREAK, '\n').replace(MARKUP, ' ')).trim();
}
