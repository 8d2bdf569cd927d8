import type { World } from '../../src/engine/kernel/world.ts';
import { registerHistory } from '../../src/programs/checks/linearizability/recordsHistory.ts';
import { checkRegisters } from '../../src/programs/checks/linearizability/registers.ts';

/** A final check for `runTrial`. Returns a description of the violation, or null. */
export function checkLinearizability(world: World): string | null {
  const { verdict, key } = checkRegisters(registerHistory(world));
  return verdict === 'not linearizable'
    ? `Linearizability: no sequential order matches the client history of register ${key}.`
    : null;
}
