import { cross, range, sort } from 'd3';
import { MAX_CAPTIONED_AGENTS } from '../../../../engine/contract/explanation.ts';
import type { RunData } from '../../../session/runData.ts';
import { withAgentNames } from '../../../session/agentNames.ts';
import { distinctShortNames, NUMBERED_NAME, shortName, truncateName } from '../../drawing/draw/names.ts';
import {
  clamp,
  FONT_SIZE,
  type Point,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
} from '../../drawing/draw/surface.ts';
import { LabelPlacer, listShorterForms } from '../../drawing/draw/labels.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { layOutBadge, outerRadius } from './drawGlyphs.ts';
import { judgesSides } from './drawSides.ts';
import { type NetworkFrame, nodeRadius } from './frame.ts';
import { findGlyph, glyphReading } from './glyphs.ts';

const MIN_LABELLED_RADIUS = 8.5;
const MIN_CAPTIONED_RADIUS = 14;
/** With more agents, captions abbreviate numbered names to leave room for the state. */
const MAX_UNCROWDED_AGENTS = 8;
const MIN_LINE_HEIGHT = 15;
const LINE_GAP = 2;
/** The font size of a picture's only caption, between nodes of at least this radius. */
const FOCAL_SIZE = 17;
const MIN_FOCAL_RADIUS = 26;
const LABEL_GAP = 5;
/** A narrower picture has room for the captions only. */
const MIN_NAMING_WIDTH = 240;
/** Longer names of states, and all of them in a narrower picture, are left to the legend. */
const MAX_STATE_LENGTH = 14;
const MIN_STATE_NAMING_WIDTH = 340;
/** The state of every agent that is not named as a leader or a candidate. */
const IMPLIED_STATE = 'follower';
const MIN_WIDTH_BESIDE_SIDES = 560;
const DIRECTIONS = [
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
  [1, -1],
  [-1, -1],
  [1, 1],
  [-1, 1],
] as const;
const MAX_LABELLED_AGENTS = 150;
/** In larger runs, numbered names such as "Client 7" are only shown abbreviated. */
const MAX_FULLY_NAMED_AGENTS = 12;
const FULL_NAME_WIDTH = 150;
const BRIEF_NAME_WIDTH = 110;
const DEFAULT_NAME = /^Agent \d+$/;

const needsFullName = (name: string, n: number): boolean =>
  shortName(name) !== name &&
  !DEFAULT_NAME.test(name) &&
  (n <= MAX_FULLY_NAMED_AGENTS || !NUMBERED_NAME.test(name));

/** Whether to leave a margin for names beside the nodes. */
export const hasOuterLabels = ({ n, recording, glyphs }: RunData): boolean =>
  (n <= MAX_FULLY_NAMED_AGENTS && glyphs.length > 0) ||
  (n <= MAX_LABELLED_AGENTS && (recording.names?.some((name) => needsFullName(name, n)) ?? false));

/** Whether each node has its name written beside it. */
export const hasCaptions = ({
  data,
  glyphs,
  projection,
}: Pick<NetworkFrame, 'data' | 'glyphs' | 'projection'>): boolean =>
  glyphs.length > 0 && data.n <= MAX_CAPTIONED_AGENTS && projection.radius >= MIN_CAPTIONED_RADIUS;

/** Whether the captions include the states, as in "Agent 3 · candidate". */
export const namesStates = (frame: NetworkFrame): boolean =>
  hasCaptions(frame) &&
  frame.projection.width >= MIN_STATE_NAMING_WIDTH &&
  frame.colours.legend.filter(({ label }) => label.length > MAX_STATE_LENGTH).length <
    frame.colours.legend.length / 2;

function stateName(frame: NetworkFrame, agent: number): string | undefined {
  const { alive, colours } = frame;
  if (!alive[agent]) return 'crashed';
  const state = colours.categories?.[colours.classes[agent]];
  return namesStates(frame) && state !== IMPLIED_STATE ? state : undefined;
}

/** The first lines that a caption can have, the most complete first. */
function listHeadings(frame: NetworkFrame, agent: number, names: readonly string[]): string[] {
  const state = stateName(frame, agent);
  const isNamedByState = !state || frame.data.agentName(agent).toLowerCase().includes(state.toLowerCase());
  return [...new Set([...(isNamedByState ? [] : names.map((name) => `${name} · ${state}`)), ...names])];
}

/** Whether a glyph takes the middle of a node, where its name would be. */
const isOccupied = ({ glyphs }: NetworkFrame, agent: number): boolean =>
  glyphs.some((glyph) => ['number', 'pie', 'fill'].includes(glyph.kind) && glyphReading(glyph, agent));

/** Whether an agent is in the middle of the picture, where its links go in every direction. */
function isCentral({ projection: { x, y, centre, extent } }: NetworkFrame, agent: number): boolean {
  return Math.hypot(x[agent] - centre.x, y[agent] - centre.y) < Math.max(extent.width, extent.height) / 5;
}

