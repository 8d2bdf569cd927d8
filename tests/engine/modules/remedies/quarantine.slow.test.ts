import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { openTeam, runToEnd } from '../../../helpers/teams.ts';

/** Runs 40 easy tasks on a team of ten, of which `byzantine` agents collude on the same wrong answer. */
function runTeam(id: string, byzantine: number, remedy?: object, steps = 1) {
  const { scenario } = openTeam(id, {
    agents: 10,
    environment: { limit: 40, steps },
    population: { skill: 0.8 },
    architecture: { tests: false, ...(id === 'independent' && { voting: 'alike' }) },
  });
  return runToEnd(
    openWorld({
      ...scenario,
      faults: [{ id: 'byzantine', liars: byzantine, behaviour: 'lying', conspiring: true }],
      remedies: remedy ? [{ id: 'quarantine', ...remedy }] : [],
    }),
  );
}

describe('quarantine', () => {
  it('restores accuracy under a Byzantine majority, and reports the work withheld', () => {
    const [without, quarantined] = [runTeam('independent', 6), runTeam('independent', 6, {})];
    expect(without['environment.stepsRight']).toBeLessThan(10);
    expect(quarantined['environment.stepsRight']).toBeGreaterThan(70);
    expect(quarantined['remedies.0.spared']).toBeGreaterThan(20);
    expect(quarantined['remedies.0.forgone']).toBeGreaterThan(0);
  });

  it('without an answer key, finds a lying minority but trusts a lying majority', () => {
    const [minority, majority] = [2, 7].map((liars) => runTeam('independent', liars, { checked: 0 }));
    expect(minority['remedies.0.trust-honest']).toBeGreaterThan(minority['remedies.0.trust-untrustworthy']);
    expect(majority['remedies.0.trust-honest']).toBeLessThan(majority['remedies.0.trust-untrustworthy']);
    expect(majority['environment.stepsRight']).toBe(0);
  });

  it('respects the limit on quarantined agents', () => {
    const quarantined = runTeam('independent', 9, { most: 0.2 });
    expect(quarantined['remedies.0.spared'] + quarantined['remedies.0.forgone']).toBeLessThanOrEqual(20);
  });

  it('rarely ejects an agent if all are honest', () => {
    const quarantined = runTeam('independent', 0, {});
    expect(quarantined['remedies.0.spared'] + quarantined['remedies.0.forgone']).toBeLessThan(5);
  });

  it.each(['centralized', 'decentralized', 'hierarchy', 'hybrid', 'chain'])(
    'withholds work from Byzantine agents in the %s architecture',
    (id) => {
      expect(runTeam(id, 3, {}, 10)['remedies.0.spared']).toBeGreaterThan(3);
    },
  );

  it('withholds a pool’s tasks from unskilled agents', () => {
    const { scenario } = openTeam('pool', {
      agents: 10,
      environment: { limit: 200, atOnce: 10, steps: 1, difficulty: 0.5 },
      population: { id: 'classes', experts: 7, expertSkill: 0.8, noviceSkill: 0.05 },
      architecture: { tests: false },
    });
    const [without, quarantined] = [[], [{ id: 'quarantine' }]].map((remedies) =>
      runToEnd(openWorld({ ...scenario, remedies })),
    );
    expect(quarantined['environment.stepsRight']).toBeGreaterThan(without['environment.stepsRight'] + 5);
  });

  it('routes most calls away from a hung replica', () => {
    const [without, quarantined] = [[], [{ id: 'quarantine' }]].map((remedies) => {
      const services = openWorld({
        version: 1,
        seed: 1,
        agents: 12,
        topology: { id: 'complete' },
        protocol: { id: 'flooding' },
        network: { id: 'exponential', meanSeconds: 0.005 },
        environment: { id: 'requests', rate: 30, services: [[0.075, 0.075]], deadlineSeconds: 1 },
        architecture: { id: 'microservices', services: 2, timeoutSeconds: 1 },
        faults: [{ id: 'hang', law: 'once', atSeconds: 5, lastsSeconds: 0 }],
        remedies,
      });
      services.advance(60);
      return metricValues(services);
    });
    // One of a service's six replicas hangs, which fails one request in six.
    expect(without['environment.availability']).toBeLessThan(88);
    expect(quarantined['environment.availability']).toBeGreaterThan(92);
  });

  it('warns if there are no results to score', () => {
    const gossip = openWorld({
      version: 1,
      seed: 1,
      agents: 5,
      topology: { id: 'complete' },
      protocol: { id: 'gossip' },
      network: { id: 'constant' },
      environment: { id: 'facts' },
      remedies: [{ id: 'quarantine' }],
    });
    expect(gossip.warnings.join(' ')).toContain('it needs an architecture');
  });
});
