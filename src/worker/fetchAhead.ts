import type { Scenario } from '../engine/contract/scenario.ts';
import { engineParts } from './engineParts.ts';
import workerUrl from './engineWorker.ts?worker&url';
import { listModules } from './listModules.ts';
import { isExported } from './start.ts';
import wholeWorkerUrl from './wholeEngineWorker.ts?worker&url';

const requested = new Set<number>();

/**
 * Downloads the code of some scenarios' modules into the browser's cache. The worker would ask for it only once it has
 * started, and then one level of imports after another, while the network idles. It reports any failure itself.
 */
export function fetchModulesAhead(scenarios: readonly Scenario[]): void {
  if (isExported(wholeWorkerUrl)) return;
  const { files, byModule } = engineParts;
  for (const index of scenarios.flatMap(listModules).flatMap((module) => byModule[module] ?? [])) {
    if (requested.has(index)) continue;
    requested.add(index);
    fetch(new URL(files[index], workerUrl))
      .then((response) => response.arrayBuffer())
      .catch(() => null);
  }
}
