/**
 * Fits the engine's three team constants to the paper's results. Simulating every candidate would be too
 * slow, so the engine runs on a 3 × 3 × 3 grid and the search interpolates between those results.
 */
import { runTasks } from './runTasks.ts';
import { architectureScenario, type TeamConstants } from '../../../content/advisor/teamScenario.ts';
import {
  type ArchitectureId,
  type Benchmark,
  teamIds,
} from '../../../content/questions/architecture/paper.ts';

/** Low, middle and high value of each constant. The engine runs at every combination; the search stays within them. */
const GRID = { overlook: [0.04, 0.1, 0.16], stateLoss: [0.1, 0.25, 0.4], splitLoss: [0.12, 0.24, 0.36] };
/** Not among the seeds on which the fit is then evaluated. */
const FIT_SEED = 1001;
const FIT_TASKS = 4000;

/** A benchmark's changes in success, in % and in the order of `teamIds`, as a function of the constants. */
export interface ResponseSurface {
  benchmark: Benchmark;
  changesAt(constants: TeamConstants): number[];
}

/** Lagrange interpolation through the points (nodes[i], valueAt(i)). */
function interpolate(nodes: readonly number[], x: number, valueAt: (i: number) => number): number {
  return nodes.reduce((sum, node, i) => {
    const weight = nodes.reduce(
      (product, other) => (other === node ? product : (product * (x - other)) / (node - other)),
      1,
    );
    return sum + weight * valueAt(i);
  }, 0);
}

/** Runs the engine on the grid once, so that every fold of the cross-validation can search it without further runs. */
export function measureSurface(benchmark: Benchmark): ResponseSurface {
  const known = new Map<string, number>();
  const success = (id: ArchitectureId, constants: TeamConstants): number => {
    const scenario = architectureScenario(benchmark, id, constants);
    const key = JSON.stringify(scenario);
    const value = known.get(key) ?? runTasks(scenario, FIT_TASKS, FIT_SEED)['environment.allRight'];
    known.set(key, value);
    return value;
  };
  // The change in success against a single agent, in %, at tables[team][overlook][stateLoss][splitLoss].
  const tables = teamIds.map((team) =>
    GRID.overlook.map((overlook) => {
      const single = success('single', { overlook, stateLoss: 0, splitLoss: 0 });
      return GRID.stateLoss.map((stateLoss) =>
        GRID.splitLoss.map(
          (splitLoss) => 100 * (success(team, { overlook, stateLoss, splitLoss }) / single - 1),
        ),
      );
    }),
  );
  return {
    benchmark,
    changesAt: ({ overlook, stateLoss, splitLoss }) =>
      tables.map((table) =>
        interpolate(GRID.overlook, overlook, (i) =>
          interpolate(GRID.stateLoss, stateLoss, (j) =>
            interpolate(GRID.splitLoss, splitLoss, (k) => table[i][j][k]),
          ),
        ),
      ),
  };
}

/** Evenly spaced values from the lowest to the highest value of a constant's grid. */
function candidates([low, , high]: readonly number[], step: number): number[] {
  return Array.from({ length: Math.round((high - low) / step) + 1 }, (_, i) =>
    Number((low + i * step).toFixed(2)),
  );
}

/** The constants with the least squared error against the measured changes of the given benchmarks. */
export function fitConstants(surfaces: readonly ResponseSurface[]): TeamConstants {
  const squaredError = (constants: TeamConstants): number =>
    surfaces
      .flatMap((surface) =>
        surface.changesAt(constants).map((change, i) => change - surface.benchmark.changes[teamIds[i]]),
      )
      .reduce((sum, error) => sum + error * error, 0);
  const all = candidates(GRID.overlook, 0.01).flatMap((overlook) =>
    candidates(GRID.stateLoss, 0.01).flatMap((stateLoss) =>
      candidates(GRID.splitLoss, 0.01).map((splitLoss) => ({ overlook, stateLoss, splitLoss })),
    ),
  );
  const errors = all.map(squaredError);
  return all[errors.indexOf(Math.min(...errors))];
}
