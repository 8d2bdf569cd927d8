import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { degree, neighbour } from '../../../../src/engine/contract/graph.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';

const AGENTS = 40;

/** Floods an update from the last agent of a scale-free tree after the given agents crash. */
function broadcast(crashed: readonly number[], remedies: object[]) {
  const scenario = openWorld(
    {
      version: 1,
      seed: 4,
      agents: AGENTS,
      topology: { id: 'barabasi-albert', links: 1 },
      protocol: { id: 'flooding' },
      network: { id: 'constant', meanSeconds: 0.1 },
      remedies,
      environment: { id: 'facts', limit: 2, origin: AGENTS - 1 },
    },
    crashed.map((agent) => ({ time: 0, do: 'crash', agent })),
  );
  scenario.advance(500);
  // The first update overlaps the crashes, so the second is measured.
  const { items, graph } = scenario;
  return { reached: items.reached[1], origin: items.origin[1], graph, metrics: metricValues(scenario) };
}

const healing = [{ id: 'heal', noticeSeconds: 0 }];

describe('a self-healing topology', () => {
  it('keeps the survivors connected after any set of crashes', async () => {
    const crashSets = fc.uniqueArray(fc.nat(AGENTS - 2), { minLength: 1, maxLength: 30 });
    const staysConnected = fc.property(crashSets, (crashed) => {
      expect(broadcast(crashed, healing).reached).toBe(AGENTS - crashed.length);
    });
    await fc.assert(staysConnected, { seed: 1, numRuns: 60 });
  });

  it('adds links around crashed hubs, and none without crashes', () => {
    const hubs = [0, 1, 2, 3];
    const [unhealed, healed] = [broadcast(hubs, []), broadcast(hubs, healing)];
    expect(unhealed.reached).toBeLessThan(AGENTS / 2);
    expect(healed.reached).toBe(AGENTS - hubs.length);
    expect(healed.metrics['remedies.0.joined']).toBeGreaterThan(1);
    expect(broadcast([], healing).metrics['remedies.0.joined']).toBe(0);
  });

  it.each([1, 2, 3, 4])(
    'joins exactly those survivors of a tree whom searches of %i hops connect',
    async (searchHops) => {
      const crashSets = fc.uniqueArray(fc.nat(AGENTS - 2), { minLength: 1, maxLength: 30 });
      const reachesThoseFound = fc.property(crashSets, (crashed) => {
        const { reached, origin, graph } = broadcast(crashed, [{ ...healing[0], searchHops }]);
        const neighboursOf = (agent: number): number[] =>
          Array.from({ length: degree(graph, agent) }, (_, k) => neighbour(graph, agent, k));
        const found = new Set([origin]);
        for (const searcher of found) {
          let front = [searcher];
          for (let hop = 0; hop < searchHops; hop++) {
            front = [...new Set(front.flatMap(neighboursOf))];
            for (const other of front) if (!crashed.includes(other)) found.add(other);
          }
        }
        expect(reached).toBe(found.size);
      });
      await fc.assert(reachesThoseFound, { seed: 1, numRuns: 20 });
    },
  );

  it('counts no new link for an agent that finds nobody', () => {
    const { metrics } = broadcast([0, 1, 2, 3], [{ ...healing[0], searchHops: 1 }]);
    expect(metrics['remedies.0.led']).toBeGreaterThan(0);
    expect(metrics['remedies.0.joined']).toBe(0);
  });

  it('warns that it has no effect on a complete graph', () => {
    const scenario = {
      version: 1,
      seed: 1,
      agents: 5,
      topology: { id: 'complete' },
      protocol: { id: 'flooding' },
    };
    const { warnings } = openWorld({
      ...scenario,
      network: { id: 'constant' },
      environment: { id: 'facts' },
      remedies: [{ id: 'heal' }],
    });
    expect(warnings).toContain(
      '“Self-healing links” has no effect in this scenario: it needs a sparse topology.',
    );
  });
});
