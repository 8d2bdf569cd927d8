import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type ArrivalTimes,
  createArrivals,
  firstUninformed,
  readTable,
  recordArrival,
  recordArrivals,
  resetArrivalTimes,
} from '../../../../../src/engine/modules/environments/workloads/facts/arrivalTimes.ts';

const AGENTS = 8;

const createState = (isRecorded: boolean): ArrivalTimes => ({
  arrivals: createArrivals(AGENTS, isRecorded),
  informed: new Uint8Array(AGENTS),
  informedBelow: 0,
});

/** In each step, some agents receive the newest update, an older one, or one that has just been created. */
const arbitrarySteps = fc.array(
  fc.record({
    agents: fc.int32Array({ min: 0, max: AGENTS - 1, minLength: 1, maxLength: 4 }),
    update: fc.constantFrom('newest', 'newest', 'newest', 'newest', 'older', 'created'),
  }),
);

it('the arrival log and the table agree, including repeated arrivals and later updates', async () => {
  await fc.assert(
    fc.property(arbitrarySteps, (steps) => {
      const [table, log, bulkLog] = [true, false, false].map(createState);
      for (const [now, { agents, update }] of steps.entries()) {
        if (update === 'created') [table, log, bulkLog].forEach(resetArrivalTimes);
        const isNewest = update !== 'older';
        for (const agent of agents)
          for (const state of [table, log]) recordArrival(state, agent, isNewest, now);
        recordArrivals(bulkLog, agents, isNewest, now);
        expect(readTable(log)).toEqual(table.arrivals);
        expect(firstUninformed(log) ?? -1).toBe(readTable(log).receivedCount.indexOf(0));
        expect(bulkLog).toEqual(log);
      }
    }),
  );
});
