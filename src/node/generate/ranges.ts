/**
 * Chooses the constants that the sensitivity analysis (`sensitivity.ts`) varies for a question. `plausible.json` gives a
 * range for each constant of the team model, by its path in a scenario, such as "environment.difficulty".
 */
import { catalog } from '../../engine/catalog.ts';
import type { Param, Value } from '../../engine/contract/params.ts';
import type { Ranges } from '../../analysis/studies/findings/settings.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { Study } from '../../analysis/studies/study.ts';
import type { Question } from '../../content/questions/question.ts';
import plausible from './plausible.json';

/** The ranges of the constants that affect at least one of a question's designs, and that it does not set itself. */
export function rangesOf(question: Question, { scenario, designs }: Study): Ranges {
  const setByQuestion = new Set([
    question.axis.path,
    ...question.parameters.map(({ path }) => path),
    ...Object.values(designs).flatMap((design) => Object.keys(design)),
  ]);
  const scenarios = Object.values(designs).map((design) => patched(scenario, design));
  const ranges = plausible.ranges.filter(
    ({ path }) => !setByQuestion.has(path) && scenarios.some((candidate) => isInEffect(path, candidate)),
  );
  return Object.fromEntries(ranges.map((range) => [range.path, range]));
}

/** Whether the scenario's module has the parameter at `path`, and its other parameters do not turn it off. */
function isInEffect(path: string, scenario: Study['scenario']): boolean {
  const [family, key] = path.split('.');
  const moduleId = String(valueAt(scenario, `${family}.id`));
  // Modules of every family declare `params` alike, so the type of one family serves for all.
  const modules = catalog[family as 'architecture'];
  const params: Readonly<Record<string, Param>> = modules.get(moduleId)?.params ?? {};
  if (!(key in params)) return false;
  // A parameter with a condition applies only while another one, `condition.key`, has one of the listed values.
  const condition = params[key].when;
  if (!condition) return true;
  const otherValue = valueAt(scenario, `${family}.${condition.key}`) ?? params[condition.key].default;
  return (condition.is as readonly Value[]).includes(otherValue as Value);
}
