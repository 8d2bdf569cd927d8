/** Reads the glyphs, the small marks that modules draw on each agent, into flat arrays for the page. */
import { type Glyph, type GlyphValues, MAX_GLYPH_AGENTS } from '../contract/explanation.ts';
import { PIXEL_GLYPH_WIDTH } from '../contract/pixels.ts';
import type { Layer } from '../kernel/host/layer.ts';
import type { World } from '../kernel/world.ts';

/** For a glyph whose reading is a list of peers: the distinct links to draw, and each agent's number of peers. */
function readLinks({ state, host, values }: Layer, glyph: Glyph): GlyphValues {
  const { kind, label, colour, isDirected } = glyph;
  const { n } = host;
  const counts = new Float64Array(n);
  // Keyed by from × n + to, so that a link that both ends list is kept once.
  const links = new Map<number, [from: number, to: number]>();
  const addLink = (from: number, to: number) => links.set(from * n + to, [from, to]);
  for (let agent = 0; agent < n; agent++) {
    const reading = glyph.read(state, host, values, agent);
    const peers = typeof reading === 'object' ? Array.from(reading) : [];
    counts[agent] = peers.length;
    for (const peer of peers) {
      const isAgent = peer >= 0 && peer < n;
      if (!isAgent) continue;
      if (isDirected) addLink(peer, agent);
      else addLink(Math.min(peer, agent), Math.max(peer, agent));
    }
  }
  const pairs = Int32Array.from([...links.values()].flat());
  return { kind, label, colour, isDirected, values: counts, pairs };
}

/** A pie has a number for each part, and pips have two: how many are filled, and how many there are. */
function numbersPerAgent(kind: Glyph['kind'], partCount: number): number {
  if (kind === 'pie') return partCount;
  if (kind === 'pixels') return PIXEL_GLYPH_WIDTH;
  return kind === 'pips' ? 2 : 1;
}

/** Each agent has `width` consecutive numbers, which are NaN if it has no reading. A caption has texts instead. */
function readGlyph({ state, host, values }: Layer, glyph: Glyph): GlyphValues {
  const { kind, label, colour, colours, isCounted, isNamed } = glyph;
  const parts = glyph.parts?.(state, host, values);
  const width = numbersPerAgent(kind, parts?.length ?? 1);
  const numbers = new Float64Array(host.n * width).fill(NaN);
  const texts = kind === 'caption' ? new Array<string>(host.n).fill('') : undefined;
  for (let agent = 0; agent < host.n; agent++) {
    const reading = glyph.read(state, host, values, agent);
    if (typeof reading === 'number') numbers[agent * width] = reading;
    else if (typeof reading === 'string') texts?.fill(reading, agent, agent + 1);
    else if (reading) for (let i = 0; i < width; i++) numbers[agent * width + i] = reading[i] ?? 0;
  }
  const target = glyph.target?.(state, host, values);
  const targetName = glyph.nameTarget?.(state);
  return {
    kind,
    label,
    colour,
    colours,
    isCounted,
    isNamed,
    parts,
    values: numbers,
    texts,
    target,
    targetName,
  };
}

/** The current glyphs of all modules: at most one of each kind, and not both a pie and a fill. */
export function readGlyphs({ layers, n }: World): GlyphValues[] {
  if (n > MAX_GLYPH_AGENTS) return [];
  const byPlace = new Map<string, GlyphValues>();
  // The first glyph to take a place keeps it, so later modules take precedence.
  for (const layer of layers.toReversed()) {
    for (const glyph of layer.module.glyphs ?? []) {
      const place = glyph.kind === 'pie' ? 'fill' : glyph.kind;
      if (byPlace.has(place) || glyph.applies?.(layer.state, layer.host, layer.values) === false) continue;
      byPlace.set(place, glyph.kind === 'links' ? readLinks(layer, glyph) : readGlyph(layer, glyph));
    }
  }
  return [...byPlace.values()];
}
