/** The job shop instance of a run: a classic benchmark, a random instance or the user's own. */
import type { Host } from '../../../../contract/host.ts';
import { atOnce } from '../../../../contract/resumable.ts';
import { Chance } from '../../../../math/chance.ts';
import { makespanLowerBound } from '../../../tasks/jobShop.ts';
import { givenShops, type JobShop, type Operation } from '../../../tasks/read/jobShop.ts';
import { params, type Values } from './params.ts';

/** Each row is one job, given as alternating machines and durations. */
const shopFromRows = (rows: readonly (readonly number[])[], machines: number): JobShop =>
  Object.freeze({
    machines,
    jobs: Object.freeze(
      rows.map((row) => {
        const job: Operation[] = [];
        for (let i = 0; i < row.length; i += 2)
          job.push(Object.freeze({ machine: row[i], duration: row[i + 1] }));
        return Object.freeze(job);
      }),
    ),
  });

/** The 6 × 6 instance of Fisher & Thompson 1963 (in Muth & Thompson, Industrial Scheduling, page 225). */
export const ft06: JobShop = shopFromRows(
  [
    [2, 1, 0, 3, 1, 6, 3, 7, 5, 3, 4, 6],
    [1, 8, 2, 5, 4, 10, 5, 10, 0, 10, 3, 4],
    [2, 5, 3, 4, 5, 8, 0, 9, 1, 1, 4, 7],
    [1, 5, 0, 5, 2, 5, 3, 3, 4, 8, 5, 9],
    [2, 9, 1, 3, 4, 5, 5, 4, 0, 3, 3, 1],
    [1, 3, 3, 3, 5, 9, 0, 10, 4, 4, 2, 1],
  ],
  6,
);

/** Proved by enumeration in Florian, Trépant & McMahon, Management Science 17(12), 1971. */
const FT06_OPTIMUM = 55;

/**
 * Each job visits every machine once in random order, with durations from 1 to 99 (Taillard, EJOR 64, 1993,
 * section 3).
 */
function createRandomShop(jobs: number, machines: number, seed: number): JobShop {
  const rng = new Chance(seed, 'job shop');
  const rows: number[][] = [];
  for (let job = 0; job < jobs; job++) {
    const row: number[] = [];
    for (const machine of rng.sample(machines, machines)) row.push(machine, 1 + rng.below(99));
    rows.push(row);
  }
  return shopFromRows(rows, machines);
}

interface Instance {
  key: string;
  shop: JobShop;
  lowerBound: number;
}

/** Parsing a file for every sample would be slow. The instance depends only on the parameters in the key. */
let cachedInstance: Instance | null = null;

function loadInstance(values: Values): Instance {
  const key = `${values.shop} ${values.jobs} ${values.machines} ${values.draw} ${values.instance}`;
  if (cachedInstance?.key !== key) {
    const shop = buildShop(values);
    cachedInstance = { key, shop, lowerBound: makespanLowerBound(shop) };
  }
  return cachedInstance;
}

function buildShop({ shop: source, instance, jobs, machines, draw: seed }: Values): JobShop {
  if (source === 'file') return Object.freeze(atOnce(givenShops.read(instance)));
  return source === 'ft06' ? ft06 : createRandomShop(jobs, machines, seed);
}

/** The values that select the instance of the run with this seed and number of agents. */
export const forRun = (values: Values, { seed, n }: Pick<Host, 'seed' | 'n'>): Values => ({
  ...values,
  draw: values.redraws ? values.draw + seed : values.draw,
  machines: values.machines || Math.min(n, params.machines.max),
});

export const loadShop = (values: Values): JobShop => loadInstance(values).shop;

/** The optimal makespan if it is known, and otherwise a lower bound. */
export function referenceMakespan(values: Values): { units: number; isOptimum: boolean } {
  if (values.shop === 'ft06') return { units: FT06_OPTIMUM, isOptimum: true };
  if (values.shop === 'file' && values.optimum > 0) return { units: values.optimum, isOptimum: true };
  return { units: loadInstance(values).lowerBound, isOptimum: false };
}
