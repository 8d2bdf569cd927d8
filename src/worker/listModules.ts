import type { Scenario } from '../engine/contract/scenario.ts';

/** A scenario's modules, as the keys of `moduleFiles.json` name them. Its other fields give keys that match none. */
export const listModules = (scenario: Scenario): string[] =>
  Object.entries(scenario).flatMap(([family, choices]) =>
    [choices].flat().map((choice: { id?: string } | undefined) => `${family} ${choice?.id}`),
  );
