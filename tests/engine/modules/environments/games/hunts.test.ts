import { expect, it } from 'vitest';
import {
  finishHunt,
  huntScene,
  recordHuntStep,
} from '../../../../../src/engine/modules/environments/games/pursuit/hunts.ts';
import type { PursuitRules } from '../../../../../src/engine/modules/environments/games/pursuit/rules.ts';
import type { PursuitState } from '../../../../../src/engine/modules/environments/games/pursuit/state.ts';

it('draws the spotter and the captors among many hunters, and counts all that are told', () => {
  const rules = { size: 10, depth: 1, senses: 'shared' } as PursuitRules;
  const known: Partial<PursuitState> = {
    hunters: 20,
    // Only the last hunter is beside the prey.
    cells: Int32Array.of(...Array(19).keys(), 54, 55),
    captors: new Uint8Array(21).fill(1, 16, 18),
    reportedCells: new Int32Array(20).fill(-1),
    hunt: { length: 0, steps: [] },
    hunts: [],
  };
  const state = known as PursuitState;
  const alive = new Uint8Array(state.cells.length).fill(1);
  recordHuntStep(state, rules, alive);
  recordHuntStep(state, rules, alive);
  finishHunt(state);
  const { places, titles } = huntScene(state, rules);
  expect([...places]).toEqual([...Array(9).keys(), ...Array(7).fill(-1), 16, 17, -1, 54]);
  expect(titles?.[0].text).toBe('A sighting: 19 hunters are told');
});
