import type { Entry } from '../../../contract/entry.ts';
import type { Scenario } from '../../../contract/scenario.ts';

/** Warns if a mitigation against bit errors cannot have any effect in the scenario. */
export function corruptionWarnings(
  id: string,
  scenario: Scenario | undefined,
  modules: readonly Entry[] = [],
): string[] {
  const { faults = [] } = scenario ?? {};
  if (!faults.some((fault) => fault.id === 'garbled'))
    return ['This scenario has no message corruption, so this mitigation only adds overhead.'];
  // A mitigation with a `carry` hook wraps messages, and only the outermost wrapper sees their bit errors.
  const lastCarrier = modules.findLast((module) => 'carry' in module)?.id;
  return lastCarrier === undefined || lastCarrier === id
    ? []
    : [
        `Corrupted messages reach only the last mitigation that carries messages, ${lastCarrier}. Move ${id} after it.`,
      ];
}
