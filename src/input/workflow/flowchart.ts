/**
 * Reduces a Mermaid diagram, such as `flowchart TD; a[Plan] --> b{Good?}; b -.->|no| a`, to named nodes and their
 * outgoing links, from `START` to `END`. A `Diagram` is what was drawn: boxes and subgraphs (`groups`) by Mermaid id.
 * A `Chart` has no subgraphs, and its nodes go by name. `readChart` turns one into the other.
 */
import { END, MAX_NODES, START } from '../../engine/contract/workflow.ts';
import { detectGraphFormat } from '../graph/formats.ts';
import type { DiagramNode, NodeShape } from '../graph/mermaidSyntax.ts';
import {
  type Box,
  bypassJunction,
  collectDiagram,
  type Diagram,
  type Link,
  listAncestors,
  resolveGroupLinks,
  tooManyNodes,
} from './diagram.ts';
import { createNamer, hasLinkBack, isDeadEnd, linksFrom, reachableAlong } from './shape.ts';
import {
  END_WORD,
  FAN_OUT,
  FOR_EACH,
  MANY_COPIES,
  ONE_PER_ITEM,
  PARALLEL,
  PER_ITEM,
  readCopies,
  SEND,
  START_WORD,
  toTitle,
  toWords,
} from './vocabulary.ts';

/** The entry or exit of the whole diagram, in LangGraph's export or as a state diagram's "[*]". */
const OUTER_MARKER = /^(?:__start__|__end__| entry| exit)$/i;

export interface ChartNode extends Pick<DiagramNode, 'id' | 'work'> {
  /** Its whole label, as lower-case words. */
  words: string;
  /** The label's first line as lower-case words, without a number before it or a remark after it. */
  title: string;
  /** The title of the subgraph around it, as lower-case words. */
  area: string;
  /** The label's lines and remarks, as they are written. */
  lines: string[];
  /** The name of its class, or its own style. */
  style: string;
  /** As it is drawn. */
  label: string;
  shape: NodeShape;
  /** How many of its arrows a visit takes, if the notation says so. */
  takes?: 'one' | 'all';
  /** How many parallel copies of it run. */
  copies?: number | 'width';
}

export interface Chart {
  /** By name, from `START` on. */
  nodes: Map<string, ChartNode>;
  links: Link[];
  /** In LangGraph's export, dotted links are conditional and the others are not. */
  isLangGraph: boolean;
  /** Most of its links are arrows. */
  isDirected: boolean;
}

const START_NODE: ChartNode = {
  id: START,
  words: '',
  title: '',
  area: '',
  lines: [],
  style: '',
  label: '',
  shape: 'junction',
};

/** LangGraph for Python writes other characters than letters and digits as in "team\3awriter". */
const unescapeId = (id: string): string =>
  id.replace(/\\([2-7][\da-f])/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));

const labelOf = ({ id, label }: Box): string => label?.replace(/\s+/g, ' ') || unescapeId(id);

/**
 * Whether a link of a LangGraph export is a `Send`, which runs copies of its target. That is drawn as a node's only
 * dotted link, without a label. A `Command` looks the same, and is assumed if the link closes a loop or its target
 * has a dotted link back.
 */
function isSend(links: readonly Link[], link: Link): boolean {
  if (!link.isDotted || link.label) return false;
  const others = links.filter((other) => other !== link);
  const dotted = others.filter(({ isDotted }) => isDotted);
  const isOneOfSeveral = dotted.some(({ source }) => source === link.source);
  if (isOneOfSeveral || hasLinkBack(dotted, link)) return false;
  const closesLoop =
    reachableAlong(links, [link.target]).has(link.source) &&
    reachableAlong(others, ['__start__']).has(link.target);
  return !closesLoop;
}

const asksForCopies = (label = ''): boolean => MANY_COPIES.test(label) || ONE_PER_ITEM.test(toWords(label));

/** What a `Send` copies: the outermost subgraph that the link enters, or else its target. */
function findSendTarget(diagram: Diagram, { source, target }: Link): string | undefined {
  const aroundSource = listAncestors(diagram, source);
  return listAncestors(diagram, target).findLast((id) => !aroundSource.includes(id));
}

/** What any other fan-out copies: the subgraph around its target if that is called parallel or per item, or else the target. */
function findFanOutTarget({ boxes, groups }: Diagram, { target }: Link): string {
  const subgraph = groups.get(boxes.get(target)?.parent ?? '');
  if (!subgraph) return target;
  const title = toWords(subgraph.label ?? subgraph.id);
  return PARALLEL.test(title) || PER_ITEM.test(title) ? subgraph.id : target;
}

