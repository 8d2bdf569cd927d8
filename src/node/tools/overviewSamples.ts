import { readFileSync, writeFileSync } from 'node:fs';
import { type OverviewSamples, overviewStudy } from '../../content/overview/curves.ts';
import { simulatedSystems } from '../../content/overview/systems.ts';
import { computeSamples } from './computeSamples.ts';

const FILE = 'src/content/overview/samples.json';
const FIRST_SEED = 1;

/** Recomputes the Overview's curves. With `keepsUnchanged`, a point stays if its first seeds give the same values. */
export function updateOverviewSamples(keepsUnchanged: boolean): void {
  const previous: OverviewSamples = keepsUnchanged ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
  const entries = simulatedSystems.map((system) => [
    system.id,
    computeSamples(overviewStudy(system), FIRST_SEED, previous[system.id]),
  ]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries))}\n`);
  console.log('Updated overview');
}
