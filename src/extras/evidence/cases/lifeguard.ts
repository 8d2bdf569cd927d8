/**
 * Runs the cases of cases.json on Lifeguard, an extension of SWIM. A case is a reference figure, with its
 * experiment described in the source's own terms.
 */
import type { Command } from '../../../engine/contract/command.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import { defaultScenario, startWorld } from '../simulation.ts';
import type { Case, Effort, Outcome } from '../types.ts';

const AGENTS = 24;
/** Members whose messages are periodically delayed, as in section V of the Lifeguard paper. */
const SLOW_MEMBERS = 4;
const SLOW_SECONDS = 16;
const NORMAL_SECONDS = 8;
const RUN_SECONDS = 240;
const RUNS = 4;
/** Multiplies the latency of a slow member's links, which takes it far beyond the ping timeout. */
const LATENCY_FACTOR = 60;

const swim = { id: 'swim', periodSeconds: 1, timeoutSeconds: 0.3 };

/** The ratio of healthy members declared dead by plain SWIM to those with all three Lifeguard extensions. */
export function lifeguardRatio({ metric }: Case, { seed }: Effort): Outcome | null {
  if (!metric.includes('false-positive')) return null;
  const lifeguard = { ...swim, health: true, dynamicSuspicion: true, buddy: true };
  let swimFalseDeaths = 0;
  let lifeguardFalseDeaths = 0;
  for (let r = 0; r < RUNS; r++) {
    swimFalseDeaths += countFalseDeaths(swim, seed + r);
    lifeguardFalseDeaths += countFalseDeaths(lifeguard, seed + r);
  }
  return {
    // A count of zero is replaced by 0.5, which understates the ratio.
    value: swimFalseDeaths / Math.max(lifeguardFalseDeaths, 0.5),
    reps: RUNS,
    scenario: createScenario(lifeguard, seed),
    reading: `${SLOW_MEMBERS} of ${AGENTS} members are slow for periods of ${SLOW_SECONDS} s. Healthy members declared dead: ${swimFalseDeaths} by SWIM, ${lifeguardFalseDeaths} with Lifeguard.`,
  };
}

const createScenario = (protocol: JsonObject, seed: number): JsonObject => ({
  ...defaultScenario,
  seed,
  agents: AGENTS,
  network: { id: 'constant', meanSeconds: 0.05 },
  protocol,
});

function countFalseDeaths(protocol: JsonObject, seed: number): number {
  const world = startWorld(createScenario(protocol, seed), createSlowdowns());
  world.advance(RUN_SECONDS);
  return world.notes.filter(({ kind, agent }) => kind === 'false death' && (agent ?? 0) >= SLOW_MEMBERS)
    .length;
}

/**
 * Commands that repeatedly slow down and restore all links of the first SLOW_MEMBERS members, at staggered
 * times.
 */
function createSlowdowns(): Command[] {
  const commands: Command[] = [];
  for (let slow = 0; slow < SLOW_MEMBERS; slow++)
    for (let start = 4 + 2 * slow; start < RUN_SECONDS; start += SLOW_SECONDS + NORMAL_SECONDS)
      for (let other = 0; other < AGENTS; other++) {
        if (other === slow) continue;
        commands.push({ time: start, do: 'slow', from: slow, to: other, value: LATENCY_FACTOR });
        commands.push({ time: start + SLOW_SECONDS, do: 'heal', from: slow, to: other });
      }
  return commands.toSorted((a, b) => a.time - b.time);
}
