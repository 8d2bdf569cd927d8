import { type ReactNode, useState } from 'react';
import { type Model, models, type Rate, type Workflow } from '../../../../engine/contract/workflow.ts';
import { listPredecessors } from '../../../../input/workflow/predecessors.ts';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { Select } from '../../../common/controls/Select.tsx';
import { looksLikeCheck } from './store/meaning.ts';
import {
  formatRate,
  RATE_LABELS,
  type RateKey,
  withAccuracy,
  withCheckRates,
  withTypedRate,
} from './store/rates.ts';
import type { Commit } from './useNodeEditor.ts';

const DUTIES = [
  { value: false, label: RATE_LABELS.accuracy },
  { value: true, label: RATE_LABELS.catches },
];

const HELP: Record<RateKey, string> = {
  accuracy:
    'How often its result is right, given right inputs. For copies that divide a job, that of the whole job.',
  catches: 'How often it rejects a wrong result.',
  falseRejections: 'How often it rejects a right result.',
};

interface RateLinesProps {
  workflow: Workflow;
  name: string;
  commit: Commit;
}

/** A node's accuracy, or the two rates of its check, with a field for each model. */
export function RateLines({ workflow, name, commit }: RateLinesProps): ReactNode {
  const node = workflow.nodes[name];
  const check = node.check ?? node.draftCheck;
  const hasRates = check !== undefined || node.accuracy !== undefined;
  /** Which rates the user has chosen to give. It counts only while the node has none. */
  const [chosen, choose] = useState<boolean>();
  const isCheck = hasRates ? check !== undefined : (chosen ?? looksLikeCheck(workflow.nodes, name));
  const rates: Partial<Record<RateKey, Rate>> = { accuracy: node.accuracy, ...check };

  function setRate(key: RateKey, model: Model, text: string): Promise<void> {
    choose(isCheck);
    return commit((latest) => {
      const { accuracy, draftCheck, check: given = draftCheck } = latest.nodes[name];
      if (key === 'accuracy') return withAccuracy(latest, name, withTypedRate(accuracy, key, model, text));
      return withCheckRates(latest, name, { ...given, [key]: withTypedRate(given?.[key], key, model, text) });
    }, `${RATE_LABELS[key]} set to ${text}`);
  }

  /** The former rates go, or they would stay in force unseen. */
  function changeDuty(checks: boolean): void {
    choose(checks);
    if (hasRates)
      commit((latest) => withAccuracy(latest, name, undefined), 'rates removed').catch(() => undefined);
  }

  const keys: RateKey[] = isCheck ? ['catches', 'falseRejections'] : ['accuracy'];
  const missing = keys.filter((key) => rates[key] === undefined);
  // A node without work makes no result, but may test one.
  if (node.instant && !isCheck) return null;
  const canChoose = !node.instant && (isCheck || listPredecessors(workflow.nodes, name).length > 0);
  const hasModels = !node.tool && !node.instant;
  return (
    <>
      {keys.map((key, line) => (
        <div key={key} className="role-line" title={HELP[key]}>
          {line === 0 && canChoose ? (
            <Select
              className="select role-rate"
              aria-label={`${name}: Rate`}
              value={isCheck}
              options={DUTIES}
              onChange={changeDuty}
            />
          ) : (
            <span className="role-rate" aria-hidden>
              {RATE_LABELS[key]}
            </span>
          )}
          {(hasModels ? models : models.slice(0, 1)).map((model) => (
            <DraftInput
              key={model}
              name={`${name}: ${RATE_LABELS[key]}${hasModels ? `, ${model}` : ''}`}
              className={model === (node.model ?? 'cheap') ? 'input role-used' : 'input'}
              text={formatRate(rates[key], model)}
              placeholder={formatRate(rates[key], model === 'cheap' ? 'strong' : 'cheap') || '–'}
              onCommit={(text) => setRate(key, model, text)}
            />
          ))}
        </div>
      ))}
      {isCheck && missing.length === 1 && (
        <p className="muted">It checks once {RATE_LABELS[missing[0]]} has a value too.</p>
      )}
    </>
  );
}
