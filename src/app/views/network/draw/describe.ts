/**
 * The network picture in words: its legend, its description for screen readers, and its tooltips. A glyph is a mark
 * that a module adds to the agents, such as a pie or pips (dots that count something). A comet is a moving message
 * with a tail. `run.seen` records what has appeared so far, so that its legend entry stays.
 */
import { MAX_CAPTIONED_AGENTS } from '../../../../engine/contract/explanation.ts';
import type { Hue } from '../../../../engine/contract/frame.ts';
import { degree, edgeCount } from '../../../../engine/contract/graph.ts';
import type { RunData } from '../../../session/runData.ts';
import { asSample, type LegendItem, type PictureSummary, samplingNote } from '../../drawing/draw/legend.ts';
import { hueColours, ORANGE, resolveColour } from '../../drawing/draw/palette.ts';
import { capitalize, formatCount, formatNumber, formatQuantity } from '../../../common/format.ts';
import {
  cutStyle,
  INDIRECT_DASH,
  listShortcuts,
  meshSampling,
  shortcutStyle,
  repairStyle,
  slowStyle,
} from './drawEdges.ts';
import { findNumberName } from './drawGlyphs.ts';
import { hubLegend } from './drawHubs.ts';
import { isComet, namesMessages } from './drawMarks.ts';
import { hasCaptions, namesEveryState } from './drawNames.ts';
import { judgesSides, listSides, partitionColour } from './drawSides.ts';
import { describeStrips, findStrips, stripLegend } from './drawStrips.ts';
import { hasByzantineCategory } from '../../drawing/draw/encoding.ts';
import { blockedTest, linkSampling, type NetworkFrame, usesRaster } from './frame.ts';
import { describeGlyph, findGlyph, glyphLegend, summarizeGlyph } from './glyphs.ts';
import { findLeader } from './leader.ts';
import { hasRareLies } from './messageMarks.ts';
import { type MessageStyle, messageStyles, networkColour, UNTYPED } from './messageStyles.ts';
import type { NetworkInputs } from './model.ts';
import type { Selection } from '../../drawing/draw/selection.ts';
import { discLegend, tileLegend } from './tiles/legend.ts';
import { describeLoupe } from './tiles/loupe.ts';

/** A longer legend loses the entries that the picture can do without. */
const MAX_PLAIN_ENTRIES = 5;
const MAX_LISTED_PARTITIONS = 5;
/** A narrower picture, on a phone or in a comparison, lists only a few types of message under it. */
const MIN_WIDTH_FOR_ALL_MESSAGES = 480;
/** So does one with smaller nodes, between which the types look alike. */
const MIN_RADIUS_FOR_ALL_MESSAGES = 4;
const MAX_MESSAGES_WHEN_TIGHT = 2;
/** With more agents, the picture does not show how many are crashed. */
const MAX_COUNTABLE_AGENTS = 1000;

function countEqual(values: Uint8Array, wanted: number): number {
  let count = 0;
  for (let i = 0; i < values.length; i++) if (values[i] === wanted) count++;
  return count;
}

