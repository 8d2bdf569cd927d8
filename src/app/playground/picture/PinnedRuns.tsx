import type { ReactNode } from 'react';
import { isKeptRun } from '../../../document/designs.ts';
import { runDifferences } from '../../../document/differences.ts';
import { withSliderLabel } from '../../../document/markers.ts';
import { DraftInput } from '../../common/controls/DraftInput.tsx';
import { showError } from '../../common/store/errors.ts';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { useController, useEditedRun, usePlayground, useRunLabels } from '../context.ts';
import { goBackTo, removeRun, renameRun, setLinked } from '../store/pinning.ts';
import { showAlone, startEditing } from '../store/views.ts';

const MAX_NAME_LENGTH = 80;

/** How a pinned run differs from the current one, and whether it follows that. */
function Relation({ run }: { run: number }): ReactNode {
  const controller = useController();
  const document = usePlayground('document');
  const pinned = document.pinned[run - 1];
  const differences = runDifferences(usePlayground('catalog'), pinned, document);
  return (
    <>
      <p className="muted">
        {differences.map((one) => withSliderLabel(one.text, one, document.display)).join('; ') ||
          'Same as this run'}
      </p>
      <label title="Apply your changes to this run too, except to the settings in which it differs">
        <input
          type="checkbox"
          checked={pinned.linked ?? false}
          onChange={(event) => setLinked(controller, run, event.target.checked)}
        />{' '}
        Follow my changes
      </label>
    </>
  );
}

/** The controls to rename, edit, show or remove one of the compared runs. Run 0 is the current one. */
export function RunMenu({ run }: { run: number }): ReactNode {
  const controller = useController();
  const isKept = isKeptRun(usePlayground('document'), run);
  const isEdited = useEditedRun() === run;
  const label = useRunLabels()[run];
  const runStyle = useRunStyle();
  function rename(name: string): void {
    if (name.length > MAX_NAME_LENGTH)
      throw new RangeError(`Name: ${name.length} characters; expected at most ${MAX_NAME_LENGTH}.`);
    renameRun(controller, run, name);
  }
  return (
    <div className="playground-pin" role="group" aria-label={`Settings of ${label}`} style={runStyle(run)}>
      <DraftInput name="Name of the run" className="input control-wide" text={label} onCommit={rename} />
      {run > 0 && <Relation run={run} />}
      <div>
        {isKept && (
          <button
            type="button"
            className="menu-item"
            onClick={() => goBackTo(controller, run).catch(showError)}
          >
            Go back to its settings
          </button>
        )}
        {!isKept && !isEdited && (
          <button
            type="button"
            className="menu-item"
            aria-label={`Edit ${label}`}
            title="Show this run’s own settings in the controls"
            onClick={() => startEditing(controller, run)}
          >
            Edit
          </button>
        )}
        <button type="button" className="menu-item" onClick={() => showAlone(controller, run)}>
          Show alone
        </button>
        {run > 0 && (
          <button
            type="button"
            className="menu-item"
            aria-label={`Remove ${label}`}
            onClick={() => removeRun(controller, run)}
          >
            Remove
          </button>
        )}
      </div>
    </div>
  );
}

export function PinnedRuns(): ReactNode {
  return useRunLabels().map((_, run) => <RunMenu key={run} run={run} />);
}
