import { describe, expect, it } from 'vitest';
import { demoChecks } from '../../../src/analysis/conformance/demos.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import { afterChoosing, demoModules, findDullParts, stateOf } from '../../helpers/demos.ts';

describe.each(demoModules.filter(({ family }) => family === 'learner' || family === 'environment'))(
  '$family $id',
  ({ family, id }) => {
    const entry = catalog[family].get(id);
    for (const { says, check } of demoChecks)
      it(says, () => expect(() => entry && check(family, entry)).not.toThrow());

    it('has two moving charts within five seconds of being chosen', async () => {
      const { document } = await afterChoosing(stateOf(), family, id);
      expect(findDullParts(document)).toEqual([]);
    });
  },
);