/** Types that are named in the picture share one entry. So do several replies, which look like their requests. */
function messageLegend(frame: NetworkFrame, listed: readonly LegendItem[]): LegendItem[] {
  const { data, palette } = frame;
  const { used } = messageStyles(data);
  const toItem = (style: MessageStyle): LegendItem => ({
    label: style.label,
    mark: isComet(frame, style) ? 'comet' : 'arrow',
    colour: networkColour(style, palette),
    secondColour: style.hollow ? palette.paper : undefined,
    head: style.networkHead,
  });
  if (namesMessages(frame)) {
    // A colour that stands for a value or a fault still needs an entry, unless one of those `listed` has that colour.
    const coloured = used.filter(({ keepsColour }) => keepsColour).map(toItem);
    const unexplained = coloured.filter(({ colour }) => !listed.some((item) => item.colour === colour));
    return coloured.length < used.length ? [toItem(UNTYPED), ...unexplained] : unexplained;
  }
  const anyReply: MessageStyle = { ...UNTYPED, label: 'Hollow: reply', hollow: true };
  const replies = used.filter(({ hollow }) => hollow);
  const styles = replies.length > 1 ? [...used.filter(({ hollow }) => !hollow), anyReply] : used;
  const { width, radius } = frame.projection;
  const isTight = width < MIN_WIDTH_FOR_ALL_MESSAGES || radius < MIN_RADIUS_FOR_ALL_MESSAGES;
  const hasManyTypes = styles.length > MAX_MESSAGES_WHEN_TIGHT;
  return styles.map((style) => {
    const isWrongMessage = style.head === 'burst';
    const isReply = style.hollow;
    // A `minor` entry may be put behind a button.
    return { ...toItem(style), minor: isTight && !isWrongMessage && (hasManyTypes || isReply) };
  });
}

/** The states and glyphs that no caption explains. */
function nodeLegend(frame: NetworkFrame): LegendItem[] {
  const { colours, palette } = frame;
  const isCaptioned = hasCaptions(frame) && findGlyph(frame.glyphs, 'caption') !== undefined;
  const isLargeRun = frame.data.n > MAX_CAPTIONED_AGENTS;
  const glyphs = frame.glyphs.filter(({ kind, label, isCounted }) => {
    const isExplainedByCaption = isCaptioned && kind === 'pips';
    // In a large run, `drawEnlarged` shows one pie that counts units, with its caption.
    const isExplainedByInset = isLargeRun && isCounted;
    // As in "Term 3".
    const isNamedInNode = label === findNumberName(frame);
    return !isExplainedByCaption && !isExplainedByInset && !isNamedInNode;
  });
  return [
    ...(namesEveryState(frame) ? [] : colours.legend),
    ...glyphLegend(glyphs, palette),
    ...stripLegend(frame),
    ...hubLegend(frame),
  ];
}

/** A long legend that has a blue state drops the pale blue one, its weaker form, unless most agents are pale. */
function dropTints(legend: LegendItem[], { palette, colours, data }: NetworkFrame): LegendItem[] {
  if (legend.length <= MAX_PLAIN_ENTRIES) return legend;
  const pale = colours.styles.findIndex(({ fill }) => fill === resolveColour(palette, hueColours.paleBlue));
  if (countEqual(colours.classes, pale) > data.n / 2) return legend;
  const isState = (item: LegendItem, hue: Hue): boolean =>
    item.mark === 'symbol' && item.colour === resolveColour(palette, hueColours[hue]);
  const hasBlue = legend.some((item) => isState(item, 'blue'));
  return hasBlue ? legend.filter((item) => !isState(item, 'paleBlue')) : legend;
}

/** Entries that the picture explains by itself leave a long legend: named messages, and sizes by links. */
function dropEvident(
  legend: LegendItem[],
  frame: NetworkFrame,
  { sizeScale, peers = [] }: NetworkInputs,
): LegendItem[] {
  // Compared runs share a legend, to which one of them may add its repair links.
  const gainsEntry = frame.addedLinks.length === 0 && peers.some(({ addedLinks }) => addedLinks.length > 0);
  if (legend.length + Number(gainsEntry) <= MAX_PLAIN_ENTRIES) return legend;
  const isByDegree = sizeScale?.channel.id === 'degree';
  const hasOneMessage = legend.filter(({ mark }) => mark === 'comet' || mark === 'arrow').length === 1;
  const dropsMessage = hasOneMessage && (isByDegree || namesMessages(frame));
  return legend.filter(
    ({ mark }) => !(mark === 'sizes' && isByDegree) && !(mark === 'comet' && dropsMessage),
  );
}

