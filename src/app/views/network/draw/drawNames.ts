/**
 * Chooses the text that labels each agent in the network: its name, inside or beside its node, and in small runs its
 * state and its caption, which is a phrase from the module about what the agent is doing.
 */
import { range } from 'd3';
import { MAX_CAPTIONED_AGENTS } from '../../../../engine/contract/explanation.ts';
import type { RunData } from '../../../session/runData.ts';
import { withAgentNames } from '../../../session/agentNames.ts';
import { hasDefaultForm } from '../../../../engine/contract/agentNames.ts';
import { distinctShortNames, NUMBERED_NAME, shortName, truncateName } from '../../drawing/draw/names.ts';
import { clamp, FONT_SIZE, type Rect, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { LabelPlacer, listShorterForms } from '../../drawing/draw/labels.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { findNumberName, layOutBadge, outerRadius } from './drawGlyphs.ts';
import { judgesSides } from './drawSides.ts';
import { type NetworkFrame, nodeRadius } from './frame.ts';
import { findGlyph, glyphReading } from './glyphs.ts';
import { placeBeside, placeInCorner, splitInHalf } from './placeBeside.ts';

/** The node radii, in pixels, from which a name fits inside a node, and from which nodes have captions. */
const MIN_LABELLED_RADIUS = 8.5;
const MIN_CAPTIONED_RADIUS = 14;
/** With more agents, captions abbreviate numbered names to leave room for the state. */
const MAX_UNCROWDED_AGENTS = 8;
/** The font size of a picture's only caption, between nodes of at least this radius. */
const FOCAL_SIZE = 17;
const MIN_FOCAL_RADIUS = 26;
/** A narrower picture has room for the captions only. */
const MIN_NAMING_WIDTH = 240;
/** Longer names of states, and all of them in a narrower picture, are left to the legend. */
const MAX_STATE_LENGTH = 14;
const MIN_STATE_NAMING_WIDTH = 340;
/** With more agents, a state that several of them share is left to the legend. */
const MAX_STATE_NAMING_AGENTS = 7;
/** The state of every agent that is not named as a leader or a candidate. */
const IMPLIED_STATE = 'follower';
/** A narrower picture has no room for both the captions and the labels of a partition's sides. */
const MIN_WIDTH_BESIDE_SIDES = 560;
const MAX_EQUAL_CAPTIONS = 4;
/** The area of the picture, in square pixels, that each letter of a detail caption needs. */
const AREA_PER_DETAIL_LETTER = 1300;
const MAX_LABELLED_AGENTS = 150;
/** In larger runs, numbered names such as "Client 7" are only shown abbreviated. */
const MAX_FULLY_NAMED_AGENTS = 12;
/** Names are truncated to these widths, in pixels. */
const FULL_NAME_WIDTH = 150;
const BRIEF_NAME_WIDTH = 110;

/** Whether a name says more than its abbreviation, and the run is small enough to show that. */
const needsFullName = (name: string, n: number): boolean =>
  shortName(name) !== name &&
  !hasDefaultForm(name) &&
  (n <= MAX_FULLY_NAMED_AGENTS || !NUMBERED_NAME.test(name));

/** Whether to leave a margin for names beside the nodes. */
export function hasOuterLabels({ n, recording, glyphs }: RunData): boolean {
  if (n <= MAX_FULLY_NAMED_AGENTS && glyphs.length > 0) return true;
  if (n > MAX_LABELLED_AGENTS || !recording.names) return false;
  return recording.names.some((name) => needsFullName(name, n));
}

/** Whether nodes are labelled beside them with name, state and caption. Any glyph needs the room inside a node. */
export const hasCaptions = ({
  data,
  glyphs,
  projection,
}: Pick<NetworkFrame, 'data' | 'glyphs' | 'projection'>): boolean =>
  glyphs.length > 0 && data.n <= MAX_CAPTIONED_AGENTS && projection.radius >= MIN_CAPTIONED_RADIUS;

/** Whether the captions include the states, as in "Agent 3 · candidate". Most of their names must be short. */
function namesStates(frame: NetworkFrame): boolean {
  if (!hasCaptions(frame) || frame.projection.width < MIN_STATE_NAMING_WIDTH) return false;
  const states = frame.colours.legend;
  const longStates = states.filter(({ label }) => label.length > MAX_STATE_LENGTH);
  return longStates.length < states.length / 2;
}

/** Whether every agent's state is written beside it, so that the legend need not list the states. */
export const namesEveryState = (frame: NetworkFrame): boolean =>
  namesStates(frame) && frame.data.n <= MAX_STATE_NAMING_AGENTS;

function stateName(frame: NetworkFrame, agent: number): string | undefined {
  const { alive, colours } = frame;
  if (!alive[agent]) return 'crashed';
  const state = colours.categories?.[colours.classes[agent]];
  const isUnique = colours.classes.every((one, other) => other === agent || one !== colours.classes[agent]);
  const isNamed = isUnique ? namesStates(frame) : namesEveryState(frame);
  return isNamed && state !== IMPLIED_STATE ? state : undefined;
}

/** The first lines that a caption can have, the most complete first. */
function listHeadings(frame: NetworkFrame, agent: number, names: readonly string[]): string[] {
  const state = stateName(frame, agent);
  const addsToName = state && !frame.data.agentName(agent).toLowerCase().includes(state.toLowerCase());
  const withState = addsToName ? names.map((name) => `${name} · ${state}`) : [];
  return [...new Set([...withState, ...names])];
}

/** Whether a glyph takes the middle of a node, where its name would be. */
const isOccupied = ({ glyphs }: NetworkFrame, agent: number): boolean =>
  glyphs.some((glyph) => ['number', 'pie', 'fill'].includes(glyph.kind) && glyphReading(glyph, agent));

/** Whether a short name is an index, which would be read as one of the numbers in the nodes. */
const isLikeCount = ({ glyphs, isBesideCounts }: NetworkFrame, short: string): boolean =>
  Boolean(findGlyph(glyphs, 'number') ?? isBesideCounts) && /^\d+$/.test(short);

/** Writes a name inside a running agent's node. Returns whether it fitted. */
function writeInside(surface: Surface, frame: NetworkFrame, agent: number, text: string): boolean {
  const { colours, projection } = frame;
  const radius = nodeRadius(frame, agent);
  const font = { size: Math.round(clamp(0.8 * radius, FONT_SIZE, 15)) };
  if (!frame.alive[agent] || radius < MIN_LABELLED_RADIUS || textWidth(text, font) >= 1.9 * radius)
    return false;
  if (isOccupied(frame, agent)) return false;
  const fill = colours.styles[colours.classes[agent]].text;
  surface.text(text, projection.x[agent], projection.y[agent], { ...font, fill, anchor: 'middle' });
  return true;
}

/** The ways of labelling one agent. Each returns whether there was room. */
interface AgentLabeller {
  agent: number;
  name: string;
  /** Such as "S3" for "Server 3". */
  short: string;
  /** The name, cut to a width. */
  truncated(width: number): string;
  beside(...lines: string[]): boolean;
  /** As `beside`, in large type. */
  emphasize(...lines: string[]): boolean;
  inCorner(caption: string): boolean;
  inside(text: string): boolean;
  omit(text: string): void;
}

/** Whether one agent alone has a caption, in a picture with room for large type. */
function hasFocalCaption({ glyphs, alive, projection }: NetworkFrame): boolean {
  const texts = findGlyph(glyphs, 'caption')?.texts ?? [];
  const shown = texts.filter((text, agent) => text && alive[agent]);
  return shown.length === 1 && projection.radius >= MIN_FOCAL_RADIUS;
}

/** Writes a caption's shortest form on two lines. Returns whether there was room. */
function writeWrapped(label: AgentLabeller, headings: readonly string[], caption: string): boolean {
  const lines = splitInHalf(listShorterForms(caption).at(-1) ?? caption);
  return headings.some((heading) => label.beside(heading, ...lines));
}

/** Writes the name and state beside a node, above its caption with a line per clause, in the longest form that fits. */
function writeCaption(frame: NetworkFrame, label: AgentLabeller, caption: string): void {
  const { data, projection } = frame;
  const { agent, name, short } = label;
  // During a partition, a narrow picture needs the room for each side's label. Only agents that count votes keep theirs.
  const seeksQuorum = glyphReading(findGlyph(frame.glyphs, 'pips'), agent) !== undefined;
  if (judgesSides(frame) && projection.width < MIN_WIDTH_BESIDE_SIDES && !seeksQuorum) return;
  const brief = NUMBERED_NAME.test(name) ? short : label.truncated(BRIEF_NAME_WIDTH);
  const isAbbreviated = data.n > MAX_UNCROWDED_AGENTS && (caption || !isLikeCount(frame, short));
  const full = isAbbreviated ? brief : label.truncated(FULL_NAME_WIDTH);
  const headings = projection.width < MIN_NAMING_WIDTH ? [] : listHeadings(frame, agent, [full, brief]);
  // The empty heading comes last, and leaves the caption to stand alone.
  const headingsOrNone = [...headings, ''];

  // A node that is large enough for "Term 3" holds its own name while it has no number or state to show.
  if (findNumberName(frame) && !stateName(frame, agent) && label.inside(name)) {
    if (caption && !listShorterForms(caption).some((form) => label.beside('', form))) label.omit(caption);
    return;
  }

  // First choice: the whole caption, with a line for each clause.
  const clauses = caption.split('; ');
  if (clauses.length > 1) {
    if (hasFocalCaption(frame) && label.emphasize(headingsOrNone[0], ...clauses)) return;
    for (const heading of headingsOrNone) if (label.beside(heading, ...clauses)) return;
  }
  // Second choice: one line. The caption says why the agent acts as it does, so the heading is shortened first.
  if (caption) {
    for (const form of listShorterForms(caption)) {
      for (const heading of headingsOrNone) if (label.beside(heading, form)) return;
    }
    if (data.n <= MAX_UNCROWDED_AGENTS && writeWrapped(label, headingsOrNone, caption)) return;
    label.omit(caption);
  }
  // Last choice: the heading alone.
  for (const heading of headings) if (label.beside(heading)) return;
}

/** For a name whose short form is enough: that goes inside the node, or else the name may go beside it. */
function writeShortName(frame: NetworkFrame, label: AgentLabeller): void {
  const { data, alive, projection } = frame;
  const { agent, name, short } = label;
  const isAmbiguous = alive[agent] && isLikeCount(frame, short);
  if (!isAmbiguous && label.inside(short)) return;
  const isLostAmongCounts = data.n > MAX_FULLY_NAMED_AGENTS && isLikeCount(frame, name);
  const hasOwnName = data.graph.names && !hasDefaultForm(name) && !isLostAmongCounts;
  const isCrashedInSmallRun =
    !alive[agent] && data.n <= MAX_FULLY_NAMED_AGENTS && projection.radius >= MIN_LABELLED_RADIUS;
  if (hasOwnName || isCrashedInSmallRun) label.beside(label.truncated(FULL_NAME_WIDTH));
}

/** Writes the whole name inside the node, or else beside it. `names` are those of all agents. */
function writeFullName(label: AgentLabeller, names: readonly string[]): void {
  const { name, short } = label;
  if (label.inside(name)) return;
  const isBeside = label.beside(label.truncated(FULL_NAME_WIDTH));
  // A numbered name always gets its short form, such as "S3". That of any other name looks cut off, so it is written
  // only if there was no room beside the node and there are other unnumbered names to tell it from.
  const isOnlyUnnumbered = names.every((other) => other === name || NUMBERED_NAME.test(other));
  if ((!isBeside && !isOnlyUnnumbered) || NUMBERED_NAME.test(name)) label.inside(short);
}

/** A placer whose labels keep clear of the agents' nodes and badges. */
function createPlacer(surface: Surface, frame: NetworkFrame, agents: readonly number[]): LabelPlacer {
  const { x, y, width, height } = frame.projection;
  const placer = new LabelPlacer(surface, { x: 0, y: 0, width, height });
  for (const agent of agents) {
    placer.reserveDisc(x[agent], y[agent], outerRadius(frame, agent));
    const badge = layOutBadge(frame, agent);
    if (badge) placer.reserve(badge.box);
  }
  return placer;
}

/** The caption of a running agent among some glyphs, or an empty string. */
function findCaption({ alive }: NetworkFrame, glyphs: NetworkFrame['glyphs'], agent: number): string {
  return alive[agent] ? (findGlyph(glyphs, 'caption')?.texts?.[agent] ?? '') : '';
}

/** An agent's caption. One that many share is written once, at the first of them. */
export function withoutRepeats(captions: readonly string[], agent: number): string {
  const caption = captions[agent];
  const count = captions.filter((other) => other === caption).length;
  if (!caption || count <= MAX_EQUAL_CAPTIONS) return caption;
  return captions.indexOf(caption) === agent ? `${caption} (${count} agents)` : '';
}

/** Many captions that differ only in their numbers are details, which are left to the tooltips unless all have room. */
export function withoutCrowdedDetails(captions: readonly string[], { width, height }: Size): string[] {
  // Every number counts as four letters, so that captions do not come and go with their digits.
  const patterns = captions.map((caption) => caption.replaceAll(/[−-]?\d[\d.,]*(e[−+-]\d+)?/g, '0000'));
  return patterns.map((pattern, agent) => {
    const count = patterns.filter((other) => other === pattern).length;
    const hasRoom = count * pattern.length * AREA_PER_DETAIL_LETTER <= width * height;
    return count <= MAX_EQUAL_CAPTIONS || hasRoom ? captions[agent] : '';
  });
}

/** The caption to write for each agent. */
function listCaptions(frame: NetworkFrame): string[] {
  const captions = range(frame.data.n).map((agent) => findCaption(frame, frame.glyphs, agent));
  const distinct = captions.map((_, agent) => withoutRepeats(captions, agent));
  return withoutCrowdedDetails(distinct, frame.projection);
}

/** Chooses how to label one agent. `names` and `captions` are those of all agents. */
function labelAgent(
  frame: NetworkFrame,
  label: AgentLabeller,
  names: readonly string[],
  captions?: readonly string[],
): void {
  const { data } = frame;
  const { agent, name } = label;
  const hasFullName = needsFullName(name, data.n);
  // In a larger run, only an agent with a name of its own, such as a server, keeps its caption. It is read from the
  // run's glyphs, because the frame leaves out those that the nodes are too small for.
  if (hasFullName && data.n > MAX_FULLY_NAMED_AGENTS) {
    const caption = withAgentNames(findCaption(frame, data.glyphs, agent), data.recording.names);
    if (caption && label.inCorner(caption)) return writeFullName(label, names);
    if (caption && label.beside(name, caption)) return;
  }
  if (captions) writeCaption(frame, label, withAgentNames(captions[agent], data.recording.names));
  else if (hasFullName) writeFullName(label, names);
  else writeShortName(frame, label);
}

/** Labels the agents, those with captions and large nodes first. Returns the areas taken by nodes and names. */
export function drawNames(
  surface: Surface,
  frame: NetworkFrame,
  agents: number[],
  taken: readonly Rect[],
): readonly Rect[] {
  if (agents.length > MAX_LABELLED_AGENTS) return [];
  const { data, palette } = frame;
  const placer = createPlacer(surface, frame, agents);
  for (const area of taken) placer.reserve(area);
  // In a small run, labels do not depend on which agents are in view.
  const names = (data.n <= MAX_LABELLED_AGENTS ? range(data.n) : agents).map((agent) =>
    data.agentName(agent),
  );
  const shortNames = distinctShortNames(names);
  const style = { fill: palette.ink, halo: palette.paper };
  const isCaptioned = hasCaptions(frame);
  const captions = isCaptioned ? listCaptions(frame) : undefined;
  const priority = (agent: number): number =>
    nodeRadius(frame, agent) + (findCaption(frame, frame.glyphs, agent) ? 100 : 0);
  for (const agent of agents.toSorted((a, b) => priority(b) - priority(a))) {
    const name = data.agentName(agent);
    const node = { frame, agent, isCaptioned };
    const label: AgentLabeller = {
      agent,
      name,
      short: shortNames.get(name) ?? name,
      truncated: (room) => truncateName(name, names, room, {}),
      beside: (...lines) => placeBeside(placer, node, lines, style),
      emphasize: (...lines) => placeBeside(placer, node, lines, { ...style, size: FOCAL_SIZE }),
      inCorner: (caption) => placeInCorner(placer, node, caption, style),
      inside: (text) => writeInside(surface, frame, agent, text),
      omit: (text) => surface.omit?.(text),
    };
    labelAgent(frame, label, names, captions);
  }
  return placer.taken;
}
