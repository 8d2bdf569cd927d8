/** Reads the glyphs, the small marks that modules draw on each agent, into flat arrays for the page. */
import { type Glyph, type GlyphValues, MAX_GLYPH_AGENTS } from '../contract/explanation.ts';
import type { Layer } from '../kernel/host/layer.ts';
import type { World } from '../kernel/world.ts';

/** Each link once, whichever end lists it, or once per direction. An agent's value is the length of its list. */
function readLinks({ state, host, values }: Layer, glyph: Glyph): GlyphValues {
  const { kind, label, colour, isDirected } = glyph;
  const { n } = host;
  const counts = new Float64Array(n);
  // The link from a to b has the key a × n + b. A directed link leads from the listed peer to the agent, and an
  // undirected one starts at its lower end.
  const keys = new Set<number>();
  for (let agent = 0; agent < n; agent++) {
    const reading = glyph.read(state, host, values, agent);
    const peers = typeof reading === 'object' ? Array.from(reading) : [];
    counts[agent] = peers.length;
    for (const peer of peers)
      if (peer >= 0 && peer < n) keys.add(isDirected || peer < agent ? peer * n + agent : agent * n + peer);
  }
  const pairs = Int32Array.from([...keys].flatMap((key) => [Math.floor(key / n), key % n]));
  return { kind, label, colour, isDirected, values: counts, pairs };
}

function numbersPerAgent(kind: Glyph['kind'], partCount: number): number {
  if (kind === 'pie') return partCount;
  return kind === 'pips' ? 2 : 1;
}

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
  return { kind, label, colour, colours, isCounted, isNamed, parts, values: numbers, texts };
}

/** The current glyphs of all modules: at most one of each kind, and not both a pie and a fill. */
export function readGlyphs({ layers, n }: World): GlyphValues[] {
  if (n > MAX_GLYPH_AGENTS) return [];
  const bySlot = new Map<string, GlyphValues>();
  // The first glyph to take a slot keeps it, so later modules take precedence.
  for (const layer of layers.toReversed()) {
    for (const glyph of layer.module.glyphs ?? []) {
      const slot = glyph.kind === 'pie' ? 'fill' : glyph.kind;
      if (bySlot.has(slot) || glyph.applies?.(layer.state, layer.host, layer.values) === false) continue;
      bySlot.set(slot, glyph.kind === 'links' ? readLinks(layer, glyph) : readGlyph(layer, glyph));
    }
  }
  return [...bySlot.values()];
}