/** Strips need their entry, so in a long legend those of links, pips and numbers give way. */
function makeRoomForStrips(legend: LegendItem[], frame: NetworkFrame): LegendItem[] {
  if (legend.length <= MAX_PLAIN_ENTRIES || !findStrips(frame)) return legend;
  const dropped = (['links', 'pips', 'number'] as const)
    .flatMap((kind) => findGlyph(frame.glyphs, kind) ?? [])
    .filter((glyph) => legend.some(({ label }) => label === glyph.label))
    .slice(0, legend.length - MAX_PLAIN_ENTRIES);
  return legend.filter(({ label }) => !dropped.some((glyph) => glyph.label === label));
}

function linkLegend(frame: NetworkFrame, { run, edges }: NetworkInputs): LegendItem[] {
  const { palette, links, data } = frame;
  const items: LegendItem[] = [];
  const addLine = (label: string, { stroke, dash }: { stroke: string; dash?: number[] }): void => {
    items.push({ label, mark: 'line', colour: stroke, dash });
  };
  if (run.seen.traffic && !data.graph.complete)
    addLine('Traffic outside the topology', { stroke: palette.muted, dash: INDIRECT_DASH });
  else if (run.seen.traffic && edges)
    addLine(`${capitalize(edges[0]?.unit ?? 'message')}s (width)`, { stroke: palette.muted });
  if (listShortcuts(frame).length > 0) addLine('Shortcut', shortcutStyle(frame));
  if (frame.addedLinks.length > 0) addLine('Repair link', repairStyle(palette));
  if (edges?.some(({ inferred }) => inferred))
    addLine('Inferred link', { stroke: palette.muted, dash: INDIRECT_DASH });
  // A change with a factor of 0 cuts a link, and any other slows it.
  const changes = [...links.links, ...links.agents];
  const hasUnlabelledPartition = links.groups && !judgesSides(frame);
  if (hasUnlabelledPartition || changes.some(({ factor }) => factor === 0))
    addLine('Cut off', cutStyle(palette));
  if (changes.some(({ factor }) => factor > 0)) addLine('Slowed', slowStyle(palette));
  // The sides of a partition share one grey if their regions are apart. Otherwise each has a colour to explain.
  if (!usesRaster(frame.projection) && listSides(frame).every(({ isApart }) => isApart)) return items;
  const partitions = [...new Set(links.groups)].sort((a, b) => a - b);
  for (const group of partitions.slice(0, MAX_LISTED_PARTITIONS))
    items.push({
      label: `Partition ${group + 1}`,
      mark: 'box',
      colour: partitionColour(palette, group),
      minor: true,
    });
  return items;
}

/** Under tiles, the legend lists only what is on screen. Messages stay listed between rounds. */
function listTileLegend(frame: NetworkFrame, inputs: NetworkInputs): LegendItem[] {
  const { data, palette, marks } = frame;
  const legend = frame.projection.loupe ? discLegend(frame) : tileLegend(frame);
  if (inputs.sizeScale) legend.push({ label: inputs.sizeScale.label, mark: 'sizes', colour: palette.muted });
  if (data.recording.messages.count > 0)
    legend.push({ label: 'Message', mark: 'comet', colour: palette.live });
  if (messageStyles(data).used.some(({ head }) => head === 'burst'))
    legend.push({ label: 'Lie', mark: 'comet', head: 'burst', colour: palette.series[ORANGE] });
  if (frame.losses.length > 0 || marks.some(({ state }) => state === 'dropped'))
    legend.push({ label: 'Lost message', mark: 'cross', colour: palette.series[ORANGE] });
  return [...legend, ...linkLegend(frame, inputs)];
}