/** The centres that a label of some size can have beside a node, those that face away from the links first. */
function listPositions(frame: NetworkFrame, agent: number, { width, height }: Size): Point[] {
  const { centre, extent } = frame.projection;
  const [x, y] = [frame.projection.x[agent], frame.projection.y[agent]];
  const radius = outerRadius(frame, agent);
  const outwards = { x: (x - centre.x) / (extent.width || 1), y: (y - centre.y) / (extent.height || 1) };
  // Text is wide, so the sides are preferred.
  const facing = ([dx, dy]: readonly number[]): number =>
    (2 * dx * outwards.x + dy * outwards.y) / Math.hypot(dx, dy);
  // A caption that faced inwards would lie across the links, and might be taken for a neighbour's.
  const directions =
    hasCaptions(frame) && !isCentral(frame, agent)
      ? DIRECTIONS.filter(([dx, dy]) => dx * outwards.x + dy * outwards.y > -0.1)
      : DIRECTIONS;
  // A badge sticks out on the right.
  const box = layOutBadge(frame, agent)?.box;
  const badge = box ? Math.max(0, box.x + box.width - x - radius) : 0;
  // Rounding keeps the order of equal directions the same for every agent.
  return sort(directions, (direction) => -Math.round(1000 * facing(direction))).map(([dx, dy]) => {
    const reach = dx && dy ? 0.72 * radius : radius;
    const across = reach + LABEL_GAP + width / 2 + (dx > 0 && dy >= 0 ? badge + radius - reach : 0);
    // Above or below a node on the flank, a wide label leans outwards, away from the links.
    const lean = hasCaptions(frame) ? clamp(2 * outwards.x, -1, 1) * Math.max(0, width / 2 - radius / 2) : 0;
    return {
      x: dx ? x + dx * across : clamp(x + lean, width / 2 + 1, frame.projection.width - width / 2 - 1),
      y: y + dy * (reach + (dx ? 0 : 3) + height / 2),
    };
  });
}

/** Writes a text beside a node, and under it any others in bold. Returns whether there was room. */
function placeBeside(
  placer: LabelPlacer,
  frame: NetworkFrame,
  agent: number,
  texts: readonly string[],
  style: TextStyle,
): boolean {
  const lines = texts
    .map((text, line) => ({ text, font: { ...style, anchor: 'middle', bold: line > 0 } as const }))
    .filter(({ text }) => text !== '');
  const width = Math.max(...lines.map(({ text, font }) => textWidth(text, font)));
  const lineHeight = Math.max(MIN_LINE_HEIGHT, (style.size ?? FONT_SIZE) + LINE_GAP);
  const rowOf = ({ y }: Point, line: number): number => y + (line - (lines.length - 1) / 2) * lineHeight;
  const position = listPositions(frame, agent, { width, height: lines.length * lineHeight }).find((at) =>
    lines.every(({ text, font }, line) => placer.fits(text, at.x, rowOf(at, line), font)),
  );
  if (!position) return false;
  const background = isCentral(frame, agent) ? frame.palette.paper : undefined;
  for (const [line, { text, font }] of lines.entries())
    placer.write(text, position.x, rowOf(position, line), font, background);
  return true;
}

/** Writes a name inside a running agent's node. Returns whether it fitted. */
function writeInside(surface: Surface, frame: NetworkFrame, agent: number, text: string): boolean {
  const { colours, projection } = frame;
  const radius = nodeRadius(frame, agent);
  const font = { size: Math.round(clamp(0.8 * radius, 10, 15)) };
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
  inside(text: string): boolean;
}

/** Whether one agent alone has a caption, in a picture with room for large type. */
function hasFocalCaption({ glyphs, alive, projection }: NetworkFrame): boolean {
  const texts = findGlyph(glyphs, 'caption')?.texts ?? [];
  const shown = texts.filter((text, agent) => text && alive[agent]);
  return shown.length === 1 && projection.radius >= MIN_FOCAL_RADIUS;
}

/** Writes the name and state beside a node, above its caption with a line per clause, in the longest form that fits. */
function writeCaption(frame: NetworkFrame, label: AgentLabeller, caption: string): void {
  const { data, projection } = frame;
  const { agent, name, short } = label;
  // During a partition, a narrow picture needs the room for each side's label. Only agents that count votes keep theirs.
  const seeksQuorum = glyphReading(findGlyph(frame.glyphs, 'pips'), agent) !== undefined;
  if (judgesSides(frame) && projection.width < MIN_WIDTH_BESIDE_SIDES && !seeksQuorum) return;
  const brief = NUMBERED_NAME.test(name) ? short : label.truncated(BRIEF_NAME_WIDTH);
  const full = data.n > MAX_UNCROWDED_AGENTS ? brief : label.truncated(FULL_NAME_WIDTH);
  const headings = projection.width < MIN_NAMING_WIDTH ? [] : listHeadings(frame, agent, [full, brief]);
  const clauses = caption.split('; ');
  if (clauses.length > 1) {
    const [heading = ''] = headings;
    if (hasFocalCaption(frame) && label.emphasize(heading, ...clauses)) return;
    for (const form of [...headings, '']) if (label.beside(form, ...clauses)) return;
  }
  // The caption says why the agent acts as it does, so it is the last thing to go.
  const options = caption ? cross(listShorterForms(caption), [...headings, '']) : [];
  for (const [form, heading] of options) if (label.beside(heading, form)) return;
  for (const heading of headings) if (label.beside(heading)) return;
}

