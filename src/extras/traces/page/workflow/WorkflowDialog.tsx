/**
 * Shows the workflow that was learned from recorded runs: its graph's nodes, each with laws (fitted formulas) for
 * its time and tokens. The width is the number of parallel copies where the workflow fans out.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  describeNodes,
  describePilot,
  describeServer,
  LIMITS_OF_PREDICTION,
  listLawColumns,
} from '../../workflow/describe.ts';
import type { LearnedWorkflow } from '../../workflow/learn.ts';
import type { WorkRule } from '../../workflow/nodes.ts';
import { Dialog } from '../../../../app/common/Dialog.tsx';
import type { TraceSource } from '../store/library.ts';
import { storedLink } from '../../../../app/playground/store/scenarioWork.ts';
import { closeWorkflow, type ShownWorkflow, showWorkflow, workflowStore } from '../store/workflow.ts';
import './workflow.css';

const TITLE = 'Simulate this workflow';
const WORK_OPTIONS: readonly { value: WorkRule; label: string }[] = [
  { value: 'total', label: 'The total: more copies each get a smaller share' },
  { value: 'each', label: 'The work per copy: more copies do more in total' },
];

export function WorkflowButton({ source }: { source: TraceSource }): ReactNode {
  return (
    <button
      type="button"
      className="button primary"
      title="Learn the graph from all runs, and predict it at another width or limit"
      onClick={() => showWorkflow(source.connection)}
    >
      {TITLE}
    </button>
  );
}

function WorkQuestion({ connection, learned }: ShownWorkflow): ReactNode {
  return (
    <fieldset className="workflow-question">
      <legend>One width cannot show how the work is divided. What stays fixed as the width changes?</legend>
      {WORK_OPTIONS.map(({ value, label }) => (
        <label key={value}>
          <input
            type="radio"
            name="work"
            defaultChecked={learned.work === value}
            onChange={() => showWorkflow(connection, value)}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

function LawTable({ workflow }: Pick<LearnedWorkflow, 'workflow'>): ReactNode {
  const nodes = describeNodes(workflow);
  const columns = listLawColumns(nodes);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className="workflow-laws" role="region" aria-label="Learned laws" tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            {columns.map(({ key, label }) => (
              <th key={key} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <tr key={node.node}>
              {columns.map(({ key }) => (
                <td key={key}>{node[key]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The learned laws, and the way on to the Playground. */
export function WorkflowDialog(): ReactNode {
  const shown = useStore(workflowStore);
  if (!shown) return null;
  const { workflow, server, recorded, widths, needsWork, work } = shown.learned;
  return (
    <Dialog title={TITLE} className="traces-dialog workflow-dialog" onClose={closeWorkflow}>
      <p>
        {describePilot(recorded.length, widths, work)} The laws are per call; check that their terms make
        sense.
      </p>
      {needsWork && <WorkQuestion {...shown} />}
      <LawTable workflow={workflow} />
      {server && <p>{describeServer(server)}</p>}
      {shown.warnings.map((warning) => (
        <p key={warning}>{warning}</p>
      ))}
      <p className="muted">
        {LIMITS_OF_PREDICTION} Your work keeps the nodes’ names and numbers, and no other text.
      </p>
      {shown.itemId === undefined ? (
        <button type="button" className="button primary" disabled>
          Open in Playground
        </button>
      ) : (
        <a
          className="button primary"
          href={`#${storedLink(shown.itemId)}`}
          onClick={closeWorkflow}
          data-autofocus
        >
          Open in Playground
        </a>
      )}
    </Dialog>
  );
}
