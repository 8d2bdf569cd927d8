import { type ReactNode, useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useController, usePlayground, useRunLabels } from '../context.ts';
import { locateSelected } from '../../../document/selectedRun.ts';
import { selectRun } from '../store/pinning.ts';
import { choosePanes, listAllPanes, listUnrelatedRuns, MAX_PANES } from './store/panes.ts';

const ORDINALS = ['First', 'Second', 'Third', 'Fourth'];
/** The choice of as many panes as possible, in place of a run. */
const ALL = -1;

/** The same array for as long as it has the same runs. */
const useSteadyRuns = (runs: number[]): number[] => useShallow((same: number[]) => same)(runs);

/**
 * The runs that get a pane. If some have none, the user can choose the last one. `editable` is false in lessons and
 * embeds, whose text may refer to any run.
 */
export function usePanes(editable: boolean): {
  panes: readonly number[];
  chooser: ReactNode;
} {
  const controller = useController();
  const { store } = controller;
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const unrelated = listUnrelatedRuns(catalog, document);
  const labels = useRunLabels();
  // A choice ends when a run is kept or removed, or another scenario opens.
  const scope = `${document.scenario.title} ${labels.length}`;
  const [latest, setLatest] = useState<{ scope: string; choice: number }>();
  const choice = latest?.scope === scope ? latest.choice : undefined;

  const all = listAllPanes(labels.length);
  const proposed = editable ? choosePanes(document, unrelated) : all;
  const fixed = proposed.slice(0, -1);
  // The first pane is always the current run's.
  const options = fixed.length === 0 ? proposed : [...labels.keys()].filter((run) => !fixed.includes(run));
  const selected = locateSelected(document) ?? 0;
  const last = options.find((run) => run === (choice ?? selected)) ?? proposed[fixed.length];
  const showsAll = choice === ALL && proposed.length < all.length;
  const together = showsAll ? all : [...fixed, last];
  const alone = document.view.alone ? selected : 0;
  const panes = useSteadyRuns(alone > 0 ? [alone] : together);
  const hiddenRuns = useSteadyRuns([...labels.keys()].filter((run) => !panes.includes(run)));
  useEffect(() => {
    if (hiddenRuns.length === 0) return undefined;
    store.setState({ hiddenRuns });
    return () => store.setState({ hiddenRuns: [] });
  }, [store, hiddenRuns]);

  if (alone > 0) {
    const showAll = (
      <button type="button" className="link playground-show-all" onClick={() => selectRun(controller, 0)}>
        Show all runs
      </button>
    );
    return { panes, chooser: showAll };
  }
  const name = `${ORDINALS[fixed.length]} picture`;
  const chooser = proposed.length < labels.length && (
    <label className="playground-pane-chooser">
      <span>{name}: </span>
      <select
        className="select"
        aria-label={name}
        title="Choose the run in this picture"
        value={showsAll ? ALL : last}
        onChange={({ target }) => setLatest({ scope, choice: Number(target.value) })}
      >
        {options.map((run) => (
          <option key={run} value={run}>
            {labels[run]}
          </option>
        ))}
        {proposed.length < all.length && (
          <option value={ALL}>{labels.length > MAX_PANES ? 'Show four runs' : 'Show all runs'}</option>
        )}
      </select>
    </label>
  );
  return { panes, chooser };
}
