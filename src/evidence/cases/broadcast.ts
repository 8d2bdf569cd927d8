import type { FactsState } from '../../engine/modules/environments/workloads/facts/state.ts';
import { openWorld } from '../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { quantileOf, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** The measured duration of the challenge, which follows a warm-up in which the tree is built. */
const CHALLENGE_SECONDS = 30;
const WARM_UP_SECONDS = 2;

/** Flooding on a named graph, and the broadcast challenge of Gossip Glomers. */
export const broadcastCases: Translator = (testCase, effort) => {
  const { scenario } = testCase;
  if (textOf(scenario.protocol).startsWith('flooding')) return floodingCase(testCase, effort);
  if (/broadcast, \d+ nodes/.test(textOf(scenario.challenge))) return challengeCase(testCase, effort);
  return null;
};

/** Parses a case's graph name, such as "line25", "grid5x5", "tree25", "ring n=16" or "total25". */
function parseGraph(text: string): { agents: number; topology: Record<string, string | number> } | null {
  const sides = /(\d+)\s*x\s*(\d+)/.exec(text);
  const agents = sides ? Number(sides[1]) * Number(sides[2]) : Number(/\d+/.exec(text)?.[0]);
  const name = /line|path|grid|tree|ring|star|total|complete/.exec(text)?.[0] ?? '';
  const topologyIds: Record<string, string> = { line: 'path', total: 'complete' };
  if (name === '' || !(agents > 0)) return null;
  if (name === 'grid') return { agents, topology: { id: 'grid', columns: sides ? Number(sides[2]) : 0 } };
  return { agents, topology: { id: topologyIds[name] ?? name } };
}

function floodingCase({ scenario, metric }: Case, { seed }: Effort): Outcome | null {
  const graph = parseGraph(textOf(scenario.graph).toLowerCase());
  if (graph === null || metric !== 'messages; completion time') return null;
  const hopSeconds = Number(/constant\s+([\d.]+)/.exec(textOf(scenario.latency))?.[1] ?? 1);
  const scenarioToRun = {
    version: 1,
    seed,
    ...graph,
    network: { id: 'constant', meanSeconds: hopSeconds, loss: Number(scenario.loss ?? 0) },
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1 },
  };
  const world = openWorld(scenarioToRun);
  world.advance(1e6, 1e8, () => world.wire.inFlight === 0);
  const { lastCompletionSeconds } = layerState<FactsState>(world, 'environment');
  return { value: [world.wire.sent, lastCompletionSeconds], reps: 1, scenario: scenarioToRun };
}

/** Messages per operation, and the median and maximum time to full coverage, of the default spanning tree. */
function challengeCase({ scenario }: Case, { seed }: Effort): Outcome | null {
  const text = textOf(scenario.challenge);
  const parseNumber = (pattern: RegExp) => Number(pattern.exec(text)?.[1]);
  const agents = parseNumber(/(\d+) nodes/);
  const hopSeconds = parseNumber(/(\d+) ms per hop/) / 1000;
  const rate = parseNumber(/(\d+) ops\/s/);
  if (!(agents > 0 && hopSeconds > 0 && rate > 0)) return null;
  const scenarioToRun = {
    version: 1,
    seed,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: hopSeconds },
    protocol: { id: 'spanning-tree' },
    environment: { id: 'facts', meanSeconds: 1 / rate, memory: 1024 },
  };
  const world = openWorld(scenarioToRun, [], { checks: false });
  world.advance(WARM_UP_SECONDS);
  const facts = layerState<FactsState>(world, 'environment');
  const sentBefore = world.wire.sent;
  const createdBefore = facts.created;
  const latenciesMs: number[] = [];
  let completed = facts.completed;
  world.advance(WARM_UP_SECONDS + CHALLENGE_SECONDS, Infinity, () => {
    if (facts.completed > completed) latenciesMs.push(1000 * facts.lastCompletionSeconds);
    completed = facts.completed;
    return false;
  });
  const messagesPerOperation = (world.wire.sent - sentBefore) / (facts.created - createdBefore);
  return {
    value: [messagesPerOperation, quantileOf(latenciesMs, 0.5), quantileOf(latenciesMs, 1)],
    reps: latenciesMs.length,
    scenario: scenarioToRun,
    reading:
      'spanning-tree broadcast with its defaults on a complete graph, control messages included; every operation is a broadcast',
  };
}