function listLegend(frame: NetworkFrame, inputs: NetworkInputs, byzantine: number): LegendItem[] {
  const { palette, colours } = frame;
  const { run, sizeScale } = inputs;
  const legend = nodeLegend(frame);
  if (sizeScale) legend.push({ label: sizeScale.label, mark: 'sizes', colour: palette.muted });
  if (run.seen.crashes && !hasCaptions(frame))
    legend.push({ label: 'Crashed', mark: 'crashed', colour: palette.soft });
  if (byzantine > 0 && !hasByzantineCategory(colours))
    legend.push({ label: 'Byzantine', mark: 'symbol', symbol: 'triangle', colour: palette.series[ORANGE] });
  // A number that colours the nodes fills the legend that compared runs share, and leaves no room for messages.
  if (!inputs.peers || !findGlyph(frame.glyphs, 'number')?.colour)
    legend.push(...messageLegend(frame, legend));
  if ((run.seen.drops && !namesMessages(frame)) || frame.losses.length > 0)
    legend.push({ label: 'Dropped', mark: 'cross', colour: palette.series[ORANGE] });
  legend.push(...linkLegend(frame, inputs));
  return dropTints(dropEvident(makeRoomForStrips(legend, frame), frame, inputs), frame);
}

/** If messages or links are sampled, the first entry for messages says so, and links get an entry. Without one, a note does. */
function markSamples(
  listed: readonly LegendItem[],
  frame: NetworkFrame,
  { run }: NetworkInputs,
): { legend: LegendItem[]; note: string } {
  const { data, palette } = frame;
  const sampling = run.sampling * data.messageSampling;
  const things = hasRareLies(data, frame.time) ? 'honest messages' : 'messages';
  // An arrow without a head of its own is a link that a module reports.
  const first = listed.find(({ mark, head }) => (mark === 'comet' || head !== undefined) && head !== 'burst');
  const legend = listed.map((item) =>
    item === first && sampling > 1 ? asSample({ ...item, minor: false }, sampling, things) : item,
  );
  const links = frame.showsLinks ? (frame.isMesh ? meshSampling : linkSampling)(frame) : 1;
  if (links > 1)
    legend.push(asSample({ label: 'Link', mark: 'line', colour: palette.muted }, links, 'links'));
  return { legend, note: first ? '' : samplingNote(sampling, things) };
}

/** A sentence for each state that some agents are in, such as "Leader: 1 agent." */
function describeStates(
  frame: NetworkFrame,
  { colourScale }: NetworkInputs,
  crashed: number,
  byzantine: number,
): string[] {
  // For each agent, the index of its state among the channel's categories.
  const states = frame.colours.classes;
  const running = crashed > 0 ? states.filter((_, agent) => frame.alive[agent]) : states;
  const sentences = (colourScale?.channel.categories ?? [])
    .map((name, index) => ({ name, count: countEqual(running, index) }))
    .concat({ name: 'Crashed', count: crashed }, { name: 'Byzantine', count: byzantine })
    .filter(({ count }) => count > 0)
    .map(({ name, count }) => `${capitalize(name)}: ${formatCount(count, 'agent')}.`);
  return [...new Set(sentences)];
}

/** What a glance at the picture takes in, as the end of its first sentence. */
function describeGist(frame: NetworkFrame): string {
  const { data, colours } = frame;
  const target = data.glyphs.find(({ targetName }) => targetName)?.targetName;
  if (target && frame.projection.loupe)
    return `, in which each disc is as full as one agent’s guess at ${target} is good`;
  if (target) return `, in which each tile is one agent’s guess at ${target}`;
  const leader = findLeader(frame);
  const role = leader === undefined ? undefined : colours.categories?.[colours.classes[leader]];
  return leader !== undefined && role ? `, in which ${data.agentName(leader)} is ${role.toLowerCase()}` : '';
}

function describeNetwork(frame: NetworkFrame, states: readonly string[]): string {
  const { data, traffic, alive, callout, isMesh } = frame;
  const links =
    data.graph.complete && !isMesh
      ? `${formatCount(traffic.length, 'link')} in use`
      : formatCount(edgeCount(data.graph), 'link');
  const sentences = [
    `Network of ${formatCount(data.n, 'agent')} and ${links}${describeGist(frame)}.`,
    ...states,
  ];
  sentences.push(...data.glyphs.flatMap((glyph) => summarizeGlyph(glyph, alive)));
  const types = messageStyles(data).used.map(({ label }) => label);
  if (types.length > 0) sentences.push(`Messages: ${types.join(', ')}.`);
  for (const { agent, text } of data.tags) sentences.push(`${data.agentName(agent)}: ${text}.`);
  if (callout) sentences.push(callout.text);
  return sentences.join(' ');
}

