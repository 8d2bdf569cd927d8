/**
 * Collects the boxes, subgraphs and links of a Mermaid diagram, and replaces links to and from subgraphs with links
 * between boxes. This is the first step of importing a workflow; `flowchart.ts` is the next.
 *
 * In `subgraph team; a[Plan] --> b[Write]; end; team --> c`, the boxes are a, b and c, and `team` is a group.
 */

import { MAX_NODES } from '../../engine/contract/workflow.ts';
import { MERMAID_HEADER, readDiagram } from '../graph/mermaid.ts';
import type { DiagramLink, DiagramListener, DiagramNode } from '../graph/mermaidSyntax.ts';
import { withContext } from '../report.ts';
import { isDeadEnd, linksFrom } from './shape.ts';
import { ENDING, toWords } from './vocabulary.ts';

const MAX_LINKS = 1000;
/** Above the limit on nodes, because start and end markers and subgraphs are removed later. */
const MAX_BOXES = 4 * MAX_NODES;
/** As in Mermaid. */
const MAX_EMBED_DEPTH = 4;
/** The ids of LangGraph's entry and exit, of the whole graph or of a nested one. */
const LANGGRAPH_ENTRY = /__start__$/i;
const LANGGRAPH_EXIT = /__end__$/i;

export interface Box extends DiagramNode {
  /** The innermost subgraph that it stands in. */
  parent?: string;
}

export interface Link extends DiagramLink {
  source: string;
  target: string;
}

export interface Diagram {
  boxes: Map<string, Box>;
  /** The subgraphs that have members. */
  groups: Map<string, Box>;
  links: Link[];
  /** By id, the latest class or style that a box was given. */
  styles: Map<string, string>;
  /** In a state diagram, a state takes one of its transitions. */
  hasStates: boolean;
}

export const tooManyNodes = (): RangeError =>
  new RangeError(`too many nodes; expected at most ${MAX_NODES} in a workflow`);

export const plainLink = (source: string, target: string): Link => ({
  source,
  target,
  label: '',
  isDotted: false,
  arrowheads: 1,
});

function addLink(links: Link[], link: Link): void {
  if (links.push(link) > MAX_LINKS)
    throw new RangeError(`too many links; expected at most ${MAX_LINKS} in a workflow`);
}

function withLangGraphMark(node: DiagramNode): DiagramNode {
  if (LANGGRAPH_ENTRY.test(node.id)) return { ...node, marks: 'entry' };
  return LANGGRAPH_EXIT.test(node.id) ? { ...node, marks: 'exit' } : node;
}

/** Reports an embedded chart as a subgraph, whose ids get a prefix. A diagram of another type stays one node. */
function readEmbed(outer: DiagramListener, group: string, text: string, warnings: string[], depth = 1): void {
  if (depth > MAX_EMBED_DEPTH || !MERMAID_HEADER.test(text)) return;
  const within = (id: string): string => `${group}/${id}`;
  const seen = new Set<string>();
  function rename(node: DiagramNode): DiagramNode {
    const label = node.label ?? (seen.has(node.id) || node.marks ? undefined : node.id);
    seen.add(node.id);
    return { ...node, id: within(node.id), label };
  }
  outer.onGroup({ id: group }, []);
  const inner: DiagramListener = {
    onGroup: (node, around) => outer.onGroup(rename(node), [group, ...around.map(within)]),
    onNode: (node, around) => outer.onNode(rename(node), [group, ...around.map(within)]),
    onLink: (source, target, link) => outer.onLink(within(source), within(target), link),
    onEmbed: (id, nested) => readEmbed(inner, id, nested, warnings, depth + 1),
    onOpenLabel: (problem) => outer.onOpenLabel(problem),
  };
  withContext(`embedded diagram "${group}"`, () => readDiagram(text, inner, warnings));
}

