import { type ReactNode, useEffect } from 'react';
import { findParameter } from '../../../../document/parameters.ts';
import type { Workflow } from '../../../../engine/contract/workflow.ts';
import { openAttempts } from '../../../common/store/dialogs.ts';
import { useController, usePlayground } from '../../context.ts';
import { type Edit, editWorkflow } from './store/editing.ts';
import { listMeasured } from './store/logRates.ts';
import { openWorkflowStore } from './store/openWorkflow.ts';

/** Names the rates that were measured. While it is mounted, a dropped log offers its rates to this workflow. */
export function LogRates({ workflow }: { workflow: Workflow }): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const { scenario } = usePlayground('document');
  const [width, correlation, retrySuccess] = [
    'agents',
    'environment.correlation',
    'environment.retrySuccess',
  ].map((path) => Number(findParameter(catalog, scenario, path)?.value));
  useEffect(() => {
    openWorkflowStore.setState(
      {
        workflow,
        width,
        correlation,
        apply: (edit: Edit, measured?: number) =>
          editWorkflow(
            controller,
            edit,
            measured === undefined ? {} : { retry: 'harder', retrySuccess: measured },
          ),
      },
      true,
    );
    return () => openWorkflowStore.setState(null, true);
  }, [controller, workflow, width, correlation]);
  const measured = listMeasured(workflow, retrySuccess);
  return (
    <p className="muted">
      {measured.length > 0 && `Measured: ${measured.join('; ')}. `}
      <button type="button" className="link" onClick={() => openAttempts({ name: 'your own log' })}>
        Measure rates from a log
      </button>
    </p>
  );
}