export function summarizeNetwork(frame: NetworkFrame, inputs: NetworkInputs): PictureSummary {
  const { data } = frame;
  const { run } = inputs;
  const crashed = countEqual(frame.alive, 0);
  const byzantine = data.n - countEqual(frame.byzantine, 0);
  run.seen.crashes ||= crashed > 0;
  const listed = frame.pixels ? listTileLegend(frame, inputs) : listLegend(frame, inputs, byzantine);
  const { legend, note } = markSamples(listed, frame, inputs);
  const notes = [
    note,
    frame.showsLinks ? '' : 'Computing the layout…',
    run.seen.crashes && data.n > MAX_COUNTABLE_AGENTS ? `Crashed agents: ${formatNumber(crashed)}.` : '',
  ];
  return {
    legend,
    description: describeNetwork(frame, [
      ...describeStates(frame, inputs, crashed, byzantine),
      ...describeStrips(frame),
      ...describeLoupe(frame),
    ]),
    note: notes.filter(Boolean).join(' '),
  };
}

/** A heading and a line about a message's timing. Empty if it is no longer in the recording. */
export function describeMessage(data: RunData, serial: number, time: number): string[] {
  const row = data.messageRow(serial);
  if (row < 0) return [];
  const { from, to, sentAt, endedAt, wrong } = data.recording.messages;
  const { timeAxis } = data.recording;
  const outcome = {
    dropped: 'dropped',
    'in-flight': 'in flight',
    delivered: `delivered after ${formatQuantity(endedAt[row] - sentAt[row], 's')}`,
  }[data.messageFate(row, time)];
  return [
    `${data.messageKind(row).label}, ${data.agentName(from[row])} → ${data.agentName(to[row])}`,
    timeAxis
      ? `${timeAxis.label}: ${formatQuantity(sentAt[row], timeAxis.unit, 4)}`
      : `Sent at ${formatQuantity(sentAt[row], 's', 4)}, ${outcome}`,
    ...(wrong[row] ? ['Wrong or malicious'] : []),
  ];
}

/** A heading followed by details, for tooltips and screen readers. */
export function describeSelection(
  { data, clock, run, colourScale, sizeScale }: NetworkInputs,
  target: Selection,
): string[] {
  const { time } = clock;
  if (target.kind === 'message') return describeMessage(data, target.serial, time);
  if (target.kind === 'edge') {
    const { from, to } = target;
    const { weight, unit = 'message' } =
      run.traffic.find((edge) => edge.from === from && edge.to === to) ?? {};
    const status = blockedTest(data.linksAt(time), data.n)(from, to) ? 'Cut link' : 'Link';
    return [
      `${data.agentName(from)} ${weight ? '→' : '–'} ${data.agentName(to)}`,
      weight ? `${status}, ${formatCount(weight, unit)}` : status,
    ];
  }
  const { agent } = target;
  const lines = new Set([data.agentName(agent)]);
  if (!data.aliveAt(time)[agent]) lines.add('Crashed');
  if (data.byzantineAt(time)[agent]) lines.add('Byzantine');
  for (const channel of [colourScale?.channel, sizeScale?.channel]) {
    const value = channel?.read(time)[agent] ?? Number.NaN;
    if (channel) lines.add(`${channel.label}: ${channel.categories?.[value] ?? formatNumber(value)}`);
  }
  for (const glyph of data.aliveAt(time)[agent] ? data.glyphs : []) {
    const value = describeGlyph(glyph, agent);
    if (value) lines.add(`${glyph.label}: ${value}`);
  }
  if (!data.graph.complete) lines.add(`Neighbours: ${formatNumber(degree(data.graph, agent))}`);
  return [...lines];
}
