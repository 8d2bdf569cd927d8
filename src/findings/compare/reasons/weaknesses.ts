/** The reason that a design's module declares. It is stated only if its test closes the gap. */
import { say } from '../../../content/examples/finding.ts';
import { listWeaknesses } from '../../../document/compareNotes.ts';
import { listedModulesAt } from '../../../document/options.ts';
import type { Catalog } from '../../../document/parameters.ts';
import type { WeaknessTest } from '../../../engine/contract/comparing.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { canChange, type Cause, type Change, closesGap, type Gap, runPair } from './gap.ts';

/** A weakness is declared before it is tested, so it need not account for as much of the gap as other reasons. */
const HALF = 0.5;

/** Empty if the test would change nothing in this scenario. */
function listChanges(catalog: Catalog, scenario: Scenario, { path, value }: WeaknessTest): Change[] {
  const changes =
    value === undefined
      ? listedModulesAt(catalog, scenario, path).map((fault) => ({
          path: `${fault.path}.enabled`,
          value: false,
        }))
      : [{ path, value }];
  return changes.filter((change) => canChange(catalog, scenario, change));
}

export async function explainByWeakness(gap: Gap): Promise<Cause | undefined> {
  const { list, contenders } = gap;
  const { catalog, measure } = list.scaling;
  const [own, ofLeader] = contenders.map(({ row: { scenario } }) =>
    listWeaknesses(catalog, { path: list.choice.path, scenario, measure: measure.id }),
  );
  for (const { clause, test } of own) {
    const changes = listChanges(catalog, contenders[0].row.scenario, test);
    if (changes.length === 0 || ofLeader.some((other) => other.clause === clause)) continue;
    const runs = await runPair(gap, changes);
    if (runs && closesGap(gap, runs, HALF))
      return { clause: say`${clause}`, test: { words: test.words, changes, runs } };
  }
  return undefined;
}
