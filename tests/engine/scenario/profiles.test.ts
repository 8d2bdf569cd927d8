import { describe, expect, it } from 'vitest';
import { LATER_BENCHMARKS_MISS } from '../../../src/app/common/Caveat.tsx';
import { agentLimit } from '../../../src/document/parameters.ts';
import { catalog, findInCatalog } from '../../../src/engine/catalog.ts';
import { finderOf } from '../../../src/engine/contract/description.ts';
import type { FindModule, Need, Profiled } from '../../../src/engine/contract/profile.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { openWorld, record } from '../../../src/engine/open.ts';
import { metNeeds, unmetPrerequisite } from '../../../src/engine/contract/prerequisites.ts';

const scenarioWith = (protocol: string): Scenario => ({
  version: 1,
  seed: 1,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: protocol },
  environment: { id: 'facts' },
});

/** The catalog with one more module, called "mine". */
const withModule =
  (module: Profiled): FindModule =>
  (family, id) =>
    id === 'mine' ? module : findInCatalog(family, id);

describe('profiles', () => {
  const mine = scenarioWith('mine');

  it('give a copy of flooding its agent limit and faults', () => {
    const find = withModule({ ...flooding });
    expect(agentLimit(find, mine)).toBe(1000);
    expect(agentLimit(find, { ...mine, topology: { id: 'ring' } })).toBe(100_000);
    expect(unmetPrerequisite(find, mine, 'faults', 'skew')).toBe('needs agents with their own timers');
    expect(metNeeds(find, mine)).toEqual(metNeeds(find, scenarioWith('flooding')));
  });

  it('are optional: a protocol without one may send messages and set timers', () => {
    const find = withModule({ params: {} });
    expect(agentLimit(find, mine)).toBe(100_000);
    for (const fault of ['skew', 'loss']) expect(unmetPrerequisite(find, mine, 'faults', fault)).toBeNull();
    expect(unmetPrerequisite(find, scenarioWith('flooding'), 'faults', 'mine')).toBeNull();
  });

  it('give the five fitted team designs the caveat that the questions show', () => {
    const withCaveat = describeCatalog()
      .flatMap(({ parts }) => parts)
      .filter(({ profile }) => profile?.caveat === LATER_BENCHMARKS_MISS);
    expect(withCaveat.map(({ id }) => id).toSorted()).toEqual([
      'centralized',
      'decentralized',
      'hybrid',
      'independent',
      'single',
    ]);
  });

  it('refuse an unknown need', () => {
    const find = withModule({ params: {}, profile: { needs: ['clocks' as Need] } });
    expect(() => unmetPrerequisite(find, scenarioWith('flooding'), 'faults', 'mine')).toThrow(
      /mine: profile.needs: "clocks"; expected one of messages/,
    );
  });

  it('reach the page, in the catalog and in a recording', () => {
    const scenario = scenarioWith('flooding');
    const met = metNeeds(findInCatalog, scenario);
    expect(metNeeds(finderOf(structuredClone(describeCatalog())), scenario)).toEqual(met);
    expect(record(scenario, [], 0).provides).toEqual(met);
  });

  it('name only parameters and modules that exist', () => {
    const modules = Object.values(catalog).flatMap((family) => [...family.values()]);
    const named = modules.flatMap(({ id, params, profile = {} }) => {
      const conditions = [profile.sendsMessages, profile.hasTimers].flatMap((fact) =>
        typeof fact === 'object' ? fact : [],
      );
      const keys = conditions.map(({ key }) => key);
      const { usualArchitecture } = profile;
      return [
        ...keys.map((key) => ({ id, name: key, exists: key in params })),
        { id, name: usualArchitecture, exists: catalog.architecture.has(usualArchitecture ?? '') },
      ].filter(({ name }) => name !== undefined);
    });
    expect(named.length).toBeGreaterThan(0);
    expect(named.filter(({ exists }) => !exists)).toEqual([]);
  });
});

describe('a module’s warnings know the other modules', () => {
  const warningsOf = (settings: Partial<Scenario>): string =>
    openWorld({ ...scenarioWith('flooding'), ...settings }).warnings.join();

  it('services without a timeout are warned of a fault that drops messages', () => {
    const services = { environment: { id: 'requests' }, architecture: { id: 'microservices' } };
    expect(warningsOf({ ...services, faults: [{ id: 'loss' }] })).toContain('waits forever');
    expect(warningsOf({ ...services, faults: [{ id: 'reordering' }] })).not.toContain('waits forever');
  });

  it('a checksum is warned of a later mitigation that carries its messages', () => {
    const warn = (...ids: string[]): string =>
      warningsOf({ faults: [{ id: 'garbled' }], remedies: ids.map((id) => ({ id })) });
    expect(warn('checksum', 'repeat')).toContain('Move checksum after it');
    expect(warn('repeat', 'checksum')).not.toContain('Move checksum');
  });
});