export function collectDiagram(text: string, warnings: string[]): Diagram {
  const boxes = new Map<string, Box>();
  const groupIds = new Set<string>();
  const links: Link[] = [];
  const styles = new Map<string, string>();
  /** A node may be mentioned many times, and each mention overrides only what it states. */
  function mention({ id, label, shape, takes, marks, forks, work }: DiagramNode): Box {
    const box = boxes.get(id) ?? { id, marks };
    box.label = label ?? box.label;
    box.shape = shape ?? box.shape;
    box.takes = takes ?? box.takes;
    box.forks = forks ?? box.forks;
    box.work = work ?? box.work;
    if (boxes.set(id, box).size > MAX_BOXES) throw tooManyNodes();
    return box;
  }
  // `around` lists the ids of the open subgraphs, with the innermost last.
  const listener: DiagramListener = {
    onGroup(group, around) {
      const box = mention(group);
      if (!groupIds.has(group.id)) box.parent = around.at(-1) ?? box.parent;
      groupIds.add(group.id);
    },
    onNode(node, around) {
      const box = mention(withLangGraphMark(node));
      // As in Mermaid, a node belongs to the first subgraph that ends after mentioning it.
      const isPlaced = groupIds.has(box.id) || (box.parent !== undefined && !around.includes(box.parent));
      if (!isPlaced) box.parent = around.at(-1);
    },
    onLink(source, target, link) {
      if (link.meaning !== 'reference') addLink(links, { ...link, source, target });
    },
    onEmbed: (id, inner) => readEmbed(listener, id, inner, warnings),
    onStyle(id, style) {
      if (styles.size < MAX_BOXES) styles.set(id, style);
    },
    onOpenLabel(problem) {
      throw new RangeError(problem);
    },
  };
  const notation = readDiagram(text, listener, warnings);
  // In an agentflow, a plain node is a task, and only a decision chooses among its arrows.
  if (notation === 'agentflow')
    for (const box of boxes.values()) {
      if ((box.shape ?? 'box') === 'box') box.work ??= 'model';
      box.takes = box.shape === 'decision' ? 'one' : 'all';
    }
  const hasStates = notation === 'states';
  const diagram = { boxes, groups: new Map<string, Box>(), links, styles, hasStates };
  separateGroups(diagram, groupIds);
  return diagram;
}

/** The box itself, and then the subgraphs around it from the inside out. */
export function listAncestors(diagram: Diagram, id: string): string[] {
  const parent = (diagram.boxes.get(id) ?? diagram.groups.get(id))?.parent;
  return parent === undefined ? [id] : [id, ...listAncestors(diagram, parent)];
}

/**
 * Moves the subgraphs that have members from `boxes` to `groups`. An empty one stays as a node if it is linked, as in
 * Mermaid. A box that is linked with a subgraph around it is first moved out of that subgraph.
 */
function separateGroups(diagram: Diagram, groupIds: ReadonlySet<string>): void {
  const { boxes, groups, links } = diagram;
  function moveOutOf(outer: string, id: string): void {
    const box = boxes.get(id);
    const isInside = id !== outer && listAncestors(diagram, id).includes(outer);
    if (box && isInside) box.parent = boxes.get(outer)?.parent;
  }
  for (const { source, target } of links) {
    moveOutOf(target, source);
    moveOutOf(source, target);
  }
  const parents = new Set(Array.from(boxes.values(), ({ parent }) => parent));
  const linked = new Set(links.flatMap(({ source, target }) => [source, target]));
  for (const [id, box] of boxes) {
    if (parents.has(id)) groups.set(id, box);
    if (parents.has(id) || (groupIds.has(id) && !linked.has(id))) boxes.delete(id);
  }
}

/** Whether a box has an arrow to a last box with a name such as "Done". */
const leadsToEnd = ({ boxes, links }: Diagram, id: string): boolean =>
  linksFrom(links, id).some(
    ({ target }) => ENDING.test(toWords(boxes.get(target)?.label ?? target)) && isDeadEnd(links, target),
  );

/**
 * The members at which a subgraph is entered or left: those that are marked so, or else those without a link from
 * (for an entry) or to (for an exit) another member.
 */
