import { expect, it } from 'vitest';
import { examples } from '../../../../../src/content/examples/index.ts';
import { drive } from '../../../../app/session/helpers.ts';

it('keeps a crowd’s scale once the spread has stalled', () => {
  const [{ document }] = examples.filter(({ id }) => id === 'large-gossip');
  const { data, seek } = drive({ ...document.scenario, agents: 100 }, [{ time: 0, do: 'crash', agent: 7 }]);
  const [early, late] = [40, 80].map((time) => {
    seek(time);
    return data
      .scenesAt(time)
      .find((scene) => scene.kind === 'plot')
      ?.crowd?.milestones.at(-1);
  });
  expect(early?.informed).toBe(99);
  expect(late).toEqual(early);
});
