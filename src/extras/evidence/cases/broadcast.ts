/**
 * Runs the broadcast cases of cases.json: flooding on a named graph, and the broadcast challenge of Gossip Glomers,
 * Fly.io's exercises in distributed systems.
 */
import type { FactsState } from '../../../engine/modules/environments/workloads/facts/state.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, runFor } from '../simulation.ts';
import { captureNumbers, quantileOf, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** The measured duration of the challenge, which follows a warm-up in which the tree is built. */
const CHALLENGE_SECONDS = 30;
const WARM_UP_SECONDS = 2;

export const broadcastCases: Translator = (testCase, effort) => {
  const { scenario: fields } = testCase;
  if (textOf(fields.protocol).startsWith('flooding')) return floodingCase(testCase, effort);
  if (/broadcast, \d+ nodes/.test(textOf(fields.challenge))) return challengeCase(testCase, effort);
  return null;
};

/** Parses a case's graph name, such as "line25", "grid5x5", "tree25", "ring n=16" or "total25". */
function parseGraph(text: string): { agents: number; topology: Record<string, string | number> } | null {
  const { rows, columns = 0 } = captureNumbers(/(?<rows>\d+)\s*x\s*(?<columns>\d+)/, text);
  const { size = 0 } = captureNumbers(/(?<size>\d+)/, text);
  const agents = rows === undefined ? size : rows * columns;
  const name = /line|path|grid|tree|ring|star|total|complete/.exec(text)?.[0] ?? '';
  const topologyIds: Record<string, string> = { line: 'path', total: 'complete' };
  if (name === '' || !(agents > 0)) return null;
  if (name === 'grid') return { agents, topology: { id: 'grid', columns } };
  return { agents, topology: { id: topologyIds[name] ?? name } };
}

function floodingCase({ scenario: fields, metric }: Case, { seed }: Effort): Outcome | null {
  const graph = parseGraph(textOf(fields.graph).toLowerCase());
  if (graph === null || metric !== 'messages; completion time') return null;
  const { hopSeconds = 1 } = captureNumbers(/constant\s+(?<hopSeconds>[\d.]+)/, textOf(fields.latency));
  const scenario = {
    ...defaultScenario,
    seed,
    ...graph,
    network: { id: 'constant', meanSeconds: hopSeconds, loss: Number(fields.loss ?? 0) },
  };
  const world = openWorld(scenario);
  world.advance(1e6, 1e8, () => world.transport.inFlight === 0);
  const { lastCompletionSeconds } = layerState<FactsState>(world, 'environment');
  return { value: [world.transport.sent, lastCompletionSeconds], reps: 1, scenario };
}

/** Messages per operation, and the median and maximum time to full coverage, of the default spanning tree. */
function challengeCase({ scenario: fields }: Case, { seed }: Effort): Outcome | null {
  const text = textOf(fields.challenge);
  const { agents = 0 } = captureNumbers(/(?<agents>\d+) nodes/, text);
  const { hopMs = 0 } = captureNumbers(/(?<hopMs>\d+) ms per hop/, text);
  const { rate = 0 } = captureNumbers(/(?<rate>\d+) ops\/s/, text);
  const hopSeconds = hopMs / 1000;
  if (!(agents > 0 && hopSeconds > 0 && rate > 0)) return null;
  const scenario = {
    ...defaultScenario,
    seed,
    agents,
    network: { id: 'constant', meanSeconds: hopSeconds },
    protocol: { id: 'spanning-tree' },
    environment: { id: 'facts', meanSeconds: 1 / rate, memory: 1024 },
  };
  const world = runFor(scenario, WARM_UP_SECONDS);
  const facts = layerState<FactsState>(world, 'environment');
  const sentBefore = world.transport.sent;
  const createdBefore = facts.created;
  const latenciesMs: number[] = [];
  let completed = facts.completed;
  // The stop condition runs after every event. It never stops the run, and only records each completed broadcast.
  world.advance(WARM_UP_SECONDS + CHALLENGE_SECONDS, Infinity, () => {
    if (facts.completed > completed) latenciesMs.push(1000 * facts.lastCompletionSeconds);
    completed = facts.completed;
    return false;
  });
  const messagesPerOperation = (world.transport.sent - sentBefore) / (facts.created - createdBefore);
  return {
    value: [messagesPerOperation, quantileOf(latenciesMs, 0.5), quantileOf(latenciesMs, 1)],
    reps: latenciesMs.length,
    scenario,
    reading:
      'spanning-tree broadcast with its defaults on a complete graph, control messages included; every operation is a broadcast',
  };
}