function findOutermost(diagram: Diagram, group: string, side: 'entry' | 'exit'): string[] {
  const members = [...diagram.boxes.values(), ...diagram.groups.values()].filter(
    ({ parent }) => parent === group,
  );
  const marked = members.filter(({ marks }) => marks === side);
  if (marked.length > 0) return marked.map(({ id }) => id);
  const ids = members.map(({ id }) => id);
  // A link from or to a box in a nested subgraph counts for the member that contains that box.
  const memberAround = (id: string): string | undefined =>
    listAncestors(diagram, id).find((one) => ids.includes(one));
  const linkedInside = new Set(
    diagram.links.flatMap((link) => {
      const [source, target] = [memberAround(link.source), memberAround(link.target)];
      if (source === undefined || target === undefined || source === target) return [];
      return side === 'entry' ? target : source;
    }),
  );
  const outermost = ids.filter((id) => !linkedInside.has(id));
  // A member with an arrow of its own to an end does not also follow the subgraph's arrow.
  const continuing = side === 'entry' ? outermost : outermost.filter((id) => !leadsToEnd(diagram, id));
  if (continuing.length > 0) return continuing;
  if (outermost.length > 0) return outermost;
  // The members form a cycle, so their order in the text decides.
  return side === 'entry' ? ids.slice(0, 1) : ids.slice(-1);
}

/**
 * Redirects each link of a subgraph to a junction: an added box that does no work, before the subgraph's first
 * nodes or after its last. Linking those nodes directly would multiply the links.
 */
export function resolveGroupLinks(diagram: Diagram): void {
  const junctions = new Map<string, Box>();
  const links: Link[] = [];
  function resolve(id: string, side: 'entry' | 'exit'): string {
    const group = diagram.groups.get(id);
    if (!group) return id;
    // The line break keeps this id apart from those that an author can write.
    const junction = `${id}\n${side}`;
    if (junctions.has(junction)) return junction;
    const title = group.label || id;
    // Entering a composite state starts all of its regions, and leaving it takes one transition.
    const stateTakes = side === 'entry' ? 'all' : 'one';
    junctions.set(junction, {
      id: junction,
      label: side === 'entry' ? title : `After ${title}`,
      shape: 'junction',
      takes: diagram.hasStates ? stateTakes : undefined,
    });
    for (const member of findOutermost(diagram, id, side)) {
      const inner = resolve(member, side);
      addLink(links, side === 'entry' ? plainLink(junction, inner) : plainLink(inner, junction));
    }
    return junction;
  }
  for (const link of diagram.links)
    addLink(links, { ...link, source: resolve(link.source, 'exit'), target: resolve(link.target, 'entry') });
  for (const [id, junction] of junctions) diagram.boxes.set(id, junction);
  diagram.links = links;
}

/** Removes a junction that has one outgoing link, or that is the only successor of its only predecessor. */
export function bypassJunction(diagram: Diagram, { id, takes }: Box): void {
  const { boxes, links } = diagram;
  const into = links.filter(({ target }) => target === id);
  const onward = linksFrom(links, id);
  if (into.length === 0 || onward.some(({ target }) => target === id)) return;
  // With one way out, the incoming links go straight to its target.
  if (onward.length === 1) {
    const [{ target, label }] = onward;
    for (const link of into) Object.assign(link, { target, label: link.label || label });
    diagram.links = links.filter((link) => link !== onward[0]);
    boxes.delete(id);
    return;
  }
  // Otherwise its only predecessor takes over its outgoing links.
  const predecessor = boxes.get(into[0].source);
  if (!predecessor || into.length > 1) return;
  const isOnlySuccessor = linksFrom(links, predecessor.id).length === 1;
  if (!isOnlySuccessor) return;
  for (const link of onward) link.source = predecessor.id;
  predecessor.takes = takes;
  diagram.links = links.filter((link) => link !== into[0]);
  boxes.delete(id);
}
