import { expect, it } from 'vitest';
import { patched } from '../../../../../src/analysis/studies/patched.ts';
import { hotServiceExamples } from '../../../../../src/content/examples/hotService.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

const [{ document }] = hotServiceExamples;

// A copy of the monolith needs 6 GB for its services and 0.5 GB for its runtime. A machine has four workers.
it.each([
  {
    machineMemory: 16,
    copies: 2,
    callout: 'Only 2 of 4 workers can start because Inventory fills the memory',
  },
  {
    machineMemory: 19.5,
    copies: 3,
    callout: 'Only 3 of 4 workers can start because Inventory fills the memory',
  },
  { machineMemory: 32, copies: 4, callout: '4 of 4 workers can start' },
])('draws $copies copies of the monolith in $machineMemory GB', ({ machineMemory, copies, callout }) => {
  const set = { agents: 1, 'architecture.machineMemory': machineMemory };
  const world = openWorld(patched(document.pinned[0].scenario, set));
  const scenes = world.layers.flatMap(
    ({ module, state, host, values }) => module.scenes?.(state, host, values, 0) ?? [],
  );
  const [{ points, landmarks }] = scenes
    .filter((scene) => scene.kind === 'plot')
    .filter(({ label }) => label === 'Memory');
  const count = (name: string): number => points.filter((point) => point.name === name).length;
  expect({ copies: count('A copy of Inventory'), blocked: count('Cannot start') }).toEqual({
    copies,
    blocked: 4 - copies,
  });
  expect([landmarks?.[0].text, landmarks?.[0].note].join(' ').trim()).toBe(callout);
});
