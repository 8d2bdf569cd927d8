/**
 * Reads the graph that a case of cases.json describes, in fields or in words such as "ring of 20", and builds it.
 */
import { catalog } from '../../../engine/catalog.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import { Chance } from '../../../engine/math/chance.ts';
import { completeScenario } from '../../../engine/scenario/parse.ts';
import type { Choice } from '../../../engine/contract/scenario.ts';
import type { Graph } from '../../../engine/contract/graph.ts';
import type { Topology } from '../../../engine/contract/topology.ts';
import { defaultScenario } from '../simulation.ts';
import { numberIn } from '../summary.ts';
import { atOnce } from '../../../engine/contract/resumable.ts';

/** The size and topology of a graph, translated from an evidence case. */
export interface GraphSpec {
  agents: number;
  topology: Choice;
}

/** Looks up each name as a numeric field, then as a word followed by a number in the text. NaN if absent. */
function findNumber(fields: JsonObject, text: string, ...names: string[]): number {
  for (const name of names) {
    if (typeof fields[name] === 'number') return fields[name];
    // "mean_degree" also matches "mean degree" and "mean-degree".
    const namePattern = name.replace(/[_ ]/g, '[ _-]');
    const found = numberIn(text, `\\b${namePattern}`);
    if (!Number.isNaN(found)) return found;
  }
  return Number.NaN;
}

/**
 * The graph size, given as n or directly after the keyword: "ring20", "ring 100", "ring n=16", "ring of 20".
 */
function findSize(fields: JsonObject, text: string, keyword: string): number {
  const explicit = findNumber(fields, text, 'n');
  if (!Number.isNaN(explicit)) return explicit;
  return numberIn(text, `${keyword}(?: of)?`);
}

/** Parses a case's graph from its fields and description. Returns null for an unsupported graph. */
export function parseGraphSpec(
  fields: JsonObject,
  text: string = String(fields.graph ?? ''),
): GraphSpec | null {
  const description = text.toLowerCase();
  const spec = parseRandomGraph(fields, description) ?? parseFixedGraph(fields, description);
  // The size is NaN if the case gives none.
  return spec !== null && spec.agents >= 1 ? spec : null;
}

/** Watts–Strogatz ("WS"), Barabási–Albert ("BA") and Erdős–Rényi ("ER" or "G(n, p)") graphs. */
function parseRandomGraph(fields: JsonObject, description: string): GraphSpec | null {
  const agents = findNumber(fields, description, 'n');
  if (/\bws\b|watts/.test(description)) {
    const eachSide = findNumber(fields, description, 'k') / 2;
    const rewired = findNumber(fields, description, 'p', 'rewired');
    return {
      agents,
      topology: { id: 'watts-strogatz', eachSide, rewired: Number.isNaN(rewired) ? 0 : rewired },
    };
  }
  if (/\bba\b|barab/.test(description))
    return { agents, topology: { id: 'barabasi-albert', links: findNumber(fields, description, 'm') } };
  return /\ber\b|erd|g\(n/.test(description) ? parseErdosRenyi(fields, description) : null;
}

function parseErdosRenyi(fields: JsonObject, description: string): GraphSpec {
  // The letters in the name "G(n, p)" must not be taken for parameters.
  const parameters = description.replace(/g\(n, ?p\)/, '');
  const n = findNumber(fields, parameters, 'n');
  const meanDegree = findNumber(fields, description, 'mean_degree');
  if (!Number.isNaN(meanDegree))
    return { agents: Number.isNaN(n) ? 10000 : n, topology: { id: 'gnp', by: 'mean-degree', meanDegree } };
  return {
    agents: n,
    topology: { id: 'gnp', by: 'probability', probability: findNumber(fields, parameters, 'p') },
  };
}

/** Graphs without randomness, such as "hypercube 4" (by dimension), "torus 6x6" and "ring of 20". */
function parseFixedGraph(fields: JsonObject, description: string): GraphSpec | null {
  const dimension = /hypercube\s?(\d+)/.exec(description)?.[1];
  if (dimension) return { agents: 2 ** Number(dimension), topology: { id: 'hypercube' } };
  const lattice = /(grid|torus)\s?(\d+)\s?[x×]\s?(\d+)/.exec(description);
  if (lattice) {
    const [, id, rows, columns] = lattice;
    return { agents: Number(rows) * Number(columns), topology: { id, columns: Number(columns) } };
  }
  for (const [keyword, id] of Object.entries(TOPOLOGY_BY_KEYWORD))
    if (description.includes(keyword))
      return { agents: findSize(fields, description, keyword), topology: { id } };
  return null;
}

const TOPOLOGY_BY_KEYWORD: Record<string, string> = {
  ring: 'ring',
  cycle: 'ring',
  star: 'star',
  complete: 'complete',
  hypercube: 'hypercube',
  line: 'path',
  path: 'path',
};

/** Builds the same graph as the engine would for a scenario with this seed. */
export function buildCaseGraph(spec: GraphSpec, seed: number): Graph {
  const { topology } = completeScenario(createGraphScenario(spec, seed));
  const entry = catalog.topology.get(spec.topology.id) as Topology;
  const n = entry.size?.(spec.agents, topology) ?? spec.agents;
  return atOnce(entry.build(n, topology, new Chance(seed, 'topology')));
}

/** A scenario that displays the graph, for the link beside a measurement. */
export const createGraphScenario = (spec: GraphSpec, seed: number): JsonObject => ({
  ...defaultScenario,
  seed,
  ...spec,
  protocol: { id: 'gossip' },
});
