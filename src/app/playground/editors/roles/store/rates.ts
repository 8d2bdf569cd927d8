/** The rates in the table of roles. One that the user has not given is absent, and never stands for 0% or 100%. */
import {
  type Check,
  type Model,
  models,
  type Rate,
  type Workflow,
  type WorkflowNode,
} from '../../../../../engine/contract/workflow.ts';
import { withWorkKind, workKindOf } from '../../../../../input/workflow/nodeKinds.ts';
import { withNode } from '../../../../../input/workflow/wiring.ts';
import { parseTypedNumber } from '../../../../common/store/typedNumber.ts';
import { withCheck } from './meaning.ts';

export const RATE_LABELS = { accuracy: 'Accuracy', catches: 'Catches', falseRejections: 'False rejections' };
export type RateKey = keyof typeof RATE_LABELS;

const byModel = (rate?: Rate): Partial<Record<Model, number>> =>
  typeof rate === 'number' ? { cheap: rate, strong: rate } : (rate ?? {});

/** In percent. Empty if the rate was not given for this model. */
export function formatRate(rate: Rate | undefined, model: Model): string {
  const share = byModel(rate)[model];
  return share === undefined ? '' : `${Number((100 * share).toPrecision(6))}%`;
}

/** The rate after a percentage has been typed for one model. An empty text takes that model's away. */
export function withTypedRate(
  rate: Rate | undefined,
  key: RateKey,
  model: Model,
  text: string,
): Rate | undefined {
  const typed = text.trim();
  const percent = typed === '' ? undefined : parseTypedNumber(typed.replace(/%$/, '').trim());
  if (percent !== undefined && !(percent >= 0 && percent <= 100))
    throw new RangeError(`${RATE_LABELS[key]}: "${text}"; expected a percentage from 0 to 100`);
  // People who think in probabilities would otherwise get a rate that is a hundred times too low.
  if (percent !== undefined && percent > 0 && percent < 1 && !typed.endsWith('%'))
    throw new RangeError(
      `${RATE_LABELS[key]}: "${text}"; expected ${Number((100 * percent).toPrecision(6))}% or ${percent}%`,
    );
  const changed = { ...byModel(rate), [model]: percent && Number((percent / 100).toPrecision(8)) };
  return models.some((one) => changed[one] !== undefined) ? changed : undefined;
}

/** Giving a node a rate confirms that it does work. */
const confirmKind = (workflow: Workflow, name: string): Workflow =>
  withNode(workflow, name, withWorkKind(workflow.nodes[name], workKindOf(workflow.nodes[name])));

/** A node either makes a result or checks one, so its earlier rates go. */
function withOnly(workflow: Workflow, name: string, rates: WorkflowNode): Workflow {
  const unchecked = workflow.nodes[name].check ? withCheck(workflow, name, undefined) : workflow;
  const { accuracy: _accuracy, draftCheck: _draftCheck, ...node } = unchecked.nodes[name];
  return confirmKind(withNode(unchecked, name, { ...node, ...rates }), name);
}

export const withAccuracy = (workflow: Workflow, name: string, accuracy: Rate | undefined): Workflow =>
  withOnly(workflow, name, { accuracy });

/** The node checks only once it has both rates. */
export function withCheckRates(workflow: Workflow, name: string, rates: Partial<Check>): Workflow {
  const { catches, falseRejections } = rates;
  if (catches === undefined || falseRejections === undefined)
    return withOnly(workflow, name, (catches ?? falseRejections) === undefined ? {} : { draftCheck: rates });
  const before = workflow.nodes[name].check ? workflow : withOnly(workflow, name, {});
  return withCheck(before, name, { catches, falseRejections });
}
