/**
 * A stored scenario omits the parameters that have their default, so a changed default would change its meaning. Links
 * and files record the revision of the models, and an older one gets the former value written into it.
 */
import type { RunSpec } from '../../../content/schema/document.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { type Choice, several, single } from '../../../engine/contract/scenario.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { MODEL_REVISION } from '../savedFile.ts';

interface ChangedDefaults {
  /** The first revision of the models with the new defaults. */
  revision: number;
  /** As "family.id". */
  module: string;
  former: Readonly<Record<string, Value>>;
}

export interface Origin {
  /** The revision of the models when the run was stored. Absent: the current one. */
  revision?: number;
  /** Whether the run is part of a lesson's step. */
  isInLesson?: boolean;
}

/**
 * Up to this revision (release 0.14), an older lesson ran with the new defaults. Students' progress and solutions are
 * tied to the scenarios as they ran then, so such a lesson gets a notice in place of the former values.
 */
const LAST_REVISION_OF_NOTICES = 6;

/** Oldest first. */
export const changedDefaults: readonly ChangedDefaults[] = [
  { revision: 4, module: 'faults.garbled', former: { bitErrors: 0.001, many: 1 } },
];

/**
 * The modules whose defaults changed in revision 2. A file of release 0.2 has no revision, just like one that is
 * written by hand today, so it runs with today's defaults. Its link gets the same values, and a notice.
 */
const CHANGED_IN_REVISION_2 =
  /^(?:architecture\.\w+|remedies\.breaker|environment\.dataset|learner\.(?:fedavg|scaffold))$/;

export function withFormerDefaults(
  run: RunSpec,
  notices: string[],
  { revision = MODEL_REVISION, isInLesson }: Origin,
): RunSpec {
  function restore(family: string, choice: Choice): Choice {
    if (!isObject(choice)) return choice;
    const module = `${family}.${choice.id}`;
    const notice = `Defaults of ${module} have changed since this was saved. The manual’s Upgrading page lists the earlier values.`;
    if (revision < 2 && CHANGED_IN_REVISION_2.test(module)) notices.push(notice);
    let restored = choice;
    for (const change of changedDefaults) {
      const isAffected = Object.keys(change.former).some((key) => !(key in restored));
      if (change.module !== module || change.revision <= revision || !isAffected) continue;
      if (isInLesson && change.revision <= LAST_REVISION_OF_NOTICES) notices.push(notice);
      else restored = { ...restored, ...change.former, ...restored };
    }
    return restored;
  }
  if (!isObject(run.scenario)) return run;
  const scenario = { ...run.scenario };
  for (const family of single) if (scenario[family]) scenario[family] = restore(family, scenario[family]);
  for (const family of several)
    if (Array.isArray(scenario[family]))
      scenario[family] = scenario[family].map((choice) => restore(family, choice));
  return { ...run, scenario };
}
