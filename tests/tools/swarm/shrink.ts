type Scenario = Record<string, unknown>;

/** Simpler variants of a scenario, largest simplification first. */
function* simplifications(scenario: Scenario): Generator<Scenario> {
  const faults = (scenario.faults ?? []) as Scenario[];
  for (let i = 0; i < faults.length; i++) yield { ...scenario, faults: faults.filter((_, j) => j !== i) };
  const network = scenario.network as Scenario;
  if (network.id !== 'constant')
    yield { ...scenario, network: { id: 'constant', meanSeconds: network.meanSeconds } };
  const { id: topologyId = 'complete' } = (scenario.topology ?? {}) as Scenario;
  if (topologyId !== 'complete') yield { ...scenario, topology: { id: 'complete' } };
  const agents = Number(scenario.agents);
  if (agents > 3) yield { ...scenario, agents: agents - 1 };
}

/**
 * Simplifies a failing scenario one step at a time, for as long as it still fails (after Zeller &
 * Hildebrandt, Simplifying and isolating failure-inducing input, IEEE TSE 28(2), 2002).
 */
export function shrink(
  scenario: Scenario,
  fails: (candidate: Scenario) => boolean,
  maxTries = 100,
): Scenario {
  let tries = 0;
  let current = scenario;
  for (let hasShrunk = true; hasShrunk;) {
    hasShrunk = false;
    for (const candidate of simplifications(current)) {
      if (++tries > maxTries) return current;
      if (!fails(candidate)) continue;
      current = candidate;
      hasShrunk = true;
      break;
    }
  }
  return current;
}
