import type { ReactNode } from 'react';
import { runsOf } from '../../../document/designs.ts';
import { isSameValue, withLiveValues } from '../../../document/parameters.ts';
import type { RunSetting } from '../../../document/selectedRun.ts';
import { findCounterpart } from '../../../document/sharedSettings.ts';
import { useController, usePlayground, useRunLabels } from '../context.ts';
import { selectRun } from '../store/pinning.ts';

/** Names the designs that a parameter's control does not reach, and offers to edit them. */
export function ContrastNote({ run, path }: RunSetting): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const runs = runsOf(usePlayground('document'));
  const labels = useRunLabels();
  const settings = runs.map(({ scenario, commands }) => withLiveValues(scenario, commands));
  // A control can belong to a run of a document that is still opening.
  if (run >= runs.length) return null;
  const values = settings.map((one) => findCounterpart(catalog, one, settings[run], path)?.value);
  return runs.map(({ linked }, other) => {
    const isDesign = other === 0 || linked;
    if (!isDesign || values[other] === undefined || isSameValue(values[other], values[run])) return null;
    return (
      <p key={labels[other]} className="idle-note">
        “{labels[other]}” keeps its own value.{' '}
        <button type="button" className="link" onClick={() => selectRun(controller, other)}>
          Edit that run
        </button>
      </p>
    );
  });
}
