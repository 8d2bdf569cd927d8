/**
 * A glyph is a per-agent value that a module asks to have drawn on the nodes, such as a pie, a number or pips
 * (a row of dots that counts towards a target). This file reads glyphs and puts them in words; `drawGlyphs` draws them.
 */
import { max } from 'd3';
import { formatShare } from '../../../../engine/contract/format.ts';
import type { GlyphKind, GlyphValues } from '../../../../engine/contract/explanation.ts';
import type { Hue } from '../../../../engine/contract/frame.ts';
import {
  PIXEL_GLYPH_WIDTH,
  PIXEL_IS_SLOW,
  PIXEL_MATCH,
  PIXEL_STATUS,
} from '../../../../engine/contract/pixels.ts';
import type { RunData } from '../../../session/runData.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { clamp } from '../../drawing/draw/surface.ts';
import { formatNumber } from '../../../common/format.ts';

/** The node radius from which each kind of glyph is legible. */
const MIN_RADIUS: Record<GlyphKind, number> = {
  links: 0,
  pixels: 0,
  fill: 3.5,
  pie: 3.5,
  arc: 4,
  number: 8,
  pips: 11,
  badge: 14,
  caption: 14,
};
/** On a smaller pie, a number and the slices hide each other. */
const MIN_NUMBERED_PIE_RADIUS = 16;
/** Neighbouring slices differ in lightness or on the blue-yellow axis. Further parts get tints of these. */
const PIE_HUES: Hue[] = ['blue', 'ochre', 'cyan', 'green', 'purple', 'ink'];
/** Pips have a count and a target. A pie has one weight for each part, and other glyphs have one number. */
const NUMBERS_PER_AGENT: Partial<Record<GlyphKind, number>> = { pips: 2, pixels: PIXEL_GLYPH_WIDTH };
const MAX_LISTED_PARTS = 12;
/** More parts of a pie are named only in tooltips. */
const MAX_PARTS_IN_LEGEND = 4;
/** With more pips, or thinner ones, the count is written as a fraction, which needs a node of this radius. */
const MAX_PIPS = 10;
const MIN_PIP_SPACING = 4;
const MIN_FRACTION_RADIUS = 18;

/** The distance between a node's pips, or undefined if they cannot be drawn as dots. */
export function pipSpacing(radius: number, target: number): number | undefined {
  const spacing = Math.min(0.36 * radius, (1.45 * radius) / target);
  return target <= MAX_PIPS && spacing >= MIN_PIP_SPACING ? spacing : undefined;
}

function isLegible({ kind, colour, values }: GlyphValues, radius: number): boolean {
  // A number's colour shows on nodes that are too small for its digits.
  if (radius < MIN_RADIUS[kind === 'number' && colour ? 'fill' : kind]) return false;
  if (kind !== 'pips' || radius >= MIN_FRACTION_RADIUS) return true;
  const targets = values.filter((_, index) => index % 2 === 1);
  // While no agent counts, the target is taken to be the whole group.
  return pipSpacing(radius, max(targets) ?? targets.length) !== undefined;
}

export function glyphsThatFit(glyphs: readonly GlyphValues[], radius: number): readonly GlyphValues[] {
  const pixels = findGlyph(glyphs, 'pixels');
  if (pixels) return [pixels];
  const hasSmallPie = radius < MIN_NUMBERED_PIE_RADIUS && findGlyph(glyphs, 'pie') !== undefined;
  const coversPie = ({ kind, colour }: GlyphValues): boolean => hasSmallPie && kind === 'number' && !colour;
  return glyphs.filter((glyph) => isLegible(glyph, radius) && !coversPie(glyph));
}

/** Whether each agent is a tile, which a picture fills and which has room for no other glyph. */
export const isTiled = ({ glyphs }: RunData): boolean => glyphs.some(({ kind }) => kind === 'pixels');

/**
 * Whether the picture should emphasize nodes over links, as it does when the nodes carry glyphs. Captions on the
 * agents of an architecture are the exception, because there the links show how the team is organized.
 */
export const favoursNodes = (glyphs: readonly GlyphValues[], { recording }: RunData): boolean =>
  glyphs.some(({ kind }) => kind !== 'caption' || !recording.scenario?.architecture);

export const findGlyph = (glyphs: readonly GlyphValues[], kind: GlyphKind): GlyphValues | undefined =>
  glyphs.find((glyph) => glyph.kind === kind);

/** One agent's numbers, or undefined if it has none. */
export function glyphReading(glyph: GlyphValues | undefined, agent: number): Float64Array | undefined {
  if (!glyph) return undefined;
  const width = NUMBERS_PER_AGENT[glyph.kind] ?? glyph.parts?.length ?? 1;
  const reading = glyph.values.subarray(agent * width, (agent + 1) * width);
  // A picture is read often, and keeps its status even if its weights have diverged.
  if (glyph.kind === 'pixels') return reading[PIXEL_STATUS] >= 0 ? reading : undefined;
  return reading.length > 0 && reading.every(Number.isFinite) ? reading : undefined;
}