/** The ids of the boxes that run in parallel copies, by themselves or as part of a subgraph that does. */
function findWideBoxes(diagram: Diagram, isLangGraph: boolean): Set<string> {
  const { boxes, groups, links } = diagram;
  // A dispatcher, such as "Fan out" or "For each file", is not copied itself: its only target is.
  const says = (id: string, pattern: RegExp): boolean =>
    boxes.has(id) && pattern.test(toWords(boxes.get(id)?.label ?? id));
  const dispatches = (id: string): boolean => says(id, FAN_OUT) || says(id, FOR_EACH);
  function fansOut({ source, target }: Link): boolean {
    if (!dispatches(source) || linksFrom(links, source).length !== 1) return false;
    // If an arrow returns to "For each", the chart already draws the repeats as a loop.
    return !(says(source, FOR_EACH) && reachableAlong(links, [target]).has(source));
  }

  const copied = new Set<string | undefined>();
  for (const { id, shape, label } of [...boxes.values(), ...groups.values()])
    if (shape === 'copies' || (asksForCopies(label) && !dispatches(id))) copied.add(id);
  for (const link of links) {
    if (isLangGraph && isSend(links, link)) copied.add(findSendTarget(diagram, link));
    else if (asksForCopies(link.label) || SEND.test(link.label) || fansOut(link))
      copied.add(findFanOutTarget(diagram, link));
  }
  // A fork with one arrow runs what follows once for each item, up to its join.
  const untilJoin = links.filter(({ source }) => boxes.get(source)?.takes !== 'all');
  for (const { id, forks } of boxes.values()) {
    const [first, ...others] = linksFrom(links, id);
    if (forks && first && others.length === 0)
      for (const one of reachableAlong(untilJoin, [first.target])) copied.add(one);
  }
  const isCopied = (id: string): boolean => listAncestors(diagram, id).some((one) => copied.has(one));
  return new Set([...boxes.keys()].filter(isCopied));
}

/** `START` or `END`, if the box only marks one of them. */
function findTerminal(box: Box, links: readonly Link[], isLangGraph: boolean): string | undefined {
  const isLast = isDeadEnd(links, box.id);
  if (OUTER_MARKER.test(box.id) && box.marks === 'entry') return START;
  if (OUTER_MARKER.test(box.id) && isLast) return END;
  // Any other box with `marks` is the entry or exit of a nested graph.
  if (isLangGraph || box.marks) return undefined;
  const words = toWords(labelOf(box));
  if (START_WORD.test(words) && links.every(({ target }) => target !== box.id)) return START;
  return END_WORD.test(words) && isLast ? END : undefined;
}

/** Each box's node name, by id: its label or, in a LangGraph export, its id if several boxes have that label. */
function nameBoxes({ boxes, links }: Diagram, isLangGraph: boolean): Map<string, string> {
  const createName = createNamer();
  const all = [...boxes.values()];
  function nameOf(box: Box): string {
    const label = labelOf(box);
    const isShared = isLangGraph && all.some((other) => other !== box && labelOf(other) === label);
    return findTerminal(box, links, isLangGraph) ?? createName(isShared ? unescapeId(box.id) : label);
  }
  return new Map(all.map((box) => [box.id, nameOf(box)]));
}

/** Settles which boxes are decisions and which only join arrows, and connects the arrows around the latter. */
function simplify(diagram: Diagram): void {
  resolveGroupLinks(diagram);
  for (const box of diagram.boxes.values()) {
    if (box.marks || box.label === '') box.shape = 'junction';
    if (box.label?.endsWith('?') && ['box', 'preparation'].includes(box.shape ?? 'box'))
      box.shape = 'decision';
    if (box.shape === 'decision' || diagram.hasStates) box.takes ??= 'one';
  }
  for (const box of diagram.boxes.values())
    if (box.shape === 'junction' && !OUTER_MARKER.test(box.id)) bypassJunction(diagram, box);
}

function toChartNode({ groups, styles }: Diagram, box: Box, wideIds: ReadonlySet<string>): ChartNode {
  const { id, label = '', shape = 'box', takes, work, parent = '' } = box;
  const count = shape === 'decision' ? undefined : readCopies(label);
  return {
    id,
    work,
    words: toWords(labelOf(box)),
    title: toTitle(label || unescapeId(id)),
    area: toWords(groups.get(parent)?.label ?? ''),
    lines: label.split(/[\n(:]/),
    style: styles.get(id) ?? '',
    label: labelOf(box),
    shape,
    takes,
    copies: count ?? (wideIds.has(id) ? 'width' : undefined),
  };
}

export function readChart(text: string, warnings: string[]): Chart {
  const diagram = collectDiagram(text, warnings);
  const isLangGraph = diagram.boxes.has('__start__');
  const isDirected =
    2 * diagram.links.filter(({ arrowheads }) => arrowheads === 1).length > diagram.links.length;
  // This needs the links as they were drawn, which `simplify` redirects.
  const wide = findWideBoxes(diagram, isLangGraph);
  simplify(diagram);
  const names = nameBoxes(diagram, isLangGraph);
  const nodes = new Map([[START, START_NODE]]);
  for (const box of diagram.boxes.values()) {
    const name = names.get(box.id) ?? box.id;
    if (name === START) nodes.set(START, { ...START_NODE, takes: box.takes });
    else if (name !== END) nodes.set(name, toChartNode(diagram, box, wide));
  }
  // `START` is always among the nodes, and does not count.
  if (nodes.size === 1) throw new RangeError('the flowchart has no nodes; expected at least one');
  if (nodes.size - 1 > MAX_NODES) throw tooManyNodes();
  const links = diagram.links.map((link) => ({
    ...link,
    source: names.get(link.source) ?? link.source,
    target: names.get(link.target) ?? link.target,
  }));
  const intoStart = links.find(({ target }) => target === START);
  if (intoStart)
    throw new RangeError(`${intoStart.source} links to __start__; expected a link to a node after it`);
  return { nodes, links, isLangGraph, isDirected };
}

/** Whether the text is a diagram that shows an order of work: it is directed, and small enough for a workflow. */
export function isDirectedFlowchart(text: string): boolean {
  try {
    return detectGraphFormat(text)?.name === 'Mermaid' && readChart(text, []).isDirected;
  } catch {
    return false;
  }
}
