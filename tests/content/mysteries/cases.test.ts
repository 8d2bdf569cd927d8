import { describe, expect, it } from 'vitest';
import { mysteries } from '../../../src/content/mysteries/index.ts';
import { drawCase, isRightDiagnosis } from '../../../src/content/mysteries/mystery.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { sealedScenario } from './helpers.ts';

const seeds = Array.from({ length: 600 }, (_, seed) => seed);

describe('a case', () => {
  // Students' results hold only the seed, so these values must never change.
  it('is the same for a seed in every release', () => {
    const drawn = Object.entries(mysteries).flatMap(([id, mystery]) =>
      [0, 1, 2, 3, 4, 10, 2 ** 32 - 1].map((seed) => {
        const { cause, strength, guilty, runSeed } = drawCase(mystery, seed);
        return `${id} ${seed}: ${cause.id} ${strength} [${guilty.join()}] ${runSeed}`;
      }),
    );
    expect(drawn).toMatchInlineSnapshot(`
      [
        "vote 0: experts 0.592 [2,6] 645025",
        "vote 1: experts 0.589 [1,5] 368169",
        "vote 2: shared 0.826 [] 704227",
        "vote 3: shared 0.844 [] 960527",
        "vote 4: weak 0.638 [] 940609",
        "vote 10: experts 0.605 [1,6] 564210",
        "vote 4294967295: weak 0.638 [] 251382",
        "service 0: little-work 0.747 [] 645025",
        "service 1: little-work 0.714 [] 368169",
        "service 2: lock 0.145 [] 704227",
        "service 3: cross-talk 0.00885 [] 960527",
        "service 4: slow 2.18 [3,6] 940609",
        "service 10: slow 2.59 [1,7] 564210",
        "service 4294967295: slow 2.2 [2,5] 251382",
        "raft 0: loss 0.322 [] 645025",
        "raft 1: loss 0.317 [] 368169",
        "raft 2: timeouts 0.0307 [] 704227",
        "raft 3: timeouts 0.0308 [] 960527",
        "raft 4: disk 0.0895 [] 940609",
        "raft 10: loss 0.344 [] 564210",
        "raft 4294967295: disk 0.0897 [] 251382",
      ]
    `);
  });

  it.each(Object.entries(mysteries))('of %s has each cause about equally often', (_id, mystery) => {
    const cases = seeds.map((seed) => drawCase(mystery, seed));
    for (const cause of mystery.causes) {
      const own = cases.filter((one) => one.cause === cause);
      expect(Math.abs(own.length / cases.length - 1 / mystery.causes.length)).toBeLessThan(0.06);
      for (const { strength, guilty } of own) {
        expect(strength).toBeGreaterThanOrEqual(cause.strength[0]);
        expect(strength).toBeLessThanOrEqual(cause.strength[1]);
        expect(new Set(guilty.filter((agent) => agent < mystery.sizes[0])).size).toBe(cause.guilty ?? 0);
      }
    }
  });

  it('is diagnosed only by its cause together with all its guilty agents', () => {
    const drawn = drawCase(mysteries.service, 4);
    expect(isRightDiagnosis(drawn, { cause: 'slow', agents: [6, 3] })).toBe(true);
    for (const agents of [[], [3], [3, 3], [3, 5], [3, 5, 6]])
      expect(isRightDiagnosis(drawn, { cause: 'slow', agents })).toBe(false);
    expect(isRightDiagnosis(drawn, { cause: 'lock', agents: [3, 6] })).toBe(false);
  });
});

describe('a sealed scenario', () => {
  const scenario = sealedScenario(drawCase(mysteries.service, 4));
  const refusal = /"sealed" is not a field of a scenario/;

  it('is refused in a file', () => {
    expect(() => loadJson(scenario)).toThrow(refusal);
  });

  it('is refused in a link, also as a compared run', () => {
    const run = { scenario, commands: [] };
    expect(() => loadLink(encodeLink({ ...run, pinned: [], view: {} }))).toThrow(refusal);
    const healthy = { scenario: mysteries.service.scenario, commands: [] };
    expect(() => loadLink(encodeLink({ ...healthy, pinned: [run], view: {} }))).toThrow(refusal);
  });
});