export const glyphColour = ({ colour }: GlyphValues, palette: Palette, fallback: string): string =>
  colour ? resolveColour(palette, hueColours[colour]) : fallback;

export function partColours({ parts = [], colours }: GlyphValues, palette: Palette): string[] {
  return parts.map((_, part) => {
    const declaredHue = colours?.[part];
    if (declaredHue) return resolveColour(palette, hueColours[declaredHue]);
    // Each further pass through the hues is half as strong.
    const colour = resolveColour(palette, hueColours[PIE_HUES[part % PIE_HUES.length]]);
    return mix(palette.paper, colour, 0.5 ** Math.floor(part / PIE_HUES.length));
  });
}

const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 2 });

/** A number in about four characters. */
export function formatGlyphNumber(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e15) return value.toExponential(0);
  if (size >= 10_000) return compact.format(value);
  let decimals = size >= 10 ? 1 : 2;
  if (Number.isInteger(value) || size >= 100) decimals = 0;
  return value.toFixed(decimals).replace('-', '−');
}

export function glyphLegend(glyphs: readonly GlyphValues[], palette: Palette): LegendItem[] {
  return glyphs.flatMap((glyph): LegendItem[] => {
    const { kind, label, parts = [] } = glyph;
    if (kind === 'caption') return [];
    if (kind === 'number' && glyph.colour)
      return [{ label, mark: 'symbol', colour: glyphColour(glyph, palette, palette.soft) }];
    const colours = partColours(glyph, palette);
    const line = glyph.isDirected ? 'arrow' : 'line';
    const listed = parts.length <= MAX_PARTS_IN_LEGEND ? parts : [];
    return [
      { label, mark: kind === 'links' ? line : kind, colour: glyphColour(glyph, palette, palette.soft) },
      ...listed.map((part, index): LegendItem => ({ label: part, mark: 'box', colour: colours[index] })),
    ];
  });
}

/** An agent's value in words, such as "3 of 5", or undefined if it has none. */
export function describeGlyph(glyph: GlyphValues, agent: number): string | undefined {
  const reading = glyphReading(glyph, agent);
  if (!reading) return glyph.texts?.[agent] || undefined;
  if (glyph.kind === 'pixels')
    return `${formatShare(clamp(reading[PIXEL_MATCH], 0, 1))} match${reading[PIXEL_IS_SLOW] ? ' (straggler)' : ''}`;
  if (glyph.kind === 'pips') return `${reading[0]} of ${reading[1]}`;
  if (glyph.kind === 'arc' || glyph.kind === 'fill') return formatShare(clamp(reading[0], 0, 1));
  if (glyph.kind !== 'pie') return formatNumber(reading[0]);
  const total = reading.reduce((sum, weight) => sum + weight, 0);
  const shares = (glyph.parts ?? []).flatMap((part, i) =>
    reading[i] > 0 ? [`${part} ${formatShare(reading[i] / total)}`] : [],
  );
  return shares.join(', ') || undefined;
}

/** "2 to 5", or just "2" if both ends are the same. */
const describeRange = <T>(low: T, high: T): string => [...new Set([low, high])].join(' to ');

/** One sentence on a glyph's values across the running agents, or none if no agent has a value. */
export function summarizeGlyph(glyph: GlyphValues, alive: Uint8Array): string[] {
  const texts = new Set(glyph.texts?.filter((text, agent) => text && alive[agent]));
  if (texts.size > 0) return [`${glyph.label}: ${[...texts].slice(0, MAX_LISTED_PARTS).join('; ')}.`];
  const readings = [...alive.keys()].flatMap((agent) => {
    const reading = alive[agent] ? glyphReading(glyph, agent) : undefined;
    return reading ? [{ agent, reading }] : [];
  });
  if (readings.length === 0) return [];
  if (glyph.kind === 'pie') {
    const counts = readings.map(({ reading }) => reading.filter((weight) => weight > 0).length);
    const range = describeRange(Math.min(...counts), Math.max(...counts));
    return [`${glyph.label}: ${range} of ${glyph.parts?.length} per agent.`];
  }
  const key = glyph.kind === 'pixels' ? PIXEL_MATCH : 0;
  readings.sort((a, b) => a.reading[key] - b.reading[key]);
  const lowest = describeGlyph(glyph, readings[0].agent);
  const highest = describeGlyph(glyph, readings[readings.length - 1].agent);
  return [`${glyph.label}: ${describeRange(lowest, highest)}.`];
}
