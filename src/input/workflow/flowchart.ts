/** Reduces a Mermaid flowchart to named nodes and their outgoing links, from `START` to `END`. */
import { END, MAX_NODES, START } from '../../engine/contract/workflow.ts';
import { detectGraphFormat } from '../graph/formats.ts';
import { type FlowchartLink, type FlowchartListener, readFlowchart } from '../graph/mermaid.ts';
import { listSome } from '../report.ts';
import { createNamer } from './shape.ts';

const MAX_LINKS = 1000;
const START_LABEL = /^(?:__start__|start|begin)$/i;
const END_LABEL = /^(?:__end__|end|stop|done)$/i;
/** LangGraph's entry and exit of a nested graph. */
const INNER_MARKER = /__(?:start|end)__$/;

interface Box {
  label?: string;
  isDecision: boolean;
  groups: Set<string>;
}

interface Link extends FlowchartLink {
  source: string;
  target: string;
}

export interface ChartNode {
  isDecision: boolean;
  /** It stands for no work. */
  isMarker: boolean;
  links: (FlowchartLink & { target: string })[];
}

export interface Chart {
  /** By name, from `START` on. */
  nodes: Map<string, ChartNode>;
  /** In LangGraph's export, only dotted links are conditional. */
  isLangGraph: boolean;
  /** It has links, and all of them are arrows. */
  isDirected: boolean;
}

class OpenLabelError extends RangeError {}

function collect(text: string, warnings: string[]): { boxes: Map<string, Box>; links: Link[] } {
  const boxes = new Map<string, Box>();
  const groups = new Set<string>();
  const links: Link[] = [];
  const listener: FlowchartListener = {
    onGroup: (id) => groups.add(id),
    onNode({ id, label, isDecision, groups: around }) {
      const box = boxes.get(id) ?? { isDecision, groups: new Set() };
      box.label = label ?? box.label;
      box.isDecision ||= isDecision;
      if (box.groups.size === 0) box.groups = new Set(around);
      // Markers and subgraphs are taken out later.
      if (boxes.set(id, box).size > 2 * MAX_NODES) throw tooManyNodes();
    },
    onLink(source, target, link) {
      if (links.push({ ...link, source, target }) > MAX_LINKS)
        throw new RangeError(`too many links; expected at most ${MAX_LINKS} in a workflow`);
    },
    onOpenLabel(problem) {
      throw new OpenLabelError(problem);
    },
  };
  readFlowchart(text, listener, warnings);
  for (const id of groups) boxes.delete(id);
  return { boxes, links: links.flatMap((link) => expandGroups(link, boxes, links)) };
}

const tooManyNodes = (): RangeError =>
  new RangeError(`too many nodes; expected at most ${MAX_NODES} in a workflow`);

/** A link to a subgraph goes to its first nodes, and one from it leaves its last nodes. */
function expandGroups(link: Link, boxes: ReadonlyMap<string, Box>, links: readonly Link[]): Link[] {
  const resolve = (id: string, innerEnd: 'source' | 'target'): string[] => {
    if (boxes.has(id)) return [id];
    const members = [...boxes].flatMap(([member, { groups }]) => (groups.has(id) ? member : []));
    const inner = links.filter(({ source, target }) => members.includes(source) && members.includes(target));
    const outermost = members.filter((member) => !inner.some((one) => one[innerEnd] === member));
    if (outermost.length > 0) return outermost;
    return innerEnd === 'target' ? members.slice(0, 1) : members.slice(-1);
  };
  const targets = resolve(link.target, 'target');
  return resolve(link.source, 'source').flatMap((source) =>
    targets.map((target) => ({ ...link, source, target })),
  );
}

/** LangGraph for Python writes other characters than letters and digits as in "team\3awriter". */
const unescapeId = (id: string): string =>
  id.replace(/\\([2-7][\da-f])/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));

/** A node goes by its label, or by its id if several have that label. */
function nameNodes(boxes: ReadonlyMap<string, Box>, links: readonly Link[]): Map<string, string> {
  const isLangGraph = boxes.has('__start__');
  const labels = new Map(
    Array.from(boxes, ([id, { label }]) => [id, label?.replace(/\s+/g, ' ') || unescapeId(id)]),
  );
  const createName = createNamer();
  function nameOf(id: string, label: string): string {
    if (id === '__start__') return START;
    if (id === '__end__') return END;
    if (!isLangGraph && START_LABEL.test(label) && links.every(({ target }) => target !== id)) return START;
    if (!isLangGraph && END_LABEL.test(label) && links.every(({ source }) => source !== id)) return END;
    const isShared = [...labels].some(([other, text]) => other !== id && text === label);
    return createName(isShared && isLangGraph ? unescapeId(id) : label);
  }
  return new Map(Array.from(labels, ([id, label]) => [id, nameOf(id, label)]));
}

export function readChart(text: string, warnings: string[]): Chart {
  const { boxes, links } = collect(text, warnings);
  const names = nameNodes(boxes, links);
  const start: ChartNode = { isDecision: false, isMarker: true, links: [] };
  const nodes = new Map([[START, start]]);
  for (const [id, { isDecision }] of boxes) {
    const name = names.get(id) ?? id;
    if (name !== START && name !== END)
      nodes.set(name, { isDecision, isMarker: INNER_MARKER.test(id), links: [] });
  }
  if (nodes.size === 1) throw new RangeError('the flowchart has no nodes; expected at least one');
  if (nodes.size - 1 > MAX_NODES) throw tooManyNodes();
  const named = links.map(({ source, target, ...link }) => ({
    ...link,
    source: names.get(source) ?? source,
    target: names.get(target) ?? target,
  }));
  const intoStart = named.find(({ target }) => target === START);
  if (intoStart)
    throw new RangeError(`${intoStart.source} links to __start__; expected a link to a node after it`);
  for (const link of named) nodes.get(link.source)?.links.push(link);
  if (start.links.length === 0) {
    const all = [...nodes].slice(1);
    const sources = all.filter(
      ([name, { links: own }]) =>
        (own.length > 0 || named.length === 0) && named.every(({ target }) => target !== name),
    );
    for (const [target] of sources.length > 0 ? sources : all.slice(0, 1))
      start.links.push({ target, label: '', isDotted: false, isArrow: true });
  }
  const undirected = named.filter(({ isArrow }) => !isArrow).map((link) => `${link.source} → ${link.target}`);
  if (undirected.length > 0)
    warnings.push(`Links without one arrowhead run in the order written: ${listSome(undirected)}.`);
  return {
    nodes,
    isLangGraph: boxes.has('__start__'),
    isDirected: links.length > 0 && undirected.length === 0,
  };
}

/** Whether the text is a flowchart that shows an order of work: it is directed, and small enough for a workflow. */
export function isDirectedFlowchart(text: string): boolean {
  try {
    return detectGraphFormat(text)?.name === 'Mermaid' && readChart(text, []).isDirected;
  } catch (error) {
    // A network would only warn of the damage, whereas a workflow is refused.
    return error instanceof OpenLabelError;
  }
}
