/**
 * A stored scenario omits the parameters that have their default, so a changed default would change its meaning. Links
 * and files record the revision of the models, and an older one gets the former value written into it.
 */
import type { RunSpec } from '../../../content/schema/document.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { type Choice, several, single } from '../../../engine/contract/scenario.ts';
import { isObject } from '../../../engine/contract/values.ts';

interface ChangedDefaults {
  /** The first revision of the models with the new defaults. */
  revision: number;
  /** As "family.id". */
  module: string;
  former: Readonly<Record<string, Value>>;
}

/** Oldest first. */
export const changedDefaults: readonly ChangedDefaults[] = [
  { revision: 4, module: 'faults.garbled', former: { bitErrors: 0.001, many: 1 } },
];

/**
 * The modules whose defaults changed in revision 2. A file of release 0.2 has no revision, just like one that is
 * written by hand today, so it runs with today's defaults. Its link must give the same run, and only gets a notice.
 */
const CHANGED_IN_REVISION_2 =
  /^(?:architecture\.\w+|remedies\.breaker|environment\.dataset|learner\.(?:fedavg|scaffold))$/;

export function withFormerDefaults(run: RunSpec, notices: string[], revision: number): RunSpec {
  function restore(family: string, choice: Choice): Choice {
    if (!isObject(choice)) return choice;
    const module = `${family}.${choice.id}`;
    if (revision < 2 && CHANGED_IN_REVISION_2.test(module))
      notices.push(
        `Defaults of ${module} have changed since this link was made. The manual’s Upgrading page lists the earlier values.`,
      );
    return changedDefaults
      .filter((change) => change.module === module && change.revision > revision)
      .reduce((current, { former }) => ({ ...current, ...former, ...current }), choice);
  }
  if (!isObject(run.scenario)) return run;
  const scenario = { ...run.scenario };
  for (const family of single) if (scenario[family]) scenario[family] = restore(family, scenario[family]);
  for (const family of several)
    if (Array.isArray(scenario[family]))
      scenario[family] = scenario[family].map((choice) => restore(family, choice));
  return { ...run, scenario };
}
