/** A question link can set any scenario path. This keeps the changes with which every design can be measured. */
import { allDesigns, sweptValues } from '../../../../analysis/studies/sweep/sweep.ts';
import { isTextReference } from '../../../../document/links/longTexts.ts';
import { STORED_ELSEWHERE } from '../../../../document/links/questionLink.ts';
import type { Patch, Question, Setting } from '../../../../content/questions/question.ts';
import type { Problem } from '../../../../engine/scenario/parse.ts';
import { resolveScenario } from '../../../results/workers.ts';
import { type Catalog, ownerOf } from '../../../../document/parameters.ts';
import { designScenario } from './experiment.ts';
import { loadText } from './savedWork.ts';
import { withoutChange } from '../../../../content/questions/setting.ts';

async function findProblem(
  catalog: Catalog,
  question: Question,
  setting: Setting,
): Promise<Problem | undefined> {
  // Only baselines run at `baselineAt`, so the designs are checked at the first value at which they all run.
  const at = setting.at === question.axis.baselineAt ? sweptValues(question.axis)[0] : setting.at;
  for (const design of allDesigns(question)) {
    const { problems, metrics } = await resolveScenario(
      designScenario(catalog, question, { ...setting, at }, design),
    );
    if (problems.length > 0) return problems[0];
    const metric = design.metric ?? question.metric.id;
    if (!metrics.some(({ id }) => id === metric))
      return { path: metric, message: `The changed scenario does not measure “${question.metric.label}”.` };
  }
  return undefined;
}

/** Loads the texts that the changes refer to, and removes those that cannot apply. Adds the reasons to `notices`. */
export async function usableChanges(
  catalog: Catalog,
  question: Question,
  setting: Setting,
  notices: string[],
): Promise<Patch> {
  let { changes = {} } = setting;
  for (const [path, value] of Object.entries(changes)) {
    const loaded = isTextReference(value) ? await loadText(value) : value;
    if (loaded === undefined) {
      notices.push(STORED_ELSEWHERE);
      return {};
    }
    changes = { ...changes, [path]: loaded };
  }
  // Each pass drops the change behind the first problem, until the rest are valid.
  while (Object.keys(changes).length > 0) {
    const problem = await findProblem(catalog, question, { ...setting, changes });
    if (!problem) break;
    const culprit = [problem.path, `${ownerOf(problem.path)}.id`].find((path) => path in changes);
    const dropped = culprit === undefined ? 'The link’s changes were' : `The change of ${culprit} was`;
    notices.push(`${problem.message.replace(/\.$/, '')}. ${dropped} left out.`);
    changes = culprit === undefined ? {} : withoutChange(changes, culprit);
  }
  return changes;
}
