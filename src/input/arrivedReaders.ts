/**
 * What `#readers` resolves to in the web app. The readers of users' files are as large as the engine's core, so a study's
 * worker downloads them only for a study that may hold data.
 */
import { COLUMN_PARAMETERS, DATA_SLOTS } from './kinds.ts';
import type * as Readers from './scenario.ts';

/** Unless one of these parameters is set, the readers leave a scenario as it is. */
const DATA_PARAMETERS = new Set([
  ...Object.values(DATA_SLOTS).map(({ parameter }) => parameter),
  ...COLUMN_PARAMETERS,
]);

/** Finds `{ topology: { graph } }` and `{ 'topology.graph': text or texts }`, at any depth. */
export const mayHoldData = (json: unknown): boolean =>
  typeof json === 'object' &&
  json !== null &&
  Object.entries(json).some(
    ([path, value]) => (value && DATA_PARAMETERS.has(path.split('.').at(-1) ?? '')) || mayHoldData(value),
  );

let readers: typeof Readers | undefined;

export function receiveReaders(arrived: typeof Readers): void {
  readers = arrived;
}

export const normalizeScenario: typeof Readers.normalizeScenario = (scenario) =>
  readers?.normalizeScenario(scenario) ?? { scenario, reports: [], warnings: [] };