/** For a name whose short form is enough: that goes inside the node, or else the name may go beside it. */
function writeShortName(frame: NetworkFrame, label: AgentLabeller): void {
  const { data, alive, projection } = frame;
  const { agent, name, short } = label;
  // An index would be read as one of the numbers in the other nodes.
  const isAmbiguous = findGlyph(frame.glyphs, 'number') && alive[agent] && /^\d+$/.test(short);
  if (!isAmbiguous && label.inside(short)) return;
  const hasOwnName = data.graph.names && !DEFAULT_NAME.test(name);
  const isCrashedInSmallRun =
    !alive[agent] && data.n <= MAX_FULLY_NAMED_AGENTS && projection.radius >= MIN_LABELLED_RADIUS;
  if (hasOwnName || isCrashedInSmallRun) label.beside(label.truncated(FULL_NAME_WIDTH));
}

/** Writes the whole name inside the node, or else beside it. `names` are those of all agents. */
function writeFullName(label: AgentLabeller, names: readonly string[]): void {
  const { name, short } = label;
  if (label.inside(name)) return;
  const isBeside = label.beside(label.truncated(FULL_NAME_WIDTH));
  // The first letters of a word look cut off, so they are used only to tell such names apart.
  const isOnlyWord = names.every((other) => other === name || NUMBERED_NAME.test(other));
  if ((!isBeside && !isOnlyWord) || NUMBERED_NAME.test(name)) label.inside(short);
}

/** Labels the agents, those with captions and large nodes first. Returns the areas taken by nodes and names. */
export function drawNames(surface: Surface, frame: NetworkFrame, agents: number[]): readonly Rect[] {
  if (agents.length > MAX_LABELLED_AGENTS) return [];
  const { data, palette, projection } = frame;
  const { x, y, width, height } = projection;
  const placer = new LabelPlacer(surface, { x: 0, y: 0, width, height });
  for (const agent of agents) {
    placer.reserveDisc(x[agent], y[agent], outerRadius(frame, agent));
    const badge = layOutBadge(frame, agent);
    if (badge) placer.reserve(badge.box);
  }
  // In a small run, labels do not depend on which agents are in view.
  const names = (data.n <= MAX_LABELLED_AGENTS ? range(data.n) : agents).map((agent) =>
    data.agentName(agent),
  );
  const shortNames = distinctShortNames(names);
  const style = {
    fill: palette.ink,
    halo: palette.paper,
    size: projection.radius >= MIN_CAPTIONED_RADIUS && width >= MIN_STATE_NAMING_WIDTH ? 13 : 11,
  };
  const captioned = hasCaptions(frame);
  const texts = findGlyph(frame.glyphs, 'caption')?.texts;
  const captionOf = (agent: number): string => (frame.alive[agent] && texts?.[agent]) || '';
  const priority = (agent: number): number => nodeRadius(frame, agent) + (captionOf(agent) ? 100 : 0);
  // In a larger run, only an agent with a name of its own, such as a server, keeps its caption.
  const keptTexts = data.n > MAX_FULLY_NAMED_AGENTS ? findGlyph(data.glyphs, 'caption')?.texts : undefined;
  for (const agent of agents.toSorted((a, b) => priority(b) - priority(a))) {
    const name = data.agentName(agent);
    const label: AgentLabeller = {
      agent,
      name,
      short: shortNames.get(name) ?? name,
      truncated: (room) => truncateName(name, names, room, style),
      beside: (...lines) => placeBeside(placer, frame, agent, lines, style),
      emphasize: (...lines) => placeBeside(placer, frame, agent, lines, { ...style, size: FOCAL_SIZE }),
      inside: (text) => writeInside(surface, frame, agent, text),
    };
    const kept = needsFullName(name, data.n) && frame.alive[agent] && keptTexts?.[agent];
    if (kept && label.beside(name, withAgentNames(kept, data.recording.names))) continue;
    if (captioned) writeCaption(frame, label, withAgentNames(captionOf(agent), data.recording.names));
    else if (needsFullName(name, data.n)) writeFullName(label, names);
    else writeShortName(frame, label);
  }
  return placer.taken;
}
